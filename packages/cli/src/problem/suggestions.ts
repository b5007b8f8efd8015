// Suggests what a user may have meant by a mistyped command, flag, value or name.
import { editDistance } from '@gardener-inplace/api/helpers';

/** A longer list would not help, so nothing is suggested then. */
const maxSuggestions = 3;
/** A shorter word resembles too many others to be corrected or completed. */
const minGuessableLength = 3;
/** The cost of a comparison grows with the length of both words. */
const maxComparedLength = 300;

/**
 * Puts a suggestion before the help of a problem, if the typed word is close to a known one.
 *
 * @example
 * helpWithSuggestion('stauts', ['status'], 'see --help'); // 'did you mean status? (see --help)'
 */
export function helpWithSuggestion(typed: string, known: readonly string[], help: string): string {
  const similar = findSimilarWords(typed, known);
  if (similar.length === 0 || similar.length > maxSuggestions) return help;
  return `did you mean ${similar.join(' or ')}? (${help})`;
}

/** Finds the known words that are closest to the typed one, or else those that begin with it. */
function findSimilarWords(typed: string, known: readonly string[]): readonly string[] {
  // A word that exists, but does not apply here, is not a typo.
  if (known.includes(typed)) return [];

  const word = normalize(typed);
  const candidates = [...new Set(known)];
  const closest = findClosestWords(word, candidates);
  if (closest.length > 0 || word.length < minGuessableLength) return closest;

  return candidates.filter((candidate) => normalize(candidate).startsWith(word));
}

/** Finds the candidates that need the fewest edits, unless even those need too many. */
function findClosestWords(word: string, candidates: readonly string[]): readonly string[] {
  const maxDistance = maxEditDistance(word);
  const distances = candidates.map(normalize).map((candidate) => {
    // The distance is at least the difference in length, which is much cheaper to compute.
    const isTooDifferent = Math.abs(candidate.length - word.length) > maxDistance;
    return isTooDifferent ? Infinity : editDistance(word, candidate);
  });

  const leastDistance = distances.reduce((a, b) => Math.min(a, b), maxDistance);
  return candidates.filter((_, index) => distances[index] === leastDistance);
}

function maxEditDistance(word: string): number {
  if (word.length < minGuessableLength) return 0;
  return word.length < 6 ? 1 : 2;
}

/** Makes words comparable regardless of their case and of the dashes before a flag. */
const normalize = (word: string): string =>
  word.slice(0, maxComparedLength).toLowerCase().replace(/^-+/, '');
