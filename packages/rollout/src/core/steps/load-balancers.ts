// The first part of a drain if the policy sets `loadBalancerDelay`. Many load balancers ignore a
// cordon, so the node gets the label `exclude-from-external-load-balancers`, and its pods keep
// serving until the delay is over. The annotation `drain-not-before` stores when that is.
import { marks, type Node } from '@gardener-inplace/api';
import {
  exclusionMarks,
  exclusionOf,
  hasOwnExclusion,
  nodePatch,
} from '@gardener-inplace/node-state/internal';
import { loadBalancerDelayEnd, takesTraffic } from '../../node/load-balancers.js';
import { leaderClockSkewMilliseconds, timestamp } from '../../objects/time.js';
import { annotateNode, type Write } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

/** A drain's wait for the load balancers. Meanwhile no pod is evicted, and no update starts. */
export interface LoadBalancerWait {
  /** The end of the wait as the Node stores it, in RFC 3339. Undefined until it is stored. */
  readonly until: string | undefined;
  /** The patch that begins or shortens the wait, if one is due. */
  readonly writes: readonly Write[];
}

/**
 * Decides whether a drain has to wait for the node's load balancers. Returns undefined if the drain
 * may evict pods now.
 *
 * @param drainSince when the drain began, in RFC 3339
 */
export function planLoadBalancerWait(
  rollout: RolloutContext,
  member: RolloutNode,
  drainSince: string,
): LoadBalancerWait | undefined {
  const { node } = member;

  // A node that is down gets no traffic anyway.
  if (!member.isReady) return undefined;

  // A user who forces the drain asks for the pods to be deleted at once.
  if (member.settings.isDrainForced === true) return undefined;

  const time = Date.parse(rollout.now);
  const delayMilliseconds = rollout.rules().loadBalancerDelay;
  const endOfFullDelay = time + delayMilliseconds;
  if (delayMilliseconds > 0 && shouldBeginWait(rollout, member, drainSince)) {
    return { until: undefined, writes: [excludeFromLoadBalancers(node, endOfFullDelay)] };
  }

  const storedEnd = loadBalancerDelayEnd(node);
  if (storedEnd === undefined || storedEnd <= time) return undefined;

  // If a user has shortened the delay in the policy, a wait that has begun is shortened too.
  const endsTooLate = storedEnd > endOfFullDelay + leaderClockSkewMilliseconds;
  const writes = endsTooLate ? [annotateNode(node, delayAnnotation(endOfFullDelay))] : [];
  return { until: timestamp(storedEnd), writes };
}

/**
 * Returns the write that excludes a node again after its drain, if one is due. A conductor removes
 * its label when it stops, as it does when its own pod is evicted from the node. The node's pods
 * have left already, so there is no new delay.
 */
export function planExclusionAfterDrain(
  rollout: RolloutContext,
  member: RolloutNode,
): readonly Write[] {
  const hasDelay = rollout.rules().loadBalancerDelay > 0;
  if (!hasDelay) return [];

  // If the annotation is still there, the label is either in place or was removed by another party.
  if (loadBalancerDelayEnd(member.node) !== undefined) return [];
  if (!needsExclusion(rollout, member)) return [];

  return [excludeFromLoadBalancers(member.node, Date.parse(rollout.now))];
}

function shouldBeginWait(
  rollout: RolloutContext,
  member: RolloutNode,
  drainSince: string,
): boolean {
  // A drain sets the label only once. If we put back a label that another program has removed, the
  // two could undo each other's writes forever.
  const storedEnd = loadBalancerDelayEnd(member.node);
  const hasBegunInThisDrain = storedEnd !== undefined && storedEnd > Date.parse(drainSince);
  return !hasBegunInThisDrain && needsExclusion(rollout, member);
}

/** Whether to write the exclusion label and its annotations to the node. */
function needsExclusion(rollout: RolloutContext, member: RolloutNode): boolean {
  const { node } = member;

  // A label that another party has set needs no wait. Ours needs one if it has no valid end time.
  const hasLabel = exclusionOf(node) !== undefined;
  if (hasLabel) return hasOwnExclusion(node) && loadBalancerDelayEnd(node) === undefined;

  // One node must always stay in the load balancers. That is why the label follows the cordon in a
  // write of its own: if several nodes start together, in any pools, the last one to be cordoned
  // sees the cordons of the others, and is not excluded.
  return member.marks.cordoned && canAnyNodeTakeTraffic(rollout);
}

/** Whether the load balancers have a node left, in this pool or outside it. */
function canAnyNodeTakeTraffic({ cluster, disruptions }: RolloutContext): boolean {
  if (cluster.nodes.some(takesTraffic)) return true;

  const otherNodes = disruptions.facts.otherNodes?.() ?? [];
  return otherNodes.some(takesTraffic);
}

/**
 * Returns the patch that sets the label, marks it as ours, and stores the end of the wait.
 *
 * @param endTime in milliseconds since the epoch
 */
function excludeFromLoadBalancers(node: Node, endTime: number): Write {
  const resourceVersion = node.metadata?.resourceVersion;
  const precondition = resourceVersion === undefined ? {} : { resourceVersion };
  const metadata = {
    ...precondition,
    labels: exclusionMarks.labels,
    annotations: { ...exclusionMarks.annotations, ...delayAnnotation(endTime) },
  };
  return nodePatch(node, { subresource: undefined, body: { metadata } });
}

function delayAnnotation(endTime: number): Record<string, string> {
  return { [marks.drainNotBefore]: timestamp(endTime) };
}
