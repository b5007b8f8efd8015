import { Problem } from '../problem/problem.js';

/** What a file may begin with to tell its encoding; kubectl looks for the same. */
const byteOrderMarks = [
  ['utf-8', [0xef, 0xbb, 0xbf]],
  // `kubectl … > file` in Windows PowerShell 5 writes it.
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
] as const;

export function detectEncoding(bytes: Uint8Array): {
  readonly encoding: string;
  readonly markLength: number;
} {
  const [encoding, mark] = byteOrderMarks.find(([, known]) =>
    known.every((byte, index) => bytes[index] === byte),
  ) ?? ['utf-8', []];
  return { encoding, markLength: mark.length };
}

const strictUtf8 = new TextDecoder('utf-8', { fatal: true });

/**
 * Bytes as text, without a byte order mark.
 *
 * @param firstLine The line of the file in which the bytes begin.
 * @throws Problem `NOT_TEXT` for another encoding, and for binary data.
 */
export function decodeText(name: string, bytes: Uint8Array, firstLine = 1): string {
  const { encoding } = detectEncoding(bytes);
  try {
    const text = (
      encoding === 'utf-8' ? strictUtf8 : new TextDecoder(encoding, { fatal: true })
    ).decode(bytes);
    if (!text.includes('\0')) return text;
  } catch {
    // The place is found below.
  }
  const lenient = new TextDecoder(encoding).decode(bytes);
  const where = `${name}:${firstLine - 1 + lenient.slice(0, lenient.search(/[\0\uFFFD]/)).split('\n').length}`;
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) {
    throw new Problem('NOT_TEXT', {
      where: name,
      detail: 'the file is compressed',
      help: 'unpack it, or pipe it through gunzip to -f -',
    });
  }
  throw new Problem('NOT_TEXT', {
    where,
    detail: lenient.includes('\0')
      ? 'there is a NUL character, so the file is UTF-16 without a byte order mark, or binary'
      : 'the text is not UTF-8',
    help: 'save the file as UTF-8',
  });
}
