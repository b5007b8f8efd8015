// A request to update one node, and the target under which an InPlacePool claims a node for it.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';

/**
 * The node's request, if it has one. Its pool is undefined if it names none, and not exactly one
 * selects the node.
 *
 * @param selectedBy the names of the pools that select the node
 */
export function requestOn(node: Node, selectedBy: readonly string[]) {
  const value = annotationsOf(node)[marks.updateRequest] ?? '';
  if (['', 'false', 'no', 'off', '0'].includes(value.trim().toLowerCase())) return undefined;
  const named = /(?:^|[\s,;])pool=([^\s,;:]*)/.exec(value)?.[1];
  return { value, pool: named ?? (selectedBy.length === 1 ? selectedBy[0] : undefined) };
}

/**
 * A requested update belongs to no round. Its target keeps the round that the node had last, and
 * counts the requests since then.
 *
 * @example formatRequestTarget('pool:metal:1x2y:7', 1) // 'pool:metal:1x2y:7+1'
 */
export const formatRequestTarget = (base: string, count: number): string => `${base}+${count}`;

/** Undefined for any other target. It also reads the target of `last-update`. */
export function parseRequestTarget(target: string | undefined) {
  const [, base, count] = /^(pool:[^:]+:\w+:\d+)\+(\d{1,9})(?:@|$)/.exec(target ?? '') ?? [];
  return base === undefined ? undefined : { base, count: Number(count) };
}

export const isRequestTarget = (target: string | undefined): boolean =>
  parseRequestTarget(target) !== undefined;
