// Cuts the text of a List into its head, its items and its tail, without parsing the List as a
// whole. There is one layout for text with brackets, such as JSON, and one for block-style YAML.
import { type FileDocument, truncatedFileProblem } from './documents.js';
import { findValueEnd } from './json-text.js';
import type { FileReader, TextPart } from './read-text.js';

export type ParsePart = (part: TextPart) => readonly FileDocument[];

/** The head of a List is the text before its first item, and the tail is that after the last. */
export interface ListLayout {
  readonly headLength: number;
  /** The text that turns the head into a complete document. */
  readonly headSuffix: string;
  /** Takes the next item from the reader. Returns undefined after the last item. */
  readonly takeItem: () => Promise<TextPart | undefined>;
  readonly parseItem: ParsePart;
  /** Takes the tail from the reader, with a prefix that turns it into a complete document. */
  readonly takeTail: () => Promise<TextPart>;
}

/** Matches `"items": [`. The quotes are optional, because KYAML omits them. */
const bracketItemsKey = /[{,]\s*"?items"?\s*:\s*\[/;

/**
 * Captures the line `items:` with any blank lines and comments after it, and the indentation of the
 * first item's dash.
 */
const blockItemsKey = /^(["']?items["']?:(?:[ \t]*(?:#.*)?\r?\n)+)( *)-\s/m;

/** `kubectl cluster-info dump` writes the logs of each container between the lists. */
export const logStart = '==== START logs for ';

/** Matches `---`, `...` or the first line of a log, at the start of a line. */
const documentBoundary = new RegExp(String.raw`(?<![^\n])(?:(?:---|\.\.\.)\s|${logStart})`, 'g');

/** Recognizes a List in JSON, or as `kubectl get -o kyaml` writes it. */
export function findBracketLayout(reader: FileReader, parse: ParsePart): ListLayout | undefined {
  const match = bracketItemsKey.exec(reader.bytes);
  if (match === null) return undefined;
  return {
    headLength: match.index + match[0].length,
    headSuffix: ']}',
    takeItem: () => takeBracketItem(reader),
    parseItem: parse,
    takeTail: () => takeValue(reader, '{"items": ['),
  };
}

async function takeBracketItem(reader: FileReader): Promise<TextPart | undefined> {
  for (;;) {
    const separatorLength = await reader.seek((bytes) => bytes.search(/[^\s,]/));
    reader.skip(Math.max(separatorLength, 0));

    if (reader.bytes.startsWith(']')) return undefined;
    if (!reader.bytes.startsWith('#')) return takeValue(reader);
    // KYAML may have comments between items.
    await reader.take((bytes) => bytes.indexOf('\n'));
  }
}

/** Takes the next value, reading the text as if it began with `prefix`. */
async function takeValue(reader: FileReader, prefix = ''): Promise<TextPart> {
  const end = await reader.seek((bytes) => findValueEnd(prefix + bytes) - prefix.length);
  if (end < 0) {
    throw truncatedFileProblem(
      `${reader.name}:${reader.line}`,
      'a bracket or a quote is never closed',
    );
  }
  const part = await reader.take(() => end);
  return { ...part, text: prefix + part.text };
}

/** Recognizes a List in block-style YAML, as `kubectl get -o yaml` writes it. */
export function findBlockLayout(reader: FileReader, parse: ParsePart): ListLayout | undefined {
  const match = blockItemsKey.exec(reader.bytes);
  if (match === null) return undefined;
  const [, keyLines = '', indent = ''] = match;

  const itemStart = new RegExp(`^${indent}-\\s`);
  // An item ends before the next line that is not indented further than its dash. Comments and
  // closing brackets do not end it. Neither do Unicode's line and paragraph separators, whose first
  // byte is E2: kubectl writes them before the indentation.
  const lineAfterItem = new RegExp(`\\n {0,${indent.length}}[^\\s#\\]}\\xE2]`, 'g');
  function findItemEnd(bytes: string): number {
    const lineBreak = searchFrom(lineAfterItem, bytes, 0);
    return lineBreak < 0 ? -1 : lineBreak + 1;
  }

  return {
    headLength: match.index + keyLines.length,
    headSuffix: '',
    async takeItem() {
      await reader.fill(indent.length + '- '.length);
      return itemStart.test(reader.bytes) ? reader.take(findItemEnd) : undefined;
    },
    parseItem: (part) => parse(part).flatMap((sequence) => unwrapItems(sequence, part.line)),
    async takeTail() {
      const part = await reader.take(findBlockTailEnd);
      return { ...part, text: `items: []\n${part.text}`, line: part.line - 1 };
    },
  };
}

/** Unwraps an item that was parsed with its dash, and so became a YAML sequence. */
function unwrapItems({ value, line, size }: FileDocument, dashLine: number): FileDocument[] {
  const items: readonly unknown[] = Array.isArray(value) ? value : [value];
  return items.map((item, index) => ({
    value: item,
    line: (field) => (field === '' && index === 0 ? dashLine : line(`[${index}].${field}`)),
    size,
  }));
}

/**
 * Finds the end of the tail. If a second List follows without `---`, the tail ends after its key
 * `items`. That is enough for the parser to report the repeated key.
 */
function findBlockTailEnd(bytes: string): number {
  const key = '\nitems:';
  const documentEnd = findDocumentBoundary(bytes, 0);
  const keyStart = bytes.indexOf(key);
  if (keyStart < 0) return documentEnd;

  const isKeyInDocument = documentEnd < 0 || keyStart < documentEnd;
  return isKeyInDocument ? keyStart + key.length : documentEnd;
}

/**
 * Finds where the next YAML document begins, or a log of `kubectl cluster-info dump`. Returns -1 if
 * there is neither.
 */
export const findDocumentBoundary = (bytes: string, from: number): number =>
  searchFrom(documentBoundary, bytes, from);

function searchFrom(pattern: RegExp, bytes: string, from: number): number {
  pattern.lastIndex = from;
  return pattern.exec(bytes)?.index ?? -1;
}
