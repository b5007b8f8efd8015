import type {
  LabelSelector,
  Machine,
  MachineDeployment,
  MachineSet,
  ObjectMeta,
} from '@gardener-inplace/api';
import { matches } from '@gardener-inplace/api/helpers';
import { controllerOf, isTerminating } from '../../objects/helpers.js';

interface Owned {
  readonly metadata?: ObjectMeta;
}

/**
 * The same finalizer as machine-controller-manager's, so that either controller can finish a
 * deletion.
 */
export const managerFinalizer = 'machine.sapcloud.io/machine-controller-manager';

export const hasFinalizer = ({ metadata }: Owned, name = managerFinalizer): boolean =>
  metadata?.finalizers?.includes(name) === true;

/**
 * Whether a deployment or set waits for its machines to be deleted.
 * `kubectl delete --cascade=orphan` asks to keep them.
 */
export const isDeleted = (object: MachineDeployment | MachineSet): boolean =>
  isTerminating(object) && hasFinalizer(object) && !hasFinalizer(object, 'orphan');

/** The UID of the owner that controls an object. */
export const controllerUidOf = (object: Owned): string | undefined => controllerOf(object)?.uid;

/**
 * The sets of a deployment, each once. A set may be listed twice, and counting its machines twice
 * would show a surplus.
 */
export function setsOwnedBy(
  { metadata }: MachineDeployment,
  sets: readonly MachineSet[],
): readonly MachineSet[] {
  const owned = sets.filter((set) => controllerUidOf(set) === metadata?.uid);
  return [...new Map(owned.map((set) => [set.metadata?.uid ?? set, set])).values()];
}

export const ownerReference = (kind: 'MachineDeployment' | 'MachineSet', { metadata }: Owned) => ({
  apiVersion: 'machine.sapcloud.io/v1alpha1',
  kind,
  name: metadata?.name ?? '',
  uid: metadata?.uid ?? '',
  controller: true,
  blockOwnerDeletion: true,
});

/**
 * Whether an object has no controller and matches the owner's selector, as after a restore from a
 * backup.
 */
export const mayAdopt = (
  owner: MachineDeployment | MachineSet,
  object: MachineSet | Machine,
): boolean =>
  controllerUidOf(object) === undefined &&
  !isTerminating(object) &&
  !isTerminating(owner) &&
  object.metadata?.namespace === owner.metadata?.namespace &&
  selectsLabels(owner.spec.selector, object.metadata?.labels ?? {});

/** An empty selector selects nothing here. */
const selectsLabels = (
  selector: LabelSelector = {},
  labels: Readonly<Record<string, string>>,
): boolean =>
  Object.keys(selector.matchLabels ?? {}).length + (selector.matchExpressions?.length ?? 0) > 0 &&
  matches(selector, labels);
