import { groupBy } from '@gardener-inplace/api/helpers';

/** @example counted(2, 'node') // '2 nodes' */
export const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Items with the same key, in order of first appearance. */
export const grouped = <T>(
  items: readonly T[],
  keyOf: (item: T) => string,
): readonly (readonly [T, ...T[]])[] => [...groupBy(items, keyOf).values()];

/** The first lines, and the number of the others. */
export const atMost = (lines: readonly string[], most: number, indent = ''): readonly string[] =>
  lines.length <= most ? lines : [...lines.slice(0, most), indent + moreLine(lines.length - most)];

export const moreLine = (count: number): string =>
  `and ${count} more; use -o wide to list them all`;

/**
 * @example
 * withoutNodeName('the agent on gpu-1 is too old', 'gpu-1'); // 'the agent on the node is too old'
 */
export const withoutNodeName = (text: string, node: string): string =>
  text.replaceAll(/(?<=^|\b(?:on|of) )[^\s,;:]+/g, (word) => (word === node ? 'the node' : word));
