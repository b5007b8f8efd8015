// The rules follow one Gardener release. A newer server knows more values, and an older one has
// stored settings that are refused today. A webhook that refused either would stop every write to
// such a Shoot, even the removal of a finalizer.
import type { FieldError } from '../rule.js';
import { knownFeatures } from '../rules/shoot/kubernetes-minors.js';

/** The rule that refuses an unknown update strategy. */
const updateStrategyRule = 'V-SHOOT-01';

/**
 * Keeps the errors that hold for any Gardener release.
 *
 * @param findStoredErrors returns the errors that the stored Shoot has without any change
 */
export function forAnyRelease<Found extends FieldError>(
  errors: readonly Found[],
  findStoredErrors: () => readonly FieldError[],
): readonly Found[] {
  if (errors.length === 0) return errors;
  const storedSpecErrors = findStoredErrors().filter(({ field }) => field.startsWith('spec.'));
  const storedKeys = new Set(storedSpecErrors.map(errorKey));

  // Forms call this for every version, so the key is built only if it can match.
  const isStored = (error: FieldError): boolean =>
    storedKeys.size > 0 && storedKeys.has(errorKey(error));
  return errors.filter((error) => !isStored(error) && !mayBeKnownToNewerRelease(error));
}

/**
 * Drops the errors about values of a newer release that the stored Shoot has too.
 *
 * @param findStoredErrors returns the errors that the stored Shoot has without any change
 */
export function withoutStoredNovelties(
  errors: readonly FieldError[],
  findStoredErrors: () => readonly FieldError[],
): readonly FieldError[] {
  const isNovelty = (error: FieldError): boolean =>
    mayBeKnownToNewerRelease(error) || error.rule === knownFeatures.id;
  if (!errors.some(isNovelty)) return errors;
  const storedKeys = new Set(findStoredErrors().filter(isNovelty).map(errorKey));
  return errors.filter((error) => !storedKeys.has(errorKey(error)));
}

const errorKey = ({ rule, field, detail }: FieldError): string => `${rule} ${field} ${detail}`;

/** An unknown update strategy stays an error, because all in-place rules depend on it. */
const mayBeKnownToNewerRelease = ({ type, rule }: FieldError): boolean =>
  type === 'NotSupported' && rule !== updateStrategyRule;
