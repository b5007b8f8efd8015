import {
  lineFinder,
  parseYamlDocuments,
  YamlError,
  type YamlOptions,
} from '@gardener-inplace/kube-runtime/yaml';
import { Problem } from '../problem/problem.js';
import { parseJson, repeatedKey } from './json-text.js';
import { requireRoomToParse } from './memory.js';
import type { TextFile } from './read-text.js';
import { splitFieldPath } from './steps.js';

/** One document of a YAML file, or one value of a JSON file. */
export interface FileDocument {
  readonly value: unknown;
  /** Line of a field, or of the nearest one above it that is there. */
  readonly line: (field: string) => number;
  /** How many characters of the file it holds on to. */
  readonly size: number;
}

/** Characters that YAML forbids. A byte order mark is among them, except at the start of a file. */
// oxlint-disable-next-line no-control-regex -- these are what it looks for
const forbidden = /[\0-\u0008\v\f\u000E-\u001F\u007F-\u0084\u0086-\u009F\uFEFF]/;

/** @throws Problem `NOT_YAML` with the place, `TOO_LARGE`. */
export const parseDocuments = (file: TextFile, options?: YamlOptions): readonly FileDocument[] =>
  fromJson(file) ?? fromYaml(file, options);

/**
 * Reading YAML finds repeated keys. In JSON that takes another pass, which is not worth it for a
 * dump of a cluster.
 *
 * @throws Problem `NOT_YAML` with the place.
 */
export function refuseRepeatedJsonKeys(file: TextFile): void {
  const repeated = fromJson(file) && repeatedKey(file.text);
  if (repeated) {
    throw notYaml(
      `${file.name}:${lineFinder(file.text)(repeated.at)}`,
      `${givenTwice(repeated.key)}: remove one`,
    );
  }
}

const givenTwice = (key: string): string => `the key ${key.slice(0, 80)} is given twice`;

/** Undefined unless the text is JSON. */
export function fromJson({
  name,
  text,
  line: first = 1,
}: TextFile): readonly FileDocument[] | undefined {
  if (!/^\s*[{[]/.test(text)) return undefined;
  requireRoomToParse(`${name}:${first}`, text);
  const lineAt = lineFinder(text);
  try {
    return parseJson(text).map(({ value, offset }) => ({
      value,
      line: (field) => first - 1 + lineAt(offset(field)),
      size: text.length,
    }));
  } catch {
    return undefined;
  }
}

/** @throws Problem `NOT_YAML` with the place, `TOO_LARGE`. */
export function fromYaml(
  { name, text, line: first = 1 }: TextFile,
  options?: YamlOptions,
): readonly FileDocument[] {
  requireRoomToParse(`${name}:${first}`, text);
  const odd = forbidden.exec(text);
  if (odd !== null) {
    const character = `U+${odd[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
    throw notYaml(
      `${name}:${first - 1 + lineFinder(text)(odd.index)}`,
      `YAML forbids the invisible character ${character}`,
    );
  }
  try {
    return parseYamlDocuments(text, options).map(({ value, line }) => ({
      value,
      line: (field) => first - 1 + line(splitFieldPath(field)),
      size: text.length,
    }));
  } catch (error) {
    throw error instanceof YamlError
      ? notYaml(`${name}:${first - 1 + error.line}:${error.column}`, describeYamlError(error, text))
      : error;
  }
}

function describeYamlError({ code, reason, line, column }: YamlError, text: string): string {
  if (code === 'TOO_DEEP') return `${reason}: convert it to JSON`;
  if (code !== 'REPEATED_KEY') return reason;
  const [key = ''] = (text.split(/\r\n?|\n/, line).at(-1) ?? '')
    .slice(column - 1)
    .split(/[:,}]/, 1);
  return `${givenTwice(key.trim())}: remove one, or put --- between two objects`;
}

const notYaml = (where: string, detail: string): Problem =>
  new Problem('NOT_YAML', { where, detail, help: 'fix the YAML syntax' });

/** What a download that broke off leaves. */
export const cutOff = (where: string, detail: string): Problem =>
  new Problem('NOT_YAML', {
    where,
    detail: `${detail}, so the file seems to be cut off`,
    help: 'export the objects again',
  });
