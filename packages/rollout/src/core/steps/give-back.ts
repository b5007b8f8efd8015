// Gives back the nodes whose drain is canceled or has timed out. They are uncordoned without their
// update, because the cordon would only cost capacity, and become candidates again.
import { cancelsDrain } from '../../node/hold.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { whyCanceled, whyUpdateIsUnwanted } from './cancel-drain.js';
import { planDrainStep } from './drain.js';
import {
  isDrainLeftToMachineController,
  markNode,
  requireTransition,
  type UpdateContext,
} from './driver.js';

/** Gives back each node whose drain is canceled, or whose pods have not left in time. */
export function planCanceledDrains(rollout: UpdateContext): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => {
    if (member.phase !== 'Draining' || member.isBeingDeleted) return undefined;
    if (isDrainLeftToMachineController(rollout, member)) return undefined;

    const reason = findCancelReason(rollout, member);
    if (reason !== undefined) return cancelDrain(rollout, member, reason);
    return giveBackIfTimedOut(rollout, member);
  });
}

/**
 * Gives back only the nodes whose drain a user has canceled with a hold. This is the only step in a
 * pool whose policy or record cannot be read, because a user must still be able to get a node back.
 */
export function planCancellationsByHold(rollout: UpdateContext): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => {
    if (member.phase !== 'Draining' || member.isBeingDeleted) return undefined;
    if (member.marks.claim === undefined) return undefined;
    if (!cancelsDrain(member.node, rollout.now)) return undefined;

    // Even a hold does not cancel the drain of a node that may be half updated.
    const reason = whyUpdateIsUnwanted(rollout, member);
    if (reason === undefined) return undefined;
    return cancelDrain(rollout, member, reason);
  });
}

/** Returns why the drain of a node must be canceled, or undefined if the drain continues. */
export function findCancelReason(rollout: UpdateContext, member: RolloutNode): string | undefined {
  // We cannot cancel a drain that Gardener has begun or is running.
  if (member.marks.claim === undefined || isDrainLeftToMachineController(rollout, member)) {
    return undefined;
  }
  return whyCanceled(rollout, member);
}

function cancelDrain(
  rollout: UpdateContext,
  member: RolloutNode,
  reason: string,
): Decision | undefined {
  // The node's pods did not refuse to leave. A stored refusal would delay the node's next drain.
  const { then } = requireTransition('Draining', 'drain-given-up');
  const effects = then.filter((effect) => effect !== 'remember refusal');

  const why = `${reason}; the node is uncordoned without an update`;
  return decide('give-up', `Node/${member.name}`, why, markNode(rollout, member, effects));
}

/** Gives back a node whose pods have not left in time, and stores on the Node what kept them. */
function giveBackIfTimedOut(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const drain = planDrainStep(rollout, member);
  if (drain?.canceledDrain === undefined) return undefined;

  // A user's selection stays, so that the node gets its next turn like any other.
  const { why, then } = requireTransition('Draining', 'drain-given-up');
  const effects = hasManualSelection(member)
    ? then.filter((effect) => effect !== 'remove selected')
    : then;

  const writes = markNode(rollout, member, effects, drain.canceledDrain);
  return decide('give-up', `Node/${member.name}`, `${drain.plan.givenUp}; ${why}`, writes);
}
