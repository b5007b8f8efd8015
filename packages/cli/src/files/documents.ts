import { parseYamlDocuments, YamlError } from '@gardener-inplace/kube-runtime/yaml';
import { Problem } from '../problem/problem.js';
import { parseJson, repeatedKey } from './json-text.js';
import { stepsOf } from './steps.js';
import type { TextFile } from './read-text.js';

/** One document of a YAML file, or one value of a JSON file. */
export interface FileDocument {
  readonly value: unknown;
  /** Line of a field, or of the nearest one above it that is there. */
  readonly line: (field: string) => number;
}

/** Characters that YAML forbids. A byte order mark is among them where files were put together. */
const forbidden = /[^\P{Cc}\t\n\r\u0085]|\uFEFF/u;

/** JSON is YAML too, but not when it is large: reading a broken dump as YAML would take minutes. */
const longestFlow = 1_000_000;

/** @throws Problem `NOT_YAML` with the place. */
export function documentsOf(file: TextFile): readonly FileDocument[] {
  return fromJson(file) ?? fromYaml(file);
}

/**
 * Reading YAML finds repeated keys. In JSON that takes another pass, which is not worth it for a dump of a cluster.
 *
 * @throws Problem `NOT_YAML` with the place.
 */
export function refuseRepeatedJsonKeys(file: TextFile): void {
  const found = fromJson(file) && repeatedKey(file.text);
  if (found) throw notYaml(`${file.name}:${lineAt(file.text, found.at)}`, `${givenTwice(found.key)}: remove one`);
}

const givenTwice = (key: string): string => `the key ${key.slice(0, 80)} is given twice`;

function fromJson({ name, text }: TextFile): readonly FileDocument[] | undefined {
  if (!/^\s*[{[]/.test(text)) return undefined;
  try {
    return parseJson(text).map(({ value, offset }) => ({ value, line: (field) => lineAt(text, offset(field)) }));
  } catch (error) {
    if (text.length <= longestFlow) return undefined;
    const { message } = error as Error;
    const [, position = '0'] = /position (\d+)/.exec(message) ?? [];
    throw notYaml(`${name}:${lineAt(text, Number(position))}`, withoutQuote(message));
  }
}

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** Parsers end some messages with a piece of the text, which may be a password. */
const withoutQuote = (message: string): string => message.replace(/(?:: |, (?:\.\.\.)?").*/s, '');

function fromYaml({ name, text }: TextFile): readonly FileDocument[] {
  const odd = forbidden.exec(text);
  if (odd !== null) {
    const character = `U+${odd[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
    throw notYaml(`${name}:${lineAt(text, odd.index)}`, `YAML forbids the invisible character ${character}`);
  }
  try {
    return parseYamlDocuments(text).map(({ value, line }) => ({ value, line: (field) => line(stepsOf(field)) }));
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    const { code, reason, line, column } = error;
    const key =
      text
        .split(/\r\n?|\n/)
        [line - 1]?.slice(column - 1)
        .split(':')[0]
        ?.trim() ?? '';
    throw notYaml(
      `${name}:${line}:${column}`,
      code === 'REPEATED_KEY'
        ? `${givenTwice(key)}: remove one, or put --- between two objects`
        : code === 'TOO_DEEP'
          ? `${reason}: convert it to JSON`
          : reason,
    );
  }
}

const notYaml = (where: string, message: string): Problem =>
  new Problem('NOT_YAML', {
    where,
    detail: (message.split('\n')[0] ?? '').replace(/ at line \d+, column \d+:?$/, ''),
    help: 'fix the YAML syntax',
  });
