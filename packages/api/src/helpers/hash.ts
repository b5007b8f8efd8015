// A fast hash of strings, which is not cryptographic.

// Browsers and Node.js both have it, but this package is compiled without the types of either.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

const fnvOffsetBasis = 0x811c9dc5;
const fnvPrime = 0x01000193;

/** Computes the 32-bit FNV-1a hash of the UTF-8 bytes of a string. */
export function fnv32a(text: string): number {
  const bytes = new TextEncoder().encode(text);
  let hash = fnvOffsetBasis;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, fnvPrime) >>> 0;
  return hash;
}
