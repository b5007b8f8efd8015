// Defines the feature for resizing `spec.resources` in place. Kubernetes 1.35 compares the
// resources differently from later releases.
import type { Pod } from '@gardener-inplace/api';
import { areResourcesEqual, areResourcesIdentical } from '../comparison/resources.js';
import type { Feature } from '../feature.js';
import { gatedFeature } from './gated.js';

type Comparison = typeof areResourcesEqual;

const declaration = gatedFeature('InPlacePodLevelResourcesVerticalScaling');

/**
 * Resizing the resources of a pod as a whole while it runs. Amounts count, not their spelling.
 *
 * @source KEP-5419
 * @since Kubernetes 1.36
 */
export const podLevelResourcesResize: Feature = {
  ...declaration,
  isNeededToUpdate: (oldPod, newPod) => changesPodResources(oldPod, newPod, areResourcesEqual),
};

/**
 * The same feature as 1.35 infers it: another spelling of the same amount (`1` and `1000m`) counts
 * as a change.
 *
 * @since Kubernetes 1.35
 */
export const podLevelResourcesResize135: Feature = {
  ...declaration,
  isNeededToUpdate: (oldPod, newPod) => changesPodResources(oldPod, newPod, areResourcesIdentical),
};

/** Whether `spec.resources` changes. Adding or removing it is a change, even if it is empty. */
function changesPodResources(oldPod: Pod, newPod: Pod, isSame: Comparison): boolean {
  const before = oldPod.spec?.resources ?? undefined;
  const after = newPod.spec?.resources ?? undefined;
  if (before === undefined || after === undefined) return before !== after;
  return !isSame(before, after);
}
