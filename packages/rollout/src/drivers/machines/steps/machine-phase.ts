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
import type { ResolvedPolicy } from '../../../policy/policy.js';
import type { Milestone } from '../../../core/steps/driver.js';
import { hasRecoveredFromUpdate } from '../../../core/steps/release.js';
import type { MachineNode, StepContext } from '../context.js';
import type { Member } from '../view.js';
import { machinePatch, machineStatus } from '../writes.js';

// The phase of a Machine follows the update of its node, as it does under
// machine-controller-manager.

/**
 * The writes to a Machine at a point of its node's update. In the vocabulary of GEP-0031, Machines
 * have no phases for that.
 */
export function mirrorOnMachine(
  machineNode: MachineNode,
  milestone: Milestone,
  { policy, now }: Pick<StepContext, 'policy' | 'now'>,
): readonly Write[] {
  const { member } = machineNode;
  const { machine, machinePhase } = member;
  if (milestone === 'released') {
    return machinePhase.startsWith('InPlaceUpdat') ? [running(machine, now)] : [];
  }
  if (milestone === 'drained') {
    return fenceMachine(machine, claimId(machineNode.marks.claim!), policy, now);
  }
  if (policy.vocabulary !== 'shipped') return [];
  const write = (
    isDue: boolean,
    phase: MachinePhase,
    state: MachineLastOperation['state'],
  ): readonly Write[] => (isDue ? [inPlaceStatus(machine, phase, state, now)] : []);
  switch (milestone) {
    // The Machine alone records the deadline, so that a late success of the agent still counts.
    case 'overdue':
      return write(true, 'InPlaceUpdateFailed', 'Failed');
    case 'failed':
      return write(isBeingUpdated(member), 'InPlaceUpdateFailed', 'Failed');
    case 'succeeded':
      return write(
        isBeingUpdated(member) || machinePhase === 'InPlaceUpdateFailed',
        'InPlaceUpdateSuccessful',
        'Successful',
      );
  }
}

/**
 * Only after the ready mark: machine-controller-manager counts an updating Machine whose node is
 * not selected as unavailable for ever.
 */
export function markMachineUpdating(
  { name, member }: MachineNode,
  { policy, now }: Pick<StepContext, 'policy' | 'now'>,
): Decision | undefined {
  if (
    policy.vocabulary !== 'shipped' ||
    !['', 'Available', 'Running', 'Unknown'].includes(member.machinePhase)
  ) {
    return undefined;
  }
  return decide('acknowledge', `Node/${name}`, 'its machine is being updated', [
    inPlaceStatus(member.machine, 'InPlaceUpdating', 'Processing', now),
  ]);
}

/**
 * An agent may finish before the phase of its machine follows. Then only the operation shows that
 * an update is under way.
 */
const isBeingUpdated = ({ machine: { status }, machinePhase, isUpdated }: Member): boolean =>
  machinePhase === 'InPlaceUpdating' ||
  (!isUpdated &&
    status?.lastOperation?.type === 'InPlaceUpdate' &&
    status.lastOperation.state === 'Processing');

/**
 * Writes to the Machine, so that a move which a former leader decided earlier fails on its version.
 * Once per claim is enough; repeating it would keep a controller that crashes after this write from
 * ever reaching the next one.
 */
function fenceMachine(
  machine: Machine,
  claim: string,
  { vocabulary }: ResolvedPolicy,
  now: string,
): readonly Write[] {
  // The failure of an earlier attempt has to go in either vocabulary, or this one would count as
  // overdue.
  if (vocabulary !== 'shipped' && machine.status?.currentStatus?.phase !== 'InPlaceUpdateFailed') {
    return machine.metadata?.annotations?.[marks.readyFor] === claim
      ? []
      : [machinePatch(machine, { metadata: { annotations: { [marks.readyFor]: claim } } })];
  }
  const description = `In-place update: drained for ${claim}`;
  return machine.status?.lastOperation?.description === description
    ? []
    : [inPlaceStatus(machine, 'Running', 'Processing', now, description)];
}

/**
 * The phases that no step of a node brings up to date: that of a machine whose node is gone, or has
 * been released already.
 */
export const planMachinePhases = (context: StepContext): readonly Decision[] =>
  decideEach(context.view.members, (member) => {
    const { machine, machinePhase, phase, isGoing } = member;
    if (
      isGoing ||
      (machinePhase !== 'InPlaceUpdating' && machinePhase !== 'InPlaceUpdateSuccessful')
    ) {
      return undefined;
    }
    const machineNode = context.nodeOf(member);
    if (machineNode === undefined) {
      return machinePhase === 'InPlaceUpdating' ? failIfOverdue(context, machine) : undefined;
    }
    if (
      phase !== 'Idle' ||
      machinePhase !== 'InPlaceUpdateSuccessful' ||
      !hasRecoveredFromUpdate(context, machineNode)
    ) {
      return undefined;
    }
    return decide(
      'acknowledge',
      `Node/${machineNode.name}`,
      'the node is no longer being updated',
      [running(machine, context.now)],
    );
  });

function failIfOverdue({ policy, now }: StepContext, machine: Machine): Decision | undefined {
  const elapsed = Date.parse(now) - Date.parse(machine.status?.currentStatus?.lastUpdateTime ?? '');
  if (
    !(elapsed > parseTimeout(machine.spec.inPlaceUpdateTimeout, policy.updateTimeoutMilliseconds))
  ) {
    return undefined;
  }
  return decide(
    'fail-overdue',
    `Machine/${nameOf(machine)}`,
    'the node is gone, and did not come back in time',
    [inPlaceStatus(machine, 'InPlaceUpdateFailed', 'Failed', now)],
  );
}

const inPlaceStatus = (
  machine: Machine,
  phase: MachinePhase,
  state: MachineLastOperation['state'],
  now: string,
  description = `In-place update: ${phase}`,
): Write =>
  machineStatus(machine, {
    currentStatus: { phase, lastUpdateTime: now },
    lastOperation: { type: 'InPlaceUpdate', state, description, lastUpdateTime: now },
  });

const running = (machine: Machine, now: string): Write =>
  machineStatus(machine, {
    currentStatus: { phase: 'Running', lastUpdateTime: now },
    lastOperation: {
      type: 'HealthCheck',
      state: 'Successful',
      description: 'The node is ready after its in-place update',
      lastUpdateTime: now,
    },
  });
