import { type Machine, marks } from '@gardener-inplace/api';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { lastUpdateTimes } from '../../node/history.js';
import { nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../../core/node.js';
import { withUpdateState } from '../../core/observe/nodes.js';
import type { UpdateContext } from '../../core/steps/driver.js';
import { isLeaving, isWorking } from './budget.js';
import type { Preservation } from './preservation.js';
import type { Member, PoolView } from './view.js';

/** A member that has a node, as the core sees it. */
export interface MachineNode extends RolloutNode {
  readonly member: Member;
}

/**
 * What the steps of this driver decide on: the core's rollout, and the objects beside the nodes.
 */
export interface StepContext extends UpdateContext<MachineNode> {
  readonly view: PoolView;
  readonly preservation: Preservation;
  /**
   * What `nodeOf` returns for each of `view.members`, so that a pass over all of them needs no
   * lookup.
   */
  readonly memberNodes: readonly (MachineNode | undefined)[];
  /** Undefined if the member has no node. */
  readonly nodeOf: (member: Member) => MachineNode | undefined;
}

/**
 * Whether a machine has failed and is kept for inspection. It is down, but the pool is not expected
 * to replace it.
 */
export const isFailedAndKept = (
  { preservation }: Pick<StepContext, 'preservation'>,
  member: Member,
): boolean => member.machinePhase === 'Failed' && preservation.kept.has(member);

export const isDrainForced = ({ metadata }: Machine): boolean =>
  metadata?.labels?.[marks.forceDrain]?.toLowerCase() === 'true';

/**
 * A drain for a reverted template cannot be canceled if an agent has been at work: the node may
 * be half updated.
 */
function mustBeUpdatedBack(
  { phase, machinePhase, deployment: { hash } }: Member,
  nodeMarks: NodeMarks,
): boolean {
  const { claim, attempt } = nodeMarks;
  if (phase !== 'Draining' || claim === undefined || claim.target === hash) return false;
  if (machinePhase.startsWith('InPlaceUpdat')) return true;
  return (
    attempt?.target !== undefined &&
    attempt.target !== hash &&
    !(Date.parse(attempt.started) < (lastUpdateTimes(nodeMarks)?.begun ?? 0))
  );
}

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
    isOverdue: phase !== state.phase,
    // Its machine needs a set to move to.
    target: deployment.newSet && deployment.hash,
    isUpdated: isUpdated && !mustBeUpdatedBack(member, state.marks),
    selection: deployment.isAuto ? 'ours' : 'by-user',
    isPaused: spec.paused === true,
    isLeaving: isLeaving(deployment),
    isBeingDeleted: isGoing,
    isReady: member.isReady,
    isAvailable,
    isWorking: isWorking(view, member),
    settings: {
      drainTimeout: machine.spec.drainTimeout,
      updateTimeout: machine.spec.inPlaceUpdateTimeout,
      maxEvictRetries: machine.spec.maxEvictRetries,
      minReadySeconds: spec.minReadySeconds,
      isDrainForced: isDrainForced(machine),
      problemConditions: machine.spec.nodeConditions,
      wantedTaints: spec.template.spec.nodeTemplate?.spec?.taints,
      isTaintedByManager: member.set.metadata?.annotations?.[marks.preferNoSchedule] !== undefined,
      staysTainted: true,
    },
  });
}
