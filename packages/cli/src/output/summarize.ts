import { groupBy } from '@gardener-inplace/api/helpers';

/** @example counted(2, 'node') // '2 nodes' */
export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Items with the same key, in order of first appearance. */
export const grouped = <T>(items: readonly T[], keyOf: (item: T) => string): readonly (readonly [T, ...T[]])[] => [
  ...groupBy(items, keyOf).values(),
];
