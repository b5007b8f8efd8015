// Sorts feature names as Go sorts strings, by their UTF-8 bytes. JavaScript compares UTF-16 code
// units, which gives another order for characters above U+FFFF.

/**
 * Maps a UTF-16 code unit to a number that sorts as its UTF-8 bytes do. Surrogates (0xd800 to
 * 0xdfff) encode the highest code points, so they swap places with the units from 0xe000 to 0xffff.
 */
const utf8Rank = (unit: number): number => {
  if (unit >= 0xe000) return unit - 0x800;
  if (unit >= 0xd800) return unit + 0x2000;
  return unit;
};

/**
 * Compares strings by their UTF-8 bytes, regardless of the locale. That is the order of
 * `status.declaredFeatures`: `/`, digits, capitals, lower case.
 */
export const compareBytes = (a: string, b: string): number => {
  const commonLength = Math.min(a.length, b.length);
  for (let position = 0; position < commonLength; position += 1) {
    const difference = utf8Rank(a.charCodeAt(position)) - utf8Rank(b.charCodeAt(position));
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
};

/** Whether all entries are strings in strictly ascending order, as in lists from an API server. */
const isSorted = (names: readonly unknown[]): names is readonly string[] => {
  let previous: string | undefined;
  for (const name of names) {
    if (typeof name !== 'string' || (previous !== undefined && compareBytes(previous, name) >= 0)) {
      return false;
    }
    previous = name;
  }
  return true;
};

/** Returns the distinct names in byte order. Entries that are not strings are left out. */
export const sortedNames = (names: readonly unknown[]): readonly string[] =>
  isSorted(names)
    ? names
    : [...new Set(names)].filter((name) => typeof name === 'string').sort(compareBytes);
