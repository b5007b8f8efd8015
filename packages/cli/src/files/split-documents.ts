import { cutOff, parseDocuments, type FileDocument, fromJson, fromYaml } from './documents.js';
import { findValueEnd } from './json-text.js';
import { readListItems, yamlEnd } from './long-lists.js';
import type { FileReader } from './read-text.js';

/** A document of up to this many bytes is parsed at once. */
const short = 128 * 1024;

/**
 * Empty lines, comments, the lines between two documents, and the byte order mark of a file that
 * was appended.
 */
const filler = /^(?:\xEF\xBB\xBF|(?:(?:---|\.\.\.)(?=\s))?[ \t]*(?:#[\t -~]*)?\r?\n){1,1000}/;

/** `kubectl cluster-info dump` writes the logs of each container between the lists. */
const logStart = '==== START logs for ';
const logEnd = '==== END logs for ';

/**
 * The documents of a YAML or JSON file of any length, as they are read. Of a long List it yields
 * each item, and then the List without them.
 *
 * @throws Problem `FILE_UNREADABLE`, `NOT_TEXT`, `NOT_YAML`, `TOO_LARGE`.
 */
export async function* splitDocuments(reader: FileReader): AsyncGenerator<FileDocument> {
  for (;;) {
    const isLong = await reader.fill(short);
    if (reader.bytes === '') return;
    const skipped = filler.exec(reader.bytes)?.[0].length;
    if (skipped !== undefined) reader.skip(skipped);
    else if (reader.bytes.startsWith(logStart)) await skipLog(reader);
    else yield* await nextDocuments(reader, isLong);
  }
}

async function nextDocuments(
  reader: FileReader,
  isLong: boolean,
): Promise<Iterable<FileDocument> | AsyncIterable<FileDocument>> {
  const hasBrackets = /^\s*[{[]/.test(reader.bytes);
  const findEnd = hasBrackets ? findValueEnd : documentEnd;
  const items =
    isLong && findEnd(reader.bytes.slice(0, short)) < 0
      ? readListItems(reader, hasBrackets)
      : undefined;
  if (items !== undefined) return items;
  if (!hasBrackets) return fromYaml(await reader.take(documentEnd));
  // One JSON value may follow another. What only begins like JSON is YAML, and ends with its
  // document.
  const end = await reader.seek(findValueEnd);
  const values = end < 0 ? undefined : fromJson(reader.peek(end));
  if (values === undefined) return parseDocuments(await reader.take(documentEnd));
  reader.skip(end);
  return values;
}

/** A document's own `---` is on its first line, or follows directives such as `%YAML 1.1`. */
const documentEnd = (bytes: string): number =>
  yamlEnd(bytes, bytes.startsWith('%') ? bytes.indexOf('\n---') + 2 : 1);

/** A log need not end with a line break, and may be of any length. */
async function skipLog(reader: FileReader): Promise<void> {
  const { line } = reader;
  while (!reader.bytes.includes(logEnd)) {
    reader.skip(Math.max(reader.bytes.length - logEnd.length, 0));
    if (!(await reader.fill(reader.bytes.length + 1))) {
      throw cutOff(`${reader.name}:${line}`, 'the log that begins here has no end');
    }
  }
  reader.skip(reader.bytes.indexOf(logEnd));
  await reader.take((bytes) => bytes.indexOf('\n'));
}
