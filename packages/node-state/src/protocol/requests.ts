// A request to update one node, and the target under which an InPlacePool claims a node for it.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';

/** The annotation `update-request` of a node. */
interface UpdateRequest {
  readonly value: string;
  /** The pool that the request names, or else the only one that selects the node. */
  readonly pool: string | undefined;
}

/** These values of the annotation request nothing. */
const negativeValues: readonly string[] = ['', 'false', 'no', 'off', '0'];

/** Finds `pool=NAME` among words that are separated by spaces, commas or semicolons. */
const poolPattern = /(?:^|[\s,;])pool=([^\s,;:]*)/;

/**
 * Reads the node's request, if it has one.
 *
 * @param selectedBy the names of the pools that select the node
 */
export function requestOn(node: Node, selectedBy: readonly string[]): UpdateRequest | undefined {
  const value = annotationsOf(node)[marks.updateRequest] ?? '';
  if (negativeValues.includes(value.trim().toLowerCase())) return undefined;

  const namedPool = poolPattern.exec(value)?.[1];
  const onlyPool = selectedBy.length === 1 ? selectedBy[0] : undefined;
  return { value, pool: namedPool ?? onlyPool };
}

/**
 * Formats the target of a requested update. Such an update belongs to no round, so its target keeps
 * the round that the node had last, and counts the requests since then.
 *
 * @example formatRequestTarget('pool:metal:1x2y:7', 1) // 'pool:metal:1x2y:7+1'
 */
export const formatRequestTarget = (base: string, count: number): string => `${base}+${count}`;

interface RequestTarget {
  /** The target of the round that the node had last. */
  readonly base: string;
  /** The number of requests since that round. */
  readonly count: number;
}

/** Matches `pool:NAME:HASH:ROUND+COUNT`. In the annotation `last-update`, `@SINCE` follows. */
const requestTargetPattern = /^(pool:[^:]+:\w+:\d+)\+(\d{1,9})(?:@|$)/;

/**
 * Parses the target of a requested update, or the annotation `last-update` of such an update.
 * Returns undefined for any other target.
 */
export function parseRequestTarget(target: string | undefined): RequestTarget | undefined {
  const [, base, count] = requestTargetPattern.exec(target ?? '') ?? [];
  return base === undefined ? undefined : { base, count: Number(count) };
}

export const isRequestTarget = (target: string | undefined): boolean =>
  parseRequestTarget(target) !== undefined;
