// Computes JSON merge patches (RFC 7386).
import { isRecord, own } from '@gardener-inplace/api/internal';

/**
 * Compares the old and the new value of a field. It is not called if the new value is an object, if
 * both values are lists, or if both are empty.
 *
 * @param parentName the name of the object that has the field
 */
type IsSameValue = (before: unknown, after: unknown, parentName: string) => boolean;

/** The field that is being compared, and how its values are compared. */
interface Field {
  readonly name: string;
  readonly parentName: string;
  readonly isSameValue: IsSameValue;
}

/**
 * Returns the merge patch that turns one value into the other, or undefined if they are equal.
 * Absent, null and empty fields are equal, the order of fields does not matter, and lists are
 * replaced as a whole.
 */
export function patchBetween(
  before: unknown,
  after: unknown,
  isSameValue: IsSameValue = Object.is,
): unknown {
  return patchField(before, after, { name: '', parentName: '', isSameValue });
}

function patchField(before: unknown, after: unknown, field: Field): unknown {
  if (isEmptyValue(before) && isEmptyValue(after)) return undefined;
  if (Array.isArray(before) && Array.isArray(after)) {
    return isSameList(before, after, field) ? undefined : after;
  }
  if (isRecord(after)) return isRecord(before) ? patchObject(before, after, field) : after;
  if (field.isSameValue(before, after, field.parentName)) return undefined;

  // In a merge patch, null removes a field.
  return after ?? null;
}

function isEmptyValue(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  return typeof value === 'object' && Object.values(value).every(isEmptyValue);
}

function isSameList(before: readonly unknown[], after: readonly unknown[], field: Field): boolean {
  if (before.length !== after.length) return false;
  return before.every((item, index) => patchField(item, after[index], field) === undefined);
}

function patchObject(
  before: Readonly<Record<string, unknown>>,
  after: Readonly<Record<string, unknown>>,
  { name: parentName, isSameValue }: Field,
): object | undefined {
  const changes: [string, unknown][] = [];
  for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const field = { name, parentName, isSameValue };
    const change = patchField(own(before, name), own(after, name), field);
    if (change !== undefined) changes.push([name, change]);
  }
  return changes.length === 0 ? undefined : Object.fromEntries(changes);
}
