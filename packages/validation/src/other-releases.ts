import type { FieldError } from './field-error.js';

const keyOf = ({ rule, field, detail }: FieldError): string => `${rule} ${field} ${detail}`;

/**
 * The errors that hold for any Gardener release. The rules follow one release, but a newer server knows more values, and an older one
 * has stored settings that are refused today. Blocking those would stop every write to such a Shoot, even the removal of a finalizer.
 * An unknown update strategy stays an error, since every rule about in-place updates depends on it.
 *
 * @param stored the errors that the stored Shoot has without any change
 */
export function forAnyRelease(errors: readonly FieldError[], stored: () => readonly FieldError[]): readonly FieldError[] {
  if (errors.length === 0) return errors;
  const accepted = new Set(
    stored()
      .filter(({ field }) => field.startsWith('spec.'))
      .map(keyOf),
  );
  return errors.filter((error) => !accepted.has(keyOf(error)) && (error.type !== 'NotSupported' || error.rule === 'V-SHOOT-01'));
}
