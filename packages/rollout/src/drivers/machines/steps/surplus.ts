import { countWhere } from '../../../objects/helpers.js';
import { isFitForRelease } from '../../../core/observe/nodes.js';
import { isWorking, numberUpdated, surgeOf } from '../budget.js';
import type { StepContext } from '../context.js';
import { deletionOrder, isMarkedToGo } from '../deletion-order.js';
import { type DeploymentView, memberHasSlot, type Member } from '../view.js';

/**
 * Whether a machine that the autoscaler chose can be deleted now. It stays while it is being
 * updated or moved, and while it is preserved, unless the deployment is scaled to 0.
 */
export const mayBeDeleted = (member: Member, { preservation }: StepContext): boolean =>
  !member.isGoing &&
  !member.isJustMoved &&
  !['Ready', 'Updating', 'Succeeded'].includes(member.phase) &&
  (!preservation.kept.has(member) || member.deployment.replicas === 0);

/**
 * A preserved machine counts as up even if it is down. Otherwise a scale-down could spare no other
 * machine than that one.
 */
export const countsAsUp = (member: Member, { view, preservation }: StepContext): boolean =>
  isWorking(view, member) || preservation.kept.has(member);

/**
 * Chooses up to `count` machines to delete: first those with a low priority, then failed ones, then
 * the rest in `deletionOrder`. Old machines go before updated ones, and a machine that is being
 * updated is never chosen. Available machines of normal priority go only as far as the pool can
 * spare them. A preserved machine goes only if there are too few others, even counting those that
 * cannot go yet.
 */
export function chooseSurplus(
  context: StepContext,
  deployment: DeploymentView,
  living: readonly Member[],
  count: number,
  spareInPool: number,
): readonly Member[] {
  const { view, now, preservation } = context;
  const isKept = (member: Member): boolean => preservation.kept.has(member);
  let available = spareInPool;
  const hasFailed = (member: Member): boolean => member.phase === 'Failed' && !isKept(member);
  const isTaken = (member: Member): boolean => member.holdsSlot || memberHasSlot(view, member);
  const idle = living.filter(
    (member) => !member.isScaledDown && (!isTaken(member) || mayNeverFinish(member, context)),
  );
  const chosen: Member[] = [];
  // With surge, an old machine that stays would be replaced by a new one, and be surplus again.
  const mayStay = (member: Member): boolean =>
    member.isUpdated || (isKept(member) && surgeOf(deployment) === 0);
  const old = idle.filter((member) => !mayStay(member));
  // An updated machine is deleted only if there are more of them than `replicas`. Otherwise it
  // would be created again.
  let spare = countWhere(living, mayStay) - deployment.replicas;
  // That also limits low-priority machines, but only with surge. Without surge nothing replaces
  // them, so their priority always counts.
  const isMarked = (member: Member): boolean =>
    isMarkedToGo(member.machine) &&
    !isKept(member) &&
    (!member.isUpdated || spare > 0 || surgeOf(deployment) === 0);
  const marked = idle.filter(isMarked);
  const removable = new Map(
    [...(old.length > 0 ? old : idle), ...marked].map((member) => [member.machine, member]),
  );
  const inOrder = deletionOrder([...removable.keys()], now).map((machine) =>
    removable.get(machine)!,
  );
  const rest = inOrder.filter((member) => !marked.includes(member));
  const goesBeforeKept = (member: Member): boolean =>
    !isKept(member) && !member.isScaledDown && (old.length === 0 || !member.isUpdated);
  const ordered = [
    ...inOrder.filter((member) => marked.includes(member)),
    ...rest.filter(hasFailed),
    ...rest.filter((each) => !hasFailed(each) && !isKept(each)),
    ...rest.filter(isKept).slice(0, Math.max(0, count - countWhere(living, goesBeforeKept))),
  ];
  for (const member of ordered) {
    if (chosen.length === count) break;
    const isChosen = marked.includes(member);
    if (countsAsUp(member, context) && available <= 0 && !isChosen) continue;
    if (!isChosen && isKeptByPolicy(member, context)) continue;
    if (member.isUpdated && spare <= 0 && !isChosen) continue;
    if (member.isUpdated) spare -= 1;
    if (countsAsUp(member, context)) available -= 1;
    chosen.push(member);
  }
  return chosen;
}

/**
 * Whether a scale-down does not wait for the update of a machine. Hibernation waits neither for a
 * drain, whose pods have nowhere to go, nor for a node that does not come back.
 */
function mayNeverFinish(member: Member, context: StepContext): boolean {
  const { phase, deployment } = member;
  if (phase === 'Failed') return true;
  if (deployment.replicas > 0) return false;
  return (
    phase === 'Selected' ||
    phase === 'Draining' ||
    (phase === 'Succeeded' && !isFitForRelease(context, context.nodeOf(member)!))
  );
}

/**
 * With surge, the last old machines are deleted instead of updated. That evicts their pods too, so
 * holds and windows apply.
 */
function isKeptByPolicy(
  { node, deployment, isUpdated, isReady, phase }: Member,
  { starts }: StepContext,
): boolean {
  if (
    isUpdated ||
    !isReady ||
    phase === 'Failed' ||
    surgeOf(deployment) === 0 ||
    numberUpdated(deployment) < deployment.replicas
  ) {
    return false;
  }
  return starts().blocker !== undefined || starts().skipped.has(node?.metadata?.name ?? '');
}
