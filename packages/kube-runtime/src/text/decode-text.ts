// Turns the bytes of a user's file into text.
import { brandError } from '../brand.js';

/** A file cannot be read as text. The message gives the cause, and never quotes the file. */
export class TextError extends Error {
  static {
    brandError(this, 'TextError');
  }

  override readonly name = 'TextError';

  /**
   * @param reason What is wrong, without the place.
   * @param help What to do.
   * @param line Counted from 1, if it is known.
   */
  constructor(
    readonly code: 'NOT_TEXT' | 'TOO_LARGE',
    readonly reason: string,
    readonly help: string,
    readonly line?: number,
  ) {
    super(line === undefined ? reason : `${reason} (line ${line})`);
  }
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, as Windows PowerShell writes it. The mark is
 * dropped. kubectl takes the same encodings.
 *
 * @throws TextError `NOT_TEXT` for any other bytes.
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  const text = strictly(() => new TextDecoder(encoding, { fatal: true }).decode(bytes));
  // UTF-32, and UTF-16 without a mark, decode without an error, but are full of NUL characters.
  if (text !== undefined && !text.includes('\0')) return text;

  // A lenient decoder replaces invalid bytes with U+FFFD, which shows their line.
  const replaced = new TextDecoder(encoding).decode(bytes);
  throw notText(replaced.slice(0, replaced.search(/[\0\uFFFD]/)).split('\n').length);
}

/**
 * Converts a stream to UTF-8, so that it can be cut into parts for {@link decodeText}. A stream
 * that is not UTF-16 passes unchanged and unchecked, so a reader can skip binary parts of it.
 *
 * @throws TextError `NOT_TEXT` for invalid UTF-16.
 */
export async function* streamAsUtf8(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let start = new Uint8Array();
  let convert: Converter | undefined;
  for await (const chunk of chunks) {
    if (convert !== undefined) {
      yield convert(chunk);
      continue;
    }
    // A pipe may deliver the two bytes of the mark one by one.
    start = Uint8Array.from([...start, ...chunk.subarray(0, 2)]);
    if (start.length < 2) continue;
    convert = createConverter(encodingOf(start));
    yield convert(start);
    yield convert(chunk.subarray(2));
  }
  yield convert === undefined ? start : convert();
}

/** Converts the next chunk of a stream. A call without a chunk ends the stream. */
type Converter = (chunk?: Uint8Array) => Uint8Array;

function createConverter(encoding: string): Converter {
  if (encoding === 'utf-8') return (chunk = new Uint8Array()) => chunk;

  const decoder = new TextDecoder(encoding, { fatal: true });
  return (chunk) => {
    const text = strictly(() => decoder.decode(chunk, { stream: chunk !== undefined }));
    if (text === undefined) throw notText();
    return new TextEncoder().encode(text);
  };
}

function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return 'utf-8';
}

/** Returns undefined if the decoder refuses the bytes. */
function strictly(decode: () => string): string | undefined {
  try {
    return decode();
  } catch {
    return undefined;
  }
}

const notText = (line?: number): TextError =>
  new TextError(
    'NOT_TEXT',
    'the encoding is neither UTF-8 nor UTF-16 with a byte order mark',
    'save the file as UTF-8, or unpack it if it is compressed',
    line,
  );
