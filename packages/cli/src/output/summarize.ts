// Helpers that keep output short: they count, group, split and cut lists.
import { groupBy } from '@gardener-inplace/api/internal';

/**
 * Formats a number with its noun.
 *
 * @example counted(2, 'node') // '2 nodes'
 */
export const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Groups items by a key. The groups are in the order of their first items. */
export const grouped = <T>(
  items: readonly T[],
  keyOf: (item: T) => string,
): readonly (readonly [T, ...T[]])[] => [...groupBy(items, keyOf).values()];

/** Splits a list into chunks of `size` items. The last chunk may be shorter. */
export function chunked<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  const chunks: T[][] = [];
  for (let start = 0; start < items.length; start += size) {
    chunks.push(items.slice(start, start + size));
  }
  return chunks;
}

/** Keeps the first `limit` lines, and adds a line that counts the others. */
export function truncateLines(
  lines: readonly string[],
  limit: number,
  indent = '',
): readonly string[] {
  if (lines.length <= limit) return lines;
  return [...lines.slice(0, limit), indent + moreLine(lines.length - limit)];
}

/**
 * Joins the first `limit` names, and counts the others.
 *
 * @example listSome(['a', 'b', 'c'], 2) // 'a, b and 1 more'
 */
export function listSome(names: readonly string[], limit: number): string {
  const listed = names.slice(0, limit).join(', ');
  return names.length <= limit ? listed : `${listed} and ${names.length - limit} more`;
}

export const moreLine = (count: number): string =>
  `and ${count} more; use -o wide to list them all`;

/** Matches the words that may name a node: the first word, and each word after "on" or "of". */
const possibleNodeName = /(?<=^|\b(?:on|of) )[^\s,;:]+/g;

/**
 * Replaces a node's name with "the node", so that the sentence fits other nodes too.
 *
 * @example
 * withoutNodeName('the agent on gpu-1 is too old', 'gpu-1'); // 'the agent on the node is too old'
 */
export const withoutNodeName = (text: string, node: string): string =>
  text.replaceAll(possibleNodeName, (word) => (word === node ? 'the node' : word));
