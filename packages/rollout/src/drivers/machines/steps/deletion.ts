// Carries out the deletion of a MachineDeployment or MachineSet, and adds the finalizer that keeps
// a deployment until its machines are gone.
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  resources,
} from '@gardener-inplace/api';
import { isTerminating, nameOf } from '../../../objects/helpers.js';
import { decideEach, type Decision } from '../../../objects/write.js';
import type { StepContext } from '../context.js';
import {
  controllerUidOf,
  hasFinalizer,
  isDeletedWithMachines,
  managerFinalizer,
} from '../ownership.js';
import { formerHolders } from '../record.js';
import { type PoolView, showsAllMachines } from '../view.js';
import {
  checkUnchanged,
  deleteRequest,
  deploymentPatch,
  machineSetPatch,
  type PatchBody,
} from '../writes.js';

/**
 * Deletes from the bottom up: the Machines of a deleted deployment or set, then its sets, then its
 * finalizer. Nothing delays this: no pause, no preservation and no running update.
 *
 * @source machine-controller-manager, deployment.go and machineset.go
 */
export function planDeletion({ view }: StepContext): readonly Decision[] {
  const { snapshot } = view;
  const deployments = snapshot.deployments.filter(isDeletedWithMachines);
  const sets = snapshot.machineSets.filter(
    (set) => isDeletedWithMachines(set) || deployments.some((deployment) => owns(deployment, set)),
  );
  if (deployments.length === 0 && sets.length === 0) return [];

  const machineDeletions = decideEach(sets, (set) => deleteAllMachines(view, set));
  // An unreadable object may be the last Machine, so its owners have to stay.
  if (!showsAllMachines(view)) return machineDeletions;

  return [
    ...machineDeletions,
    ...decideEach(sets, (set) => finalizeSet(view, set)),
    ...deployments.flatMap((deployment) => deleteEmptySets(view, deployment)),
    ...decideEach(deployments, (deployment) => finalizeDeployment(view, deployment)),
  ];
}

function deleteAllMachines({ snapshot }: PoolView, set: MachineSet): Decision | undefined {
  const machines = snapshot.machines.filter(
    (machine) => owns(set, machine) && !isTerminating(machine),
  );
  if (machines.length === 0) return undefined;

  // The set is written or checked first, which fails if the set was orphaned meanwhile. A size of 0
  // also keeps machine-controller-manager from refilling it.
  const guard = set.spec.replicas
    ? machineSetPatch(set, { spec: { replicas: 0 } })
    : checkUnchanged(resources.machineSets, set);
  const deletedOwner = isDeletedWithMachines(set) ? 'set' : 'deployment';
  return {
    kind: 'delete-surplus',
    subject: `MachineSet/${nameOf(set)}`,
    why: `${machines.map(nameOf).join(', ')}: their ${deletedOwner} was deleted`,
    writes: [guard, ...machines.map((machine) => deleteRequest(resources.machines, machine))],
  };
}

/** Removes the finalizer of a deleted set once its machines are gone. */
function finalizeSet(view: PoolView, set: MachineSet): Decision | undefined {
  if (!isDeletedWithMachines(set) || hasMachines(view, set)) return undefined;

  return {
    kind: 'delete-set',
    subject: `MachineSet/${nameOf(set)}`,
    why: 'it was deleted, and its last machine is gone',
    writes: [machineSetPatch(set, finalizerRemoval(set))],
  };
}

/** Deletes the sets of a deleted deployment once all of them are empty. */
function deleteEmptySets(view: PoolView, deployment: MachineDeployment): readonly Decision[] {
  const sets = view.snapshot.machineSets.filter((set) => owns(deployment, set));
  if (sets.some((set) => hasMachines(view, set))) return [];

  return sets
    .filter((set) => !isTerminating(set))
    .map((set) => ({
      kind: 'delete-set',
      subject: `MachineSet/${nameOf(set)}`,
      why: 'its deployment was deleted',
      writes: [deleteRequest(resources.machineSets, set)],
    }));
}

/** Removes the finalizer of a deleted deployment once its sets are gone. */
function finalizeDeployment(
  { snapshot }: PoolView,
  deployment: MachineDeployment,
): Decision | undefined {
  if (snapshot.machineSets.some((set) => owns(deployment, set))) return undefined;
  // The deployment has to hand the pool record over first.
  if (formerHolders(snapshot.deployments).includes(deployment)) return undefined;

  return {
    kind: 'delete-set',
    subject: `MachineDeployment/${nameOf(deployment)}`,
    why: 'it was deleted, and its last machine and set are gone',
    writes: [deploymentPatch(deployment, finalizerRemoval(deployment))],
  };
}

function owns({ metadata }: MachineDeployment | MachineSet, object: MachineSet | Machine): boolean {
  return controllerUidOf(object) === metadata?.uid;
}

function hasMachines({ snapshot }: PoolView, set: MachineSet): boolean {
  return snapshot.machines.some((machine) => owns(set, machine));
}

function finalizerRemoval({ metadata }: MachineDeployment | MachineSet): PatchBody {
  const finalizers = metadata?.finalizers?.filter((name) => name !== managerFinalizer);
  return { metadata: { finalizers } };
}

/**
 * Adds the finalizer to deployments. Sets get none: every rollout deletes a set, and an earlier
 * release of the controller would leave that set terminating.
 */
export function planFinalizers({ view }: StepContext): readonly Decision[] {
  // Another program that embeds the planner may not be running when a finalizer has to be removed.
  if (view.snapshot.leader !== 'gardener-inplace-controller') return [];

  return decideEach(view.snapshot.deployments, (deployment) => {
    if (isTerminating(deployment) || hasFinalizer(deployment)) return undefined;

    const finalizers = [...(deployment.metadata?.finalizers ?? []), managerFinalizer];
    return {
      kind: 'record',
      subject: `MachineDeployment/${nameOf(deployment)}`,
      why: 'a finalizer keeps it until its last machine is gone',
      writes: [deploymentPatch(deployment, { metadata: { finalizers } })],
    };
  });
}
