// Gives MachineSets and Machines that have no owner to the deployment or set that selects them.
// Gardener restores them without owners after a control plane migration.
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  resources,
} from '@gardener-inplace/api';
import { isTerminating, nameOf } from '../../../objects/helpers.js';
import { decideEach, type Decision, type Write } from '../../../objects/write.js';
import { controllerUidOf, mayAdopt, ownerReference } from '../ownership.js';
import type { PoolView } from '../view.js';
import { checkUnchanged, machinePatch, machineSetPatch, type PatchBody } from '../writes.js';

const ownerResources = {
  MachineDeployment: resources.machineDeployments,
  MachineSet: resources.machineSets,
};

/**
 * Lets each deployment adopt the sets that it selects, and each set the machines.
 *
 * @source machine-controller-manager, controller_ref_manager.go
 */
export function planAdoption({ snapshot, deployments }: PoolView): readonly Decision[] {
  const orphanedSets = snapshot.machineSets.filter(isOrphan);
  const orphanedMachines = snapshot.machines.filter(isOrphan);

  return deployments.flatMap(({ object: deployment, sets }) => {
    const setAdoption = adopt('MachineDeployment', deployment, orphanedSets, machineSetPatch);
    const machineAdoptions = isTerminating(deployment)
      ? []
      : decideEach(sets, (set) => adopt('MachineSet', set, orphanedMachines, machinePatch));
    return setAdoption === undefined ? machineAdoptions : [setAdoption, ...machineAdoptions];
  });
}

function isOrphan(object: MachineSet | Machine): boolean {
  return controllerUidOf(object) === undefined;
}

/**
 * Adopts the orphans that the owner selects. The owner is read from the server first, because it
 * may have been deleted in order to orphan them.
 */
function adopt<T extends MachineSet | Machine>(
  ownerKind: keyof typeof ownerResources,
  owner: MachineDeployment | MachineSet,
  orphans: readonly T[],
  patch: (orphan: T, body: PatchBody) => Write,
): Decision | undefined {
  const adopted = orphans.filter((orphan) => mayAdopt(owner, orphan));
  if (adopted.length === 0) return undefined;

  const reference = ownerReference(ownerKind, owner);
  const patches = adopted.map((orphan) => {
    const existing = orphan.metadata?.ownerReferences ?? [];
    const others = existing.filter(({ uid }) => uid !== reference.uid);
    return patch(orphan, { metadata: { ownerReferences: [...others, reference] } });
  });

  const names = adopted.map(nameOf).join(', ');
  return {
    kind: 'configure',
    subject: `${ownerKind}/${nameOf(owner)}`,
    why: `${names}: adopted, because the selector matches and there is no other owner`,
    writes: [checkUnchanged(ownerResources[ownerKind], owner), ...patches],
  };
}
