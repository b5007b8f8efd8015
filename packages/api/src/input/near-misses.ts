// Finds the name that a user probably meant, for messages of the form "did you mean".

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
  const messages: string[] = [];
  for (const key of Object.keys(object ?? {})) {
    if (known.includes(key)) continue;
    const meant = nearestName(key, known);
    if (meant !== undefined && isTypo(simplify(key), simplify(meant))) {
      messages.push(`unknown ${noun} "${key}": did you mean "${meant}"?`);
    }
  }
  return messages;
}

/**
 * Suggests the known name for one that is certainly wrong: the same but for letter case, separators
 * and up to two letters, or one in a short name.
 */
export function nearestName(name: string, known: readonly string[]): string | undefined {
  return nearestNames(name, known)[0];
}

/** Works like {@link nearestName}, but returns all names that are equally near. */
export function nearestNames(name: string, known: readonly string[]): readonly string[] {
  const written = simplify(name);
  const maxDistance = written.length < 5 ? 1 : 2;
  const distances = known.map(simplify).map((candidate) => {
    // The distance is at least the difference in length, which is much cheaper to compute.
    const isTooDifferent = Math.abs(candidate.length - written.length) > maxDistance;
    return isTooDifferent ? Infinity : editDistance(written, candidate);
  });

  const smallestDistance = distances.reduce((a, b) => Math.min(a, b), maxDistance);
  return known.filter((_, index) => distances[index] === smallestDistance);
}

/**
 * Whether a name that `nearestName` has matched is close enough to count as a typo. The shorter a
 * word is, the more of its neighbors are words of their own: `new` is not a typo of `now`, nor
 * `string` of `strict`.
 */
function isTypo(written: string, meant: string): boolean {
  if (meant.length > 6) return true;
  if (editDistance(written, meant) > 1) return false;
  // In a word of up to three letters, the one edit must be a swap.
  return meant.length > 3 || sortLetters(written) === sortLetters(meant);
}

/** Only the start of a name is compared, because `editDistance` is slow for long strings. */
const maxComparedLength = 300;

/** Removes the differences that do not count: letter case and separators. */
const simplify = (name: string): string =>
  name.slice(0, maxComparedLength).toLowerCase().replace(/[-_ ]/g, '');

const sortLetters = (word: string): string => word.split('').toSorted().join('');

/**
 * How many letters must be added, removed, replaced or swapped with a neighbor to turn one word
 * into the other.
 */
export function editDistance(a: string, b: string): number {
  // This is the restricted Damerau-Levenshtein distance. Its table has a row per letter of `a`.
  let secondLastRow: readonly number[] = [];
  let lastRow = Array.from({ length: b.length + 1 }, (_, index) => index);

  for (let i = 0; i < a.length; i += 1) {
    const row = [i + 1];
    for (let j = 0; j < b.length; j += 1) {
      const insertion = (row[j] ?? 0) + 1;
      const deletion = (lastRow[j + 1] ?? 0) + 1;
      const replacement = (lastRow[j] ?? 0) + (a[i] === b[j] ? 0 : 1);
      const isSwapped = a[i] === b[j - 1] && a[i - 1] === b[j];
      const swap = isSwapped ? (secondLastRow[j - 1] ?? 0) + 1 : Infinity;
      row.push(Math.min(insertion, deletion, replacement, swap));
    }
    secondLastRow = lastRow;
    lastRow = row;
  }
  return lastRow[b.length] ?? 0;
}
