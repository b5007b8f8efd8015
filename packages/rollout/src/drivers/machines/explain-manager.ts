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
import type { StepContext } from './context.js';
import { atLeastOne, resolveDeploymentLimits } from './fenceposts.js';
import { type DeploymentView, type Member, memberNodeName, type PoolView } from './view.js';

const hasSelectedLabel = ({ node }: Member): boolean =>
  node?.metadata?.labels?.[marks.selected] !== undefined;
const hasRunningPhase = ({ machinePhase }: Member): boolean =>
  machinePhase === 'Running' || machinePhase === 'Available';

/**
 * How many nodes of a deployment machine-controller-manager selects next. It subtracts an
 * unavailable node twice, once as selected and once as not available, so that one failure may end a
 * rollout.
 *
 * @source machine-controller-manager, deployment_inplace.go (reconcileOldMachineSetsInPlace,
 *   selectNumOfMachineForUpdate)
 */
function numberManagerSelects({
  object: deployment,
  replicas,
  newSet,
  oldSets,
  members,
  isAuto,
}: DeploymentView): number {
  const limits = resolveDeploymentLimits(deployment);
  if (!isAuto || newSet === undefined || limits === undefined || deployment.spec.paused === true) {
    return 0;
  }
  const old = oldSets.reduce((sum, { spec }) => sum + (spec.replicas ?? 0), 0);
  const updated = newSet.spec.replicas ?? 0;
  const least = replicas - Math.min(atLeastOne(limits), replicas);
  const inOldSets = members.filter(({ isUpdated }) => !isUpdated);
  const selected = countWhere(inOldSets, hasSelectedLabel);
  const down = Math.max(
    0,
    updated - countWhere(members, (member) => member.isUpdated && hasRunningPhase(member)),
  );
  if (
    old === 0 ||
    updated === replicas ||
    selected + updated >= replicas ||
    old + updated - least - down - selected <= 0
  ) {
    return 0;
  }
  const spare = countWhere(members, hasRunningPhase) - selected - least;
  const waiting = countWhere(inOldSets, (member) => member.phase === 'Candidate');
  return Math.max(0, Math.min(spare, replicas - updated, waiting));
}

/** Why machine-controller-manager selects no node right now. Undefined if it does. */
export function managerStop(view: PoolView): SelectionStop | undefined {
  if (view.isUnclear) return 'UNREADABLE';
  if (view.isPaused) return 'PAUSED';
  if (!view.isAuto) return 'MANUAL';
  if (view.deployments.some((deployment) => numberManagerSelects(deployment) > 0)) return undefined;
  return view.members.some(({ phase }) => phase === 'Candidate')
    ? 'NO_FREE_SLOT'
    : 'NOTHING_TO_SELECT';
}

export const whyNoNode = (member: Member): Blocker =>
  blocked(
    'NODE_MISSING',
    memberNodeName(member) === ''
      ? 'the machine has no node yet'
      : `the Node object ${memberNodeName(member)} was not found`,
  );

/** What a node waits for under machine-controller-manager. */
export function managerReason(member: Member, context: StepContext): Blocker {
  const machineNode = context.nodeOf(member);
  if (machineNode === undefined) return whyNoNode(member);
  const { name, node, phase, isUpdated } = machineNode;
  const { isAuto } = member.deployment;
  if (machineNode.isBeingDeleted) return reasons.deleted;
  const isWaiting = phase === 'Candidate' || (phase === 'Idle' && !isUpdated);
  const hold = isWaiting ? holdBlocker(node, context.now) : undefined;
  if (hold !== undefined) {
    return isAuto
      ? blocked(
          'HOLD_IGNORED',
          'held, but machine-controller-manager ignores holds in automatic pools',
        )
      : hold;
  }
  const stall = isWaiting || phase === 'Draining' ? budgetReason(context, name) : undefined;
  if (stall !== undefined) return stall;
  switch (phase) {
    case 'Idle':
      if (isUpdated) return doneReason(context, machineNode);
      return machineNode.isPaused
        ? reasons.paused
        : blocked('START', 'machine-controller-manager makes it a candidate next');
    case 'Candidate':
      if (!isAuto) return reasons.manual;
      return numberManagerSelects(member.deployment) > 0
        ? blocked('SLOT', 'machine-controller-manager may select it next')
        : whoIsInTheWay(member.deployment, context);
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

function whoIsInTheWay({ members, object }: DeploymentView, context: StepContext): Blocker {
  const unavailable = members.filter(
    (member) => hasSelectedLabel(member) || !hasRunningPhase(member),
  );
  if (unavailable.length === 0) {
    return blocked('NO_FREE_SLOT', 'machine-controller-manager selects no more nodes now');
  }
  const named = unavailable.map(
    (member) =>
      `${nameOf(member.node ?? member.machine)} (${member.phase === 'Failed' ? 'failed' : 'away'})`,
  );
  const cause = `machine-controller-manager selects no more nodes while these are unavailable: ${named.slice(0, 5).join(', ')}`;
  const isOrdinary =
    object.spec.paused !== true && unavailable.every((member) => isOnItsWay(member, context));
  return blocked('NO_FREE_SLOT', cause, { shownAs: isOrdinary ? 'QUEUED' : undefined });
}

/**
 * We keep no clock for such a pool, so the node's own reason has to show that its update is making
 * normal progress.
 */
function isOnItsWay(member: Member, context: StepContext): boolean {
  const machineNode = context.nodeOf(member);
  if (machineNode === undefined || machineNode.phase === 'Candidate') return false;
  if (isDownOutsideUpdate(machineNode, context.now)) return false;
  const { code, shownAs, until } = managerReason(member, context);
  if (code === 'SLOT') return machineNode.isReady;
  if (code === 'MACHINE_CONTROLLER') return until !== undefined;
  return code === 'MOVE' || shownAs === 'UPDATING';
}
