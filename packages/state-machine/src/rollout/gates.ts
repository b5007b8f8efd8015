import { budgetOf, isFailureBudgetSpent, isLeaving, isRolling, numberLiving, surgeOf, wantedMachines } from '../drivers/machines/budget.js';
import { isFailedAndKept, type StepContext } from '../drivers/machines/context.js';
import { freeIn } from '../drivers/machines/deployment-limits.js';
import { whyPreserved } from '../drivers/machines/preservation.js';
import { type DeploymentView, hasSlot, leftOut, type Member, type PoolView, setAsideOf } from '../drivers/machines/view.js';
import { holdBlocker } from '../node/hold.js';
import { isUpdatedByGardenlet } from '../node/marks.js';
import { removalTaints } from '../node/taints.js';
import { isReady, nameOf, own } from '../objects/helpers.js';
import { heldByBudget, nextAsked } from './budget-turns.js';
import { barrenNodes } from './health/nothing-starts.js';
import { isAboutHealth } from './policy-gates.js';
import { setAsideBlocker } from './set-aside.js';
import type { PolicyBlocker } from './start-types.js';

/** Why no further node of the pool is selected at the moment. */
export type SelectionStop =
  | 'UNREADABLE'
  | 'PAUSED'
  | 'FAILURE_BUDGET_SPENT'
  | 'WAITING_FOR_SURGE'
  | 'PODS_NOT_STARTING'
  | 'NO_FREE_SLOT'
  | 'POLICY'
  | 'MANUAL'
  | 'NOTHING_TO_SELECT';

/** The members of automatic deployments that could begin now, if the rollout policy agrees. */
export const selectable = (context: StepContext): readonly Member[] =>
  context.view.members.filter(
    (member) => member.deployment.isAuto && (member.phase === 'Candidate' || member.phase === 'Selected') && mayBegin(member, context),
  );

export const mayBegin = (member: Member, context: StepContext): boolean =>
  isWaiting(member, context) && (obstacleOf(member, context) ?? heldByBudget(member, context)) === undefined;

/** Without the set that its machine is to be moved to, a pause would leave the node waiting. */
const isWaiting = (member: Member, { view }: StepContext): boolean =>
  member.deployment.newSet !== undefined && !member.isUpdated && !member.isGoing && !isLeaving(member.deployment) && !hasSlot(view, member);

/** The node whose turn it is to be emptied although a disruption budget allows nothing. */
export const memberToAsk = (context: StepContext): Member | undefined =>
  nextAsked(
    context,
    context.view.members.filter(
      (member) =>
        (member.phase === 'Selected' || (member.phase === 'Candidate' && member.deployment.isAuto)) &&
        isWaiting(member, context) &&
        freeIn(member.deployment, context) > 0 &&
        member.zone === (context.view.record?.progress?.zone ?? member.zone) &&
        obstacleOf(member, context) === undefined,
    ),
  );

/** Why the pool selects no node right now. For `POLICY`, `context.gate().blocker` has the details. */
export function selectionStop(context: StepContext): SelectionStop | undefined {
  const stop = stopBeforePolicy(context, selectable(context));
  if (stop !== undefined && stop !== 'NO_FREE_SLOT' && stop !== 'NOTHING_TO_SELECT') return stop;
  const { blocker, start, skipped } = context.gate();
  // A node that is still coming up counts as away anyway.
  if (stop === 'NO_FREE_SLOT' && blocker?.code === 'NODE_WORSE' && blocker.until !== undefined) return stop;
  if (blocker !== undefined && (stop !== 'NOTHING_TO_SELECT' || isAboutHealth(blocker))) return 'POLICY';
  return stop ?? (start.length === 0 && skipped.size > 0 ? 'NOTHING_TO_SELECT' : undefined);
}

export function stopBeforePolicy(context: StepContext, candidates: readonly Member[]): SelectionStop | undefined {
  const { view, policy } = context;
  if (view.isUnclear) return 'UNREADABLE';
  if (view.isPaused) return 'PAUSED';
  if (!view.isAuto) return 'MANUAL';
  if (isFailureBudgetSpent(view, policy)) return 'FAILURE_BUDGET_SPENT';
  if (view.deployments.some((deployment) => isWaitingForSurge(view, deployment))) return 'WAITING_FOR_SURGE';
  if (candidates.length === 0) return 'NOTHING_TO_SELECT';
  if (budgetOf(view, policy).free === 0 || candidates.every(({ deployment }) => freeIn(deployment, context) === 0)) return 'NO_FREE_SLOT';
  return barrenNodes(view, context.now).some(({ waitsUntil }) => waitsUntil !== undefined) ? 'PODS_NOT_STARTING' : undefined;
}

/** Surge comes first: machines of the new template that were made for it must be up before an old one is taken. */
function isWaitingForSurge(view: PoolView, deployment: DeploymentView): boolean {
  if (surgeOf(deployment) === 0 || !isRolling(deployment)) return false;
  return (
    numberLiving(deployment) < wantedMachines(deployment) ||
    deployment.members.some((member) => member.isUpdated && !member.isAvailable && !member.holdsSlot && !leftOut(view).includes(member))
  );
}

/** Why a node that could be selected is not, known before anything is cordoned. */
export const passedOver = (member: Member, context: StepContext): PassedOver | undefined =>
  obstacleOf(member, context) ?? heldByBudget(member, context) ?? (member.node && context.gate().skipped.get(nameOf(member.node)));

function obstacleOf(member: Member, context: StepContext): PassedOver | undefined {
  const { node, state, deployment, isScaledDown } = member;
  const { view, policy, now } = context;
  if (node === undefined || state === undefined) return undefined;
  if (isScaledDown) return { code: 'SCALED_DOWN', detail: 'the cluster autoscaler chose its machine for deletion' };
  if (deployment.isAuto && isFailedAndKept(context, member)) return { code: 'PRESERVED', detail: whyPreserved(member) };
  const hold = setAsideBlocker(setAsideOf(view), nameOf(node)) ?? holdBlocker(node, now);
  if (hold !== undefined) return hold;
  const { cordoned, cordonOwner } = state.marks;
  const blocker = own(view.snapshot.blockers, nameOf(node));
  if (blocker !== undefined) return { code: 'BLOCKED', detail: blocker };
  if (isUpdatedByGardenlet(node)) return { code: 'GARDENLET', detail: 'gardenlet updates this node itself' };
  const removal = node.spec?.taints?.find(({ key }) => removalTaints.includes(key));
  if (removal !== undefined) return { code: 'SCALED_DOWN', detail: `its taint ${removal.key} says that the node is being removed` };
  if (deployment.isAuto && policy.skipForeignCordons && cordoned && cordonOwner !== policy.owner) {
    return { code: 'FOREIGN_CORDON', detail: 'someone else cordoned the node; uncordon it to let it be updated' };
  }
  if (deployment.isAuto && !isReady(node)) {
    return { code: 'NOT_READY', detail: 'the node is not ready, so its agent cannot update it; repair the node or delete its machine' };
  }
  return undefined;
}

/** Why a node is skipped. */
export interface PassedOver {
  readonly code:
    | 'FOREIGN_CORDON'
    | 'NOT_READY'
    | 'DRAIN_IMPOSSIBLE'
    | 'BUDGET_IN_USE'
    | 'BLOCKED'
    | 'SCALED_DOWN'
    | 'PRESERVED'
    | 'GARDENLET'
    | PolicyBlocker['code'];
  readonly detail: string;
}
