// Reads a file or stdin piece by piece, and converts UTF-16 to UTF-8 on the way.
import { createReadStream } from 'node:fs';
import { decodeText, streamAsUtf8, TextError } from '@gardener-inplace/kube-runtime/internal';
import { Problem } from '../problem/problem.js';
import { type FileSource, type ListedFile, unreadableFileProblem } from './list-files.js';
import { mebibyte, requireRoomToParse } from './memory.js';

/** A file, or a part of one, with its text. */
export interface TextFile {
  /** The name to use in messages. */
  readonly name: string;
  readonly text: string;
  /** The line of the file in which the text begins. Default: 1. */
  readonly line?: number;
}

/** A part of a file, whose first line is always known. */
export type TextPart = Required<TextFile>;

/** The most bytes that are parsed at once. Kubernetes stores no object of more than 1.5 MiB. */
export const maxPartBytes = 32 * mebibyte;

/** The length of a byte order mark in UTF-8. */
const markBytes = 3;

/** The limit of a policy or a configuration, which must fit into a ConfigMap. */
export const maxSettingsBytes = mebibyte;

/** Finds where a part ends in the bytes read so far. Returns -1 if more bytes are needed. */
type FindEnd = (bytes: string) => number;

/**
 * Reads a file from front to back. `fill` and `seek` add bytes to a buffer, and `skip` and `take`
 * remove them, so that only a part of the file is in memory.
 */
export class FileReader {
  /**
   * The buffer, which holds UTF-8 with one character for each byte. It is not decoded, so that it
   * can be searched and cut anywhere, and because logs between objects may be binary.
   */
  bytes = '';
  /** The line in which `bytes` begins. */
  line = 1;
  /** How many bytes have been read in total. */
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
    this.chunks = readChunks(source, file);
  }

  /** Reads until the buffer has `length` bytes. Returns false if the file ends first. */
  async fill(length: number): Promise<boolean> {
    while (this.bytes.length < length) {
      const { value, done } = await this.chunks.next();
      if (done) return false;
      this.bytes += value;
      this.size += value.length;
    }
    return true;
  }

  /** Whether nothing is left but a byte order mark, which Windows writes into an empty file too. */
  async isEmpty(): Promise<boolean> {
    const hasMoreThanMark = await this.fill(markBytes + 1);
    return !hasMoreThanMark && this.peek().text === '';
  }

  /**
   * Reads until `findEnd` finds an end in the buffer, and returns its offset. Returns -1 if the
   * file ends first.
   *
   * @throws Problem `TOO_LARGE` or `NOT_TEXT`.
   */
  async seek(findEnd: FindEnd): Promise<number> {
    let hasMore = true;
    for (;;) {
      const end = findEnd(this.bytes);
      if (end >= 0 || !hasMore) return end;

      this.requireReadableBuffer();
      // Each search starts from the beginning, so doubling the buffer keeps the total time linear.
      hasMore = await this.fill(Math.min(2 * this.bytes.length, maxPartBytes) + 1);
    }
  }

  /** Decodes the next bytes without removing them. By default, it decodes the whole buffer. */
  peek(length = this.bytes.length): TextPart {
    const { name, line } = this;
    const bytes = Buffer.from(this.bytes.slice(0, length), 'latin1');
    try {
      return { name, line, text: decodeText(bytes) };
    } catch (error) {
      throw error instanceof TextError ? textProblem(error, name, line) : error;
    }
  }

  /** Removes the next bytes from the buffer, and counts their lines. */
  skip(length: number): void {
    // Only the skipped bytes are searched. In a file of one line, a search of the whole buffer
    // would run to its end for every object.
    const skipped = this.bytes.slice(0, length);
    for (let at = skipped.indexOf('\n'); at >= 0; at = skipped.indexOf('\n', at + 1)) {
      this.line += 1;
    }
    this.bytes = this.bytes.slice(length);
  }

  /**
   * Removes and returns the text up to the end that `findEnd` finds, or else the rest of the file.
   */
  async take(findEnd: FindEnd): Promise<TextPart> {
    const offset = await this.seek(findEnd);
    const end = offset < 0 ? this.bytes.length : offset;
    const part = this.peek(end);
    this.skip(end);
    return part;
  }

  /**
   * Removes and returns the rest of the file.
   *
   * @throws Problem `TOO_LARGE` if that is more than `maxBytes`, or `NOT_TEXT`.
   */
  async takeAll(maxBytes: number): Promise<TextPart> {
    const isTooLarge = await this.fill(maxBytes + 1);
    if (!isTooLarge) return this.take(() => -1);

    throw new Problem('TOO_LARGE', {
      where: this.name,
      detail: `the file is larger than ${maxBytes / mebibyte} MiB`,
      help: 'check that this is the right file',
    });
  }

  /** Throws if the buffer is binary, or too large to parse. */
  private requireReadableBuffer(): void {
    // Decoding throws `NOT_TEXT`. It comes first, so that a long binary file is reported as binary.
    if (this.bytes.includes('\0')) this.peek();

    if (this.bytes.length > maxPartBytes) {
      throw new Problem('TOO_LARGE', {
        where: `${this.name}:${this.line}`,
        detail: `what begins here is larger than ${maxPartBytes / mebibyte} MiB, the limit for one object`,
        help: 'pass many objects as a List, as kubectl get -o json or -o yaml writes it, or as separate documents',
      });
    }
    if (this.bytes.length > mebibyte) requireRoomToParse(`${this.name}:${this.line}`, this.bytes);
  }
}

/** Yields a file as UTF-8, with one character for each byte. */
async function* readChunks(source: FileSource, file: ListedFile): AsyncGenerator<string> {
  try {
    for await (const chunk of streamAsUtf8(readBytes(source, file))) {
      yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength).toString('latin1');
    }
  } catch (error) {
    if (source.signal?.aborted) throw error;
    if (error instanceof TextError) throw textProblem(error, file.name);
    throw unreadableFileProblem(file.name, error as NodeJS.ErrnoException);
  }
}

async function* readBytes(
  { stdin, signal }: FileSource,
  { path }: ListedFile,
): AsyncGenerator<Uint8Array> {
  const input = path === '-' ? stdin : (createReadStream(path) as AsyncIterable<Buffer>);
  for await (const chunk of input ?? []) {
    signal?.throwIfAborted();
    yield typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
  }
}

/** @param firstLine The line of the file in which the decoded bytes begin. */
function textProblem(
  { code, reason, help, line }: TextError,
  name: string,
  firstLine = 1,
): Problem {
  const where = line === undefined ? name : `${name}:${firstLine - 1 + line}`;
  return new Problem(code, { where, detail: reason, help });
}
