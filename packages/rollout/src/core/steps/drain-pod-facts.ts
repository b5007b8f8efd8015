// Looks up what a plan knows about the eviction of one pod: how the API server responded to the
// last attempt, and what the pod's disruption budgets allow now.
import type { Pod } from '@gardener-inplace/api';
import type { DrainNote } from '@gardener-inplace/node-state/internal';
import type { Eviction } from '../../drain/evictions.js';
import type { EvictionAnswer } from '../../drain/plan-types.js';
import { own, podName } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

/** Returns the response to the pod's last eviction, if the planner's caller has one. */
export function lastResponseOf({ cluster }: RolloutContext, pod: Pod): EvictionAnswer | undefined {
  return own(cluster.evictions, pod.metadata?.uid ?? '');
}

/** Returns the refusal that the drain's note stores, if it is about this pod. */
export function storedRefusalOf({ refusal }: DrainNote, pod: Pod): DrainNote['refusal'] {
  return refusal?.pod === podName(pod) ? refusal : undefined;
}

/**
 * Whether the planner's caller keeps eviction responses. Some callers do not, such as programs that
 * only read the cluster. For them, a missing response does not mean that no eviction was refused.
 */
export function keepsResponses({ cluster }: RolloutContext): boolean {
  return cluster.evictions !== undefined;
}

/**
 * Finds what the pod's disruption budgets say about its eviction. The result is undefined if the
 * pod needs no budget's permission to leave.
 */
export function findBudgetedEviction(
  { disruptions }: RolloutContext,
  member: RolloutNode,
  pod: Pod,
): Eviction | undefined {
  return disruptions.on(member.name).find((eviction) => eviction.pod === pod);
}
