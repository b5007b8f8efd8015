import { isRecord } from '@gardener-inplace/api';

/** Returns what is wrong with a value, or undefined. */
export type Check = (value: unknown, path: string) => string | undefined;

export const record =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value, path) => {
    if (!isRecord(value)) return `${path || 'the text'} must be an object`;
    return first(Object.entries(fields), ([name, check]) => check(value[name], path === '' ? name : `${path}.${name}`));
  };

export const list =
  (item: Check): Check =>
  (value, path) =>
    Array.isArray(value) ? first([...value.entries()], ([at, entry]) => item(entry, `${path}[${at}]`)) : `${path} must be a list`;

export const optional =
  (check: Check): Check =>
  (value, path) =>
    value === undefined || value === null ? undefined : check(value, path);

export const fits =
  (is: (value: unknown) => boolean, what: string): Check =>
  (value, path) =>
    is(value) ? undefined : `${path} must be ${what}`;

export const text = fits((value) => typeof value === 'string', 'a string');
export const truth = fits((value) => typeof value === 'boolean', 'true or false');

function first<T>(entries: readonly T[], problem: (entry: T) => string | undefined): string | undefined {
  for (const entry of entries) {
    const found = problem(entry);
    if (found !== undefined) return found;
  }
  return undefined;
}
