// Helpers for the `check` functions of rules. They read fields from input of any shape, and apply a
// check to every item of a list, every pool or every kubelet section.

import { parseDuration } from '@gardener-inplace/api';
import { memberAt } from '../model/input.js';
import type { Pool, ShootView } from '../model/shoot.js';
import { fieldPath, notSupported, type FieldPath, type Finding } from '../rule.js';

export type Findings = readonly Finding[];

/**
 * Checks each item and returns all findings. Unlike `flatMap`, this costs almost nothing when there
 * are none, which is the usual case.
 */
export function collect<T>(
  items: readonly T[],
  check: (item: T, index: number) => Findings,
): Findings {
  const findings: Finding[] = [];
  for (let index = 0; index < items.length; index += 1) {
    const itemFindings = check(items[index] as T, index);
    if (itemFindings.length > 0) for (const finding of itemFindings) findings.push(finding);
  }
  return findings;
}

/** Checks one field of every pool that sets it. */
export function checkPoolField(
  { pools }: ShootView,
  field: string,
  check: (value: unknown, path: FieldPath, pool: Pool) => Findings,
): Findings {
  const findings: Finding[] = [];
  for (const pool of pools) {
    // Most pools lack the field, and a plain read shows that faster than `memberAt` does.
    if (pool.worker[field] === undefined) continue;
    const value = memberAt(pool.worker, field);
    if (value === undefined) continue;

    for (const finding of check(value, pool.path.child(field), pool)) findings.push(finding);
  }
  return findings;
}

/** Reports the problem `unknown` for a value that is set and is not one of `supported`. */
export const oneOf = (value: unknown, path: FieldPath, supported: readonly unknown[]): Findings =>
  value === undefined || supported.includes(value)
    ? []
    : [notSupported(path, value, { problem: 'unknown', value, supported })];

/** Reports every key that occurred earlier in the list. */
export function repeated(
  keys: readonly string[],
  report: (key: string, index: number) => Finding,
): Findings {
  const earlierKeys = new Set<string>();
  return collect(keys, (key, index) => {
    if (earlierKeys.has(key)) return [report(key, index)];
    earlierKeys.add(key);
    return [];
  });
}

/**
 * Reads a string field. An absent field reads as an empty string, as it does in Gardener's Go
 * types. So does a value of another type.
 */
export function stringAt(parent: unknown, ...names: readonly string[]): string {
  const value = memberAt(parent, ...names);
  return typeof value === 'string' ? value : '';
}

/**
 * Reads a number field. Returns NaN if the field is absent or has another type. `<` and `>` are
 * false for NaN, so a range check passes over such a field.
 */
export function numberAt(parent: unknown, name: string): number {
  const value = memberAt(parent, name);
  return typeof value === 'number' ? value : Number.NaN;
}

/**
 * Checks the kubelet settings of the Shoot and of each pool that has a `kubernetes` section. Such a
 * pool may run an older version, so Gardener checks even the settings that it inherits, and reports
 * errors at the pool's path.
 */
export function checkKubelets(
  shoot: ShootView,
  check: (kubelet: unknown, path: FieldPath, version: string) => Findings,
): Findings {
  const poolFindings = collect(shoot.pools, ({ kubelet, worker, path, version }) => {
    if (kubelet === undefined || memberAt(worker, 'kubernetes') === undefined) return [];
    return check(kubelet, path.child('kubernetes', 'kubelet'), version);
  });

  const shootKubelet = memberAt(shoot.spec, 'kubernetes', 'kubelet');
  if (shootKubelet === undefined || shoot.pools.length === 0) return poolFindings;
  const path = fieldPath('spec', 'kubernetes', 'kubelet');
  return [...check(shootKubelet, path, shoot.version), ...poolFindings];
}

/** Converts a duration such as `20m` to seconds. Returns NaN for any other value. */
export function parseSeconds(value: unknown): number {
  // The cast is safe: the parser reports a value of another type as a failure.
  const duration = parseDuration(value as string);
  return duration.ok ? Number(duration.value) / 1e9 : Number.NaN;
}
