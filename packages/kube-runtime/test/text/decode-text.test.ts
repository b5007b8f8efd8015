import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import { decodeText, streamAsUtf8 } from '../../src/text/decode-text.js';

const text = 'a: 1\r\nb: Müller 😀\r\n';
const utf16 = (given: string) => Buffer.from(given, 'utf16le');
const hex = (digits: string) => Buffer.from(digits, 'hex');

async function decodeStream(bytes: Buffer, chunkLength: number): Promise<string> {
  const chunks = [];
  for (let at = 0; at < bytes.length; at += chunkLength) {
    chunks.push(bytes.subarray(at, at + chunkLength));
  }
  return decodeText(await buffer(streamAsUtf8(Readable.from(chunks))));
}

describe.each([
  ['UTF-8', Buffer.from(text), text],
  ['UTF-8 with a mark', Buffer.from(`\uFEFF${text}`), text],
  ['UTF-16 with a mark', utf16(`\uFEFF${text}`), text],
  ['big-endian UTF-16 with a mark', utf16(`\uFEFF${text}`).swap16(), text],
  ['a replacement character', Buffer.from('\uFFFD'), '\uFFFD'],
  ['only a mark', hex('fffe'), ''],
  ['one byte', hex('61'), 'a'],
  ['no bytes', hex(''), ''],
])('%s', (_, bytes, expected) => {
  it('is decoded', () => {
    expect(decodeText(bytes)).toBe(expected);
  });

  it.each([1, 2, 3, 100])('is decoded from chunks of %d bytes', async (length) => {
    expect(await decodeStream(bytes, length)).toBe(expected);
  });
});

describe.each([
  ['Windows-1252', Buffer.from('a: 1\nb: Müller\n', 'latin1'), 2],
  ['UTF-8 that ends within a character', hex('610ac3'), 2],
  ['UTF-16 without a mark', utf16('a: 1\n'), 1],
  ['UTF-16 with half a surrogate pair', utf16('\uFEFFa\n\nb\uD83Dc'), 3],
  ['UTF-16 that ends within a character', hex('fffe610062'), 1],
  ['UTF-32', hex('fffe000061000000'), 1],
  ['big-endian UTF-32', hex('0000feff00000061'), 1],
  ['gzip', gzipSync(text), 1],
])('%s', (_, bytes, line) => {
  it('is refused with its line', () => {
    expect(() => decodeText(bytes)).toThrow(
      `the encoding is neither UTF-8 nor UTF-16 with a byte order mark (line ${line})`,
    );
  });

  it('is refused in a stream', async () => {
    await expect(decodeStream(bytes, 3)).rejects.toMatchObject({ code: 'NOT_TEXT' });
  });
});
