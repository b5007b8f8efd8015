import { type Document, isScalar, LineCounter, parseAllDocuments, type YAMLError } from 'yaml';
import { Problem } from '../problem/problem.js';
import { parseJson, repeatedKey } from './json-text.js';
import { kubectlYaml } from './kubectl-yaml.js';
import { offsetOf } from './locate.js';
import type { TextFile } from './read-text.js';

/** One document of a YAML file, or one value of a JSON file. */
export interface FileDocument {
  readonly value: unknown;
  /** Line of a field, or of the nearest one above it that is there. */
  readonly line: (field: string) => number;
}

/** Bombs of aliases are no configuration. */
const maxAliasCount = 1000;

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
  if (found) throw notYaml(`${file.name}:${countLines(file.text)().linePos(found.at).line}`, `${givenTwice(found.key)}: remove one`);
}

const givenTwice = (key: string): string => `the key ${key.slice(0, 80)} is given twice`;

function fromJson({ name, text }: TextFile): readonly FileDocument[] | undefined {
  if (!/^\s*[{[]/.test(text)) return undefined;
  const lines = countLines(text);
  try {
    return parseJson(text).map(({ value, offset }) => ({ value, line: (field) => lines().linePos(offset(field)).line }));
  } catch (error) {
    if (text.length <= longestFlow) return undefined;
    const { message } = error as Error;
    const [, position = '0'] = /position (\d+)/.exec(message) ?? [];
    throw notYaml(`${name}:${lines().linePos(Number(position)).line}`, withoutQuote(message));
  }
}

/** Counts once, and only when somebody asks. */
function countLines(text: string): () => LineCounter {
  let lines: LineCounter | undefined;
  return () => {
    if (lines !== undefined) return lines;
    lines = new LineCounter();
    for (let start = 0; start >= 0 && start <= text.length;) {
      lines.addNewLine(start);
      const end = text.indexOf('\n', start);
      start = end < 0 ? -1 : end + 1;
    }
    return lines;
  };
}

/** Traces of pasting from a page or a mail, which the parser's own messages don't name. */
const slips = [
  [/^```/, 'the line is a Markdown code fence: remove it'],
  [/[\u00A0\u2007\u202F]/, 'the line has a non-breaking space: replace it with a plain one'],
  [/^[\p{L}\d$=][^:]*$/u, 'the line is not "key: value": if it is a title, remove it or start it with #'],
] as const;

const tooDeep = 'the YAML is nested too deeply: convert it to JSON';

/** After a key without a value, the parser places a repeated key at the end of that line. */
function placeOf({ code, pos: [start] }: YAMLError, text: string): number {
  if (code !== 'DUPLICATE_KEY') return start;
  const gap = /(?:\s|#.*)*/y;
  gap.lastIndex = start;
  return start + (gap.exec(text)?.[0].length ?? 0);
}

/** @param rest The line, from the place of the error. */
function messageOf({ code, message }: YAMLError, rest: string): string {
  if (code === 'DUPLICATE_KEY') return `${givenTwice(rest.split(':')[0]?.trim() ?? '')}: remove one, or put --- between two objects`;
  return message.includes('call stack') ? tooDeep : withoutQuote(message);
}

/** Parsers end some messages with a piece of the text, which may be a password. */
const withoutQuote = (message: string): string => message.replace(/(?:: |, (?:\.\.\.)?").*/s, '');

/** The library reports a stack overflow as an error of the document while it builds values, but throws one while it parses. */
function parseYaml(name: string, text: string, lineCounter: LineCounter): readonly Document.Parsed[] {
  try {
    return parseAllDocuments(text, { ...kubectlYaml, lineCounter, logLevel: 'error' });
  } catch (error) {
    throw (error as Error).message.includes('call stack') ? notYaml(name, tooDeep) : error;
  }
}

function fromYaml({ name, text: saved }: TextFile): readonly FileDocument[] {
  // A carriage return alone ends a line in YAML, but not for this parser.
  const text = saved.replaceAll(/\r(?!\n)/g, '\n');
  const odd = forbidden.exec(text);
  if (odd !== null) {
    const character = `U+${odd[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
    throw notYaml(`${name}:${countLines(text)().linePos(odd.index).line}`, `YAML forbids the invisible character ${character}`);
  }
  const lineCounter = new LineCounter();
  return parseYaml(name, text, lineCounter).map((document) => {
    const [problem] = document.errors;
    if (problem !== undefined) {
      // A title is read as the whole document, and the parser then blames what follows it.
      const title = isScalar(document.contents) && document.contents.value !== null ? document.contents.range[0] : undefined;
      const { line, col } = lineCounter.linePos(title ?? placeOf(problem, text));
      const source = text.slice(lineCounter.lineStarts[line - 1], lineCounter.lineStarts[line]);
      throw notYaml(`${name}:${line}:${col}`, slips.find(([form]) => form.test(source))?.[1] ?? messageOf(problem, source.slice(col - 1)));
    }
    const line = (field: string): number => lineCounter.linePos(offsetOf(document, field)).line;
    return { value: plain(document, `${name}:${line('')}`), line };
  });
}

function plain(document: Document, where: string): unknown {
  try {
    return document.toJS({ maxAliasCount });
  } catch (error) {
    throw notYaml(where, withoutQuote((error as Error).message));
  }
}

const notYaml = (where: string, message: string): Problem =>
  new Problem('NOT_YAML', {
    where,
    detail: (message.split('\n')[0] ?? '').replace(/ at line \d+, column \d+:?$/, ''),
    help: 'fix the YAML syntax',
  });
