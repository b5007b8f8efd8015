// Writes the status of MachineSets and MachineDeployments as machine-controller-manager would,
// because Gardener reads it. deployment-conditions.ts decides the conditions.
import type { FailedMachine, Machine, MachineSet } from '@gardener-inplace/api';
import { byName, countWhere, groupByNonEmptyKey, nameOf } from '../../../objects/helpers.js';
import type { Decision } from '../../../objects/write.js';
import { countLiving } from '../limit-use.js';
import { isFailedAndKept, type StepContext } from '../context.js';
import { controllerUidOf, setsOwnedBy } from '../ownership.js';
import { isAutoPreserved } from '../preserved.js';
import { type DeploymentView, type Member, type PoolView, showsAllMachines } from '../view.js';
import { deploymentStatusPatch, machineSetStatusPatch } from '../writes.js';
import { type MachineCounts, updateConditions } from './deployment-conditions.js';

/**
 * The machines of each set of a deployment. Unlike the view, this includes the sets that are being
 * deleted.
 */
type MachinesBySet = ReadonlyMap<MachineSet, readonly Machine[]>;

/** Numeric fields of a status, by name. */
type StatusNumbers = Readonly<Record<string, number>>;

/**
 * In these phases a machine does not count as running even if its node is ready, because the
 * provider sees faults that the node does not show. In other phases an available node is enough, so
 * that its release needs no further write.
 */
const phasesOfUnfitMachines: readonly string[] = ['Pending', 'CrashLoopBackOff', 'Unknown'];

/**
 * Writes each status that has changed. A machine counts until it is gone: when a Shoot hibernates,
 * Gardener stops the provider's machine controller as soon as `replicas` is 0.
 *
 * @source machine-controller-manager, machineset_util.go and deployment_sync.go
 */
export function planStatus(context: StepContext): readonly Decision[] {
  const { deployments, snapshot } = context.view;
  const machinesByOwner = groupByNonEmptyKey(snapshot.machines, controllerUidOf);

  const decisions: (Decision | undefined)[] = [];
  for (const deployment of deployments) {
    const sets = setsOwnedBy(deployment.object, snapshot.machineSets);
    const machinesBySet: MachinesBySet = new Map(
      sets.map((set) => [set, machinesByOwner.get(set.metadata?.uid ?? '') ?? []]),
    );

    for (const [set, machines] of machinesBySet) {
      decisions.push(planSetStatus(context, deployment, set, machines.length));
    }
    decisions.push(planDeploymentStatus(context, deployment, machinesBySet));
  }
  return decisions.filter((decision) => decision !== undefined);
}

function planSetStatus(
  context: StepContext,
  { members }: DeploymentView,
  set: MachineSet,
  replicas: number,
): Decision | undefined {
  const running = countWhere(members, (member) => member.set === set && countsAsRunning(member));
  const preserved = [...context.preservation.kept].filter((member) => member.set === set);
  const preservedCounts = {
    preservedFailedReplicas: countWhere(preserved, (member) => isFailedAndKept(context, member)),
    autoPreserveFailedMachineCount: countWhere(preserved, (each) => isAutoPreserved(each.machine)),
  };

  const status = {
    replicas,
    readyReplicas: running,
    availableReplicas: running,
    ...omitNewZeros(preservedCounts, set.status),
    fullyLabeledReplicas: replicas,
    observedGeneration: set.metadata?.generation ?? 0,
  };
  if (hasNumbers(set.status, status)) return undefined;

  return {
    kind: 'status',
    subject: `MachineSet/${nameOf(set)}`,
    why: 'its machines changed',
    writes: [machineSetStatusPatch(set, status)],
  };
}

function planDeploymentStatus(
  context: StepContext,
  deployment: DeploymentView,
  machinesBySet: MachinesBySet,
): Decision | undefined {
  const { object, members } = deployment;
  const preserved = members.filter((member) => isFailedAndKept(context, member));
  const counts: MachineCounts = {
    existing: countExisting(context.view, deployment, machinesBySet),
    available: countWhere(members, countsAsRunning),
    updated: countWhere(members, ({ isUpdated }) => isUpdated),
    preservedFailed: preserved.length,
  };

  const numbers = buildDeploymentNumbers(deployment, counts);
  const newConditions = updateConditions(context, deployment, counts);
  const failures = listFailedMachines(machinesBySet, preserved);
  const haveFailuresChanged =
    serializeFailures(failures) !== serializeFailures(object.status?.failedMachines ?? []);

  const isCurrent =
    hasNumbers(object.status, numbers) && newConditions === undefined && !haveFailuresChanged;
  if (isCurrent) return undefined;

  const failedMachines = failures.length === 0 ? null : failures;
  const status = {
    ...numbers,
    ...(haveFailuresChanged && { failedMachines }),
    conditions: newConditions ?? object.status?.conditions,
  };
  return {
    kind: 'status',
    subject: `MachineDeployment/${nameOf(object)}`,
    why: 'its machines changed',
    writes: [deploymentStatusPatch(object, status)],
  };
}

/** Whether a machine counts toward both `readyReplicas` and `availableReplicas`. */
function countsAsRunning({ machinePhase, isAvailable, isGoing, holdsSlot }: Member): boolean {
  if (isGoing || holdsSlot) return false;
  if (phasesOfUnfitMachines.includes(machinePhase)) return false;
  return isAvailable || machinePhase === 'Running';
}

/** Counts the machines of a deployment, including those that are being deleted. */
function countExisting(
  view: PoolView,
  { object }: DeploymentView,
  machinesBySet: MachinesBySet,
): number {
  const count = [...machinesBySet.values()].reduce((sum, machines) => sum + machines.length, 0);
  if (count > 0 || showsAllMachines(view)) return count;

  // An unreadable object may be the last Machine, so the count must not drop to 0.
  return object.status?.replicas ?? 0;
}

function buildDeploymentNumbers(deployment: DeploymentView, counts: MachineCounts): StatusNumbers {
  const { object, replicas } = deployment;
  return {
    replicas: counts.existing,
    readyReplicas: counts.available,
    availableReplicas: counts.available,
    ...omitNewZeros({ preservedFailedReplicas: counts.preservedFailed }, object.status),
    updatedReplicas: counts.updated,
    // This includes the machines that are not created yet. Gardener does not compare `replicas`
    // with the spec, and waits only for this number.
    unavailableReplicas: Math.max(replicas, countLiving(deployment)) - counts.available,
    observedGeneration: object.metadata?.generation ?? 0,
  };
}

/** Leaves out the counts that are 0, unless the stored status has their field already. */
function omitNewZeros(counts: StatusNumbers, stored: object = {}): StatusNumbers {
  const written = Object.entries(counts).filter(([field, count]) => count > 0 || field in stored);
  return Object.fromEntries(written);
}

/** Whether the stored status has all these numbers already. */
function hasNumbers(stored: object | undefined, numbers: StatusNumbers): boolean {
  const fields = stored as Readonly<Record<string, unknown>> | undefined;
  return Object.entries(numbers).every(([field, number]) => fields?.[field] === number);
}

/**
 * Returns the machines whose last operation has failed, sorted by name. Gardener's reconciliation
 * fails if a machine is listed here, so preserved machines are left out.
 *
 * @source machine-controller-manager, deployment_sync.go
 */
function listFailedMachines(
  machinesBySet: MachinesBySet,
  preserved: readonly Member[],
): readonly FailedMachine[] {
  const preservedMachines = new Set(preserved.map(({ machine }) => machine));

  const failures: (FailedMachine & { readonly name: string })[] = [];
  for (const [set, machines] of machinesBySet) {
    for (const machine of machines) {
      const lastOperation = machine.status?.lastOperation;
      if (lastOperation?.state !== 'Failed' || preservedMachines.has(machine)) continue;

      const { providerID } = machine.spec;
      failures.push({
        name: nameOf(machine),
        ...(providerID !== undefined && { providerID }),
        lastOperation,
        ownerRef: nameOf(set),
      });
    }
  }
  return failures.sort(byName);
}

/**
 * Serializes the fields by which failures are compared. The API server may prune other fields that
 * its schema lacks.
 */
function serializeFailures(failures: readonly FailedMachine[]): string {
  const fields = failures.map(({ name, ownerRef, lastOperation }) => [
    name,
    ownerRef,
    lastOperation?.type,
    lastOperation?.description,
  ]);
  return JSON.stringify(fields);
}
