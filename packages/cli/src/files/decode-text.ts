// Decodes the bytes of a file, and explains the problem if they are not text.
import { Problem } from '../problem/problem.js';

interface Encoding {
  readonly encoding: string;
  /** The length of the byte order mark in bytes, or 0 if there is none. */
  readonly markLength: number;
}

/** The byte order marks that kubectl recognizes too. */
const byteOrderMarks = [
  { encoding: 'utf-8', mark: [0xef, 0xbb, 0xbf] },
  // `kubectl … > file` writes this encoding in Windows PowerShell 5.
  { encoding: 'utf-16le', mark: [0xff, 0xfe] },
  { encoding: 'utf-16be', mark: [0xfe, 0xff] },
];

const gzipSignature = [0x1f, 0x8b];

const strictUtf8 = new TextDecoder('utf-8', { fatal: true });

/**
 * Decodes bytes, and drops their byte order mark.
 *
 * @param firstLine The line of the file in which the bytes begin.
 * @throws Problem `NOT_TEXT` for an unsupported encoding, and for binary data.
 */
export function decodeText(name: string, bytes: Uint8Array, firstLine = 1): string {
  const text = decodeStrictly(bytes);
  if (text === undefined || text.includes('\0')) throw notText(name, bytes, firstLine);
  return text;
}

/** Reads the encoding from the byte order mark. Without a mark, the encoding is UTF-8. */
export function detectEncoding(bytes: Uint8Array): Encoding {
  for (const { encoding, mark } of byteOrderMarks) {
    if (startsWith(bytes, mark)) return { encoding, markLength: mark.length };
  }
  return { encoding: 'utf-8', markLength: 0 };
}

const startsWith = (bytes: Uint8Array, prefix: readonly number[]): boolean =>
  prefix.every((byte, index) => bytes[index] === byte);

/** Returns undefined if the bytes are not valid in their encoding. */
function decodeStrictly(bytes: Uint8Array): string | undefined {
  const { encoding } = detectEncoding(bytes);
  try {
    const decoder = encoding === 'utf-8' ? strictUtf8 : new TextDecoder(encoding, { fatal: true });
    return decoder.decode(bytes);
  } catch {
    return undefined;
  }
}

function notText(name: string, bytes: Uint8Array, firstLine: number): Problem {
  if (startsWith(bytes, gzipSignature)) {
    return new Problem('NOT_TEXT', {
      where: name,
      detail: 'the file is compressed',
      help: 'unpack it, or pipe it through gunzip to -f -',
    });
  }

  // A lenient decoder replaces invalid bytes with U+FFFD, which shows where they are.
  const text = new TextDecoder(detectEncoding(bytes).encoding).decode(bytes);
  const validLines = text.slice(0, text.search(/[\0\uFFFD]/)).split('\n');
  return new Problem('NOT_TEXT', {
    where: `${name}:${firstLine - 1 + validLines.length}`,
    detail: text.includes('\0')
      ? 'there is a NUL character, so the file is UTF-16 without a byte order mark, or binary'
      : 'the text is not UTF-8',
    help: 'save the file as UTF-8',
  });
}
