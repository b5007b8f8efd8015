// The first part of a drain under `loadBalancerDelay`: the node leaves its load balancers while its
// pods still serve.
import { marks } from '@gardener-inplace/api';
import {
  exclusionMarks,
  exclusionOf,
  hasOwnExclusion,
  nodePatch,
} from '@gardener-inplace/node-state/internal';
import { endOfDelay, takesTraffic } from '../../node/load-balancers.js';
import { minute, timestamp } from '../../objects/time.js';
import type { Write } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

/** Another leader's clock may be this far ahead. */
const leaderClockSkew = minute;

/** No pod is evicted, and no update starts. */
export interface LoadBalancerWait {
  /** When it ends, RFC 3339. Undefined until the node has its label. */
  readonly until: string | undefined;
  readonly writes: readonly Write[];
}

/**
 * Undefined if the drain may go on.
 *
 * @param since when the drain began
 */
export function loadBalancerWait(
  rollout: RolloutContext,
  member: RolloutNode,
  since: string,
): LoadBalancerWait | undefined {
  // A node that is down gets no traffic anyway.
  if (!member.isReady || member.settings.isDrainForced === true) return undefined;
  const time = Date.parse(rollout.now);
  const delay = rollout.rules().loadBalancerDelay;
  const end = endOfDelay(member.node);
  if (delay > 0 && needsLabel(rollout, member, since)) {
    return { until: undefined, writes: [waitUntil(member, time + delay, exclusionMarks)] };
  }
  if (end === undefined || end <= time) return undefined;
  const isShortened = end > time + delay + leaderClockSkew;
  return { until: timestamp(end), writes: isShortened ? [waitUntil(member, time + delay)] : [] };
}

/**
 * The label follows the cordon in a write of its own. Of several nodes that start together, the
 * last one to be cordoned then sees the cordons of the others, whichever pools they are in. So one
 * node always stays in the load balancers.
 */
function needsLabel(
  { cluster, disruptions }: RolloutContext,
  { node, marks: nodeMarks }: RolloutNode,
  since: string,
): boolean {
  const end = endOfDelay(node);
  if (exclusionOf(node) !== undefined) return hasOwnExclusion(node) && end === undefined;
  // A label that somebody removed is not put back, because two programs could undo each other's
  // writes for ever.
  const wasRemoved = end !== undefined && end > Date.parse(since);
  if (wasRemoved || !nodeMarks.cordoned) return false;
  return (
    cluster.nodes.some(takesTraffic) || disruptions.facts.otherNodes?.().some(takesTraffic) === true
  );
}

/**
 * For a node that is past its drain and has lost our label, as with a conductor that was evicted
 * from it. Nothing waits for that.
 */
export function exclusionWrites(rollout: RolloutContext, member: RolloutNode): readonly Write[] {
  const isDue =
    rollout.rules().loadBalancerDelay > 0 &&
    endOfDelay(member.node) === undefined &&
    needsLabel(rollout, member, rollout.now);
  return isDue ? [waitUntil(member, Date.parse(rollout.now), exclusionMarks)] : [];
}

function waitUntil(
  { node }: RolloutNode,
  end: number,
  changes: Partial<typeof exclusionMarks> = {},
): Write {
  const { resourceVersion } = node.metadata ?? {};
  const annotations = { ...changes.annotations, [marks.drainNotBefore]: timestamp(end) };
  const metadata = {
    ...(resourceVersion !== undefined && { resourceVersion }),
    ...changes,
    annotations,
  };
  return nodePatch(node, { subresource: undefined, body: { metadata } });
}
