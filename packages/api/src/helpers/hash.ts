// A fast hash of strings, which is not cryptographic.

const fnvOffsetBasis = 0x811c9dc5;
const fnvPrime = 0x01000193;

/** Computes the 32-bit FNV-1a hash of the UTF-8 bytes of a string. */
export function fnv32a(text: string): number {
  let hash = fnvOffsetBasis;
  for (const byte of encodeUtf8(text)) hash = Math.imul(hash ^ byte, fnvPrime) >>> 0;
  return hash;
}

/**
 * Yields the bytes as RFC 3629 defines them: a leading byte that gives the length, then six bits in
 * each further byte. This package is compiled without the types that declare `TextEncoder`.
 */
function* encodeUtf8(text: string): Generator<number> {
  for (const character of text) {
    const point = character.codePointAt(0)!;
    if (point < 0x80) {
      yield point;
    } else if (point < 0x800) {
      yield* [0xc0 | (point >> 6), 0x80 | (point & 0x3f)];
    } else if (point < 0x10000) {
      yield* [0xe0 | (point >> 12), 0x80 | ((point >> 6) & 0x3f), 0x80 | (point & 0x3f)];
    } else {
      yield* [
        0xf0 | (point >> 18),
        0x80 | ((point >> 12) & 0x3f),
        0x80 | ((point >> 6) & 0x3f),
        0x80 | (point & 0x3f),
      ];
    }
  }
}
