// Small helpers for Kubernetes objects, lists and messages. Many of them run for every node or pod.
import { marks, type Node, type ObjectMeta, type Pod } from '@gardener-inplace/api';
import { fnv32a, nameOf } from '@gardener-inplace/api/helpers';
import { groupBy } from '@gardener-inplace/api/internal';

export { findCondition, isReady, nameOf } from '@gardener-inplace/api/helpers';
export { controllerOf, listed, own, parseJson } from '@gardener-inplace/api/internal';

/** Returns the name of a pod as `namespace/name`. */
export const podName = (pod: Pod): string => `${pod.metadata?.namespace ?? ''}/${nameOf(pod)}`;

const maxLabelValueLength = 63;

/**
 * Returns the zone of a node, or an empty string if it has no zone label. Records store the zone,
 * so it is cut to the length that a label may have.
 */
export const zoneOf = (node: Node): string =>
  node.metadata?.labels?.[marks.zone]?.slice(0, maxLabelValueLength) ?? '';

export const isTerminating = (object: { readonly metadata?: ObjectMeta }): boolean =>
  object.metadata?.deletionTimestamp !== undefined;

/** Compares two items by name. It never returns 0, so it is meant for names that are unique. */
export const byName = (a: { readonly name: string }, b: { readonly name: string }): number =>
  a.name < b.name ? -1 : 1;

/** Compares strings by code unit, so the locale has no effect. */
export function compareStrings(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Returns a phrase such as `1 node` or `3 nodes`. */
export const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

const maxQuoteLength = 200;

/** Shortens text that a node or a controller wrote, and puts it on one line. */
export function quoted(text: string): string {
  const shortened = text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}...` : text;
  return shortened.replace(/\s+/g, ' ').trim();
}

export function countWhere<T>(items: readonly T[], isCounted: (item: T) => boolean): number {
  let count = 0;
  for (const item of items) if (isCounted(item)) count += 1;
  return count;
}

/** Returns the first items whose JSON fits into `room` characters. */
export function itemsThatFit<T>(items: readonly T[], room: number): readonly T[] {
  let used = 0;
  return items.filter((item) => {
    used += JSON.stringify(item).length;
    return used <= room;
  });
}

/** Returns a short stand-in for a name or a version, which keeps the record small. */
export function shortHash(name: string): string {
  return fnv32a(name).toString(36);
}

/** Groups items by a key, and leaves out those whose key is missing or empty. */
export const groupByNonEmptyKey = <T>(
  items: readonly T[],
  keyOf: (item: T) => string | undefined,
): ReadonlyMap<string, readonly [T, ...T[]]> => groupBy(items, (item) => keyOf(item) || undefined);

/** Returns a function that computes its value when it is first called. */
export function lazy<T>(compute: () => T): () => T {
  // The value is wrapped in an array, because it may itself be undefined.
  let result: readonly [T] | undefined;
  return () => {
    result ??= [compute()];
    return result[0];
  };
}

/** Returns a function that computes its value once for each argument. */
export function memoized<K, V>(compute: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as V;
  };
}
