// Chooses the machines to delete when a deployment has more than it wants, after a scale-down or at
// the end of a rollout with surge.
import type { Phase } from '@gardener-inplace/node-state';
import { countWhere } from '../../../objects/helpers.js';
import { isFitForRelease } from '../../../core/observe/nodes.js';
import { countUpdated, staysAvailable, surgeOf } from '../limit-use.js';
import type { StepContext } from '../context.js';
import { deletionOrder, hasLowPriority } from '../deletion-order.js';
import { type DeploymentView, memberHasSlot, type Member } from '../view.js';

/** The phases of a node from its ready mark until its release after a successful update. */
const phasesOfRunningUpdate: readonly Phase[] = ['Ready', 'Updating', 'Succeeded'];

/** How many more machines may be deleted. */
interface Spare {
  /** The available machines that the pool can lose within `maxUnavailable`. */
  available: number;
  /**
   * The machines that count as updated, beyond the deployment's `replicas`. If more updated
   * machines were deleted, they would be created again.
   */
  updated: number;
}

/**
 * Chooses up to `count` machines to delete: first those with a low priority, then failed ones, then
 * the rest in `deletionOrder`. Old machines go before updated ones, and a machine that is being
 * updated is not chosen. Available machines of normal priority go only as far as the pool can spare
 * them. Preserved machines go last.
 *
 * @param living the deployment's machines, without those that are being deleted or have just moved
 * @param spareInPool how many available machines the pool can lose within `maxUnavailable`
 */
export function chooseSurplus(
  context: StepContext,
  deployment: DeploymentView,
  living: readonly Member[],
  count: number,
  spareInPool: number,
): readonly Member[] {
  const spare: Spare = {
    available: spareInPool,
    updated: countWhere(living, (member) => countsAsUpdated(member, context)) - deployment.replicas,
  };

  const deletable = living.filter((member) => isDeletable(member, context));
  const lowPriority = new Set(deletable.filter((member) => goesFirst(member, context, spare)));
  const ranked = rankDeletable(context, { living, deletable, lowPriority }, count);

  const chosen: Member[] = [];
  for (const member of ranked) {
    if (chosen.length === count) break;
    if (!lowPriority.has(member) && !canBeSpared(member, context, spare)) continue;

    chosen.push(member);
    if (member.isUpdated) spare.updated -= 1;
    if (countsAsUp(member, context)) spare.available -= 1;
  }
  return chosen;
}

/**
 * Whether a machine counts toward the `replicas` that stay. An old preserved machine does so only
 * without surge. With surge, a new machine would replace it, and it would be surplus again.
 */
function countsAsUpdated(member: Member, { preservation }: StepContext): boolean {
  if (member.isUpdated) return true;
  return preservation.kept.has(member) && surgeOf(member.deployment) === 0;
}

/** Whether a machine may be chosen at all. The autoscaler's choices are deleted separately. */
function isDeletable(member: Member, context: StepContext): boolean {
  if (member.isScaledDown) return false;

  const hasSlot = member.holdsSlot || memberHasSlot(context.view, member);
  return !hasSlot || mayNeverFinishUpdate(member, context);
}

/** Whether a machine's update may never finish, so that a scale-down does not wait for it. */
function mayNeverFinishUpdate(member: Member, context: StepContext): boolean {
  const { phase, deployment } = member;
  if (phase === 'Failed') return true;
  if (deployment.replicas > 0) return false;

  // A Shoot that hibernates is scaled to 0. It waits neither for a drain, whose pods have nowhere
  // to go, nor for an updated node that does not come back.
  if (phase === 'Selected' || phase === 'Draining') return true;
  if (phase !== 'Succeeded') return false;

  const machineNode = context.nodeOf(member);
  return machineNode !== undefined && !isFitForRelease(context, machineNode);
}

/** Whether a machine goes before all others because of its low priority. */
function goesFirst(member: Member, { preservation }: StepContext, spare: Spare): boolean {
  if (!hasLowPriority(member.machine) || preservation.kept.has(member)) return false;

  // With surge, an updated machine that is not spare would be created again. Without surge nothing
  // replaces the machine, so its priority always counts.
  const wouldBeRecreated = member.isUpdated && spare.updated <= 0 && surgeOf(member.deployment) > 0;
  return !wouldBeRecreated;
}

/** The machines of a deployment. Each group is part of the one before. */
interface MachineGroups {
  readonly living: readonly Member[];
  readonly deletable: readonly Member[];
  readonly lowPriority: ReadonlySet<Member>;
}

/** Returns the machines that may go, in the order in which they are chosen. */
function rankDeletable(
  context: StepContext,
  { living, deletable, lowPriority }: MachineGroups,
  count: number,
): readonly Member[] {
  const { kept: preserved } = context.preservation;

  // While an old machine can be deleted, one that counts as updated goes only if it has a low
  // priority.
  const old = deletable.filter((member) => !countsAsUpdated(member, context));
  const hasOld = old.length > 0;
  const sorted = sortForDeletion([...(hasOld ? old : deletable), ...lowPriority], context.now);
  const ordinary = sorted.filter((member) => !lowPriority.has(member) && !preserved.has(member));

  // A preserved machine goes only if there are too few others, even counting those that cannot go
  // yet.
  const others = living.filter((member) => !preserved.has(member) && !member.isScaledDown);
  const otherCount = hasOld ? countWhere(others, ({ isUpdated }) => !isUpdated) : others.length;
  const preservedToDelete = Math.max(0, count - otherCount);

  return [
    ...sorted.filter((member) => lowPriority.has(member)),
    ...ordinary.filter(({ phase }) => phase === 'Failed'),
    ...ordinary.filter(({ phase }) => phase !== 'Failed'),
    ...sorted.filter((member) => preserved.has(member)).slice(0, preservedToDelete),
  ];
}

/** Returns the members in `deletionOrder`, each of them once. */
function sortForDeletion(members: readonly Member[], now: string): readonly Member[] {
  const byMachine = new Map(members.map((member) => [member.machine, member]));
  return deletionOrder([...byMachine.keys()], now).map((machine) => byMachine.get(machine)!);
}

/** Whether a machine of normal priority may be deleted now. */
function canBeSpared(member: Member, context: StepContext, spare: Spare): boolean {
  if (countsAsUp(member, context) && spare.available <= 0) return false;
  return member.isUpdated ? spare.updated > 0 : !isDeletionDelayedByPolicy(member, context);
}

/**
 * Whether an old machine must stay for the same reasons that would delay its update. With surge,
 * the last old machines are deleted instead of updated. That evicts their pods too, so holds and
 * maintenance windows apply. A machine that is down or whose update has failed does not wait.
 */
function isDeletionDelayedByPolicy(member: Member, context: StepContext): boolean {
  const { node, deployment, isReady, phase } = member;
  if (!isReady || phase === 'Failed') return false;

  const isReplacedBySurge =
    surgeOf(deployment) > 0 && countUpdated(deployment) >= deployment.replicas;
  if (!isReplacedBySurge) return false;

  // `blocker` keeps every node of the pool from starting, and `skipped` has single nodes.
  const { blocker, skipped } = context.starts();
  return blocker !== undefined || skipped.has(node?.metadata?.name ?? '');
}

/**
 * Whether a scale-down counts a machine as available. A preserved machine counts even if it is
 * down. Otherwise the pool could spare no other machine than that one.
 */
export function countsAsUp(member: Member, { view, preservation }: StepContext): boolean {
  return staysAvailable(view, member) || preservation.kept.has(member);
}

/**
 * Whether a machine that the autoscaler chose can be deleted now. The machine stays while it is
 * being updated or moved. A preserved machine stays too, unless the deployment is scaled to 0.
 */
export function mayDeleteScaledDown(member: Member, { preservation }: StepContext): boolean {
  if (member.isGoing || member.isJustMoved) return false;
  if (phasesOfRunningUpdate.includes(member.phase)) return false;
  return !preservation.kept.has(member) || member.deployment.replicas === 0;
}
