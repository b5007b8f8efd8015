// Looks up what a plan knows about the eviction of one pod: how the API server responded to the
// last attempt, and what the pod's disruption budgets allow now.
import type { Pod } from '@gardener-inplace/api';
import type { Eviction } from '../../drain/evictions.js';
import type { EvictionAnswer } from '../../drain/plan.js';
import { own } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

/** Returns the response to the pod's last eviction, if the planner's caller has one. */
export function lastResponseOf({ cluster }: RolloutContext, pod: Pod): EvictionAnswer | undefined {
  return own(cluster.evictions, pod.metadata?.uid ?? '');
}

/**
 * Whether the planner's caller keeps eviction responses. A program that only reads the cluster has
 * none, so a missing response does not tell it that no eviction was refused.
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
