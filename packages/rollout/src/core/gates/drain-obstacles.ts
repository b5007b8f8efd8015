// Identifies the obstacle at which a drain is canceled: a disruption budget, a pod that does not
// leave, or a lack of room for the evicted pods. Later plans check here whether that obstacle is
// still there, and whether the drain of another node would meet it too.
//
// The fields of a stored `Obstacle` say which kind it is. It always names a `pod`.
//
// - No `budget`: the pod did not leave. `workload` is set if the pod's siblings count as well.
// - `budget`: that budget refused the eviction.
// - `budget` and `isSelfMade`: the drain itself used the budget up.
// - Those two and `room`: also, a pod of the budget found no node. `room` is the capacity then.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import { isCordonOrConditionTaint } from '@gardener-inplace/api/internal';
import type { CapacitySummary, Obstacle } from '@gardener-inplace/node-state/internal';
import { budgetName, covers } from '../../drain/budget-coverage.js';
import { exhaustedSince } from '../../drain/budget-status.js';
import type { Eviction } from '../../drain/evictions.js';
import { permanentTaints } from '../../drain/placement.js';
import { clockSkewMilliseconds, podsToDrain } from '../../drain/pods.js';
import { backoffUntil } from '../../node/history.js';
import { controllerOf, countWhere, isTerminating, nameOf, podName } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import type { CanceledDrain, RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import { exceedsBudget, wouldCloseAgain } from './reopened-budgets.js';

/**
 * Describes what keeps a pod on the node whose drain is being canceled.
 *
 * @param eviction set if a disruption budget refuses the pod's eviction
 */
export function identifyObstacle(
  rollout: RolloutContext,
  member: RolloutNode,
  pod: Pod,
  eviction: Eviction | undefined,
): Obstacle {
  const budget = eviction?.budgets[0];
  if (eviction === undefined || budget === undefined) {
    // A pod that is stuck in termination says nothing about the other pods of its workload.
    const workload = isTerminating(pod) ? undefined : controllerOf(pod)?.uid;
    return { pod: podName(pod), workload };
  }

  const isSelfMade = wasUsedUpByDrain(member, eviction, budget);
  const lacksRoom = isSelfMade && findUnplacedPod(rollout, eviction) !== undefined;
  const room = lacksRoom ? summarizeCapacity(rollout, member.name, budget, rollout.now) : undefined;
  return { pod: podName(pod), budget: budgetName(budget), isSelfMade, room };
}

/** Whether the budget began to refuse evictions only after the node's drain had begun. */
function wasUsedUpByDrain(
  member: RolloutNode,
  { blocker }: Eviction,
  budget: PodDisruptionBudget,
): boolean {
  if (blocker?.code === 'SEVERAL_BUDGETS') return false;

  // Without a time, a budget that is used up counts as the drain's doing. One that can never allow
  // a disruption counts as having always been so.
  const usedUpAt = parseTime(exhaustedSince(budget));
  if (usedUpAt === undefined) return blocker?.code === 'BUDGET_USED_UP';

  const drainStart = parseTime(drainStartOf(member));
  return drainStart !== undefined && usedUpAt >= drainStart - clockSkewMilliseconds;
}

/** Finds a pod that has no node yet, and belongs to the eviction's used-up budget. */
export function findUnplacedPod(rollout: RolloutContext, eviction: Eviction): Pod | undefined {
  const budget = usedUpBudgetOf(eviction);
  if (budget === undefined) return undefined;
  return rollout.unscheduledPods().find((pod) => covers(budget, pod));
}

/** Returns the budget that refuses the eviction, if the reason is that it is used up. */
export function usedUpBudgetOf({ blocker, budgets }: Eviction): PodDisruptionBudget | undefined {
  // Only a pod with exactly one budget gets that code.
  return blocker?.code === 'BUDGET_USED_UP' ? budgets[0] : undefined;
}

/** Whether a drain of the named node would end in the same way as the canceled drain did. */
export function wouldMeetObstacle(
  rollout: RolloutContext,
  nodeName: string,
  canceledDrain: CanceledDrain,
): boolean {
  const { obstacle } = canceledDrain;

  // If no obstacle is stored, any budget may have been the cause, but only for that node itself.
  if (obstacle === undefined) {
    return nodeName === canceledDrain.name && findExceededBudget(rollout, nodeName) !== undefined;
  }

  const { budget } = obstacle;
  if (budget === undefined) return rollout.podsOn(nodeName).some((pod) => isPartOf(obstacle, pod));

  const evictions = rollout.disruptions.on(nodeName);
  const isRefusedNow = evictions.some(({ blocker }) => blocker?.budgets.includes(budget));
  if (isRefusedNow) return true;

  return obstacle.isSelfMade === true && wouldUseUpAgain(rollout, nodeName, canceledDrain, budget);
}

/**
 * Finds a budget that covers more pods of the node than it lets leave now.
 *
 * @param wantedName limits the search to the budget with this name
 */
function findExceededBudget(
  { disruptions }: RolloutContext,
  nodeName: string,
  wantedName?: string,
): PodDisruptionBudget | undefined {
  for (const [budget, pods] of disruptions.coveredOn(nodeName)) {
    const isWanted = wantedName === undefined || budgetName(budget) === wantedName;
    if (isWanted && exceedsBudget(pods, budget)) return budget;
  }
  return undefined;
}

/** Whether this is the pod that did not leave, or another pod of its workload. */
function isPartOf(obstacle: Obstacle, pod: Pod): boolean {
  if (podName(pod) === obstacle.pod) return true;
  return obstacle.workload !== undefined && controllerOf(pod)?.uid === obstacle.workload;
}

/** Whether a drain of the named node would use up the budget, as the canceled drain did. */
function wouldUseUpAgain(
  rollout: RolloutContext,
  nodeName: string,
  canceledDrain: CanceledDrain,
  nameOfBudget: string,
): boolean {
  const { coveredOn } = rollout.disruptions;
  const entry = [...coveredOn(canceledDrain.name)].find(
    ([budget]) => budgetName(budget) === nameOfBudget,
  );
  if (entry === undefined) return false;

  // The drain of a node that has fewer of the budget's pods may get through.
  const [budget, podsOnCanceledNode] = entry;
  const podsOnNode = coveredOn(nodeName).get(budget) ?? [];
  if (podsOnNode.length < podsOnCanceledNode.length) return false;

  return wouldCloseAgain(rollout, canceledDrain, budget);
}

/** Whether the evicted pods found no node, and a change since then makes another try worthwhile. */
export function mayHaveMoreRoom(rollout: RolloutContext, canceledDrain: CanceledDrain): boolean {
  const { name, at, obstacle } = canceledDrain;
  if (obstacle?.room === undefined) return false;

  const budget = findExceededBudget(rollout, name, obstacle.budget);
  if (budget === undefined) return false;

  // A new node is worth a try at once.
  const before = obstacle.room;
  const current = summarizeCapacity(rollout, name, budget, at);
  if (current.nodes > before.nodes) return true;

  // Pods come and go all the time, so the other changes count only after the backoff.
  if (isInBackoff(canceledDrain, rollout.now)) return false;
  if (current.pods < before.pods || current.hash !== before.hash) return true;

  // If the pod has been replaced, a new version of its workload may need less room.
  return !rollout.podsOn(name).some((pod) => podName(pod) === obstacle.pod);
}

/** Whether the pause that follows a canceled drain is still running. */
export function isInBackoff(canceledDrain: CanceledDrain, now: string): boolean {
  return Date.parse(now) < backoffUntil(canceledDrain);
}

/**
 * Summarizes the room that other nodes have for the pods of the drained node. The summary is stored
 * on that node. If a release counts or hashes anything else, that looks like a change in the
 * cluster.
 */
function summarizeCapacity(
  rollout: RolloutContext,
  drainedNode: string,
  budget: PodDisruptionBudget,
  canceledAt: string,
): CapacitySummary {
  const taintKeysByUsableNode = listOtherClusterNodes(rollout, drainedNode)
    .map((node) => permanentTaints(node).map(({ key }) => key))
    .filter((keys) => !keys.some(isCordonOrConditionTaint));
  const otherMembers = rollout.nodes.filter(({ name }) => name !== drainedNode);

  const factsToHash = [
    budget.metadata?.generation,
    // A node is empty after its update.
    countWhere(otherMembers, ({ isUpdated }) => isUpdated),
    ...otherMembers.map(({ node }) => JSON.stringify(node.status?.allocatable ?? {})).sort(),
    ...taintKeysByUsableNode.flat().sort(),
  ];
  return {
    nodes: taintKeysByUsableNode.length,
    pods: countPodsCreatedBy(rollout, otherMembers, Date.parse(canceledAt)),
    hash: fnv32a(factsToHash.join()),
  };
}

/** Lists the known nodes of all pools once each, except the named one. */
function listOtherClusterNodes({ disruptions }: RolloutContext, except: string): readonly Node[] {
  const { nodes, otherNodes } = disruptions.facts;
  const nodesByName = new Map(
    [...(otherNodes?.() ?? []), ...nodes].map((node) => [nameOf(node), node]),
  );
  nodesByName.delete(except);
  return [...nodesByName.values()];
}

/** Later pods are not counted, because small new ones would hide that a large one has gone. */
function countPodsCreatedBy(
  { podsOn }: RolloutContext,
  members: readonly RolloutNode[],
  time: number,
): number {
  const existedThen = ({ metadata }: Pod): boolean => {
    const createdAt = parseTime(metadata?.creationTimestamp);
    return createdAt === undefined || createdAt <= time;
  };
  return members.reduce(
    (sum, { name }) => sum + countWhere(podsToDrain(podsOn(name)), existedThen),
    0,
  );
}
