// Checks the numbers, durations and quantities of a section against a table of allowed ranges.

import { parseQuantity } from '@gardener-inplace/api';
import { memberAt, membersOf } from '../../model/input.js';
import { invalid, type FieldPath, type Params } from '../../rule.js';
import { collect, parseSeconds, type Findings } from '../field-checks.js';

/**
 * The values that a field may have. Both ends are included. Ends that are strings, such as `30s`,
 * describe a duration. `quantity` stands for any quantity of zero or more.
 */
export type Range =
  | { readonly min: number; readonly max?: number }
  | { readonly min: string; readonly max?: string }
  | 'quantity';

/** Ranges by field name. */
export type Ranges = Readonly<Record<string, Range>>;

/** Checks those fields of a section that are set and have a range. */
export function checkRanges(section: unknown, path: FieldPath, ranges: Ranges): Findings {
  return collect(Object.keys(membersOf(section)), (field) => {
    const range = Object.hasOwn(ranges, field) ? ranges[field] : undefined;
    if (range === undefined) return [];
    const value = memberAt(section, field);
    if (value === undefined) return [];

    const violation = findViolation(value, range);
    return violation ? [invalid(path.child(toErrorSpelling(field)), value, violation)] : [];
  });
}

/** Returns the parameters of the message for a value that is out of range. */
function findViolation(value: unknown, range: Range): Params | undefined {
  if (range === 'quantity') {
    const trimmed = typeof value === 'string' ? value.trim() : value;
    return isNonNegativeQuantity(trimmed) ? undefined : { problem: 'quantity' };
  }

  const { min, max } = range;
  if (typeof min === 'number') {
    if (typeof value !== 'number') return undefined;
    if (value < min) return { problem: 'low', min };
    return typeof max === 'number' && value > max ? { problem: 'high', max } : undefined;
  }

  // Nearly all durations are simple and only must not be negative. That check needs no parsing.
  const isOnlySignChecked = min === '0s' && max === undefined;
  if (isOnlySignChecked && isSimpleDuration(value)) return undefined;

  const seconds = parseSeconds(value);
  if (Number.isNaN(seconds)) return { problem: 'duration' };
  if (seconds < parseSeconds(min)) return { problem: 'low', min };
  return max !== undefined && seconds > parseSeconds(max) ? { problem: 'high', max } : undefined;
}

/** Whether a value is a duration of whole hours, minutes and seconds, such as `1h30m`. */
const isSimpleDuration = (value: unknown): boolean =>
  typeof value === 'string' && /^(?:\d{1,5}[hms]){1,3}$/.test(value);

/**
 * Matches a whole number with an optional suffix, such as `100Mi`, which needs no parsing. It also
 * matches a quantity without digits, such as `Mi`, which the API server reads as zero.
 */
const simpleQuantity = /^(?=.)(?:\d{1,1000}|[+-]?\.?)(?:[numkMGTPE]|[KMGT]i)?$/;

/** Whether a value is a quantity of zero or more. */
export function isNonNegativeQuantity(value: unknown): boolean {
  if (typeof value === 'string' && simpleQuantity.test(value)) return true;
  // The cast is safe: the parser reports a value that it cannot read as a failure.
  const quantity = parseQuantity(value as string);
  return quantity.ok && quantity.value.nano >= 0n;
}

/**
 * Spells a kubelet setting as Gardener's errors do, so that our errors name the same paths. For
 * example, `podPidsLimit` in a manifest is `podPIDsLimit` in an error.
 */
export const toErrorSpelling = (field: string): string =>
  field.replace('FS', 'fs').replace('Pids', 'PIDs');
