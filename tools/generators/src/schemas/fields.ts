import { join } from 'node:path';

export type Scalar =
  | 'any'
  | 'string'
  | 'boolean'
  | 'number'
  | 'int32'
  | 'int64'
  | 'int-or-string'
  | 'time'
  | 'duration'
  | 'quantity';

/**
 * The type of a value: a scalar, a list with the type of its items, or an object with its fields. A
 * map has the single field `*`.
 */
export type Fields = Scalar | [Fields] | { readonly [name: string]: Fields };

/** Gardener's fields by kind, as record-fields.ts writes them. */
export const fieldsFile = join(import.meta.dirname, '../../gardener-fields.generated.yaml');

/** The fields of both releases. Where a type changed, the newer one counts. */
export function mergeFields(older: Fields | undefined, newer: Fields): Fields {
  if (typeof older !== 'object' || typeof newer !== 'object') return newer;
  if (Array.isArray(newer)) return Array.isArray(older) ? [mergeFields(older[0], newer[0])] : newer;
  if (Array.isArray(older)) return newer;
  return {
    ...older,
    ...Object.fromEntries(
      Object.entries(newer).map(([name, fields]) => [name, mergeFields(older[name], fields)]),
    ),
  };
}
