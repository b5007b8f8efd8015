import type { MachineSet } from '@gardener-inplace/api';
import { countWhere } from '../../objects/helpers.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import { resolveLimit, computeLimitUse } from '../../core/gates/limit.js';
import type { Budget } from '../../core/types.js';
import { atLeastOne, type Fenceposts, resolveDeploymentLimits } from './fenceposts.js';
import { isDeleted } from './ownership.js';
import { type DeploymentView, memberHasSlot, leftOut, type Member, type PoolView } from './view.js';

/**
 * Number of extra machines that a deployment gets during an update, rounded up. Always 0 in manual
 * pools.
 */
export const surgeOf = ({ object: deployment }: DeploymentView): number =>
  resolveDeploymentLimits(deployment)?.surge ?? 0;

/** The true size of a set: its machines that are not being deleted. */
export const numberOwned = ({ owned }: DeploymentView, set: MachineSet | undefined): number =>
  (set && owned.get(set)) ?? 0;

/** Whether a set has a size of 0 and no machines, not even terminating ones. */
export const isSetEmpty = ({ members }: DeploymentView, set: MachineSet): boolean =>
  (set.spec.replicas ?? 0) === 0 && !members.some((member) => member.set === set);

export const numberLiving = ({ owned }: DeploymentView): number =>
  [...owned.values()].reduce((sum, each) => sum + each, 0);

/** Machines with the desired template that are not being deleted. */
export const numberUpdated = (deployment: DeploymentView): number =>
  numberOwned(deployment, deployment.newSet);

/** Whether a deployment is being deleted. Its running updates may finish, and no other begins. */
export const isLeaving = ({ object: deployment }: DeploymentView): boolean =>
  deployment.metadata?.deletionTimestamp !== undefined;

/**
 * Whether a machine is available and will stay so: it has no slot in the record, and is neither
 * scaled down nor being deleted.
 */
export const isWorking = (view: PoolView, member: Member): boolean =>
  member.isAvailable &&
  !member.isScaledDown &&
  !isDeleted(member.deployment.object) &&
  !memberHasSlot(view, member);

/** Whether a deployment has old machines, and fewer updated ones than its replicas. */
export const isRolling = (deployment: DeploymentView): boolean =>
  !isLeaving(deployment) &&
  deployment.members.some(({ isUpdated }) => !isUpdated) &&
  numberUpdated(deployment) < deployment.replicas;

/** Surge machines are created first, and stay until enough machines are updated. */
export const wantedMachines = (deployment: DeploymentView): number =>
  deployment.replicas + (isRolling(deployment) ? surgeOf(deployment) : 0);

/**
 * The pool's maxUnavailable: that of the policy, or else the sum over the deployments, each rounded
 * down. It is at most the number of replicas, and at least 1 if there is no surge. `budgetOf` also
 * tells how much of it is free.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function maxUnavailableOf(view: PoolView, policy: ResolvedPolicy): number {
  const limits = resolvePoolLimits(view, policy);
  return limits === undefined ? 0 : Math.min(atLeastOne(limits), view.replicas);
}

/** Whether both limits resolve to 0, so that 1 applies instead. */
export function isBudgetRaised(view: PoolView, policy: ResolvedPolicy): boolean {
  const limits = resolvePoolLimits(view, policy);
  return limits !== undefined && limits.surge === 0 && limits.unavailable === 0;
}

/** Both limits as configured, before the raise to 1. Undefined if there is nothing to limit. */
function resolvePoolLimits(view: PoolView, policy: ResolvedPolicy): Fenceposts | undefined {
  const limits = view.deployments
    .map(({ object }) => resolveDeploymentLimits(object))
    .filter((each) => each !== undefined);
  if (view.replicas === 0 || limits.length === 0) return undefined;
  const unavailable =
    policy.maxUnavailable === undefined
      ? limits.reduce((sum, each) => sum + each.unavailable, 0)
      : resolveLimit(policy.maxUnavailable, view.replicas);
  return { surge: limits.reduce((sum, each) => sum + each.surge, 0), unavailable };
}

/**
 * The limit of a pool. Nodes that are down or being updated use it up, and available surge machines
 * add to it.
 */
export function budgetOf(view: PoolView, policy: ResolvedPolicy): Budget {
  const aside = leftOut(view);
  const sum = (count: (deployment: DeploymentView) => number): number =>
    view.deployments.reduce((total, each) => total + count(each), 0);
  return computeLimitUse({
    replicas: view.replicas,
    maxUnavailable: maxUnavailableOf(view, policy),
    available: countWhere(
      view.members,
      (member) => isWorking(view, member) || aside.includes(member),
    ),
    selected: view.slots.size - countWhere(aside, (member) => memberHasSlot(view, member)),
    // Machines that a lower number of replicas leaves over are not surge: they are about to go.
    wantedSurge: sum(surgeOf),
    leaving: sum((deployment) =>
      Math.max(0, numberLiving(deployment) - wantedMachines(deployment)),
    ),
  });
}
