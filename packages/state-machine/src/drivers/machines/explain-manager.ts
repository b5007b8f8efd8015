import { marks } from '@gardener-inplace/api';
import { holdBlocker } from '../../node/hold.js';
import { countOf, nameOf } from '../../objects/helpers.js';
import type { SelectionStop } from '../../rollout/gates.js';
import { agentReason, failureReason, type Reason, reasons } from '../../rollout/reasons.js';
import { whyNoNode } from './away.js';
import type { StepContext } from './context.js';
import { budgetReason, doneReason } from './explain.js';
import { atLeastOne, limitsOf } from './fenceposts.js';
import type { DeploymentView, Member, PoolView } from './view.js';

const isSelected = ({ node }: Member): boolean => node?.metadata?.labels?.[marks.selected] !== undefined;
const isRunning = ({ machinePhase }: Member): boolean => machinePhase === 'Running' || machinePhase === 'Available';

/**
 * How many nodes of a deployment machine-controller-manager selects next. It subtracts a node that is away twice, as one that is selected
 * and as one that is not available, so that one failure may end a rollout.
 *
 * @source machine-controller-manager, deployment_inplace.go (reconcileOldMachineSetsInPlace, selectNumOfMachineForUpdate)
 */
export function numberManagerSelects({ object: deployment, replicas, newSet, oldSets, members, isAuto }: DeploymentView): number {
  const limits = limitsOf(deployment);
  if (!isAuto || newSet === undefined || limits === undefined || deployment.spec.paused === true) return 0;
  const old = oldSets.reduce((sum, { spec }) => sum + (spec.replicas ?? 0), 0);
  const updated = newSet.spec.replicas ?? 0;
  const least = replicas - Math.min(atLeastOne(limits), replicas);
  const inOldSets = members.filter(({ isUpdated }) => !isUpdated);
  const selected = countOf(inOldSets, isSelected);
  const down = Math.max(0, updated - countOf(members, (member) => member.isUpdated && isRunning(member)));
  if (old === 0 || updated === replicas || selected + updated >= replicas || old + updated - least - down - selected <= 0) return 0;
  const spare = countOf(members, isRunning) - selected - least;
  const waiting = countOf(inOldSets, (member) => member.phase === 'Candidate');
  return Math.max(0, Math.min(spare, replicas - updated, waiting));
}

/** Why machine-controller-manager selects nobody right now; undefined where it goes on. */
export function managerStop(view: PoolView): SelectionStop | undefined {
  if (view.isUnclear) return 'UNREADABLE';
  if (view.isPaused) return 'PAUSED';
  if (!view.isAuto) return 'MANUAL';
  if (view.deployments.some((deployment) => numberManagerSelects(deployment) > 0)) return undefined;
  return view.members.some(({ phase }) => phase === 'Candidate') ? 'NO_FREE_SLOT' : 'NOTHING_TO_SELECT';
}

/** What a node waits for where machine-controller-manager leads. */
export function managerReason(member: Member, context: StepContext): Reason {
  const { phase, deployment, isUpdated, state, node } = member;
  if (node === undefined || state === undefined) return whyNoNode(member);
  if (member.isGoing) return reasons.deleted;
  const isWaiting = phase === 'Candidate' || (phase === 'Idle' && !isUpdated);
  const hold = isWaiting ? holdBlocker(node, context.now) : undefined;
  if (hold !== undefined && !deployment.isAuto) return [hold.code, hold.detail];
  if (hold !== undefined)
    return ['HOLD_IGNORED', 'held, but machine-controller-manager ignores holds in automatic pools; pause the pool instead'];
  const blocked = isWaiting || phase === 'Draining' ? budgetReason(node, context) : undefined;
  if (blocked !== undefined) return blocked;
  switch (phase) {
    case 'Idle':
      if (isUpdated) return doneReason(node, context);
      return deployment.object.spec.paused === true ? reasons.paused : ['START', 'machine-controller-manager makes it a candidate next'];
    case 'Candidate':
      if (!deployment.isAuto) return reasons.manual;
      return numberManagerSelects(deployment) > 0
        ? ['SLOT', 'machine-controller-manager may select it next']
        : ['NO_FREE_SLOT', whoIsInTheWay(deployment)];
    case 'Selected':
      return ['SLOT', 'the machine controller drains it next'];
    case 'Draining':
      return reasons.machineController;
    case 'Ready':
    case 'Updating':
      return agentReason(phase, state.marks);
    case 'Failed':
      return failureReason(state.marks.failureMessage);
    case 'Succeeded':
      return ['MOVE', 'machine-controller-manager moves its machine next'];
  }
}

function whoIsInTheWay({ members }: DeploymentView): string {
  const away = members.filter((member) => isSelected(member) || !isRunning(member));
  const named = away.map((member) => `${nameOf(member.node ?? member.machine)} (${member.phase === 'Failed' ? 'failed' : 'away'})`);
  return away.length === 0
    ? 'machine-controller-manager selects no more nodes now'
    : `machine-controller-manager selects no more nodes while these are away: ${named.slice(0, 5).join(', ')}`;
}
