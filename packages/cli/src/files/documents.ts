// Parses text as JSON or YAML. Each document can report the line of its fields, for messages.
import {
  parseYamlDocuments,
  YamlError,
  type YamlOptions,
} from '@gardener-inplace/kube-runtime/yaml';
import { lineFinder } from '@gardener-inplace/kube-runtime/internal';
import { Problem } from '../problem/problem.js';
import { parseJson, findRepeatedKey } from './json-text.js';
import { requireRoomToParse } from './memory.js';
import type { TextFile } from './read-text.js';
import { splitFieldPath } from './field-path.js';

/** One document of a YAML file, or one value of a JSON file. */
export interface FileDocument {
  readonly value: unknown;
  /** Returns the line of a field. For a missing field, it returns that of the nearest parent. */
  readonly line: (field: string) => number;
  /** The length of the text that `line` keeps in memory, in characters. */
  readonly size: number;
}

/** Characters that YAML forbids. A byte order mark is among them, except at the start of a file. */
// oxlint-disable-next-line no-control-regex -- the pattern is meant to find control characters
const forbiddenInYaml = /[\0-\u0008\v\f\u000E-\u001F\u007F-\u0084\u0086-\u009F\uFEFF]/;

/**
 * Parses a file as JSON if possible, and otherwise as YAML.
 *
 * @throws Problem `NOT_YAML` with the line, or `TOO_LARGE`.
 */
export const parseDocuments = (file: TextFile, options?: YamlOptions): readonly FileDocument[] =>
  tryParseJson(file) ?? parseYaml(file, options);

/**
 * Refuses JSON that repeats a key, as the YAML parser does for YAML. This is a separate function
 * because it takes a second pass, which is not worth the time for a dump of a cluster.
 *
 * @throws Problem `NOT_YAML` with the line.
 */
export function refuseRepeatedJsonKeys(file: TextFile): void {
  if (tryParseJson(file) === undefined) return;
  const repeated = findRepeatedKey(file.text);
  if (repeated === undefined) return;

  const line = lineFinder(file.text)(repeated.at);
  throw notYaml(`${file.name}:${line}`, `${describeRepeatedKey(repeated.key)}: remove one`);
}

/** Whether the text begins with a brace or a bracket. YAML in flow style does so too. */
export const startsLikeJson = (text: string): boolean => /^\s*[{[]/.test(text);

/** Parses the text as JSON. Returns undefined if it is anything else. */
export function tryParseJson(file: TextFile): readonly FileDocument[] | undefined {
  const { name, text, line: firstLine = 1 } = file;
  if (!startsLikeJson(text)) return undefined;
  requireRoomToParse(`${name}:${firstLine}`, text);

  const lineAt = lineFinder(text);
  try {
    return parseJson(text).map(({ value, offset }) => ({
      value,
      line: (field) => firstLine - 1 + lineAt(offset(field)),
      size: text.length,
    }));
  } catch {
    return undefined;
  }
}

/**
 * Parses the text as YAML.
 *
 * @throws Problem `NOT_YAML` with the line, or `TOO_LARGE`.
 */
export function parseYaml(file: TextFile, options?: YamlOptions): readonly FileDocument[] {
  const { name, text, line: firstLine = 1 } = file;
  requireRoomToParse(`${name}:${firstLine}`, text);
  refuseForbiddenCharacters(file);

  try {
    return parseYamlDocuments(text, options).map(({ value, line }) => ({
      value,
      line: (field) => firstLine - 1 + line(splitFieldPath(field)),
      size: text.length,
    }));
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    const where = `${name}:${firstLine - 1 + error.line}:${error.column}`;
    throw notYaml(where, describeYamlError(error, text));
  }
}

function refuseForbiddenCharacters({ name, text, line: firstLine = 1 }: TextFile): void {
  const match = forbiddenInYaml.exec(text);
  if (match === null) return;

  const line = firstLine - 1 + lineFinder(text)(match.index);
  const hexCode = match[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  throw notYaml(`${name}:${line}`, `YAML forbids the invisible character U+${hexCode}`);
}

function describeYamlError({ code, reason, line, column }: YamlError, text: string): string {
  if (code === 'TOO_DEEP') return `${reason}: convert it to JSON`;
  if (code !== 'REPEATED_KEY') return reason;

  // The error has only the position of the key, so the key itself is read from the text.
  const lineText = text.split(/\r\n?|\n/, line).at(-1) ?? '';
  const [key = ''] = lineText.slice(column - 1).split(/[:,}]/, 1);
  return `${describeRepeatedKey(key.trim())}: remove one, or put --- between two objects`;
}

const maxShownKeyLength = 80;

const describeRepeatedKey = (key: string): string =>
  `the key ${key.slice(0, maxShownKeyLength)} is given twice`;

const notYaml = (where: string, detail: string): Problem =>
  new Problem('NOT_YAML', { where, detail, help: 'fix the YAML syntax' });

/** Builds the error for a file that ends too early, as it does after an interrupted download. */
export const truncatedFileProblem = (where: string, detail: string): Problem =>
  new Problem('NOT_YAML', {
    where,
    detail: `${detail}, so the file seems to be cut off`,
    help: 'export the objects again',
  });
