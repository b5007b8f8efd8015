// Finds the reasons for which PodDisruptionBudgets keep a node waiting uncordoned, even when no
// other node is left to update. `budgetBlocker` in `budgets.ts` says in which order they apply.
import { budgetName } from '../../drain/budget-coverage.js';
import { makeRoomHelp } from '../../drain/budget-help.js';
import { exhaustedSince, hasUnreadyCondition } from '../../drain/budget-status.js';
import {
  describeDrainBlocker,
  describePermanentRefusal,
  type DrainBlocker,
} from '../../drain/budgets.js';
import type { Disruptions } from '../../drain/disruptions.js';
import type { Eviction } from '../../drain/evictions.js';
import { reportsReadOnly } from '../../drain/force.js';
import type { BudgetShortage } from '../../drain/reservations.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { controllerOf, listed, podName } from '../../objects/helpers.js';
import { formatTime, isoTime, minute } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';
import { unplacedClause } from './canceled-drains.js';
import { usedUpBudgetOf } from './drain-obstacles.js';

/** Returns why the node's drain could never end, or could end by deleting a protected pod. */
export function impossibleDrainBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const { disruptions } = rollout;
  // machine-controller-manager deletes the pods that it cannot evict. So its drain begins only
  // while none of the budgets is used up.
  const isLeftToManager = !disruptions.facts.canGiveBack;

  for (const eviction of disruptions.on(member.name)) {
    const fatalBlocker = findFatalBlocker(disruptions, eviction);
    if (fatalBlocker !== undefined) {
      return blocked('DRAIN_IMPOSSIBLE', describeDrainBlocker(fatalBlocker), fatalBlocker);
    }

    const { blocker } = eviction;
    if (isLeftToManager && blocker?.code === 'BUDGET_USED_UP') {
      const help = mayOutlastUpdates(eviction) ? blocker.help : undefined;
      return blocked('BUDGET_IN_USE', describeDrainBlocker(blocker), { help });
    }
  }
  return isLeftToManager ? forcedByManagerBlocker(rollout, member) : undefined;
}

/**
 * machine-controller-manager deletes all pods of a node with `ReadonlyFilesystem=True` at once,
 * even if the node is ready. So such a node is left to it only if no budget covers its pods.
 */
function forcedByManagerBlocker(
  { disruptions, policy }: RolloutContext,
  { name, node }: RolloutNode,
): Blocker | undefined {
  if (!reportsReadOnly(node) || policy.onDrainTimeout === 'force') return undefined;

  const [eviction] = disruptions.on(name);
  if (eviction === undefined) return undefined;

  const cause =
    'the node reports ReadonlyFilesystem, so Gardener would delete ' +
    `pod ${podName(eviction.pod)} despite its disruption budget`;
  return blocked('DRAIN_IMPOSSIBLE', cause, { help: 'grant the RBAC permission to evict pods' });
}

/** Returns a permanent blocker that makes it pointless to try the drain. */
function findFatalBlocker(disruptions: Disruptions, eviction: Eviction): DrainBlocker | undefined {
  // A drain that can be canceled is tried despite a permanent refusal, because the pod's operator
  // may react to the cordon. That does not help if the replacement pods can run nowhere else.
  const isWorthTrying = disruptions.facts.canGiveBack && eviction.deadlock === undefined;
  return isWorthTrying ? undefined : disruptions.blockerAfterOverride(eviction);
}

/** Whether a budget that is used up may still refuse the pod once the running updates are over. */
function mayOutlastUpdates({ pod, budgets, blocker }: Eviction): boolean {
  if (blocker?.code !== 'BUDGET_USED_UP') return false;
  return hasUnreadyCondition(pod) || budgets.some(describePermanentRefusal);
}

/**
 * Returns why the node waits for a budget that our own updates use up, in any pool. If two pools
 * each start a drain at the same instant, both drains can still compete for one budget.
 */
export function usedByUpdatesBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const shortage = rollout.disruptions.findShortage(member.name);
  if (shortage === undefined) return undefined;

  const { running } = rollout.recentUpdates();
  const evictions = rollout.disruptions.on(member.name);
  return running.length > 0
    ? runningUpdatesBlocker(evictions, shortage, running)
    : recoveringBudgetBlocker(rollout, evictions);
}

function runningUpdatesBlocker(
  evictions: readonly Eviction[],
  shortage: BudgetShortage,
  runningUpdates: readonly string[],
): Blocker {
  // A refusal that may not end with the updates is not shown as an ordinary wait in the queue.
  const refusal = evictions.find(mayOutlastUpdates)?.blocker;
  if (refusal !== undefined) {
    return blocked('BUDGET_IN_USE', describeDrainBlocker(refusal), refusal);
  }

  const cause =
    `pod ${shortage.pod}: its disruption budget ${shortage.budget} allows no further ` +
    `disruption while these nodes are updated: ${listed(runningUpdates, 5)}`;
  return blocked('BUDGET_IN_USE', cause, { shownAs: 'QUEUED' });
}

/** How long after an update its evicted pods may take to become ready again. */
const recoveryMilliseconds = 30 * minute;

/**
 * Waits for a budget that was used up during an update which has just ended. Pods that are tied to
 * a node start only once it is released, so an update can use their budget for longer than it holds
 * its slot.
 */
function recoveringBudgetBlocker(
  rollout: RolloutContext,
  evictions: readonly Eviction[],
): Blocker | undefined {
  for (const eviction of evictions) {
    const budget = usedUpBudgetOf(eviction);
    if (budget === undefined) continue;

    const usedUpAt = exhaustedSince(budget);
    if (usedUpAt === undefined) continue;

    const update = rollout.recentUpdates().findUpdateAt(usedUpAt);
    if (update === undefined) continue;

    const waitEndsAt = update.ended + recoveryMilliseconds;
    if (Date.parse(rollout.now) >= waitEndsAt) continue;

    const until = isoTime(waitEndsAt);
    const cause =
      `pod ${podName(eviction.pod)}: its disruption budget ${budgetName(budget)} ` +
      `has not recovered from the update of ${update.name}`;
    const help = `the node waits at most until ${formatTime(until)}`;
    return blocked('BUDGET_IN_USE', cause, { help, until });
  }
  return undefined;
}

/**
 * Returns why the node waits for a budget that is used up because one of its pods has no node yet.
 * A drain frees no capacity for that pod, so the drain could only wait too.
 */
export function unplacedReplicaBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const { policy, disruptions } = rollout;
  const mayDeletePods =
    policy.onDrainTimeout === 'force' || disruptions.facts.hasDeletionLimit?.(member.name) === true;
  if (mayDeletePods) return undefined;

  for (const eviction of disruptions.on(member.name)) {
    // Only replicas count. Other pods may end by themselves once the node is cordoned.
    const isReplica = controllerOf(eviction.pod)?.apiVersion === 'apps/v1';
    if (!isReplica || eviction.blocker === undefined) continue;

    const clause = unplacedClause(rollout, eviction);
    const hasUnplacedPod = clause !== '';
    if (!hasUnplacedPod) continue;

    const cause = `${describeDrainBlocker(eviction.blocker)}${clause}`;
    return blocked('BUDGET_IN_USE', cause, { help: makeRoomHelp });
  }
  return undefined;
}
