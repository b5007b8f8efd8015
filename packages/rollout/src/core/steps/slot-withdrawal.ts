// Decides whether a stored slot is withdrawn before its node is claimed. A crash or a pause can
// leave a slot unused for hours, so what allowed the node to start may no longer be true.
//
// The gates do not ask again whether such a node may start, because it already counts as updating.
// Only some of their rules are repeated here. A rule that the slot itself sets off, such as "no
// slot is free", would make the planner grant and withdraw the slot without end.
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import { isUnlimited } from '../../drain/pod-holds.js';
import { closedBy } from '../../node/closed.js';
import { refusesWrites } from '../../objects/reasons.js';
import { checkResultLifetimeMilliseconds } from '../calls/checks.js';
import { silenceBlocker, userRequestGate } from '../gates/gates.js';
import { listHoldsInRollout } from '../gates/holding-pods.js';
import { neighbourBlocker } from '../gates/neighbours.js';
import { outsideWindow } from '../gates/policy.js';
import { stagingFailure } from '../gates/staging.js';
import { missesWindow } from '../gates/window.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import type { Starts } from '../outcome.js';
import { waitsForNextCanary } from '../proof/state.js';
import type { Slot } from '../record/record.js';
import type { StartContext } from '../types.js';
import type { UpdateContext } from './driver.js';

/** What the gates about windows read. */
type TimingContext = Pick<StartContext, 'rules' | 'shootInfo' | 'podsOn' | 'now' | 'time'>;

/** Whether it is too late to claim a node for its slot, so that the slot has to be withdrawn. */
export function isTooLate(rollout: UpdateContext, member: RolloutNode, slot: Slot): boolean {
  // An update that has begun needs its slot, with or without a claim.
  if (holdsSlot(member.phase)) return false;
  if (isNodeBlocked(rollout, member)) return true;

  const starts = rollout.starts();
  if (isHeldBackByHealth(starts, member)) return true;
  if (areChecksStale(starts, slot, rollout.now)) return true;
  if (hasPodsToWaitFor(rollout, member)) return true;

  // A user who selects a node has chosen the time too, so the remaining rules do not apply.
  if (hasManualSelection(member)) return false;

  if (hasCanaryProblem(starts)) return !mayStartDespiteCanaryProblem(starts, member);
  return hasMissedWindow(createTimingContext(rollout), starts, member, slot);
}

/** Whether a gate for single nodes now keeps the node from starting. */
function isNodeBlocked(rollout: UpdateContext, member: RolloutNode): boolean {
  // The claim could not be written, and the slot would keep another node from starting.
  if (refusesWrites(rollout.cluster, member.name)) return true;

  const isHeldOrSetAside = userRequestGate(member.node, rollout) !== undefined;
  if (isHeldOrSetAside) return true;

  if (isBlockedByNeighbours(rollout, member)) return true;
  if (stagingFailure(member.node, rollout) !== undefined) return true;
  return silenceBlocker(rollout, member) !== undefined;
}

/** Whether `maxUnavailablePer` or one of the caller's gates keeps the node from starting. */
function isBlockedByNeighbours(rollout: UpdateContext, member: RolloutNode): boolean {
  const { policy, driver, podsOn, now } = rollout;

  // The slot alone makes the node count as unavailable, and `maxUnavailablePer` lets every
  // unavailable node pass. So a node that is still in service is taken off the list.
  const unavailable = new Map(rollout.unavailableNodes());
  if (member.isAvailable) unavailable.delete(member.name);

  const context = { policy, gates: driver.gates, podsOn, now };
  return neighbourBlocker(context, member.node, unavailable) !== undefined;
}

/** Whether the node has to wait because updates have failed, or updated nodes have had problems. */
function isHeldBackByHealth(starts: Starts, member: RolloutNode): boolean {
  if (isFixOrWorkloadTrial(starts, member)) return false;

  const { progress, drains } = starts;
  const hasUnhealthyNodes = progress?.ill !== undefined;
  const areDrainsCanceled = drains.cancelReason !== undefined;
  if (hasUnhealthyNodes || areDrainsCanceled) return true;

  // After a fault, the next canary is updated alone. An update that is only due to a request brings
  // no new version, so it need not wait for that canary.
  if (progress === undefined || member.isOnRequest === true) return false;
  return waitsForNextCanary(progress, member.name);
}

/**
 * Whether the node's update may be the fix, or its drain tries a failed workload again. Either can
 * end a stop, so such a node must not wait for the stop to end.
 */
const isFixOrWorkloadTrial = ({ drains }: Starts, { name }: RolloutNode): boolean =>
  drains.fixes.includes(name) || drains.workloadTrial === name;

/**
 * Whether the check results that allowed the slot have expired. The node then has to pass the
 * checks again, and gets a new slot.
 */
function areChecksStale({ progress }: Starts, slot: Slot, now: string): boolean {
  if (progress?.checks === undefined) return false;

  const slotAgeMilliseconds = Date.parse(now) - Date.parse(slot.since);
  return slotAgeMilliseconds > checkResultLifetimeMilliseconds;
}

const createTimingContext = ({ rules, cluster, podsOn, now }: UpdateContext): TimingContext => ({
  rules: rules(),
  shootInfo: cluster.shootInfo,
  podsOn,
  now,
  time: Date.parse(now),
});

/**
 * Whether pods that have to be waited for have landed since the slot was stored. That is so for any
 * pod that is waited for without a limit, and for a job on a node that was not closed to new pods.
 */
function hasPodsToWaitFor(rollout: UpdateContext, member: RolloutNode): boolean {
  const isOpen = closedBy(member.node) === undefined;
  return listHoldsInRollout(rollout, member).some(
    (hold) => isUnlimited(hold) || (hold.isJob && isOpen),
  );
}

const hasCanaryProblem = ({ blocker }: Starts): boolean =>
  blocker?.code === 'CANARY_UNHEALTHY' || blocker?.code === 'CANARY_FAILED';

/**
 * Whether the node may start while a canary is unhealthy or has failed. Another canary may, unless
 * `isHeldBackByHealth` has blocked it already, as it does after a failed canary.
 */
function mayStartDespiteCanaryProblem(starts: Starts, member: RolloutNode): boolean {
  const isCanary = starts.progress?.canaries.includes(member.name) === true;
  return isCanary || isFixOrWorkloadTrial(starts, member);
}

/**
 * Whether the maintenance window has too little time left, either for any update, or for the grace
 * periods of this node's pods.
 */
function hasMissedWindow(
  timing: TimingContext,
  { progress }: Starts,
  member: RolloutNode,
  slot: Slot,
): boolean {
  if (progress === undefined) return false;
  if (outsideWindow(timing, progress) !== undefined) return true;
  return missesWindow(timing, progress, member, slot.since);
}
