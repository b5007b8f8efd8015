// Defines the context that the steps of this driver work on, and turns a `Member`, a machine with
// its node, into the node that the core works on.
import { type Machine, marks } from '@gardener-inplace/api';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { lastUpdateTimes } from '../../node/history.js';
import { nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../../core/node.js';
import { withUpdateState } from '../../core/observe/nodes.js';
import type { UpdateContext } from '../../core/steps/driver.js';
import { isDeploymentTerminating, staysAvailable } from './limit-use.js';
import type { Preservation } from './preservation.js';
import type { Member, PoolView } from './view.js';

/** A member that has a node, as the core sees it. */
export interface MachineNode extends RolloutNode {
  readonly member: Member;
}

/** The core's rollout, together with the pool's deployments, sets and machines. */
export interface StepContext extends UpdateContext<MachineNode> {
  readonly view: PoolView;
  readonly preservation: Preservation;
  /**
   * What `nodeOf` returns for each of `view.members`, so that a pass over all of them needs no
   * lookup.
   */
  readonly memberNodes: readonly (MachineNode | undefined)[];
  /** Returns undefined if the member has no node. */
  readonly nodeOf: (member: Member) => MachineNode | undefined;
}

/** Describes a member for the core. Returns undefined if it has no node. */
export function buildMachineNode(view: PoolView, member: Member): MachineNode | undefined {
  const { node, state, machine, deployment, phase, isUpdated, isGoing, isAvailable } = member;
  if (node === undefined || state === undefined) return undefined;

  const { spec } = deployment.object;
  return withUpdateState(view, {
    member,
    name: nameOf(node),
    node,
    marks: state.marks,
    phase,
    // The two phases differ only if the Machine shows a timeout that the Node's marks do not.
    isOverdue: phase !== state.phase,
    // A node has no target until there is a set that its machine can move to.
    target: deployment.newSet && deployment.hash,
    isUpdated: isUpdated && !mayBeHalfUpdated(member, state.marks),
    selection: deployment.isAuto ? 'ours' : 'by-user',
    isPaused: spec.paused === true,
    isLeaving: isDeploymentTerminating(deployment),
    isBeingDeleted: isGoing,
    isReady: member.isReady,
    isAvailable,
    isWorking: staysAvailable(view, member),
    settings: {
      drainTimeout: machine.spec.drainTimeout,
      updateTimeout: machine.spec.inPlaceUpdateTimeout,
      maxEvictRetries: machine.spec.maxEvictRetries,
      minReadySeconds: spec.minReadySeconds,
      isDrainForced: isDrainForced(machine),
      isForcedIfBroken: true,
      problemConditions: machine.spec.nodeConditions,
      wantedTaints: spec.template.spec.nodeTemplate?.spec?.taints,
      isTaintedByManager: member.set.metadata?.annotations?.[marks.preferNoSchedule] !== undefined,
      staysTainted: true,
    },
  });
}

/**
 * Whether a node needs an update although its machine has the desired template. If the template is
 * reverted during a drain, that drain is usually canceled. But if an agent has already been at
 * work, the node may be half updated.
 */
function mayBeHalfUpdated(member: Member, nodeMarks: NodeMarks): boolean {
  const { claim } = nodeMarks;
  const { hash } = member.deployment;
  const isClaimedForOtherTarget = claim !== undefined && claim.target !== hash;
  if (member.phase !== 'Draining' || !isClaimedForOtherTarget) return false;

  // The prefix matches `InPlaceUpdating`, `InPlaceUpdateSuccessful` and `InPlaceUpdateFailed`.
  const hasMachineBegun = member.machinePhase.startsWith('InPlaceUpdat');
  return hasMachineBegun || hasAttemptedOtherTarget(nodeMarks, hash);
}

/**
 * Whether the node's agent has recorded an attempt to reach another target than this one. An
 * attempt from before the node's last update does not count.
 */
function hasAttemptedOtherTarget(nodeMarks: NodeMarks, target: string): boolean {
  const { attempt } = nodeMarks;
  if (attempt?.target === undefined || attempt.target === target) return false;

  const lastUpdateBegun = lastUpdateTimes(nodeMarks)?.begun ?? 0;
  const predatesLastUpdate = Date.parse(attempt.started) < lastUpdateBegun;
  return !predatesLastUpdate;
}

/** Whether a user has labeled the Machine so that its pods are deleted instead of evicted. */
export function isDrainForced({ metadata }: Machine): boolean {
  return metadata?.labels?.[marks.forceDrain]?.toLowerCase() === 'true';
}

/**
 * Whether a machine has failed and is kept for inspection. It is down, but the pool is not expected
 * to replace it.
 */
export function isFailedAndKept(
  { preservation }: Pick<StepContext, 'preservation'>,
  member: Member,
): boolean {
  return member.machinePhase === 'Failed' && preservation.kept.has(member);
}
