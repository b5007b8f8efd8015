import { isRecord } from '@gardener-inplace/api/internal';
import { isAbsent } from '../values.js';

/**
 * Something that is wrong, or probably wrong, in a node config. It never quotes the content of a
 * file.
 */
export interface NodeConfigProblem {
  /** Stable, for example `CONFIG_INVALID` or `FILE_MODE_DECIMAL`. */
  readonly code: string;
  /**
   * Path of the field, for example `spec.files[0].permissions`. Empty for the config as a whole.
   */
  readonly field: string;
  /** What is wrong with the field, for example `must be a list`. */
  readonly detail: string;
  /** What to do. */
  readonly help: string;
}

/** Returns what is wrong with the value of a field. @internal */
export type Check = (value: unknown, field: string) => readonly NodeConfigProblem[];

/** @internal */
export const invalid = (
  field: string,
  detail: string,
  help = 'correct the value',
): NodeConfigProblem => ({
  code: 'CONFIG_INVALID',
  field,
  detail,
  help,
});

/** @internal */
export const record =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value, field) =>
    isRecord(value)
      ? Object.entries(fields).flatMap(([name, check]) =>
          check(value[name], field === '' ? name : `${field}.${name}`),
        )
      : [invalid(field, 'must be an object')];

/** @internal */
export const list =
  (item: Check): Check =>
  (value, field) =>
    Array.isArray(value)
      ? [...value].flatMap((entry, at) => item(entry, `${field}[${at}]`))
      : [invalid(field, 'must be a list')];

/** @internal */
export const optional =
  (check: Check): Check =>
  (value, field) =>
    isAbsent(value) ? [] : check(value, field);

/** @internal */
export const needed =
  (check: Check): Check =>
  (value, field) =>
    isAbsent(value) ? [invalid(field, 'is missing', 'add the field')] : check(value, field);

/** @internal */
export const fits =
  (is: (value: unknown) => boolean, what: string, help?: string): Check =>
  (value, field) =>
    is(value) ? [] : [invalid(field, `must be ${what}`, help)];
