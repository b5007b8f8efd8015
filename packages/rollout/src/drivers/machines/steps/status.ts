import type { Condition, FailedMachine, MachineSet } from '@gardener-inplace/api';
import { countOf, nameOf } from '../../../objects/helpers.js';
import type { Decision } from '../../../objects/write.js';
import { maxUnavailableOf, numberLiving, numberOwned, numberUpdated } from '../budget.js';
import { isFailedAndKept, type StepContext } from '../context.js';
import { isAutoPreserved } from '../preserved.js';
import type { DeploymentView, Member } from '../view.js';
import { deploymentStatus, setStatus } from '../writes.js';

/** Writes the status of sets and deployments as machine-controller-manager would, but only if it has changed. */
export function planStatus(context: StepContext): readonly Decision[] {
  return context.view.deployments.flatMap((deployment) => [
    ...deployment.sets.flatMap((set) => setDecision(context, deployment, set)),
    ...deploymentDecision(context, deployment),
  ]);
}

const isRunning = ({ machinePhase, isAvailable, holdsSlot }: Member): boolean =>
  isAvailable || (holdsSlot === false && machinePhase === 'Running');

interface Counts {
  readonly replicas: number;
  readonly readyReplicas: number;
  readonly availableReplicas: number;
}

const countsOf = (replicas: number, running: number): Counts => ({ replicas, readyReplicas: running, availableReplicas: running });

/** Counts that are usually 0. A 0 is written only if the status already has the field. */
const rareCounts = (counts: Readonly<Record<string, number>>, status: object | undefined): Readonly<Record<string, number>> => {
  const written: Record<string, number> = {};
  for (const key in counts) if (counts[key]! > 0 || (status !== undefined && key in status)) written[key] = counts[key]!;
  return written;
};

function setDecision(context: StepContext, deployment: DeploymentView, set: MachineSet): readonly Decision[] {
  const running = countOf(deployment.members, (member) => member.set === set && !member.isGoing && isRunning(member));
  const own = countsOf(numberOwned(deployment, set), running);
  const kept = [...context.preservation.kept].filter((member) => member.set === set);
  const preserved = {
    preservedFailedReplicas: countOf(kept, (member) => isFailedAndKept(context, member)),
    autoPreserveFailedMachineCount: countOf(kept, ({ machine }) => isAutoPreserved(machine)),
  };
  const wanted = {
    ...own,
    ...rareCounts(preserved, set.status),
    fullyLabeledReplicas: own.replicas,
    observedGeneration: set.metadata?.generation ?? 0,
  };
  if (isSubset(wanted, set.status)) return [];
  return [{ kind: 'status', subject: `MachineSet/${nameOf(set)}`, why: 'its machines changed', writes: [setStatus(set, wanted)] }];
}

function deploymentDecision(context: StepContext, deployment: DeploymentView): readonly Decision[] {
  const { view, policy, now } = context;
  const { object, members, newSet, sets, replicas } = deployment;
  const own = countsOf(
    numberLiving(deployment),
    countOf(members, (member) => !member.isGoing && isRunning(member)),
  );
  const updatedReplicas = numberUpdated(deployment);
  const preservedFailed = countOf(members, (member) => isFailedAndKept(context, member));
  const share = view.replicas === 0 ? 0 : Math.ceil((maxUnavailableOf(view, policy) * replicas) / view.replicas);
  const isComplete =
    newSet !== undefined && updatedReplicas === replicas && own.replicas === replicas && own.availableReplicas === replicas;
  const sized = sets.reduce((sum, { spec }) => sum + (spec.replicas ?? 0), 0);
  const numbers = {
    ...own,
    ...rareCounts({ preservedFailedReplicas: preservedFailed }, object.status),
    updatedReplicas,
    unavailableReplicas: Math.max(0, sized - own.availableReplicas),
    observedGeneration: object.metadata?.generation ?? 0,
  };
  const conditions = [
    own.availableReplicas >= replicas - share - preservedFailed
      ? condition('Available', 'True', 'MinimumReplicasAvailable', 'Deployment has minimum availability.')
      : condition('Available', 'False', 'MinimumReplicasUnavailable', 'Deployment does not have minimum availability.'),
    object.spec.paused === true
      ? condition('Progressing', 'Unknown', paused, 'Deployment is paused.')
      : isComplete
        ? condition('Progressing', 'True', 'NewMachineSetAvailable', 'All machines have the desired template.')
        : isLate(deployment, updatedReplicas, now)
          ? condition('Progressing', 'False', 'ProgressDeadlineExceeded', 'No machine was updated within the progress deadline.')
          : condition('Progressing', 'True', 'MachineSetUpdated', 'Machines are being updated.'),
  ];
  const merged = mergeConditions(deployment, conditions, now, object.status?.updatedReplicas !== updatedReplicas);
  const failed = failedMachines(members.filter((member) => !isFailedAndKept(context, member)));
  const areFailuresCurrent = textOf(failed) === textOf(object.status?.failedMachines ?? []);
  if (isSubset(numbers, object.status) && merged === undefined && areFailuresCurrent) return [];
  const status = {
    ...numbers,
    ...(areFailuresCurrent ? {} : { failedMachines: failed.length === 0 ? null : failed }),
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

/** Gardener's reconciliation fails if a machine is listed here, so preserved ones are not. @source machine-controller-manager, deployment_sync.go */
function failedMachines(members: readonly Member[]): readonly FailedMachine[] {
  const failed: FailedMachine[] = [];
  for (const { machine, set } of members) {
    const { lastOperation } = machine.status ?? {};
    if (lastOperation?.state !== 'Failed') continue;
    const { providerID } = machine.spec;
    failed.push({ name: nameOf(machine), ...(providerID === undefined ? {} : { providerID }), lastOperation, ownerRef: nameOf(set) });
  }
  return failed.sort((a, b) => ((a.name ?? '') < (b.name ?? '') ? -1 : 1));
}

/** The fields by which failures are compared. The API server may prune others that its schema lacks. */
const textOf = (failures: readonly FailedMachine[]): string =>
  JSON.stringify(failures.map(({ name, ownerRef, lastOperation }) => [name, ownerRef, lastOperation?.type, lastOperation?.description]));

const paused = 'DeploymentPaused';

/**
 * Whether the progress deadline has passed since the last machine was updated. It does not apply to a manual pool, where users set the
 * pace. It restarts when a pause ends.
 *
 * @source machine-controller-manager, deployment_progress.go
 */
function isLate({ object: deployment, isAuto }: DeploymentView, updatedReplicas: number, now: string): boolean {
  const { progressDeadlineSeconds } = deployment.spec;
  const existing = deployment.status?.conditions?.find(({ type }) => type === 'Progressing');
  if (progressDeadlineSeconds === undefined || !isAuto || existing?.lastUpdateTime === undefined) return false;
  if (existing.reason === 'NewMachineSetAvailable' || existing.reason === paused || deployment.status?.updatedReplicas !== updatedReplicas)
    return false;
  return (
    existing.reason === 'ProgressDeadlineExceeded' || Date.parse(now) - Date.parse(existing.lastUpdateTime) > progressDeadlineSeconds * 1000
  );
}

const condition = (type: string, status: Condition['status'], reason: string, message: string): Condition => ({
  type,
  status,
  reason,
  message,
});

/**
 * The new list of conditions, or undefined if nothing changes. Keeps conditions of other types. Progress restarts the progress deadline.
 */
function mergeConditions(
  deployment: DeploymentView,
  wanted: readonly Condition[],
  now: string,
  hasProgressed: boolean,
): readonly Condition[] | undefined {
  const found = deployment.object.status?.conditions ?? [];
  // machine-controller-manager sets this if it cannot create or delete a machine. Gardener treats the pool as unhealthy until it is
  // removed.
  const present = found.filter(({ type }) => type !== 'ReplicaFailure' || numberLiving(deployment) !== deployment.replicas);
  const existing = (type: string): Condition | undefined => present.find((each) => each.type === type);
  const stays = (condition: Condition): boolean => {
    const before = existing(condition.type);
    return (
      before?.status === condition.status && before.reason === condition.reason && !(hasProgressed && condition.type === 'Progressing')
    );
  };
  if (wanted.every(stays) && present.length === found.length) return undefined;
  const others = present.filter(({ type }) => !wanted.some((condition) => condition.type === type));
  return [
    ...others,
    ...wanted.map((condition) => {
      const before = existing(condition.type);
      if (stays(condition)) return before!;
      const lastTransitionTime = before?.status === condition.status ? (before.lastTransitionTime ?? now) : now;
      return { ...condition, lastTransitionTime, lastUpdateTime: now };
    }),
  ];
}

const isSubset = (wanted: Readonly<Record<string, unknown>>, have: object | undefined): boolean =>
  Object.keys(wanted).every((key) => (have as Readonly<Record<string, unknown>> | undefined)?.[key] === wanted[key]);
