// Counts the machines of a pool and of its deployments, and computes how many of them may be
// unavailable at once.
import type { MachineSet } from '@gardener-inplace/api';
import { countWhere, isTerminating } from '../../objects/helpers.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import { resolveLimit, computeLimitUse } from '../../core/gates/limit.js';
import {
  findActiveSetAside,
  type SetAsideNodes,
  takesNoSlot,
} from '../../core/record/set-aside.js';
import type { Budget } from '../../core/types.js';
import { effectiveMaxUnavailable, type Fenceposts, resolveDeploymentLimits } from './fenceposts.js';
import { isDeletedWithMachines } from './ownership.js';
import {
  type DeploymentView,
  type Member,
  memberHasSlot,
  memberNodeName,
  type PoolView,
} from './view.js';

/**
 * Computes the limit of a pool. Nodes that are down or being updated use it up, and available surge
 * machines add to it.
 */
export function budgetOf(view: PoolView, policy: ResolvedPolicy): Budget {
  const { members, deployments } = view;
  const setAside = listSetAsideMembers(view);
  const countsAsAvailable = (member: Member): boolean =>
    staysAvailable(view, member) || setAside.includes(member);

  return computeLimitUse({
    replicas: view.replicas,
    maxUnavailable: maxUnavailableOf(view, policy),
    available: countWhere(members, countsAsAvailable),
    selected: view.slots.size - countWhere(setAside, (member) => memberHasSlot(view, member)),
    wantedSurge: sum(deployments.map(surgeOf)),
    // Machines that are left over after a scale-down are not surge, because they are about to go.
    leaving: sum(deployments.map(countExcessMachines)),
  });
}

/**
 * Returns the pool's maxUnavailable: that of the policy, or else the sum over the deployments, each
 * rounded down. It is at most the number of replicas, and at least 1 if there is no surge.
 * `budgetOf` also tells how much of it is free.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function maxUnavailableOf(view: PoolView, policy: ResolvedPolicy): number {
  const limits = resolvePoolLimits(view, policy);
  return limits === undefined ? 0 : Math.min(effectiveMaxUnavailable(limits), view.replicas);
}

/** Whether maxSurge and maxUnavailable both resolve to 0, so that maxUnavailable counts as 1. */
export function isBudgetRaised(view: PoolView, policy: ResolvedPolicy): boolean {
  const limits = resolvePoolLimits(view, policy);
  return limits?.surge === 0 && limits.unavailable === 0;
}

/**
 * Returns the pool's maxSurge and maxUnavailable, which may both be 0. Returns undefined if the
 * pool has no replicas, or if all its deployments have the strategy `Recreate`.
 */
function resolvePoolLimits(view: PoolView, policy: ResolvedPolicy): Fenceposts | undefined {
  const deploymentLimits = view.deployments
    .map(({ object }) => resolveDeploymentLimits(object))
    .filter((limits) => limits !== undefined);
  if (view.replicas === 0 || deploymentLimits.length === 0) return undefined;

  const surge = sum(deploymentLimits.map((limits) => limits.surge));
  const unavailable =
    policy.maxUnavailable === undefined
      ? sum(deploymentLimits.map((limits) => limits.unavailable))
      : resolveLimit(policy.maxUnavailable, view.replicas);
  return { surge, unavailable };
}

/**
 * Whether a machine is available now (`isAvailable`), and is not about to leave service: the record
 * has no slot for it, the autoscaler has not chosen it, and it is not deleted with its deployment.
 */
export function staysAvailable(view: PoolView, member: Member): boolean {
  if (!member.isAvailable) return false;

  const isAboutToBeDeleted = member.isScaledDown || isDeletedWithMachines(member.deployment.object);
  return !isAboutToBeDeleted && !memberHasSlot(view, member);
}

/**
 * Lists the members that use none of the limit, even if they are down, because a user has set them
 * aside. A node that the user has only accepted as it is still counts, and is not listed.
 */
export function listSetAsideMembers(view: PoolView): readonly Member[] {
  const setAside = findSetAsideNodes(view);
  if (setAside.size === 0) return [];

  return view.members.filter(
    (member) => !member.isGoing && takesNoSlot(setAside, memberNodeName(member)),
  );
}

/** Finds the nodes that a user has set aside. */
export function findSetAsideNodes({ snapshot, record }: PoolView): SetAsideNodes {
  const deploymentMetadata = snapshot.deployments.map(({ metadata }) => metadata);
  return findActiveSetAside(deploymentMetadata, snapshot.nodes, record?.progress);
}

/**
 * Returns the number of extra machines that a deployment gets during an update, rounded up. It is
 * always 0 in manual pools.
 */
export const surgeOf = ({ object: deployment }: DeploymentView): number =>
  resolveDeploymentLimits(deployment)?.surge ?? 0;

function countExcessMachines(deployment: DeploymentView): number {
  return Math.max(0, countLiving(deployment) - countWantedMachines(deployment));
}

/**
 * Returns how many machines a deployment should have now. Surge machines are created first, and
 * stay until enough machines are updated.
 */
export function countWantedMachines(deployment: DeploymentView): number {
  return deployment.replicas + (isRolling(deployment) ? surgeOf(deployment) : 0);
}

/** Whether a deployment has old machines, and fewer updated ones than its replicas. */
export function isRolling(deployment: DeploymentView): boolean {
  if (isDeploymentTerminating(deployment)) return false;

  const hasOldMachines = deployment.members.some(({ isUpdated }) => !isUpdated);
  return hasOldMachines && countUpdated(deployment) < deployment.replicas;
}

/** Whether a deployment is being deleted. Its running updates may finish, and no other begins. */
export function isDeploymentTerminating({ object }: DeploymentView): boolean {
  return isTerminating(object);
}

/** Counts the machines of a deployment that are not being deleted. */
export function countLiving({ owned }: DeploymentView): number {
  return sum([...owned.values()]);
}

/** Counts the machines with the desired template that are not being deleted. */
export function countUpdated(deployment: DeploymentView): number {
  return countOwned(deployment, deployment.newSet);
}

/** Counts the machines of a set that are not being deleted, whatever its `replicas` says. */
export function countOwned({ owned }: DeploymentView, set: MachineSet | undefined): number {
  return (set && owned.get(set)) ?? 0;
}

/** Whether a set has a size of 0 and no machines, not even terminating ones. */
export function isSetEmpty({ members }: DeploymentView, set: MachineSet): boolean {
  return (set.spec.replicas ?? 0) === 0 && !members.some((member) => member.set === set);
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
