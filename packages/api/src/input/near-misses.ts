/**
 * How many letters must be added, removed, replaced or swapped with a neighbor to turn one word
 * into the other.
 */
export function editDistance(a: string, b: string): number {
  let twoAbove: readonly number[] = [];
  let above = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 0; i < a.length; i += 1) {
    const row = [i + 1];
    for (let j = 0; j < b.length; j += 1) {
      const swap = a[i] === b[j - 1] && a[i - 1] === b[j] ? (twoAbove[j - 1] ?? 0) + 1 : Infinity;
      row.push(
        Math.min(
          (row[j] ?? 0) + 1,
          (above[j + 1] ?? 0) + 1,
          (above[j] ?? 0) + Number(a[i] !== b[j]),
          swap,
        ),
      );
    }
    twoAbove = above;
    above = row;
  }
  return above[b.length] ?? 0;
}

const letters = (name: string): string => name.slice(0, 100).toLowerCase().replace(/[-_ ]/g, '');

const sorted = (word: string): string => word.split('').toSorted().join('');

/**
 * Suggests the known name for one that is certainly wrong: the same but for letter case, separators
 * and up to two letters. This is plumbing for the messages of our own packages.
 */
export function nearestName(name: string, known: readonly string[]): string | undefined {
  const written = letters(name);
  const distances = known.map((each) => editDistance(written, letters(each)));
  const least = Math.min(...distances);
  const maxDistance = written.length < 4 ? 1 : 2;
  return least <= maxDistance ? known[distances.indexOf(least)] : undefined;
}

/**
 * Short words have many neighbors that are words of their own: `new` is not a typo of `now`, nor
 * `string` of `strict`.
 */
function isTypo(written: string, meant: string): boolean {
  if (meant.length < 4) {
    return sorted(written) === sorted(meant) && editDistance(written, meant) <= 1;
  }
  return meant.length > 6 || editDistance(written, meant) <= 1;
}

/**
 * Reports the keys of an object that are probably typos of known keys, where other unknown keys are
 * allowed. This is plumbing: our own packages check their options with it.
 *
 * ```ts
 * nearMisses({ stict: true, mine: 1 }, ['strict'], 'option');
 * // ['unknown option "stict": did you mean "strict"?']
 * ```
 * @param noun what the messages call a key
 */
export function nearMisses(
  object: unknown,
  known: readonly string[],
  noun: string,
): readonly string[] {
  const unknown = Object.keys(object ?? {}).filter((key) => !known.includes(key));
  return unknown.flatMap((key) => {
    const meant = nearestName(key, known);
    return meant !== undefined && isTypo(letters(key), letters(meant))
      ? [`unknown ${noun} "${key}": did you mean "${meant}"?`]
      : [];
  });
}
