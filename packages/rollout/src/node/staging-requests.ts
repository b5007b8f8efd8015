// A rollout's request to stage, and whether the agent has answered it.
import type { Node } from '@gardener-inplace/api';
import type { Staging } from '@gardener-inplace/node-state/agent';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { minute } from '../objects/time.js';

/** When the agent was asked to stage the config that it reports on, in milliseconds. */
export const askedAt = ({ report, request }: Staging): number | undefined =>
  request !== undefined && request.checksum === report?.checksum
    ? Date.parse(request.since)
    : undefined;

/** The request for the config that the node reports on. */
export const requestText = (
  node: Node,
  owner: string,
  since: string,
  checksum = stagingOf(node).report?.checksum ?? '',
): string => JSON.stringify({ owner, checksum, since } satisfies Staging['request']);

/**
 * In place of a checksum. An agent removes a request for another config, and so shows that it is
 * alive again.
 */
export const withdrawnChecksum = 'withdrawn';

/** A live agent answers within seconds. */
export const agentResponseMilliseconds = minute;

/**
 * Whether the agent has let a request wait, so that it has staged nothing and has probably died.
 */
export function isUnanswered(node: Node, now: string): boolean {
  const staging = stagingOf(node);
  const isLate = Date.parse(now) >= (askedAt(staging) ?? Infinity) + agentResponseMilliseconds;
  return (
    staging.report?.state === 'waiting' &&
    (isLate || staging.request?.checksum === withdrawnChecksum)
  );
}
