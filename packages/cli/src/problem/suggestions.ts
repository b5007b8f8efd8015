import { editDistance } from '@gardener-inplace/api/helpers';

const maxSuggestions = 3;
const plain = (word: string): string => word.slice(0, 300).toLowerCase().replace(/^-+/, '');

function maxEditDistance(word: string): number {
  if (word.length < 3) return 0;
  return word.length < 6 ? 1 : 2;
}

/**
 * The known words that are closest to a typed one, or that begin with it. None if there are too
 * many to be of use.
 */
function nearWords(typed: string, known: readonly string[]): readonly string[] {
  const word = plain(typed);
  const tolerance = maxEditDistance(word);
  // A word that exists, but does not apply here, is no typo.
  const words = known.includes(typed) ? [] : [...new Set(known)];
  const distances = words.map((candidate) =>
    Math.abs(plain(candidate).length - word.length) > tolerance
      ? Infinity
      : editDistance(word, plain(candidate)),
  );
  const least = distances.reduce((a, b) => Math.min(a, b), tolerance);
  const close = words.filter((_, index) => distances[index] === least);
  const near =
    close.length > 0 || word.length < 3
      ? close
      : words.filter((each) => plain(each).startsWith(word));
  return near.length > maxSuggestions ? [] : near;
}

/**
 * Puts a suggestion before the help of a problem, if the typed word is close to a known one.
 *
 * @example suggesting('stauts', ['status'], 'see --help') // 'did you mean status? (see --help)'
 */
export function suggesting(typed: string, known: readonly string[], help: string): string {
  const near = nearWords(typed, known);
  return near.length === 0 ? help : `did you mean ${near.join(' or ')}? (${help})`;
}
