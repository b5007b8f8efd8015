import { parseDuration, parseQuantity } from '@gardener-inplace/api';
import type { FieldPath } from '../field-path.js';
import { invalid } from '../rule.js';
import { memberAt, membersOf } from '../unknown-value.js';
import { collect, type Findings } from './findings.js';

/** The range of a number, of a duration if its ends are strings, or of a quantity that must not be negative. */
export type Limit = readonly [min: number, max?: number] | readonly [min: string, max?: string] | 'quantity';

/** Limits by field name. */
export type Limits = Readonly<Record<string, Limit>>;

/** A duration in seconds; NaN for anything else. */
export function secondsOf(value: unknown): number {
  const duration = parseDuration(value as string);
  return duration.ok ? Number(duration.value) / 1e9 : Number.NaN;
}

/** Whether a value is a quantity of zero or more. The server reads one without digits, such as `Mi`, as zero. */
export function isAmount(value: unknown): boolean {
  if (typeof value === 'string' && /^(?=.)(?:\d{1,1000}|[+-]?\.?)(?:[numkMGTPE]|[KMGT]i)?$/.test(value)) return true;
  const quantity = parseQuantity(value as string);
  return quantity.ok && quantity.value.nano >= 0n;
}

const problemOf = (value: unknown, limit: Limit): string | undefined => {
  if (limit === 'quantity') return isAmount(typeof value === 'string' ? value.trim() : value) ? undefined : 'quantity';
  const [min, max] = limit;
  if (typeof min === 'number') {
    if (typeof value !== 'number') return undefined;
    return value < min ? 'low' : value > Number(max) ? 'high' : undefined;
  }
  // Nearly all durations are plain and only have to be positive, which needs no arithmetic.
  if (min === '0s' && max === undefined && typeof value === 'string' && /^(?:\d{1,5}[hms]){1,3}$/.test(value)) return undefined;
  const seconds = secondsOf(value);
  if (Number.isNaN(seconds)) return 'duration';
  return seconds < secondsOf(min) ? 'low' : max !== undefined && seconds > secondsOf(max) ? 'high' : undefined;
};

/** Gardener's errors spell some kubelet settings differently than its manifests do. Ours name the same paths as the server. */
export const spelledInErrors = (field: string): string => field.replace('FS', 'fs').replace('Pids', 'PIDs');

/** Checks those fields of a section that are set and have a limit. */
export const withinLimits = (section: unknown, path: FieldPath, limits: Limits): Findings =>
  collect(Object.keys(membersOf(section)), (field) => {
    const limit = Object.hasOwn(limits, field) ? limits[field] : undefined;
    const value = limit && memberAt(section, field);
    if (limit === undefined || value === undefined) return [];
    const problem = problemOf(value, limit);
    const range = problem === 'low' ? { min: limit[0] } : problem === 'high' ? { max: limit[1] } : {};
    return problem === undefined ? [] : [invalid(path.child(spelledInErrors(field)), value, { problem, ...range })];
  });
