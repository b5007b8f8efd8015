// Explains a pool that machine-controller-manager (MCM) manages. We plan nothing for such a pool,
// so the reasons here predict what MCM does next.
import { marks } from '@gardener-inplace/api';
import { holdBlocker } from '../../node/hold.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { countWhere, nameOf } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import type { SelectionStop } from '../../core/gates/gates.js';
import { isDownOutsideUpdate } from '../../core/gates/limit.js';
import {
  budgetReason,
  doneReason,
  updateReasonInPool,
  withDrainDeadline,
} from '../../core/status/reasons.js';
import type { MachineNode, StepContext } from './context.js';
import { effectiveMaxUnavailable, resolveDeploymentLimits } from './fenceposts.js';
import { type DeploymentView, type Member, memberNodeName, type PoolView } from './view.js';

/** A message names at most this many unavailable nodes. */
const maxNamedNodes = 5;

/** Returns what a node waits for under MCM. */
export function managerReason(member: Member, context: StepContext): Blocker {
  const machineNode = context.nodeOf(member);
  if (machineNode === undefined) return whyNoNode(member);
  if (machineNode.isBeingDeleted) return reasons.deleted;

  return findObstacle(machineNode, context) ?? explainPhase(machineNode, context);
}

/** Explains why a machine has no Node. */
export function whyNoNode(member: Member): Blocker {
  const name = memberNodeName(member);
  if (name === '') return blocked('NODE_MISSING', 'the machine has no node yet');
  return blocked('NODE_MISSING', `the Node object ${name} was not found`);
}

/** Returns the hold of a waiting node, or else the disruption budget that blocks its drain. */
function findObstacle(machineNode: MachineNode, context: StepContext): Blocker | undefined {
  const { name, node, phase, isUpdated, member } = machineNode;
  if (phase === 'Draining') return budgetReason(context, name);

  const isWaiting = phase === 'Candidate' || (phase === 'Idle' && !isUpdated);
  if (!isWaiting) return undefined;

  const hold = holdBlocker(node, context.now);
  if (hold === undefined) return budgetReason(context, name);
  if (!member.deployment.isAuto) return hold;
  return blocked(
    'HOLD_IGNORED',
    'held, but machine-controller-manager ignores holds in automatic pools',
  );
}

function explainPhase(machineNode: MachineNode, context: StepContext): Blocker {
  switch (machineNode.phase) {
    case 'Idle':
      if (machineNode.isUpdated) return doneReason(context, machineNode);
      if (machineNode.isPaused) return reasons.paused;
      return blocked('START', 'machine-controller-manager makes it a candidate next');
    case 'Candidate':
      return explainCandidate(machineNode.member.deployment, context);
    case 'Selected':
      return blocked('SLOT', 'the machine controller drains it next');
    case 'Draining':
      return withDrainDeadline(context, machineNode, reasons.machineController);
    case 'Ready':
    case 'Updating':
    case 'Failed':
      return updateReasonInPool(context, machineNode);
    case 'Succeeded':
      return blocked('MOVE', 'machine-controller-manager moves its machine next');
  }
}

function explainCandidate(deployment: DeploymentView, context: StepContext): Blocker {
  if (!deployment.isAuto) return reasons.manual;
  if (selectsAnotherNode(deployment)) {
    return blocked('SLOT', 'machine-controller-manager may select it next');
  }
  return explainNoFreeSlot(deployment, context);
}

/** Names the unavailable nodes. The wait is ordinary if all of them are making progress. */
function explainNoFreeSlot({ members, object }: DeploymentView, context: StepContext): Blocker {
  const unavailable = members.filter((member) => hasSelectedLabel(member) || !isRunning(member));
  if (unavailable.length === 0) {
    return blocked('NO_FREE_SLOT', 'machine-controller-manager selects no more nodes now');
  }

  const names = unavailable.slice(0, maxNamedNodes).map(describeUnavailable).join(', ');
  const isOrdinaryWait =
    object.spec.paused !== true && unavailable.every((member) => isMakingProgress(member, context));
  return blocked(
    'NO_FREE_SLOT',
    `machine-controller-manager selects no more nodes while these are unavailable: ${names}`,
    { shownAs: isOrdinaryWait ? 'QUEUED' : undefined },
  );
}

function describeUnavailable({ node, machine, phase }: Member): string {
  return `${nameOf(node ?? machine)} (${phase === 'Failed' ? 'failed' : 'away'})`;
}

/**
 * Whether a node's update is making normal progress. We store no times for a pool that MCM manages,
 * so the node's own reason has to show that.
 */
function isMakingProgress(member: Member, context: StepContext): boolean {
  const machineNode = context.nodeOf(member);
  if (machineNode === undefined || machineNode.phase === 'Candidate') return false;
  if (isDownOutsideUpdate(machineNode, context.now)) return false;

  // Normal progress is: a ready node whose drain comes next (`SLOT`), a drain before its deadline
  // (`MACHINE_CONTROLLER`), an ordinary update, or a success whose machine moves next (`MOVE`).
  const { code, shownAs, until } = managerReason(member, context);
  if (code === 'SLOT') return machineNode.isReady;
  if (code === 'MACHINE_CONTROLLER') return until !== undefined;
  return code === 'MOVE' || shownAs === 'UPDATING';
}

/** Returns why MCM selects no node of the pool right now, or undefined if it selects one. */
export function whyManagerSelectsNoNode(view: PoolView): SelectionStop | undefined {
  if (view.isUnclear) return 'UNREADABLE';
  if (view.isPaused) return 'PAUSED';
  if (!view.isAuto) return 'MANUAL';
  if (view.deployments.some(selectsAnotherNode)) return undefined;

  const hasCandidate = view.members.some(({ phase }) => phase === 'Candidate');
  return hasCandidate ? 'NO_FREE_SLOT' : 'NOTHING_TO_SELECT';
}

/**
 * Whether MCM selects another node of the deployment next.
 *
 * @source machine-controller-manager, deployment_inplace.go (reconcileOldMachineSetsInPlace,
 *   selectNumOfMachineForUpdate)
 */
function selectsAnotherNode(deployment: DeploymentView): boolean {
  const { object, replicas, newSet, oldSets, members, isAuto } = deployment;
  if (!isAuto || object.spec.paused === true) return false;

  const limits = resolveDeploymentLimits(object);
  if (newSet === undefined || limits === undefined) return false;

  const oldMembers = members.filter(({ isUpdated }) => !isUpdated);
  const selected = countWhere(oldMembers, hasSelectedLabel);
  const oldReplicas = oldSets.reduce((sum, { spec }) => sum + (spec.replicas ?? 0), 0);
  const newReplicas = newSet.spec.replicas ?? 0;
  // No old machine is left, or enough machines are updated or selected already.
  if (oldReplicas === 0 || selected + newReplicas >= replicas) return false;

  // MCM checks `maxUnavailable` twice: by the sizes of the sets, and by the running machines.
  const minAvailable = replicas - Math.min(effectiveMaxUnavailable(limits), replicas);
  const newRunning = countWhere(members, (member) => member.isUpdated && isRunning(member));
  const newUnavailable = Math.max(0, newReplicas - newRunning);
  const spareReplicas = oldReplicas + newReplicas - minAvailable - newUnavailable - selected;

  // MCM subtracts an unavailable node twice, once as selected and once as not running. A single
  // failure may therefore end its rollout.
  const spareMachines = countWhere(members, isRunning) - selected - minAvailable;

  const isWithinLimit = spareReplicas > 0 && spareMachines > 0;
  return isWithinLimit && oldMembers.some(({ phase }) => phase === 'Candidate');
}

function hasSelectedLabel({ node }: Member): boolean {
  return node?.metadata?.labels?.[marks.selected] !== undefined;
}

function isRunning({ machinePhase }: Member): boolean {
  return machinePhase === 'Running' || machinePhase === 'Available';
}
