// Decides the conditions `Available` and `Progressing` of a MachineDeployment, and merges them into
// the conditions that its status has.
import type { Condition } from '@gardener-inplace/api';
import { countLiving, maxUnavailableOf } from '../limit-use.js';
import type { StepContext } from '../context.js';
import { isLimitShared } from '../deployment-limits.js';
import type { DeploymentView } from '../view.js';

/** The numbers of a deployment's machines. */
export interface MachineCounts {
  /** All machines, including those that are being deleted. */
  readonly existing: number;
  readonly available: number;
  /** The machines with the current template. */
  readonly updated: number;
  /** The failed machines that are preserved for inspection. */
  readonly preservedFailed: number;
}

const conditions = {
  available: {
    type: 'Available',
    status: 'True',
    reason: 'MinimumReplicasAvailable',
    message: 'Deployment has minimum availability.',
  },
  unavailable: {
    type: 'Available',
    status: 'False',
    reason: 'MinimumReplicasUnavailable',
    message: 'Deployment does not have minimum availability.',
  },
  paused: {
    type: 'Progressing',
    status: 'Unknown',
    reason: 'DeploymentPaused',
    message: 'Deployment is paused.',
  },
  complete: {
    type: 'Progressing',
    status: 'True',
    reason: 'NewMachineSetAvailable',
    message: 'All machines have the desired template.',
  },
  timedOut: {
    type: 'Progressing',
    status: 'False',
    reason: 'ProgressDeadlineExceeded',
    message: 'No machine was updated within the progress deadline.',
  },
  updating: {
    type: 'Progressing',
    status: 'True',
    reason: 'MachineSetUpdated',
    message: 'Machines are being updated.',
  },
} as const satisfies Record<string, Condition>;

/**
 * Returns the deployment's new list of conditions, or undefined if nothing changes. Conditions of
 * other types are kept.
 */
export function updateConditions(
  context: StepContext,
  deployment: DeploymentView,
  counts: MachineCounts,
): readonly Condition[] | undefined {
  const { now } = context;
  const stored = deployment.object.status?.conditions ?? [];
  const kept = stored.filter((condition) => !isObsolete(condition, deployment));

  const wanted = [
    decideAvailable(context, deployment, counts),
    decideProgressing(deployment, counts, now),
  ];
  const updated = wanted.map((condition) => {
    const previous = kept.find(({ type }) => type === condition.type);
    // The progress deadline counts from `lastUpdateTime`, so progress has to renew that time.
    const mustRenew = condition.type === 'Progressing' && hasProgressed(deployment, counts);
    const isSame = previous?.status === condition.status && previous.reason === condition.reason;
    return isSame && !mustRenew ? previous : withTimes(condition, previous, now);
  });

  const isUnchanged = kept.length === stored.length && updated.every((each) => kept.includes(each));
  if (isUnchanged) return undefined;

  const others = kept.filter(({ type }) => !wanted.some((condition) => condition.type === type));
  return [...others, ...updated];
}

/**
 * Whether a condition has to be removed. machine-controller-manager sets `ReplicaFailure` if it
 * cannot create or delete a machine, and Gardener treats the pool as unhealthy until it is removed.
 */
function isObsolete({ type }: Condition, deployment: DeploymentView): boolean {
  return type === 'ReplicaFailure' && countLiving(deployment) === deployment.replicas;
}

/** Decides `Available`. A rollout that keeps to `maxUnavailable` leaves a deployment available. */
function decideAvailable(
  { view, policy }: StepContext,
  deployment: DeploymentView,
  counts: MachineCounts,
): Condition {
  const { replicas } = deployment;
  // If the deployments share the pool's `maxUnavailable`, one of them may use all of it.
  const scope = isLimitShared(policy) ? view : { ...view, deployments: [deployment], replicas };
  const minAvailable = replicas - maxUnavailableOf(scope, policy) - counts.preservedFailed;
  return counts.available >= minAvailable ? conditions.available : conditions.unavailable;
}

/**
 * Decides `Progressing`.
 *
 * @source machine-controller-manager, deployment_progress.go
 */
function decideProgressing(
  deployment: DeploymentView,
  counts: MachineCounts,
  now: string,
): Condition {
  if (deployment.object.spec.paused === true) return conditions.paused;
  if (isRolloutComplete(deployment, counts)) return conditions.complete;
  if (hasMissedDeadline(deployment, counts, now)) return conditions.timedOut;
  return conditions.updating;
}

function isRolloutComplete(
  { object, newSet, replicas }: DeploymentView,
  counts: MachineCounts,
): boolean {
  const areAllUpdated = newSet !== undefined && counts.updated === counts.existing;
  if (!areAllUpdated) return false;

  // A finished rollout stays finished while the pool is scaled or a machine is down. Gardener's
  // health check reads any other reason as a rollout.
  const stored = object.status?.conditions ?? [];
  if (stored.some(({ reason }) => reason === conditions.complete.reason)) return true;

  return counts.existing === replicas && counts.available === replicas;
}

/**
 * Whether the progress deadline has passed since the last machine was updated.
 *
 * @source machine-controller-manager, deployment_progress.go
 */
function hasMissedDeadline(
  deployment: DeploymentView,
  counts: MachineCounts,
  now: string,
): boolean {
  const { spec, status } = deployment.object;
  // The deadline does not apply to a manual pool, where users set the pace.
  if (spec.progressDeadlineSeconds === undefined || !deployment.isAuto) return false;
  if (hasProgressed(deployment, counts)) return false;

  const previous = status?.conditions?.find(({ type }) => type === 'Progressing');
  if (previous?.lastUpdateTime === undefined) return false;

  // The deadline restarts when a rollout begins, and when a pause ends.
  const { reason, lastUpdateTime } = previous;
  if (reason === conditions.complete.reason || reason === conditions.paused.reason) return false;
  if (reason === conditions.timedOut.reason) return true;

  return Date.parse(now) - Date.parse(lastUpdateTime) > spec.progressDeadlineSeconds * 1000;
}

/** Whether the number of updated machines has changed since the status was written. */
function hasProgressed({ object }: DeploymentView, counts: MachineCounts): boolean {
  return object.status?.updatedReplicas !== counts.updated;
}

function withTimes(condition: Condition, previous: Condition | undefined, now: string): Condition {
  const hasSameStatus = previous?.status === condition.status;
  const lastTransitionTime = hasSameStatus ? (previous.lastTransitionTime ?? now) : now;
  return { ...condition, lastTransitionTime, lastUpdateTime: now };
}
