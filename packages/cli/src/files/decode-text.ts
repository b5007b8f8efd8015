import { Problem } from '../problem/problem.js';

/** What a file may begin with to tell its encoding; kubectl looks for the same. */
const byteOrderMarks = [
  ['utf-8', [0xef, 0xbb, 0xbf]],
  // `kubectl … > file` in Windows PowerShell 5 writes it.
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
] as const;

/**
 * Bytes as text, without a byte order mark.
 *
 * @throws Problem `NOT_TEXT` for another encoding, and for binary data.
 */
export function decodeText(name: string, bytes: Uint8Array): string {
  const [encoding] = byteOrderMarks.find(([, mark]) => mark.every((byte, index) => bytes[index] === byte)) ?? ['utf-8'];
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    if (!text.includes('\0')) return text;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_ENCODING_INVALID_ENCODED_DATA') throw tooLong(name);
  }
  const lenient = new TextDecoder(encoding).decode(bytes);
  const line = lenient.slice(0, lenient.search(/[\0\uFFFD]/)).split('\n').length;
  throw new Problem('NOT_TEXT', {
    where: `${name}:${line}`,
    detail: lenient.includes('\0')
      ? 'there is a NUL character, so the file is UTF-16 without a byte order mark, or binary'
      : 'the text is not UTF-8',
    help: 'save the file as UTF-8',
  });
}

const tooLong = (name: string): Problem =>
  new Problem('NOT_TEXT', { where: name, detail: 'the file is too large to read', help: 'split it' });
