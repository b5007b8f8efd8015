import type { Condition, FailedMachine, Machine, MachineSet } from '@gardener-inplace/api';
import { countWhere, groupBy, nameOf } from '../../../objects/helpers.js';
import type { Decision } from '../../../objects/write.js';
import { maxUnavailableOf, numberLiving } from '../budget.js';
import { isFailedAndKept, type StepContext } from '../context.js';
import { isLimitShared } from '../deployment-limits.js';
import { controllerUidOf, setsOwnedBy } from '../ownership.js';
import { isAutoPreserved } from '../preserved.js';
import { type DeploymentView, type Member, showsAllMachines } from '../view.js';
import { deploymentStatus, setStatus } from '../writes.js';

/**
 * The machines of each set of a deployment. Unlike the view, it includes sets that are being
 * deleted.
 */
type MachinesBySet = ReadonlyMap<MachineSet, readonly Machine[]>;

/**
 * Writes the status of sets and deployments as machine-controller-manager would, but only if it has
 * changed. A machine counts until it is gone: when a Shoot hibernates, Gardener stops the
 * provider's machine controller as soon as `replicas` is 0.
 *
 * @source machine-controller-manager, machineset_util.go and deployment_sync.go
 */
export function planStatus(context: StepContext): readonly Decision[] {
  const { deployments, snapshot } = context.view;
  const byOwner = groupBy(snapshot.machines, (machine) => controllerUidOf(machine) ?? '');
  return deployments.flatMap((deployment) => {
    const sets = setsOwnedBy(deployment.object, snapshot.machineSets);
    const machines: MachinesBySet = new Map(
      sets.map((set) => [set, byOwner.get(set.metadata?.uid ?? '') ?? []]),
    );
    return [
      ...[...machines].flatMap(([set, { length }]) =>
        setDecision(context, deployment, set, length),
      ),
      ...deploymentDecision(context, deployment, machines),
    ];
  });
}

/**
 * The provider sees faults that a ready node does not show. In other phases the node decides, so
 * that a release needs no further write.
 */
const phasesOfUnfitMachines: readonly string[] = ['Pending', 'CrashLoopBackOff', 'Unknown'];

function countsAsRunning({ machinePhase, isAvailable, isGoing, holdsSlot }: Member): boolean {
  if (isGoing || holdsSlot || phasesOfUnfitMachines.includes(machinePhase)) return false;
  return isAvailable || machinePhase === 'Running';
}

interface ReplicaCounts {
  readonly replicas: number;
  readonly readyReplicas: number;
  readonly availableReplicas: number;
}

const buildReplicaCounts = (replicas: number, running: number): ReplicaCounts => ({
  replicas,
  readyReplicas: running,
  availableReplicas: running,
});

/** Counts that are usually 0. A 0 is written only if the status already has the field. */
const rareCounts = (
  counts: Readonly<Record<string, number>>,
  status: object | undefined,
): Readonly<Record<string, number>> => {
  const written: Record<string, number> = {};
  for (const key in counts) {
    if (counts[key]! > 0 || (status !== undefined && key in status)) written[key] = counts[key]!;
  }
  return written;
};

function setDecision(
  context: StepContext,
  deployment: DeploymentView,
  set: MachineSet,
  replicas: number,
): readonly Decision[] {
  const running = countWhere(
    deployment.members,
    (member) => member.set === set && countsAsRunning(member),
  );
  const own = buildReplicaCounts(replicas, running);
  const kept = [...context.preservation.kept].filter((member) => member.set === set);
  const preserved = {
    preservedFailedReplicas: countWhere(kept, (member) => isFailedAndKept(context, member)),
    autoPreserveFailedMachineCount: countWhere(kept, ({ machine }) => isAutoPreserved(machine)),
  };
  const wanted = {
    ...own,
    ...rareCounts(preserved, set.status),
    fullyLabeledReplicas: own.replicas,
    observedGeneration: set.metadata?.generation ?? 0,
  };
  if (isSubset(wanted, set.status)) return [];
  return [
    {
      kind: 'status',
      subject: `MachineSet/${nameOf(set)}`,
      why: 'its machines changed',
      writes: [setStatus(set, wanted)],
    },
  ];
}

function deploymentDecision(
  context: StepContext,
  deployment: DeploymentView,
  machines: MachinesBySet,
): readonly Decision[] {
  const { object, members, newSet, replicas } = deployment;
  const machineCount = [...machines.values()].reduce((sum, { length }) => sum + length, 0);
  const existing =
    machineCount > 0 || showsAllMachines(context.view)
      ? machineCount
      : (object.status?.replicas ?? 0);
  const own = buildReplicaCounts(existing, countWhere(members, countsAsRunning));
  const updatedReplicas = countWhere(members, ({ set }) => set === newSet);
  const preserved = members.filter((member) => isFailedAndKept(context, member));
  const numbers = {
    ...own,
    ...rareCounts({ preservedFailedReplicas: preserved.length }, object.status),
    updatedReplicas,
    // Includes machines that are not created yet. Gardener does not compare `replicas` with the
    // spec, and waits only for this number.
    unavailableReplicas: Math.max(replicas, numberLiving(deployment)) - own.availableReplicas,
    observedGeneration: object.metadata?.generation ?? 0,
  };
  const conditions = [
    own.availableReplicas >= replicas - allowedUnavailable(context, deployment) - preserved.length
      ? condition(
          'Available',
          'True',
          'MinimumReplicasAvailable',
          'Deployment has minimum availability.',
        )
      : condition(
          'Available',
          'False',
          'MinimumReplicasUnavailable',
          'Deployment does not have minimum availability.',
        ),
    progressing(deployment, own, updatedReplicas, context.now),
  ];
  const merged = mergeConditions(
    deployment,
    conditions,
    context.now,
    object.status?.updatedReplicas !== updatedReplicas,
  );
  const failed = failedMachines(machines, new Set(preserved.map(({ machine }) => machine)));
  const areFailuresCurrent =
    serializeFailures(failed) === serializeFailures(object.status?.failedMachines ?? []);
  if (isSubset(numbers, object.status) && merged === undefined && areFailuresCurrent) return [];
  const failuresPatch = failed.length === 0 ? null : failed;
  const status = {
    ...numbers,
    ...(areFailuresCurrent ? {} : { failedMachines: failuresPatch }),
    conditions: merged ?? object.status?.conditions,
  };
  return [
    {
      kind: 'status',
      subject: `MachineDeployment/${nameOf(object)}`,
      why: 'its machines changed',
      writes: [deploymentStatus(object, status)],
    },
  ];
}

/**
 * The `maxUnavailable` that applies to a deployment. A rollout that keeps to it does not make the
 * deployment unavailable.
 */
function allowedUnavailable({ view, policy }: StepContext, deployment: DeploymentView): number {
  return maxUnavailableOf(
    isLimitShared(policy)
      ? view
      : { ...view, deployments: [deployment], replicas: deployment.replicas },
    policy,
  );
}

/**
 * A finished rollout stays finished while the pool is scaled or a machine is down. Gardener's
 * health check reads any other reason as a rollout.
 *
 * @source machine-controller-manager, deployment_progress.go
 */
function progressing(
  deployment: DeploymentView,
  counts: ReplicaCounts,
  updatedReplicas: number,
  now: string,
): Condition {
  const { object, newSet, replicas } = deployment;
  if (object.spec.paused === true) {
    return condition('Progressing', 'Unknown', paused, 'Deployment is paused.');
  }
  const isAllUpdated = newSet !== undefined && updatedReplicas === counts.replicas;
  const wasComplete = object.status?.conditions?.some(({ reason }) => reason === complete) === true;
  const isAllAvailable = counts.replicas === replicas && counts.availableReplicas === replicas;
  if (isAllUpdated && (wasComplete || isAllAvailable)) {
    return condition('Progressing', 'True', complete, 'All machines have the desired template.');
  }
  if (isLate(deployment, updatedReplicas, now)) {
    return condition(
      'Progressing',
      'False',
      'ProgressDeadlineExceeded',
      'No machine was updated within the progress deadline.',
    );
  }
  return condition('Progressing', 'True', 'MachineSetUpdated', 'Machines are being updated.');
}

/**
 * Gardener's reconciliation fails if a machine is listed here, so preserved ones are not.
 * @source machine-controller-manager, deployment_sync.go
 */
function failedMachines(
  machines: MachinesBySet,
  preserved: ReadonlySet<Machine>,
): readonly FailedMachine[] {
  const failed: FailedMachine[] = [];
  for (const [set, ofSet] of machines) {
    for (const machine of ofSet) {
      const { lastOperation } = machine.status ?? {};
      if (lastOperation?.state !== 'Failed' || preserved.has(machine)) continue;
      const { providerID } = machine.spec;
      failed.push({
        name: nameOf(machine),
        ...(providerID === undefined ? {} : { providerID }),
        lastOperation,
        ownerRef: nameOf(set),
      });
    }
  }
  return failed.sort((a, b) => ((a.name ?? '') < (b.name ?? '') ? -1 : 1));
}

/**
 * The fields by which failures are compared. The API server may prune others that its schema lacks.
 */
const serializeFailures = (failures: readonly FailedMachine[]): string =>
  JSON.stringify(
    failures.map(({ name, ownerRef, lastOperation }) => [
      name,
      ownerRef,
      lastOperation?.type,
      lastOperation?.description,
    ]),
  );

const paused = 'DeploymentPaused';
const complete = 'NewMachineSetAvailable';

/**
 * Whether the progress deadline has passed since the last machine was updated. It does not apply to
 * a manual pool, where users set the pace. It restarts when a pause ends.
 *
 * @source machine-controller-manager, deployment_progress.go
 */
function isLate(
  { object: deployment, isAuto }: DeploymentView,
  updatedReplicas: number,
  now: string,
): boolean {
  const { progressDeadlineSeconds } = deployment.spec;
  const existing = deployment.status?.conditions?.find(({ type }) => type === 'Progressing');
  if (progressDeadlineSeconds === undefined || !isAuto || existing?.lastUpdateTime === undefined) {
    return false;
  }
  if (
    existing.reason === complete ||
    existing.reason === paused ||
    deployment.status?.updatedReplicas !== updatedReplicas
  ) {
    return false;
  }
  return (
    existing.reason === 'ProgressDeadlineExceeded' ||
    Date.parse(now) - Date.parse(existing.lastUpdateTime) > progressDeadlineSeconds * 1000
  );
}

const condition = (
  type: string,
  status: Condition['status'],
  reason: string,
  message: string,
): Condition => ({
  type,
  status,
  reason,
  message,
});

/**
 * The new list of conditions, or undefined if nothing changes. Keeps conditions of other types.
 * Progress restarts the progress deadline.
 */
function mergeConditions(
  deployment: DeploymentView,
  wanted: readonly Condition[],
  now: string,
  hasProgressed: boolean,
): readonly Condition[] | undefined {
  const stored = deployment.object.status?.conditions ?? [];
  // machine-controller-manager sets this if it cannot create or delete a machine. Gardener treats
  // the pool as unhealthy until it is removed.
  const present = stored.filter(
    ({ type }) => type !== 'ReplicaFailure' || numberLiving(deployment) !== deployment.replicas,
  );
  const existing = (type: string): Condition | undefined =>
    present.find((each) => each.type === type);
  const stays = (condition: Condition): boolean => {
    const before = existing(condition.type);
    return (
      before?.status === condition.status &&
      before.reason === condition.reason &&
      !(hasProgressed && condition.type === 'Progressing')
    );
  };
  if (wanted.every(stays) && present.length === stored.length) return undefined;
  const others = present.filter(({ type }) => !wanted.some((condition) => condition.type === type));
  return [
    ...others,
    ...wanted.map((condition) => {
      const before = existing(condition.type);
      if (stays(condition)) return before!;
      const lastTransitionTime =
        before?.status === condition.status ? (before.lastTransitionTime ?? now) : now;
      return { ...condition, lastTransitionTime, lastUpdateTime: now };
    }),
  ];
}

const isSubset = (wanted: Readonly<Record<string, unknown>>, have: object | undefined): boolean =>
  Object.keys(wanted).every(
    (key) => (have as Readonly<Record<string, unknown>> | undefined)?.[key] === wanted[key],
  );
