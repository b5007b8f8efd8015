// Decides which machines each deployment creates or deletes. set-size.ts builds the writes.
import { type MachineSet, marks } from '@gardener-inplace/api';
import { countWhere } from '../../../objects/helpers.js';
import type { Decision } from '../../../objects/write.js';
import {
  countLiving,
  countOwned,
  countWantedMachines,
  isDeploymentTerminating,
  maxUnavailableOf,
} from '../limit-use.js';
import type { StepContext } from '../context.js';
import { pruneDeletionList } from '../scaled-down.js';
import { isScaleUpDisabled } from '../template.js';
import { type DeploymentView, distinctMembers, type Member, memberNodeName } from '../view.js';
import { createMachines, deleteMachines, hasCorrectSize } from './set-size.js';
import { chooseSurplus, countsAsUp, mayDeleteScaledDown } from './surplus.js';

/** What a deployment does about its machines. A plan makes at most one change per deployment. */
type Change =
  | { readonly action: 'create'; readonly set: MachineSet; readonly count: number }
  | {
      readonly action: 'delete';
      readonly reason: keyof typeof deletionReasons;
      readonly members: readonly Member[];
    };

const deletionReasons = {
  failed: { kind: 'replace', why: 'failed permanently' },
  scaledDown: { kind: 'delete-surplus', why: 'chosen by the cluster autoscaler' },
  surplus: { kind: 'delete-surplus', why: 'surplus to the desired replicas' },
} as const;

/**
 * Creates missing machines, and deletes those that failed permanently, were scaled down or are
 * surplus.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planMachines(context: StepContext): readonly Decision[] {
  const { view, policy } = context;

  // The spare machines are counted for the whole pool, so that two deployments cannot both use the
  // same allowance.
  const minAvailable = view.replicas - maxUnavailableOf(view, policy);
  let spare = countUp(view.members, context) - minAvailable;

  const decisions: (Decision | undefined)[] = [];
  for (const deployment of view.deployments) {
    const change = decideChange(context, deployment, spare);
    if (change?.action === 'delete') spare -= countUp(change.members, context);

    decisions.push(change && buildDecision(deployment, change));
    decisions.push(pruneDeletionList(deployment.object, deployment.members));
  }
  return decisions.filter((decision) => decision !== undefined);
}

/** Counts the machines that are available and stay so, and the preserved ones. */
function countUp(members: readonly Member[], context: StepContext): number {
  return countWhere(members, (member) => countsAsUp(member, context));
}

/** Returns the most urgent change. `spare` is how many available machines the pool can lose. */
function decideChange(
  context: StepContext,
  deployment: DeploymentView,
  spare: number,
): Change | undefined {
  if (!mayChangeMachines(deployment)) return undefined;

  const { members, replicas } = deployment;
  const failed = members.filter((member) => !member.isGoing && isReplaceable(member, context));
  if (failed.length > 0) return { action: 'delete', reason: 'failed', members: failed };

  const scaledDown = distinctMembers(
    members.filter((member) => member.isScaledDown && mayDeleteScaledDown(member, context)),
  );
  if (scaledDown.length > 0) return { action: 'delete', reason: 'scaledDown', members: scaledDown };

  const wanted = isPausedInOneSet(deployment) ? replicas : countWantedMachines(deployment);
  const set = findSetToGrow(deployment);
  // However large the surge, one template never has more machines than `replicas`.
  const roomInSet = replicas - countOwned(deployment, set ?? deployment.newSet);
  const missing = Math.min(wanted - countLiving(deployment), roomInSet);
  if (missing > 0) {
    if (set === undefined || !mayGrow(set)) return undefined;
    return { action: 'create', set, count: missing };
  }

  const surplus = findSurplus(context, deployment, wanted, spare);
  return { action: 'delete', reason: 'surplus', members: surplus };
}

function mayChangeMachines(deployment: DeploymentView): boolean {
  if (isDeploymentTerminating(deployment)) return false;

  // Unless the deployment is paused, the set for its new template is created first.
  if (deployment.newSet === undefined && !isPaused(deployment)) return false;

  // While a set's size differs from the number of its machines, a move may be in progress.
  return deployment.sets.every((set) => hasCorrectSize(deployment, set));
}

/**
 * Whether a machine has failed permanently and may be replaced. A machine stays while it is being
 * updated, is preserved, or has just been moved.
 */
export function isReplaceable(member: Member, { preservation }: StepContext): boolean {
  if (member.machinePhase !== 'Failed') return false;

  const mustStay =
    member.phase === 'Updating' || preservation.kept.has(member) || member.isJustMoved;
  return !mustStay;
}

function isPaused({ object }: DeploymentView): boolean {
  return object.spec.paused === true;
}

/**
 * Whether a deployment is paused with all its machines in one set, even an old one. Such a
 * deployment still scales, because a pause only stops rollouts.
 */
function isPausedInOneSet(deployment: DeploymentView): boolean {
  const { members } = deployment;
  return isPaused(deployment) && members.every(({ set }) => set === members[0]?.set);
}

/** Returns the set in which missing machines are created. A paused rollout has none. */
function findSetToGrow(deployment: DeploymentView): MachineSet | undefined {
  const { members, newSet, sets } = deployment;
  if (isPausedInOneSet(deployment)) return members[0]?.set ?? newSet ?? sets.findLast(mayGrow);
  return isPaused(deployment) ? undefined : newSet;
}

function mayGrow(set: MachineSet): boolean {
  const isFrozen = set.metadata?.labels?.[marks.freeze]?.toLowerCase() === 'true';
  return !isScaleUpDisabled(set) && !isFrozen;
}

/** Returns the machines beyond `wanted` that can be deleted now. */
function findSurplus(
  context: StepContext,
  deployment: DeploymentView,
  wanted: number,
  spare: number,
): readonly Member[] {
  // A machine that was just moved is never surplus, because its move may still be in progress.
  const isCounted = ({ isGoing, isJustMoved }: Member): boolean => !isGoing && !isJustMoved;
  if (countWhere(deployment.members, isCounted) <= wanted) return [];

  // A machine that the autoscaler chose but that cannot go yet is deleted later. No other machine
  // is deleted in its place.
  const living = distinctMembers(deployment.members.filter(isCounted));
  const count = countWhere(living, ({ isScaledDown }) => !isScaledDown) - wanted;
  return count > 0 ? chooseSurplus(context, deployment, living, count, spare) : [];
}

function buildDecision(deployment: DeploymentView, change: Change): Decision | undefined {
  if (change.action === 'create') return createMachines(deployment, change.set, change.count);

  const decision = deleteMachines(deployment, change.members, deletionReasons[change.reason]);
  if (decision === undefined || change.reason !== 'failed') return decision;

  // A cached node may not show yet that a user has asked to preserve its failed machine.
  return { ...decision, reliesOn: change.members.map(memberNodeName).filter(Boolean) };
}
