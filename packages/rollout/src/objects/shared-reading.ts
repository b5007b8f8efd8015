// Lets the pools of one cluster share the work of checking and indexing its lists. Without that, a
// command that covers a hundred pools would read every pod a hundred times.
//
// The reading belongs to the caller, and travels with the objects that it passes. Objects without
// one are read anew in each call, because their owner may have changed them.
import { memoized } from './helpers.js';

/** Derives something from a list. The result must depend on nothing but that list. */
type Read<List, Result> = (list: List) => Result;

/** Returns a version of `read` that reads each list only once. */
type SharedReading = <List, Result>(read: Read<List, Result>) => Read<List, Result>;

/**
 * It is a symbol, so that a spread keeps it and JSON cannot forge it. It is registered, so that all
 * copies of this package share it.
 */
const readingKey = Symbol.for('gardener-inplace.shared-reading');

const readingOf = (objects: object): SharedReading | undefined => Reflect.get(objects, readingKey);

/**
 * Returns the objects with a new reading, which all calls that get them share. Do not change the
 * lists or their entries afterwards. A list that is replaced by another is read again.
 */
export function withSharedReading<T extends object>(objects: T): T {
  return { ...objects, [readingKey]: memoized(memoized) };
}

/** Spread the result into objects that are derived from these, so that they share the reading. */
export function passReadingOn(objects: object): object {
  const reading = readingOf(objects);
  return reading === undefined ? {} : { [readingKey]: reading };
}

/**
 * Returns `read(list)`, and computes it only once if the objects have a shared reading.
 *
 * @param read must be declared at the top of its file, because the reading knows it by its identity
 */
export function readOnce<List, Result>(
  objects: object,
  read: Read<List, Result>,
  list: List,
): Result {
  const reading = readingOf(objects);
  return reading === undefined ? read(list) : reading(read)(list);
}
