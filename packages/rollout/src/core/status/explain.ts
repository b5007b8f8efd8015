// Explains to users why a pool selects no node, and what each of its nodes waits for. A driver asks
// `recordedReason` about a node first, and `phaseReason` if that has no answer.
import { holdsSlot, isUpdatedByGardenlet } from '@gardener-inplace/node-state/internal';
import { hasShownLife } from '../../node/heartbeats.js';
import { taintWaitEnd } from '../../node/taints.js';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { reasons, writeFailureBlocker } from '../../objects/reasons.js';
import { isoTime } from '../../objects/time.js';
import { minReadyWait } from '../gates/min-ready.js';
import { isAboutHealth } from '../gates/policy.js';
import type { RolloutNode } from '../node.js';
import { isFitForRelease } from '../observe/nodes.js';
import { isJustBack, unreleasedSlotBlocker } from '../observe/unreleased-slots.js';
import type { Starts } from '../outcome.js';
import { setAsideBlocker } from '../record/set-aside.js';
import { isDrainLeftToMachineController, type UpdateContext } from '../steps/driver.js';
import { findAwaitedTaint } from '../steps/release.js';
import type { RolloutContext } from '../types.js';
import { unwritableNodes } from './activity.js';
import {
  doneReason,
  drainReason,
  notReadyReason,
  updateReasonInPool,
  withDrainDeadline,
} from './reasons.js';
import { whyNodeHasNotStarted } from './waiting-reasons.js';

/** Why a pool selects no node. */
interface SelectionBlocker {
  /** The stable code of `PoolReport.selection`. Most blockers of the policy share `POLICY`. */
  readonly code: Blocker['code'];
  readonly blocker: Blocker;
}

/** Says why the pool selects no node right now. The result is undefined if it may select one. */
export function whyNoNodeIsSelected(rollout: RolloutContext): SelectionBlocker | undefined {
  const poolBlocker = rollout.selectionBlocker();
  if (poolBlocker === undefined) return findBlocker(rollout.starts());

  const policyBlocker = findBetterExplanation(rollout, poolBlocker);
  if (policyBlocker !== undefined) return { code: 'POLICY', blocker: policyBlocker };
  return { code: poolBlocker.code, blocker: poolBlocker };
}

function findBlocker(starts: Starts): SelectionBlocker | undefined {
  const blocker: Blocker | undefined = starts.blocker;
  if (blocker?.code === 'PODS_NOT_STARTING') return { code: blocker.code, blocker };
  if (blocker !== undefined) return { code: 'POLICY', blocker };

  const areAllSkipped = starts.start.length === 0 && starts.skipped.size > 0;
  if (areAllSkipped) return { code: 'NOTHING_TO_SELECT', blocker: reasons.nothingToSelect };
  return undefined;
}

/** Returns the policy's blocker if it says more than that the pool lacks a slot or a candidate. */
function findBetterExplanation(rollout: RolloutContext, poolBlocker: Blocker): Blocker | undefined {
  if (poolBlocker.code === 'NOTHING_TO_SELECT') {
    const { blocker } = rollout.starts();
    return isAboutHealth(blocker) ? blocker : undefined;
  }
  if (poolBlocker.code === 'NO_FREE_SLOT') {
    // A degraded node has an `until` while it may still recover. It counts as unavailable for that
    // time anyway, so the lack of a slot says enough.
    const { blocker } = rollout.starts();
    const isNodeComingUp = blocker?.code === 'NODE_WORSE' && blocker.until !== undefined;
    return isNodeComingUp ? undefined : blocker;
  }
  return undefined;
}

/**
 * Returns what the record or a user's decision says about a node, if that matters more than the
 * node's phase.
 *
 * @param member undefined if the node does not exist
 */
export function recordedReason(
  rollout: RolloutContext,
  starts: Starts | undefined,
  name: string,
  member?: RolloutNode,
): Blocker | undefined {
  return (
    unreleasedSlotReason(starts, name, member) ??
    setAsideBlocker(rollout.setAside, name) ??
    refusedWritesReason(rollout, starts, name, member) ??
    healthReason(rollout, starts, name, member)
  );
}

/**
 * Says that the node is degraded or lost. A new update of the node is reported instead if it starts
 * with this plan, or if it is running and the node does not count as failed yet.
 */
function unreleasedSlotReason(
  starts: Starts | undefined,
  name: string,
  member: RolloutNode | undefined,
): Blocker | undefined {
  const slot = starts?.unreleasedSlots.get(name);
  if (slot === undefined || starts?.start.includes(name)) return undefined;

  const isInUpdate = member !== undefined && holdsSlot(member.phase);
  if (isInUpdate && !slot.isFailed) return undefined;
  return unreleasedSlotBlocker(name, slot);
}

/** Says that writes to the node fail, unless the node has failed, is degraded or is lost. */
function refusedWritesReason(
  rollout: RolloutContext,
  starts: Starts | undefined,
  name: string,
  member: RolloutNode | undefined,
): Blocker | undefined {
  if (member?.phase === 'Failed' || starts?.unreleasedSlots.has(name)) return undefined;
  return writeFailureBlocker(unwritableNodes(rollout), name);
}

/** Returns the pool's blocker about the health of updated nodes, if this node should show it. */
function healthReason(
  rollout: RolloutContext,
  starts: Starts | undefined,
  name: string,
  member: RolloutNode | undefined,
): Blocker | undefined {
  if (member === undefined || starts === undefined) return undefined;
  const { blocker } = starts;
  if (!isAboutHealth(blocker)) return undefined;

  const isNamedByBlocker = member.state === 'done' && blocker?.action?.node === name;
  if (isNamedByBlocker) return blocker;

  // `reliesOn` lists the nodes whose health the policy's decision depends on.
  const isReliedOn = member.phase === 'Idle' && member.isUpdated && starts.reliesOn.includes(name);
  if (!isReliedOn) return undefined;

  // While other nodes are unfinished, their own reasons say what the pool waits for.
  const areAllFinished =
    starts.unreleasedSlots.size === 0 && rollout.nodes.every(({ isUpdated }) => isUpdated);
  return areAllFinished ? blocker : undefined;
}

/**
 * Says what a node waits for in its current phase, for a driver that runs the steps of an update.
 *
 * @param selectionBlocker the blocker of `whyNoNodeIsSelected`
 */
export function phaseReason(
  rollout: UpdateContext,
  member: RolloutNode,
  selectionBlocker: Blocker | undefined,
): Blocker {
  const { node, phase } = member;
  if (isUpdatedByGardenlet(node)) return reasons.gardenlet;

  // No step of an update is taken on a node that is being deleted.
  if (member.isBeingDeleted && holdsSlot(phase)) {
    return blocked('DELETION', 'the node is being deleted');
  }

  const minReadyBlocker = minReadyWait(rollout, member);
  if (minReadyBlocker !== undefined) return minReadyBlocker;
  if (phase === 'Idle' && member.isUpdated) return doneReason(rollout, member);

  switch (phase) {
    case 'Draining':
      return isDrainLeftToMachineController(rollout, member)
        ? withDrainDeadline(rollout, member, reasons.machineController)
        : drainReason(rollout, member);
    case 'Ready':
    case 'Updating':
    case 'Failed':
      return updateReasonInPool(rollout, member);
    case 'Succeeded':
      return releaseReason(rollout, member);
    default:
      return whyNodeHasNotStarted(rollout, member, selectionBlocker);
  }
}

/** Says why a node that has reported its success is not back in service. */
function releaseReason(rollout: UpdateContext, member: RolloutNode): Blocker {
  const { driver, cluster, now } = rollout;
  if (driver.judgeSuccess(member).is !== 'confirmed') return driver.whyUnconfirmed(member);
  if (!member.isReady) return notReadyReason(member, now);

  const shownAs = isJustBack(member, Date.parse(now)) ? 'STARTING' : undefined;
  if (!hasShownLife(cluster.heartbeats, member.node, member.marks)) {
    const cause = 'updated, but its kubelet has not renewed its Lease since';
    return blocked('KUBELET_SILENT', cause, { shownAs });
  }

  if (!isFitForRelease(rollout, member)) {
    return blocked(
      'NODE_NOT_READY',
      'updated and Ready, but another condition is unhealthy, so it counts as unavailable',
      advice({ type: 'inspect', node: member.name }),
    );
  }

  const taint = findAwaitedTaint(rollout, member);
  if (taint !== undefined) {
    const cause = `updated, but its new taint ${taint} keeps pods off, so it counts as unavailable`;
    return blocked('NODE_TAINTED', cause, { shownAs, until: isoTime(taintWaitEnd(member.marks)) });
  }
  return reasons.move;
}
