import type { Result } from '@gardener-inplace/api';
import { fail, ok } from './result.js';

// Browsers and Node.js both have these, but this package is compiled without the types of either.
declare const atob: (encoded: string) => string;
declare const btoa: (bytes: string) => string;
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  encoding: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

/** Base64 of a string's UTF-8 bytes. @internal */
export function base64(text: string): string {
  const bytes = new TextEncoder().encode(text);
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** The text whose UTF-8 bytes are given in base64. Errors: `BASE64_MALFORMED`. @internal */
export function fromBase64(encoded: string): Result<string> {
  const digits = encoded.replace(/\s+/g, '').replace(/={1,2}$/, '');
  if (!/^[A-Za-z0-9+/]*$/.test(digits) || digits.length % 4 === 1) {
    return fail('BASE64_MALFORMED', encoded, 'is not base64');
  }
  const bytes = Uint8Array.from(atob(digits), (byte) => byte.charCodeAt(0));
  try {
    return ok(new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes));
  } catch {
    return fail('BASE64_MALFORMED', encoded, 'is base64, but not of UTF-8 text');
  }
}

/**
 * JSON with sorted keys and without members that are null: values that mean the same give the same
 * text, so that a checksum over it changes only with the content. What JSON cannot hold is written
 * as null: a value inside itself, or one below more levels than API server reads.
 *
 * @internal
 */
export const stableJson = (value: unknown, indent?: number): string =>
  JSON.stringify(sorted(value, []), undefined, indent) ?? 'null';

const mostLevels = 1_000;

const sorted = (value: unknown, above: readonly unknown[]): unknown => {
  if (typeof value === 'bigint') return null;
  if (typeof value !== 'object' || value === null) return value;
  if (above.length >= mostLevels || above.includes(value)) return null;
  const within = [...above, value];
  if (Array.isArray(value)) return value.map((item) => sorted(item, within));
  const members = Object.entries(value)
    .filter(([, member]) => member !== null)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(members.map(([key, member]) => [key, sorted(member, within)]));
};
