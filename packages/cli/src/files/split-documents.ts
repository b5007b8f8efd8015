// Splits a YAML or JSON file into its documents while the file is being read.
import {
  type FileDocument,
  parseDocuments,
  parseYaml,
  startsLikeJson,
  truncatedFileProblem,
  tryParseJson,
} from './documents.js';
import { findValueEnd } from './json-text.js';
import { findDocumentBoundary, logStart } from './list-layouts.js';
import { readListItems } from './long-lists.js';
import type { FileReader } from './read-text.js';

/** A document of up to this many bytes is parsed at once. */
const maxShortDocumentBytes = 128 * 1024;

/**
 * Matches what may come between documents: empty lines, comments, the markers `---` and `...`, and
 * the byte order mark of the file, or of one that was appended. It takes up to 1,000 of these at
 * a time.
 */
const filler = /^(?:\xEF\xBB\xBF|(?:(?:---|\.\.\.)(?=\s))?[ \t]*(?:#[\t -~]*)?\r?\n){1,1000}/;

/** Marks the end of the log that begins with `logStart`. */
const logEnd = '==== END logs for ';

/**
 * Yields the documents of a YAML or JSON file of any length. For a long List, it yields each item,
 * and then the List without them.
 *
 * @throws Problem `FILE_UNREADABLE`, `NOT_TEXT`, `NOT_YAML` or `TOO_LARGE`.
 */
export async function* splitDocuments(reader: FileReader): AsyncGenerator<FileDocument> {
  for (;;) {
    await reader.fill(maxShortDocumentBytes);
    if (reader.bytes === '') return;

    const fillerLength = filler.exec(reader.bytes)?.[0].length;
    if (fillerLength !== undefined) reader.skip(fillerLength);
    else if (reader.bytes.startsWith(logStart)) await skipLog(reader);
    else yield* await readNextDocuments(reader);
  }
}

async function readNextDocuments(
  reader: FileReader,
): Promise<Iterable<FileDocument> | AsyncIterable<FileDocument>> {
  if (startsWithLongDocument(reader.bytes)) {
    const items = readListItems(reader);
    if (items !== undefined) return items;
  }
  if (startsLikeJson(reader.bytes)) return takeJsonOrYaml(reader);
  return parseYaml(await reader.take(findDocumentEnd));
}

function startsWithLongDocument(bytes: string): boolean {
  if (bytes.length < maxShortDocumentBytes) return false;
  const findEnd = startsLikeJson(bytes) ? findValueEnd : findDocumentEnd;
  return findEnd(bytes.slice(0, maxShortDocumentBytes)) < 0;
}

/**
 * Takes a single JSON value, because another one may follow it. Text that only begins like JSON is
 * YAML, and is taken up to the end of its document.
 */
async function takeJsonOrYaml(reader: FileReader): Promise<readonly FileDocument[]> {
  const end = await reader.seek(findValueEnd);
  const jsonValues = end < 0 ? undefined : tryParseJson(reader.peek(end));
  if (jsonValues === undefined) return parseDocuments(await reader.take(findDocumentEnd));

  reader.skip(end);
  return jsonValues;
}

/**
 * Finds the end of a YAML document. The search starts after the first character of the document's
 * own `---`, which is on its first line or follows directives such as `%YAML 1.1`.
 */
function findDocumentEnd(bytes: string): number {
  const ownMarker = bytes.startsWith('%') ? bytes.indexOf('\n---') + 1 : 0;
  return findDocumentBoundary(bytes, ownMarker + 1);
}

/** Skips the log of a container. A log may be of any length, and need not end with a line break. */
async function skipLog(reader: FileReader): Promise<void> {
  const { line } = reader;
  while (!reader.bytes.includes(logEnd)) {
    // The last bytes stay in the buffer, because they may be the beginning of the end marker.
    reader.skip(Math.max(reader.bytes.length - logEnd.length, 0));
    const hasMore = await reader.fill(reader.bytes.length + 1);
    if (!hasMore) {
      throw truncatedFileProblem(`${reader.name}:${line}`, 'the log that begins here has no end');
    }
  }

  reader.skip(reader.bytes.indexOf(logEnd));
  await reader.take((bytes) => bytes.indexOf('\n'));
}
