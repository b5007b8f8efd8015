// What the columns of all kinds share.
import { objectAt, stringAt, type JsonObject } from '../json/json-object.js';

export type Cell = string | number | boolean | null;

/** A column of `kubectl get`. */
export interface Column {
  readonly name: string;
  /** Default: `string`. */
  readonly type?: string;
  readonly format?: string;
  /** kubectl shows a column above 0 only with `-o wide`. Default: 0. */
  readonly priority?: number;
  readonly cell: (object: JsonObject, now: Date) => Cell;
}

export const none = '<none>';
export const unknown = '<unknown>';

const seconds = { s: 1, m: 60, h: 3600, d: 86_400, y: 365 * 86_400 };
type Unit = keyof typeof seconds;

/** The older something is, the coarser its age. Follows apimachinery, `HumanDuration`. */
const precisions: readonly { readonly below: number; readonly unit: Unit; readonly rest?: Unit }[] =
  [
    { below: 2 * seconds.m, unit: 's' },
    { below: 10 * seconds.m, unit: 'm', rest: 's' },
    { below: 3 * seconds.h, unit: 'm' },
    { below: 8 * seconds.h, unit: 'h', rest: 'm' },
    { below: 2 * seconds.d, unit: 'h' },
    { below: 8 * seconds.d, unit: 'd', rest: 'h' },
    { below: 2 * seconds.y, unit: 'd' },
    { below: 8 * seconds.y, unit: 'y', rest: 'd' },
  ];

/** How long ago a time was, such as `3m20s`. */
export function formatAge(time: string | undefined, now: Date): string {
  if (!time) return unknown;
  const age = Math.trunc((now.getTime() - Date.parse(time)) / 1000);
  // Clocks may differ by a second.
  if (Number.isNaN(age) || age < -1) return '<invalid>';
  if (age <= 0) return '0s';
  const { unit = 'y', rest } = precisions.find(({ below }) => age < below) ?? {};
  const whole = `${Math.floor(age / seconds[unit])}${unit}`;
  const remainder = rest === undefined ? 0 : Math.floor((age % seconds[unit]) / seconds[rest]);
  return remainder === 0 ? whole : `${whole}${remainder}${rest}`;
}

export const nameColumn: Column = {
  name: 'Name',
  format: 'name',
  cell: (object) => stringAt(objectAt(object, 'metadata'), 'name') ?? '',
};

export const ageColumn: Column = {
  name: 'Age',
  cell: (object, now) =>
    formatAge(stringAt(objectAt(object, 'metadata'), 'creationTimestamp'), now),
};
