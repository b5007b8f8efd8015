// What follows from a canceled drain: which nodes to leave alone, and until when.
import { marks, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import {
  drainNoteOf,
  type Obstacle,
  type CapacitySummary,
} from '@gardener-inplace/node-state/internal';
import { budgetName, covers } from '../../drain/budget-coverage.js';
import { allowedDisruptions, exhaustedSince } from '../../drain/budget-status.js';
import type { Eviction } from '../../drain/evictions.js';
import { hasForceCondition } from '../../drain/force.js';
import { permanentTaints } from '../../drain/placement.js';
import { clockSkewMilliseconds, podsToDrain } from '../../drain/pods.js';
import { formatRefusal, parseDrainRefusal, backoffUntil } from '../../node/history.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { controllerOf, countWhere, isTerminating, nameOf, podName } from '../../objects/helpers.js';
import { isoTime, shownTime, parseTime } from '../../objects/time.js';
import { hasManualSelection, type RolloutNode, type CanceledDrain } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import { wouldCloseAgain } from './reopened-budgets.js';

/** A pod that does not leave, with the disruption budget that refuses it, if any. */
export interface StuckPod {
  readonly pod: Pod;
  readonly cause: string;
  readonly eviction?: Eviction | undefined;
}

/**
 * Names a pod of a used-up budget that the scheduler has not placed, as a clause to add to the
 * refusal. Empty if there is none.
 */
export function unplacedClause(
  { unplaced }: RolloutContext,
  eviction: Eviction | undefined,
): string {
  const unplacedPod =
    eviction?.blocker?.code === 'BUDGET_USED_UP'
      ? unplaced().find((pod) => covers(eviction.budgets[0]!, pod))
      : undefined;
  return unplacedPod === undefined ? '' : `, and pod ${podName(unplacedPod)} has no node yet`;
}

/**
 * What to store on a node that is given back. `stuck` is undefined if only its window has closed.
 */
export function describeCanceledDrain(
  rollout: RolloutContext,
  member: RolloutNode,
  reason: string,
  stuck: StuckPod | undefined,
) {
  if (stuck === undefined) return { message: reason, obstacle: undefined };
  const { pod, eviction } = stuck;
  const [budget] = eviction?.budgets ?? [];
  const isSelfMade = eviction !== undefined && isClosedByDrain(eviction, drainStartOf(member)!);
  const room =
    isSelfMade && unplacedClause(rollout, eviction)
      ? roomAround(rollout, member.name, budget!, rollout.now)
      : undefined;
  const workload = isTerminating(pod) ? undefined : controllerOf(pod)?.uid;
  const obstacle: Obstacle = {
    pod: podName(pod),
    ...(budget ? { budget: budgetName(budget), isSelfMade, room } : { workload }),
  };
  // The backoff grows with each attempt at the same obstacle, whichever node made it.
  const earlier = rollout
    .canceledDrains()
    .filter((other) => other.obstacle && obstacleKey(other.obstacle) === obstacleKey(obstacle));
  const count =
    1 +
    Math.max(parseDrainRefusal(member.node)?.count ?? 0, ...earlier.map((other) => other.count));
  return { message: formatRefusal(count, reason), obstacle };
}

/**
 * If it is not known since when a budget has refused evictions, one that is used up counts as the
 * drain's doing, and one that allows no disruption counts as having always been so.
 */
function isClosedByDrain({ blocker, budgets }: Eviction, drainStart: string): boolean {
  const closedAt = parseTime(exhaustedSince(budgets[0]!));
  if (closedAt === undefined) return blocker?.code === 'BUDGET_USED_UP';
  return (
    blocker?.code !== 'SEVERAL_BUDGETS' &&
    closedAt >= Date.parse(drainStart) - clockSkewMilliseconds
  );
}

const obstacleKey = ({ budget, workload, pod }: Obstacle): string => budget ?? workload ?? pod;

function roomAround(
  { nodes, podsOn, disruptions: { facts } }: RolloutContext,
  name: string,
  budget: PodDisruptionBudget,
  at: string,
): CapacitySummary {
  const all = new Map(
    [...(facts.otherNodes?.() ?? []), ...facts.nodes].map((node) => [nameOf(node), node]),
  );
  const taints = [...all].flatMap(([other, node]) =>
    other === name ? [] : [permanentTaints(node).map(({ key }) => key)],
  );
  const usable = taints.filter(
    (keys) => !keys.some((key) => key?.startsWith('node.kubernetes.io/')),
  );
  // Only the pods of that time count, or small new ones would hide that a large one has gone.
  const wasThere = ({ metadata }: Pod): boolean =>
    !(Date.parse(metadata?.creationTimestamp ?? '') > Date.parse(at));
  const others = nodes.filter((each) => each.name !== name);
  // A node is empty after its update.
  const updated = countWhere(others, ({ isUpdated }) => isUpdated);
  const capacities = others
    .map(({ node }) => JSON.stringify(node.status?.allocatable ?? {}))
    .sort();
  return {
    nodes: usable.length,
    pods: others.reduce(
      (sum, each) => sum + countWhere(podsToDrain(podsOn(each.name)), wasThere),
      0,
    ),
    hash: fnv32a(
      [budget.metadata?.generation, updated, ...capacities, ...usable.flat().sort()].join(),
    ),
  };
}

/**
 * The budget, if it covers more pods of the node than it lets leave now. Without a name, any budget
 * counts.
 */
function tightBudgetOn({ disruptions }: RolloutContext, node: string, name: string | undefined) {
  const tight = [...disruptions.coveredOn(node)].find(
    ([budget, pods]) =>
      (name ?? budgetName(budget)) === budgetName(budget) &&
      pods.length > (allowedDisruptions(budget) ?? 0),
  );
  return tight?.[0];
}

/** Whether the drain of a node would end in the same way as the canceled drain did. */
function isBehind(rollout: RolloutContext, node: string, canceledDrain: CanceledDrain): boolean {
  const { name, obstacle } = canceledDrain;
  if (obstacle === undefined) {
    return node === name && tightBudgetOn(rollout, node, undefined) !== undefined;
  }
  const { pod, budget, workload, isSelfMade } = obstacle;
  if (budget === undefined) {
    return rollout
      .podsOn(node)
      .some(
        (each) =>
          podName(each) === pod || (workload !== undefined && controllerOf(each)?.uid === workload),
      );
  }
  if (rollout.disruptions.on(node).some(({ blocker }) => blocker?.budgets.includes(budget))) {
    return true;
  }
  const { coveredOn } = rollout.disruptions;
  const reopened = [...coveredOn(name).keys()].find((each) => budgetName(each) === budget);
  if (isSelfMade !== true || reopened === undefined) return false;
  const countOn = (nodeName: string): number => coveredOn(nodeName).get(reopened)?.length ?? 0;
  return countOn(node) >= countOn(name) && wouldCloseAgain(rollout, canceledDrain, reopened);
}

/**
 * A new node is worth a try at once. Pods come and go all the time, so the other changes count only
 * after the backoff.
 */
function hasMoreRoom(rollout: RolloutContext, canceledDrain: CanceledDrain): boolean {
  const { name, obstacle } = canceledDrain;
  const budget = obstacle?.room && tightBudgetOn(rollout, name, obstacle.budget);
  if (obstacle?.room === undefined || budget === undefined) return false;
  const before = obstacle.room;
  const { nodes, pods, hash } = roomAround(rollout, name, budget, canceledDrain.at);
  // A new version of the workload may need less.
  const isReplaced = !rollout.podsOn(name).some((pod) => podName(pod) === obstacle.pod);
  return (
    nodes > before.nodes ||
    (Date.parse(rollout.now) >= backoffUntil(canceledDrain) &&
      (pods < before.pods || hash !== before.hash || isReplaced))
  );
}

/** The latest first. */
export const listCanceledDrains = (rollout: RolloutContext): readonly CanceledDrain[] =>
  rollout.nodes
    .flatMap((member): CanceledDrain | [] => {
      const refusal = member.state === 'waiting' ? parseDrainRefusal(member.node) : undefined;
      return refusal === undefined
        ? []
        : { ...refusal, name: member.name, member, obstacle: drainNoteOf(member.node).obstacle };
    })
    .filter(
      (canceledDrain) =>
        isBehind(rollout, canceledDrain.name, canceledDrain) &&
        !hasMoreRoom(rollout, canceledDrain),
    )
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at));

/** Why a node is not tried, because its own drain or one like it was canceled. */
export function canceledDrainBlocker(
  rollout: RolloutContext,
  candidate: RolloutNode,
): Blocker | undefined {
  // None of these gives a node back.
  if (
    rollout.policy.onDrainTimeout === 'force' ||
    rollout.policy.onDrainTimeout === 'wait' ||
    hasForceCondition(candidate.node)
  ) {
    return undefined;
  }
  const isInBackoff = (canceledDrain: CanceledDrain): boolean =>
    Date.parse(rollout.now) < backoffUntil(canceledDrain);
  // The first node is nearly empty already, so it takes the next turns too. After those, the budget
  // may open for another node.
  const keepsTurn = ({ member, obstacle, count }: CanceledDrain): boolean =>
    obstacle?.budget !== undefined &&
    count < 3 &&
    !parseDrainRefusal(candidate.node) &&
    (member.marks.selected || !hasManualSelection(member)) &&
    !rollout.obstacleOf(member);
  const isOpen = (canceledDrain: CanceledDrain): boolean =>
    canceledDrain.obstacle?.room !== undefined ||
    isInBackoff(canceledDrain) ||
    keepsTurn(canceledDrain);
  const earlier = rollout
    .canceledDrains()
    .find(
      (canceledDrain) => isOpen(canceledDrain) && isBehind(rollout, candidate.name, canceledDrain),
    );
  if (earlier === undefined) return undefined;
  const { name, at, reason, obstacle } = earlier;
  const cause =
    name === candidate.name
      ? `${reason}; the drain was canceled at ${shownTime(at)}`
      : `its drain would be canceled for the same reason as that of ${name} (${reason})`;
  const atOnce = `to try again now, remove the annotation ${marks.drainRefused} from ${name}`;
  if (obstacle?.room !== undefined) {
    return blocked('DRAIN_IMPOSSIBLE', cause, { help: `add a node or make room; ${atOnce}` });
  }
  if (!isInBackoff(earlier)) {
    return blocked('BUDGET_IN_USE', cause, { help: `${name} is tried again first` });
  }
  const until = isoTime(backoffUntil(earlier));
  const eviction = rollout.disruptions
    .on(candidate.name)
    .find(({ blocker }) => blocker?.budgets.includes(obstacle?.budget ?? ''));
  const remedy =
    eviction && (rollout.disruptions.blockerAfterOverride(eviction) ?? eviction.blocker)?.help;
  const help = `${remedy ?? 'check the pod and what refused it'}; ${atOnce}`;
  return blocked(
    'DRAIN_IMPOSSIBLE',
    `${cause}; the next try is when that has changed, or after ${shownTime(until)}`,
    { help, until },
  );
}
