// Finds the pod classes that a node accepts. Matching every node against every class is the hot
// path of the preflight, so feature names are replaced by numbers and kept in typed arrays.
import type { NodeFeatures } from './node-features.js';
import { schedulerVersionGroup, type PodClass, type PodClassifier } from './pod-classes.js';

/** Has a 1 at the index of each class that a node accepts, and a 0 at the others. @internal */
export type AcceptedClasses = Uint8Array;

/** The features that each class needs in one version group, concatenated into one array. */
interface PackedRequirements {
  readonly featureIds: Uint32Array;
  /** Class `i` needs the `featureIds` from `offsets[i]` up to, but excluding, `offsets[i + 1]`. */
  readonly offsets: Uint32Array;
}

/**
 * Returns a function that finds which of the classes a node accepts. A node accepts a class if it
 * declares all that the scheduler requires and, if its kubelet checks pods, all that the kubelet
 * requires.
 *
 * @internal
 */
export function createClassFilter(
  classes: readonly PodClass[],
  classifier: PodClassifier,
): (node: NodeFeatures) => AcceptedClasses {
  const featureIds = new Map<string, number>();
  function assignFeatureId(name: string): number {
    const id = featureIds.get(name) ?? featureIds.size;
    featureIds.set(name, id);
    return id;
  }

  // Every class has one list for each version group.
  const versionGroups = [...(classes[0] ?? []).keys()];
  const requirementsByGroup = versionGroups.map((group) =>
    pack(classes.map((podClass) => (podClass[group] ?? []).map(assignFeatureId))),
  );

  return function findAcceptedClasses(node) {
    const declaredById = new Uint8Array(featureIds.size);
    for (const [name, id] of featureIds) {
      if (node.declared.has(name)) declaredById[id] = 1;
    }

    const groupsToCheck = new Set([schedulerVersionGroup]);
    if (node.checksPods) groupsToCheck.add(classifier.versionGroupOf(node.version));

    const accepted = new Uint8Array(classes.length).fill(1);
    for (const group of groupsToCheck) {
      const requirements = requirementsByGroup[group];
      if (requirements) clearUnsatisfied(accepted, requirements, declaredById);
    }
    return accepted;
  };
}

function pack(featureIdsByClass: readonly (readonly number[])[]): PackedRequirements {
  const offsets = new Uint32Array(featureIdsByClass.length + 1);
  for (const [classId, { length }] of featureIdsByClass.entries()) {
    offsets[classId + 1] = (offsets[classId] ?? 0) + length;
  }
  return { featureIds: Uint32Array.from(featureIdsByClass.flat()), offsets };
}

/** Sets `accepted` to 0 for each class that needs a feature which the node does not declare. */
function clearUnsatisfied(
  accepted: AcceptedClasses,
  { featureIds, offsets }: PackedRequirements,
  declaredById: Uint8Array,
): void {
  for (let classId = 0; classId < accepted.length; classId += 1) {
    const end = offsets[classId + 1] ?? 0;
    for (let offset = offsets[classId] ?? 0; offset < end; offset += 1) {
      if (declaredById[featureIds[offset] ?? 0] === 1) continue;
      accepted[classId] = 0;
      break;
    }
  }
}
