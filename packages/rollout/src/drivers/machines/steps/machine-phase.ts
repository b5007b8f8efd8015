// Makes the phase of a Machine follow the update of its node, as it does under
// machine-controller-manager. The in-place phases exist only in the vocabulary that Gardener has
// shipped, and not in that of GEP-0031. A successful update normally passes `Running`,
// `InPlaceUpdating`, `InPlaceUpdateSuccessful` and `Running` again.
import {
  type Machine,
  type MachineLastOperation,
  type MachinePhase,
  marks,
} from '@gardener-inplace/api';
import { claimId } from '@gardener-inplace/node-state/marks';
import { nameOf } from '../../../objects/helpers.js';
import { parseTimeout } from '../../../objects/time.js';
import { decide, decideEach, type Decision, type Write } from '../../../objects/write.js';
import type { Milestone } from '../../../core/steps/driver.js';
import { hasRecoveredFromUpdate } from '../../../core/steps/release.js';
import type { MachineNode, StepContext } from '../context.js';
import type { Member } from '../view.js';
import { machinePatch, machineStatusPatch } from '../writes.js';

type PolicyAndTime = Pick<StepContext, 'policy' | 'now'>;

/**
 * The state of the Machine's `lastOperation` in each phase of an update. Here, `Running` is the
 * phase of a Machine whose node is drained and has not begun its update yet.
 */
const operationStates = {
  Running: 'Processing',
  InPlaceUpdating: 'Processing',
  InPlaceUpdateSuccessful: 'Successful',
  InPlaceUpdateFailed: 'Failed',
} as const satisfies Partial<Record<MachinePhase, MachineLastOperation['state']>>;

type UpdatePhase = keyof typeof operationStates;

/** The phases from which a Machine may turn `InPlaceUpdating`. */
const phasesBeforeUpdate: readonly string[] = ['', 'Available', 'Running', 'Unknown'];

/** Returns the writes to a Machine whose node has reached a milestone of its update. */
export function mirrorOnMachine(
  machineNode: MachineNode,
  milestone: Milestone,
  context: PolicyAndTime,
): readonly Write[] {
  const { member } = machineNode;
  const { policy, now } = context;

  if (milestone === 'drained') {
    return fenceMachine(member.machine, claimId(machineNode.marks.claim!), context);
  }
  if (milestone === 'released') {
    // The prefix matches `InPlaceUpdating`, `InPlaceUpdateSuccessful` and `InPlaceUpdateFailed`.
    const hasInPlacePhase = member.machinePhase.startsWith('InPlaceUpdat');
    return hasInPlacePhase ? [backInServicePatch(member.machine, now)] : [];
  }

  if (policy.vocabulary !== 'shipped') return [];
  const phase = choosePhaseForResult(member, milestone);
  return phase === undefined ? [] : [updatePhasePatch(member.machine, phase, now)];
}

/**
 * Changes the Machine's resourceVersion before its node gets the ready mark. A controller that has
 * lost its leadership may still be about to move the Machine to another set, and that write then
 * fails its precondition.
 *
 * The write is made once per claim. If every plan repeated it, a controller that crashes after this
 * write would never reach the next one.
 */
function fenceMachine(
  machine: Machine,
  claim: string,
  { policy, now }: PolicyAndTime,
): readonly Write[] {
  // The failure of an earlier attempt has to be cleared in either vocabulary. Otherwise the new
  // attempt would count as overdue.
  const hasFailedBefore = machine.status?.currentStatus?.phase === 'InPlaceUpdateFailed';
  if (policy.vocabulary === 'shipped' || hasFailedBefore) {
    const description = `In-place update: drained for ${claim}`;
    if (machine.status?.lastOperation?.description === description) return [];
    return [updatePhasePatch(machine, 'Running', now, description)];
  }

  if (machine.metadata?.annotations?.[marks.readyFor] === claim) return [];
  return [machinePatch(machine, { metadata: { annotations: { [marks.readyFor]: claim } } })];
}

/** Returns the phase that a Machine gets when the update ends, or undefined if it keeps its own. */
function choosePhaseForResult(
  member: Member,
  result: 'overdue' | 'failed' | 'succeeded',
): UpdatePhase | undefined {
  switch (result) {
    case 'overdue':
      // Only the Machine records a timeout, so that a late success of the agent still counts.
      return 'InPlaceUpdateFailed';
    case 'failed':
      return isBeingUpdated(member) ? 'InPlaceUpdateFailed' : undefined;
    case 'succeeded': {
      const hasFailedBefore = member.machinePhase === 'InPlaceUpdateFailed';
      return isBeingUpdated(member) || hasFailedBefore ? 'InPlaceUpdateSuccessful' : undefined;
    }
  }
}

function isBeingUpdated({ machine, machinePhase, isUpdated }: Member): boolean {
  if (machinePhase === 'InPlaceUpdating') return true;
  if (isUpdated) return false;

  // An agent may finish before the Machine turns `InPlaceUpdating`. Then only the last operation
  // shows that an update is under way.
  const operation = machine.status?.lastOperation;
  return operation?.type === 'InPlaceUpdate' && operation.state === 'Processing';
}

/**
 * Sets the phase `InPlaceUpdating`. The node must have its ready mark by then: if the node of an
 * updating Machine is not selected, machine-controller-manager counts it as unavailable forever.
 */
export function markMachineUpdating(
  { name, member }: MachineNode,
  { policy, now }: PolicyAndTime,
): Decision | undefined {
  if (policy.vocabulary !== 'shipped') return undefined;
  if (!phasesBeforeUpdate.includes(member.machinePhase)) return undefined;

  return decide('acknowledge', `Node/${name}`, 'its machine is being updated', [
    updatePhasePatch(member.machine, 'InPlaceUpdating', now),
  ]);
}

/**
 * Updates the phase of the Machines that no step of a node reaches, because their node is gone or
 * has been released already.
 */
export function planMachinePhases(context: StepContext): readonly Decision[] {
  return decideEach(context.view.members, (member) => {
    if (member.isGoing) return undefined;
    if (member.machinePhase === 'InPlaceUpdating') return failIfNodeIsLost(context, member);
    if (member.machinePhase === 'InPlaceUpdateSuccessful') return finishIfReleased(context, member);
    return undefined;
  });
}

/** Fails the update of a Machine whose node is still gone when the update times out. */
function failIfNodeIsLost(context: StepContext, member: Member): Decision | undefined {
  if (context.nodeOf(member) !== undefined) return undefined;

  const { policy, now } = context;
  const { machine } = member;
  const updatingSince = Date.parse(machine.status?.currentStatus?.lastUpdateTime ?? '');
  const timeout = parseTimeout(machine.spec.inPlaceUpdateTimeout, policy.updateTimeoutMilliseconds);
  const isOverdue = Date.parse(now) - updatingSince > timeout;
  if (!isOverdue) return undefined;

  return {
    kind: 'fail-overdue',
    subject: `Machine/${nameOf(machine)}`,
    why: 'the node is gone, and did not come back in time',
    writes: [updatePhasePatch(machine, 'InPlaceUpdateFailed', now)],
  };
}

/** Sets an updated Machine back to `Running` once its node is released and has recovered. */
function finishIfReleased(context: StepContext, member: Member): Decision | undefined {
  const machineNode = context.nodeOf(member);
  if (machineNode === undefined || member.phase !== 'Idle') return undefined;
  if (!hasRecoveredFromUpdate(context, machineNode)) return undefined;

  return decide('acknowledge', `Node/${machineNode.name}`, 'the node is no longer being updated', [
    backInServicePatch(member.machine, context.now),
  ]);
}

function updatePhasePatch(
  machine: Machine,
  phase: UpdatePhase,
  now: string,
  description = `In-place update: ${phase}`,
): Write {
  const state = operationStates[phase];
  return machineStatusPatch(machine, {
    currentStatus: { phase, lastUpdateTime: now },
    lastOperation: { type: 'InPlaceUpdate', state, description, lastUpdateTime: now },
  });
}

function backInServicePatch(machine: Machine, now: string): Write {
  return machineStatusPatch(machine, {
    currentStatus: { phase: 'Running', lastUpdateTime: now },
    lastOperation: {
      type: 'HealthCheck',
      state: 'Successful',
      description: 'The node is ready after its in-place update',
      lastUpdateTime: now,
    },
  });
}
