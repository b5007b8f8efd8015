// Finds the nodes that have their turn but no claim. That happens in two ways: the controller
// stored a slot and then crashed or was paused, or another orchestrator, such as
// machine-controller-manager, began the node's update.
import { isMoment } from '@gardener-inplace/api/internal';
import {
  isMarkedReadyByGardener,
  isUpdatedByGardenlet,
} from '@gardener-inplace/node-state/internal';
import { claimTime } from '../../node/history.js';
import { own } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import { type Slot, slotId } from '../record/record.js';
import type { UpdateContext } from './driver.js';

/** Whether the node has its turn already, so that only its claim is missing. */
export function isClaimPending(rollout: UpdateContext, member: RolloutNode): boolean {
  switch (member.phase) {
    // An idle node has to become a candidate first, and a finished update no longer needs a claim.
    case 'Idle':
    case 'Succeeded':
      return false;

    // The node's marks show no slot, so only the record can give the node its turn.
    case 'Candidate':
    case 'Selected':
      return isClaimable(member) && hasUnusedSlot(rollout, member);

    // The update has begun, so we take it over whether or not the record has a slot for it.
    case 'Draining':
    case 'Failed':
      return isClaimable(member);

    // Only Gardener's ready mark can outlast a new claim. A claim would revoke any other ready
    // mark, although the agent may already be acting on it.
    case 'Ready':
    case 'Updating':
      return isClaimable(member) && isMarkedReadyByGardener(member.marks);
  }
}

/** Chooses the start time of a pending claim, in RFC 3339. */
export function choosePendingClaimTime(rollout: UpdateContext, member: RolloutNode): string {
  // A ready mark that is older than the claim counts as stale, so a later time would revoke it.
  const readyMarkTime = gardenerReadyMarkTimeOf(member);
  if (readyMarkTime !== undefined) return readyMarkTime;

  // A slot is identified by its target and time, so the claim repeats the time of the stored slot.
  // A slot that was recorded for another orchestrator's update may have no time.
  const slot = own(rollout.record?.selected, member.name);
  if (slot !== undefined && isMoment(slot.since)) return slot.since;

  return claimTime(member.marks, rollout.now);
}

/**
 * Whether the node still needs the update that the slot was granted for. A slot for a target that
 * the driver does not know is a leftover, which no plan takes up.
 */
export function isSlotNeeded({ driver }: UpdateContext, member: RolloutNode, slot: Slot): boolean {
  if (member.isUpdated) return false;
  return slot.target === member.target || driver.isKnownTarget?.(member, slot.target) === true;
}

/** Whether the node has no claim yet, needs an update, and may get that update from us. */
function isClaimable(member: RolloutNode): boolean {
  if (member.marks.claim !== undefined) return false;
  if (member.isUpdated || member.target === undefined) return false;
  return !member.isBeingDeleted && !isUpdatedByGardenlet(member.node);
}

/** Whether the record has a slot for the node that can still be used. */
function hasUnusedSlot(rollout: UpdateContext, member: RolloutNode): boolean {
  const slot = own(rollout.record?.selected, member.name);
  if (slot === undefined) return false;

  // A Node that has registered again does not inherit the slot of the earlier Node with its name.
  if (slot.uid !== member.node.metadata?.uid) return false;

  // The record lags behind the node. A slot that has ended no longer counts against
  // `maxUnavailable`, so using it again could exceed the limit.
  const hasEnded = member.marks.lastUpdate === slotId(slot);
  return !hasEnded && isSlotNeeded(rollout, member, slot);
}

/** The time at which Gardener told the node's agent to start, if that order still applies. */
function gardenerReadyMarkTimeOf({ phase, marks }: RolloutNode): string | undefined {
  const isDrained = phase === 'Ready' || phase === 'Updating';
  return isDrained && isMarkedReadyByGardener(marks) ? marks.reasonSince : undefined;
}
