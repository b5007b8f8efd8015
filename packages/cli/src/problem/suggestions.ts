// Suggests what a user may have meant by a mistyped command, flag, value or name.
import { nearestNames } from '@gardener-inplace/api/internal';

/** A longer list would not help, so nothing is suggested then. */
const maxSuggestions = 3;
/** A shorter word resembles too many others to be corrected or completed. */
const minGuessableLength = 3;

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
  const isTooShort = typed.replace(/^-+/, '').length < minGuessableLength;
  // A word that exists, but does not apply here, is not a typo.
  if (isTooShort || known.includes(typed)) return [];

  const candidates = [...new Set(known)];
  const nearest = nearestNames(typed, candidates);
  if (nearest.length > 0) return nearest;
  return candidates.filter((candidate) => candidate.toLowerCase().startsWith(typed.toLowerCase()));
}
