import { createReadStream } from 'node:fs';
import { Problem } from '../problem/problem.js';
import { decodeText, detectEncoding } from './decode-text.js';
import { type ListedFile, listFiles, type FileSource, unreadable } from './list-files.js';
import { mebibyte, requireRoomToParse } from './memory.js';

/** A file, or a part of one, with its text. */
export interface TextFile {
  /** As messages name it. */
  readonly name: string;
  readonly text: string;
  /** The line of the file in which the text begins. Default: 1. */
  readonly line?: number;
}

/** The most that is parsed at once. Kubernetes stores no object of more than 1.5 MiB. */
const longestPart = 32 * mebibyte;

/** Finds where a part ends in the bytes that were read so far; -1 if it doesn't yet. */
export type FindEnd = (bytes: string) => number;

/** A file that is read from front to back. Only what has not been taken yet is in memory. */
export class FileReader {
  /**
   * UTF-8, one character for each byte: that can be searched and cut anywhere, and logs between
   * objects may be binary.
   */
  bytes = '';
  /** The line in which `bytes` begins. */
  line = 1;
  /** How many bytes were read. */
  size = 0;
  readonly name: string;
  private readonly chunks: AsyncGenerator<string>;

  /** Opens a file, and closes it when `read` ends. */
  static async use<T>(
    source: FileSource,
    file: ListedFile,
    read: (reader: FileReader) => Promise<T>,
  ): Promise<T> {
    const reader = new FileReader(source, file);
    try {
      return await read(reader);
    } finally {
      await reader.chunks.return(undefined);
    }
  }

  private constructor(source: FileSource, file: ListedFile) {
    this.name = file.name;
    this.chunks = asUtf8(readChunks(source, file));
  }

  /** Reads on until there are that many bytes; false if the file ends before. */
  async fill(length: number): Promise<boolean> {
    while (this.bytes.length < length) {
      const { value, done } = await this.chunks.next();
      if (done) return false;
      this.bytes += value;
      this.size += value.length;
    }
    return true;
  }

  /**
   * Reads on until an end is found; -1 if the file ends before.
   *
   * @throws Problem `TOO_LARGE`
   */
  async seek(find: FindEnd): Promise<number> {
    for (
      let hasMore = true;
      ;
      hasMore = await this.fill(Math.min(2 * this.bytes.length, longestPart) + 1)
    ) {
      const end = find(this.bytes);
      if (end >= 0 || !hasMore) return end;
      // Binary data is refused as such, however long it is.
      if (this.bytes.includes('\0')) this.peek();
      if (this.bytes.length > longestPart) throw this.tooLong();
      if (this.bytes.length > mebibyte) requireRoomToParse(`${this.name}:${this.line}`, this.bytes);
    }
  }

  /** The text of the next bytes, by default of all that were read. */
  peek(length = this.bytes.length): Required<TextFile> {
    const { name, line } = this;
    return {
      name,
      line,
      text: decodeText(name, Buffer.from(this.bytes.slice(0, length), 'latin1'), line),
    };
  }

  skip(length: number): void {
    // In a file of one line, a search of all the bytes would run to their end for every object.
    const skipped = this.bytes.slice(0, length);
    for (let at = skipped.indexOf('\n'); at >= 0; at = skipped.indexOf('\n', at + 1)) {
      this.line += 1;
    }
    this.bytes = this.bytes.slice(length);
  }

  /** Removes the text up to an end, or up to the end of the file. */
  async take(find: FindEnd): Promise<Required<TextFile>> {
    const offset = await this.seek(find);
    const end = offset < 0 ? this.bytes.length : offset;
    const part = this.peek(end);
    this.skip(end);
    return part;
  }

  private tooLong(): Problem {
    return new Problem('TOO_LARGE', {
      where: `${this.name}:${this.line}`,
      detail: `what begins here is larger than ${longestPart / mebibyte} MiB, the limit for one object`,
      help: 'pass many objects as a List, as kubectl get -o json or -o yaml writes it, or as separate documents',
    });
  }
}

async function* readChunks(
  { stdin, signal }: FileSource,
  { path }: ListedFile,
): AsyncGenerator<Buffer> {
  try {
    for await (const chunk of path === '-'
      ? (stdin ?? [])
      : (createReadStream(path) as AsyncIterable<Buffer>)) {
      signal?.throwIfAborted();
      yield typeof chunk === 'string'
        ? Buffer.from(chunk)
        : Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    }
  } catch (error) {
    if (signal?.aborted) throw error;
    throw unreadable(path === '-' ? 'stdin' : path, error as NodeJS.ErrnoException);
  }
}

/** Without a byte order mark. */
async function* asUtf8(chunks: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let start: Buffer | undefined = Buffer.alloc(0);
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (let chunk of chunks) {
    if (start !== undefined) {
      start = Buffer.concat([start, chunk]);
      if (start.length < 3) continue;
      const { encoding, markLength } = detectEncoding(start);
      if (encoding !== 'utf-8') decoder = new TextDecoder(encoding);
      chunk = start.subarray(markLength);
      start = undefined;
    }
    yield (decoder ? Buffer.from(decoder.decode(chunk, { stream: true })) : chunk).toString(
      'latin1',
    );
  }
  if (start !== undefined) yield start.toString('latin1');
  // UTF-16 that ends within a character becomes a byte that is refused.
  if (decoder?.decode()) yield '\xFF';
}

/**
 * The whole text of a file, of each YAML and JSON file of a folder, or of stdin where the path is
 * `-`. This is for files of one object.
 *
 * @throws Problem `FILE_UNREADABLE`, `NOT_TEXT`, `TOO_LARGE`.
 */
export async function readTexts(source: FileSource, path: string): Promise<readonly TextFile[]> {
  const files: TextFile[] = [];
  // One after the other: a folder may hold more files than a process may open.
  for (const file of await listFiles(source, [path])) {
    files.push(await FileReader.use(source, file, (reader) => reader.take(() => -1)));
  }
  return files;
}
