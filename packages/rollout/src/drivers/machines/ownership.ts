// Reads and builds the owner references and finalizers that tie machines to their sets, and sets to
// their deployments.
import type {
  LabelSelector,
  Machine,
  MachineDeployment,
  MachineSet,
  ObjectMeta,
  OwnerReference,
} from '@gardener-inplace/api';
import { matches } from '@gardener-inplace/api/internal';
import { controllerOf, isTerminating, nameOf } from '../../objects/helpers.js';

interface ObjectWithMetadata {
  readonly metadata?: ObjectMeta;
}

/**
 * The same finalizer as machine-controller-manager's, so that either controller can finish a
 * deletion.
 */
export const managerFinalizer = 'machine.sapcloud.io/machine-controller-manager';

export function hasFinalizer({ metadata }: ObjectWithMetadata, name = managerFinalizer): boolean {
  return metadata?.finalizers?.includes(name) === true;
}

/** Whether a deployment or set is being deleted, and waits for its machines to be deleted too. */
export function isDeletedWithMachines(object: MachineDeployment | MachineSet): boolean {
  if (!isTerminating(object)) return false;

  // `kubectl delete --cascade=orphan` asks to keep the machines.
  return hasFinalizer(object) && !hasFinalizer(object, 'orphan');
}

/** Returns the UID of the owner that controls an object. */
export function controllerUidOf(object: ObjectWithMetadata): string | undefined {
  return controllerOf(object)?.uid;
}

/**
 * Lists the sets of a deployment, each once. A snapshot may list a set twice, and counting its
 * machines twice would show a surplus.
 */
export function setsOwnedBy(
  { metadata }: MachineDeployment,
  sets: readonly MachineSet[],
): readonly MachineSet[] {
  const owned = sets.filter((set) => controllerUidOf(set) === metadata?.uid);
  const byUid = new Map(owned.map((set) => [set.metadata?.uid ?? set, set]));
  return [...byUid.values()];
}

/** Returns a key that sorts objects by their creation time, and then by name. */
export function creationSortKey(object: ObjectWithMetadata): string {
  return `${object.metadata?.creationTimestamp ?? ''}/${nameOf(object)}`;
}

/** Builds the reference that makes `owner` the controller of another object. */
export function ownerReference(
  kind: 'MachineDeployment' | 'MachineSet',
  owner: ObjectWithMetadata,
): OwnerReference {
  return {
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind,
    name: nameOf(owner),
    uid: owner.metadata?.uid ?? '',
    controller: true,
    blockOwnerDeletion: true,
  };
}

/**
 * Whether an object has no controller and matches the owner's selector, as after a restore from a
 * backup.
 */
export function mayAdopt(
  owner: MachineDeployment | MachineSet,
  object: MachineSet | Machine,
): boolean {
  if (controllerUidOf(object) !== undefined) return false;
  if (isTerminating(object) || isTerminating(owner)) return false;
  if (object.metadata?.namespace !== owner.metadata?.namespace) return false;

  return selectsLabels(owner.spec.selector, object.metadata?.labels ?? {});
}

/** An empty selector selects nothing here. */
function selectsLabels(
  selector: LabelSelector = {},
  labels: Readonly<Record<string, string>>,
): boolean {
  const labelCount = Object.keys(selector.matchLabels ?? {}).length;
  const expressionCount = selector.matchExpressions?.length ?? 0;
  return labelCount + expressionCount > 0 && matches(selector, labels);
}
