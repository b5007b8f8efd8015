// The checks for values that several parts of the stored progress have.
import { moment, scalar, type Shape } from '@gardener-inplace/node-state/internal';

/** A time up to the year 9999. Adding a duration to a later one could overflow a Date. */
export const recent = scalar(
  'a time',
  (value) => moment.fits(value) && /^\d{4}-/.test(String(value)),
);

export const enumShape = (...names: readonly unknown[]): Shape =>
  scalar(names.join(' or '), (value) => names.includes(value));
