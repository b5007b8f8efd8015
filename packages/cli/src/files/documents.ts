import { type Document, isScalar, LineCounter, parseAllDocuments, type YAMLError } from 'yaml';
import { Problem } from '../problem/problem.js';
import { parseJson } from './json-text.js';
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
  return (/^\s*[{[]/.test(file.text) ? fromJson(file) : undefined) ?? fromYaml(file);
}

function fromJson({ name, text }: TextFile): readonly FileDocument[] | undefined {
  const lines = countLines(text);
  try {
    return parseJson(text).map(({ value, offset }) => ({ value, line: (field) => lines().linePos(offset(field)).line }));
  } catch (error) {
    if (text.length <= longestFlow) return undefined;
    const { message } = error as Error;
    const [, position = '0'] = /position (\d+)/.exec(message) ?? [];
    throw notYaml(`${name}:${lines().linePos(Number(position)).line}`, message);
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

function messageOf({ code, message }: YAMLError, line: string): string {
  if (code === 'DUPLICATE_KEY')
    return `the key ${line.split(':')[0]?.trim().slice(0, 80)} is given twice: remove one, or put --- between two objects`;
  return message.includes('call stack') ? tooDeep : message;
}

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
      const { line, col } = lineCounter.linePos(title ?? problem.pos[0]);
      const source = text.slice(lineCounter.lineStarts[line - 1], lineCounter.lineStarts[line]);
      throw notYaml(`${name}:${line}:${col}`, slips.find(([form]) => form.test(source))?.[1] ?? messageOf(problem, source));
    }
    const line = (field: string): number => lineCounter.linePos(offsetOf(document, field)).line;
    return { value: plain(document, `${name}:${line('')}`), line };
  });
}

function plain(document: Document, where: string): unknown {
  try {
    return document.toJS({ maxAliasCount });
  } catch (error) {
    throw notYaml(where, (error as Error).message);
  }
}

const notYaml = (where: string, message: string): Problem =>
  new Problem('NOT_YAML', {
    where,
    detail: (message.split('\n')[0] ?? '').replace(/ at line \d+, column \d+:?$/, ''),
    help: 'fix the YAML syntax',
  });
