import { isRecord } from '@gardener-inplace/api';
import { mergePatch, own } from '@gardener-inplace/api/helpers';

export { mergePatch };

type SameScalar = (before: unknown, after: unknown, within: string) => boolean;

const isEmptyValue = (value: unknown): boolean =>
  value === undefined ||
  value === null ||
  (typeof value === 'object' && Object.values(value).every(isEmptyValue));

/**
 * The merge patch that turns one value into the other. Undefined if they are equal. Absent, null
 * and empty fields are equal, the order of fields does not matter, and lists are replaced as a
 * whole.
 *
 * @param same compares two values that are not objects. It also gets the name of the object that
 *   contains them.
 */
export function patchBetween(
  before: unknown,
  after: unknown,
  same: SameScalar = Object.is,
  name = '',
  within = '',
): unknown {
  if (isEmptyValue(before) && isEmptyValue(after)) return undefined;
  if (Array.isArray(before) && Array.isArray(after)) {
    const isSame =
      before.length === after.length &&
      before.every((item, at) => patchBetween(item, after[at], same, name, within) === undefined);
    return isSame ? undefined : after;
  }
  if (!isRecord(after)) return same(before, after, within) ? undefined : (after ?? null);
  if (!isRecord(before)) return after;
  const changes = [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key) => {
    const change = patchBetween(own(before, key), own(after, key), same, key, name);
    return change === undefined ? [] : [[key, change] as const];
  });
  return changes.length === 0 ? undefined : Object.fromEntries(changes);
}
