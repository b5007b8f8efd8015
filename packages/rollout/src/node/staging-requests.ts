// The annotation with which a rollout asks a node's agent to stage an update, and whether the agent
// has answered.
import type { Node } from '@gardener-inplace/api';
import type { Staging } from '@gardener-inplace/node-state/agent';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { minute } from '../objects/time.js';

/**
 * The checksum of a request that is withdrawn. An agent removes a request for another config than
 * its own, and so shows that it is alive again.
 */
export const withdrawnChecksum = 'withdrawn';

/** How long an agent may take to answer a request. A live agent answers within seconds. */
export const agentResponseMilliseconds = minute;

/** Returns when the agent was asked to stage the config that it reports on, in milliseconds. */
export function stagingRequestedAt({ report, request }: Staging): number | undefined {
  if (request === undefined || request.checksum !== report?.checksum) return undefined;
  return Date.parse(request.since);
}

/** Returns the value of a request. By default, it is for the config that the node reports on. */
export function formatStagingRequest(
  node: Node,
  owner: string,
  since: string,
  checksum = stagingOf(node).report?.checksum ?? '',
): string {
  return JSON.stringify({ owner, checksum, since } satisfies Staging['request']);
}

/** Whether the agent has let a request wait. It has then staged nothing, and has probably died. */
export function isUnanswered(node: Node, now: string): boolean {
  const staging = stagingOf(node);
  if (staging.report?.state !== 'waiting') return false;
  if (staging.request?.checksum === withdrawnChecksum) return true;

  const since = stagingRequestedAt(staging);
  return since !== undefined && Date.parse(now) >= since + agentResponseMilliseconds;
}
