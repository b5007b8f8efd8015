import type { MachineSet } from '@gardener-inplace/api';
import { countOf } from '../../objects/helpers.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import { resolveLimit, useOfLimit } from '../../rollout/limit.js';
import type { Budget } from '../../rollout/types.js';
import { atLeastOne, type Fenceposts, limitsOf } from './fenceposts.js';
import { isDeleted } from './ownership.js';
import { type DeploymentView, hasSlot, leftOut, type Member, type PoolView } from './view.js';

/** Number of extra machines that a deployment gets during an update, rounded up. Always 0 in manual pools. */
export const surgeOf = ({ object: deployment }: DeploymentView): number => limitsOf(deployment)?.surge ?? 0;

/** Living machines of a set: its true size. */
export const numberOwned = ({ owned }: DeploymentView, set: MachineSet | undefined): number => (set && owned.get(set)) ?? 0;

/** Whether a set has no machines, not even some that are being deleted, and is to have none. */
export const isEmpty = ({ members }: DeploymentView, set: MachineSet): boolean =>
  (set.spec.replicas ?? 0) === 0 && !members.some((member) => member.set === set);

export const numberLiving = ({ owned }: DeploymentView): number => [...owned.values()].reduce((sum, each) => sum + each, 0);

/** Living machines with the wanted template. */
export const numberUpdated = (deployment: DeploymentView): number => numberOwned(deployment, deployment.newSet);

/** Whether a deployment is being deleted: what has begun in it may finish, and nothing else begins. */
export const isLeaving = ({ object: deployment }: DeploymentView): boolean => deployment.metadata?.deletionTimestamp !== undefined;

/** Whether a machine is available and stays so: a slot that is only recorded yet is taken up at once, and what was scaled down or deleted goes. */
export const isWorking = (view: PoolView, member: Member): boolean =>
  member.isAvailable && !member.isScaledDown && !isDeleted(member.deployment.object) && !hasSlot(view, member);

/** Whether a deployment has machines to update: old ones, and fewer new ones than are wanted. */
export const isRolling = (deployment: DeploymentView): boolean =>
  !isLeaving(deployment) && deployment.members.some(({ isUpdated }) => !isUpdated) && numberUpdated(deployment) < deployment.replicas;

/** Surge machines come first and stay until the last machine that must be updated has been. */
export const wantedMachines = (deployment: DeploymentView): number =>
  deployment.replicas + (isRolling(deployment) ? surgeOf(deployment) : 0);

/**
 * The pool's maxUnavailable: that of the policy, or else the sum over the deployments, each rounded down. It is at most the number of
 * replicas, and at least 1 if there is no surge. `budgetOf` also tells how much of it is free.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function maxUnavailableOf(view: PoolView, policy: ResolvedPolicy): number {
  const limits = limitsOfPool(view, policy);
  return limits === undefined ? 0 : Math.min(atLeastOne(limits), view.replicas);
}

/** Whether the limits let nothing be away, and 1 is taken instead. */
export function isBudgetRaised(view: PoolView, policy: ResolvedPolicy): boolean {
  const limits = limitsOfPool(view, policy);
  return limits !== undefined && limits.surge === 0 && limits.unavailable === 0;
}

/** Both limits as they are stated, before the raise to 1; undefined where there is nothing to limit. */
function limitsOfPool(view: PoolView, policy: ResolvedPolicy): Fenceposts | undefined {
  const limits = view.deployments.flatMap(({ object: deployment }) => limitsOf(deployment) ?? []);
  if (view.replicas === 0 || limits.length === 0) return undefined;
  const unavailable =
    policy.maxUnavailable === undefined
      ? limits.reduce((sum, each) => sum + each.unavailable, 0)
      : resolveLimit(policy.maxUnavailable, view.replicas);
  return { surge: limits.reduce((sum, each) => sum + each.surge, 0), unavailable };
}

/** The budget of a pool. Nodes that are down or being updated use it up, and available surge machines add to it. */
export function budgetOf(view: PoolView, policy: ResolvedPolicy): Budget {
  const aside = leftOut(view);
  const sum = (count: (deployment: DeploymentView) => number): number => view.deployments.reduce((total, each) => total + count(each), 0);
  return useOfLimit({
    replicas: view.replicas,
    maxUnavailable: maxUnavailableOf(view, policy),
    available: countOf(view.members, (member) => isWorking(view, member) || aside.includes(member)),
    selected: view.slots.size - countOf(aside, (member) => hasSlot(view, member)),
    // Machines that a lower number of replicas leaves over are not surge: they are about to go.
    wantedSurge: sum(surgeOf),
    leaving: sum((deployment) => Math.max(0, numberLiving(deployment) - wantedMachines(deployment))),
  });
}
