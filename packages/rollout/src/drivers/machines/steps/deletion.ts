import { type MachineDeployment, type MachineSet, resources } from '@gardener-inplace/api';
import { isTerminating, nameOf } from '../../../objects/helpers.js';
import type { Decision } from '../../../objects/write.js';
import type { StepContext } from '../context.js';
import { controllerUidOf, managerFinalizer, hasFinalizer, isDeleted } from '../ownership.js';
import { formerHolders } from '../record.js';
import { type PoolView, showsAllMachines } from '../view.js';
import { deletion, deploymentPatch, setPatch, unchanged } from '../writes.js';

/**
 * Deletes from the bottom up: the Machines of a deleted deployment or set, then its sets, then its
 * finalizer. Nothing delays this: no pause, no preservation and no running update.
 *
 * @source machine-controller-manager, deployment.go and machineset.go
 */
export function planDeletion({ view }: StepContext): readonly Decision[] {
  const { deployments, machineSets, machines } = view.snapshot;
  const deleted = deployments.filter(isDeleted);
  const sets = machineSets.filter(
    (set) => isDeleted(set) || deleted.some((deployment) => owns(deployment, set)),
  );
  if (deleted.length === 0 && sets.length === 0) return [];
  const isComplete = showsAllMachines(view);
  const isEmpty = (set: MachineSet): boolean =>
    isComplete && !machines.some((machine) => controllerUidOf(machine) === set.metadata?.uid);
  const setsOf = (deployment: MachineDeployment): readonly MachineSet[] =>
    sets.filter((set) => owns(deployment, set));
  // The pool's record is handed over first.
  const holders = formerHolders(deployments);
  return [
    ...sets.flatMap((set) => deleteMachines(view, set)),
    ...sets
      .filter((set) => isDeleted(set) && isEmpty(set))
      .map((set) => ({
        kind: 'delete-set' as const,
        subject: `MachineSet/${nameOf(set)}`,
        why: 'it was deleted, and its last machine is gone',
        writes: [setPatch(set, withoutFinalizer(set))],
      })),
    ...deleted
      .filter((deployment) => setsOf(deployment).every(isEmpty))
      .flatMap(setsOf)
      .filter((set) => !isTerminating(set))
      .map((set) => ({
        kind: 'delete-set' as const,
        subject: `MachineSet/${nameOf(set)}`,
        why: 'its deployment was deleted',
        writes: [deletion(resources.machineSets, set)],
      })),
    ...deleted
      .filter(
        (deployment) =>
          isComplete && setsOf(deployment).length === 0 && !holders.includes(deployment),
      )
      .map((deployment) => ({
        kind: 'delete-set' as const,
        subject: `MachineDeployment/${nameOf(deployment)}`,
        why: 'it was deleted, and its last machine and set are gone',
        writes: [deploymentPatch(deployment, withoutFinalizer(deployment))],
      })),
  ];
}

const owns = ({ metadata }: MachineDeployment, set: MachineSet): boolean =>
  controllerUidOf(set) === metadata?.uid;

/**
 * Writes the set first. That conflicts if the set was orphaned meanwhile, and a size of 0 keeps
 * machine-controller-manager from refilling it.
 */
function deleteMachines({ snapshot }: PoolView, set: MachineSet): readonly Decision[] {
  const living = snapshot.machines.filter(
    (machine) => controllerUidOf(machine) === set.metadata?.uid && !isTerminating(machine),
  );
  if (living.length === 0) return [];
  return [
    {
      kind: 'delete-surplus',
      subject: `MachineSet/${nameOf(set)}`,
      why: `${living.map(nameOf).join(', ')}: their ${isDeleted(set) ? 'set' : 'deployment'} was deleted`,
      writes: [
        set.spec.replicas
          ? setPatch(set, { spec: { replicas: 0 } })
          : unchanged(resources.machineSets, set),
        ...living.map((machine) => deletion(resources.machines, machine)),
      ],
    },
  ];
}

const withoutFinalizer = ({ metadata }: MachineDeployment | MachineSet) => ({
  metadata: { finalizers: metadata?.finalizers?.filter((name) => name !== managerFinalizer) },
});

/**
 * Only our controller adds finalizers: another program that embeds the planner may not be running
 * when they have to be removed. Sets get none. Every rollout deletes one, and an earlier release
 * would leave it terminating.
 */
export function planFinalizers({ view }: StepContext): readonly Decision[] {
  if (view.snapshot.leader !== 'gardener-inplace-controller') return [];
  return view.snapshot.deployments
    .filter((deployment) => !isTerminating(deployment) && !hasFinalizer(deployment))
    .map((deployment) => ({
      kind: 'record',
      subject: `MachineDeployment/${nameOf(deployment)}`,
      why: 'a finalizer keeps it until its last machine is gone',
      writes: [
        deploymentPatch(deployment, {
          metadata: { finalizers: [...(deployment.metadata?.finalizers ?? []), managerFinalizer] },
        }),
      ],
    }));
}
