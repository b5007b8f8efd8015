import type { FieldPath } from '../field-path.js';
import { notSupported, type Finding } from '../rule.js';
import { memberAt } from '../unknown-value.js';
import type { Pool } from './pool.js';
import type { ShootView } from './shoot-view.js';

export type Findings = readonly Finding[];

/** The findings of all items. Unlike `flatMap`, it costs almost nothing when there are none, which is the usual case. */
export function collect<T>(items: readonly T[], check: (item: T, index: number) => Findings): Findings {
  const found: Finding[] = [];
  for (let index = 0; index < items.length; index += 1) {
    const more = check(items[index] as T, index);
    if (more.length > 0) for (const each of more) found.push(each);
  }
  return found;
}

/** Checks one field of every pool that sets it. */
export function inPools({ pools }: ShootView, field: string, check: (value: unknown, path: FieldPath, pool: Pool) => Findings): Findings {
  const found: Finding[] = [];
  for (const pool of pools) {
    const value = pool.worker[field] === undefined ? undefined : memberAt(pool.worker, field);
    if (value !== undefined) for (const each of check(value, pool.path.child(field), pool)) found.push(each);
  }
  return found;
}

/** Reports the problem `unknown` for a value that is set and is not one of `supported`. */
export const oneOf = (value: unknown, path: FieldPath, supported: readonly unknown[]): Findings =>
  value === undefined || supported.includes(value) ? [] : [notSupported(path, value, { problem: 'unknown', value, supported })];

/** Reports every key that occurred earlier in the list. */
export function repeated(keys: readonly string[], report: (key: string, index: number) => Finding): Findings {
  const seen = new Set<string>();
  return collect(keys, (key, index) => (seen.size === seen.add(key).size ? [report(key, index)] : []));
}

/** The string in a field. Empty when it is absent, as it is for the server. */
export function stringAt(parent: unknown, ...names: readonly string[]): string {
  const value = memberAt(parent, ...names);
  return typeof value === 'string' ? value : '';
}

/** The number in a field. NaN when it is absent, so that no comparison with it holds. */
export function numberAt(parent: unknown, name: string): number {
  const value = memberAt(parent, name);
  return typeof value === 'number' ? value : Number.NaN;
}
