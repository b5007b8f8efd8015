// Says why the update of an outdated node has not started. A blocker of the node itself is named
// before one of its pool.
import {
  blocked,
  type Blocker,
  hasTrait,
  needsManualAction,
  retryAdvice,
} from '../../objects/blocker.js';
import { reasons } from '../../objects/reasons.js';
import { whyDrainGoesLast } from '../gates/budgets.js';
import { nodeBlocker } from '../gates/candidates.js';
import { poolBlocker } from '../gates/gates.js';
import { listSlotHolders, manualLimitOf, nodeGroupOf } from '../gates/limit.js';
import { firstUnreleasedSlotBlocker } from '../gates/policy.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';
import { asReasonOfWaitingNode } from './reasons.js';
import { isAboutNodes } from './wait.js';

/** @param selectionBlocker why the pool as a whole selects no node */
export function whyNodeHasNotStarted(
  rollout: RolloutContext,
  member: RolloutNode,
  selectionBlocker: Blocker | undefined,
): Blocker {
  if (member.isLeaving) return blocked('DELETION', 'its deployment is being deleted');
  if (member.phase === 'Idle') return idleNodeReason(rollout, member);

  const ownBlocker = findOwnBlocker(rollout, member);
  if (ownBlocker !== undefined) return ownBlocker;

  const blocker = hasManualSelection(member)
    ? manualSelectionReason(rollout, member)
    : automaticSelectionReason(rollout, member, selectionBlocker);
  return blocker ?? blocked('SLOT', 'is about to be selected');
}

/** The reason of a node that is not a candidate yet also says what the node will wait for. */
function idleNodeReason(rollout: RolloutContext, member: RolloutNode): Blocker {
  if (member.isPaused) return reasons.paused;

  const nextBlocker = findOwnBlocker(rollout, member) ?? whyDrainGoesLast(rollout, member);
  if (nextBlocker === undefined) return blocked('START', 'becomes a candidate next');

  const { cause, help, until, action } = nextBlocker;
  return blocked('START', `becomes a candidate next, but will then wait: ${cause}`, {
    help,
    until,
    action,
  });
}

function findOwnBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  return nodeBlocker(rollout, member) ?? rollout.starts().skipped.get(member.name);
}

/** The reason of a node that users select. Undefined if nothing keeps it from starting. */
function manualSelectionReason(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  const blocker = poolBlocker(rollout, undefined);

  // The node waits for a user to select it. The pool's blocker comes first only if it also needs
  // manual action.
  if (member.phase === 'Candidate') {
    return blocker !== undefined && needsManualAction(blocker) ? blocker : reasons.manual;
  }

  const starts = rollout.starts();
  if (blocker !== undefined) return blocker;
  if (starts.start.includes(member.name)) return undefined;

  const limitBlocker = manualLimitReason(rollout);
  if (limitBlocker !== undefined) return limitBlocker;

  if (starts.blocker?.code === 'HELD_BY_POD') return starts.blocker;

  // Checks and hooks also apply to a node that a user has selected.
  const awaitsCall = hasTrait(starts.blocker, 'call') || starts.blocker?.code === 'CHECK_FAILED';
  return awaitsCall ? starts.blocker : undefined;
}

/** Names the nodes that use up the limit for selected nodes, if it is used up. */
function manualLimitReason(rollout: RolloutContext): Blocker | undefined {
  const limit = manualLimitOf(rollout);
  const { start, unreleasedSlots } = rollout.starts();
  const holders = new Set([...listSlotHolders(rollout), ...unreleasedSlots.keys(), ...start]);
  if (holders.size < limit) return undefined;

  const isDefault = rollout.policy.manualMaximumParallel === undefined;
  const key = isDefault ? 'maxUnavailable' : 'manualMaximumParallel';
  if (limit === 0) return blocked('NO_FREE_SLOT', `${key} is 0`, { help: `raise ${key}` });

  // Waiting may not free the slot of a node that has failed, is degraded or is lost.
  const failed = rollout.nodes.find(({ name, state }) => state === 'failed' && holders.has(name));
  if (failed !== undefined) {
    const cause = `${key} is ${limit}, and ${failed.name} counts against it because its update failed`;
    return blocked('NO_FREE_SLOT', cause, retryAdvice(failed.name));
  }
  const unreleased = firstUnreleasedSlotBlocker({ unreleasedSlots });
  if (unreleased !== undefined) return asReasonOfWaitingNode(unreleased);

  const names = [...holders].sort().join(', ');
  const cause = `${key} is ${limit}, and these nodes are being updated: ${names}`;
  return blocked('NO_FREE_SLOT', cause, { shownAs: 'QUEUED' });
}

function automaticSelectionReason(
  rollout: RolloutContext,
  member: RolloutNode,
  selectionBlocker: Blocker | undefined,
): Blocker | undefined {
  const blocker = selectionBlocker && asReasonOfWaitingNode(selectionBlocker);

  // The node's place in the order matters only if nothing blocks the whole pool.
  if (blocker === undefined || isAboutNodes(blocker)) {
    const goesLast = whyDrainGoesLast(rollout, member);
    if (goesLast !== undefined) return goesLast;
  }

  // The limit of the node's group is named unless something else blocks the whole pool.
  if (blocker === undefined || blocker.code === 'NO_FREE_SLOT') {
    return nodeGroupOf(rollout, member).blocker ?? blocker;
  }
  return blocker;
}
