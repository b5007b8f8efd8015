// Defines the feature for resizing a memory-backed volume in place. Kubernetes 1.37 and 1.38 differ
// in which updates need it.
import { areAmountsEqual } from '../comparison/amounts.js';
import type { Feature } from '../feature.js';
import { entriesOf } from './entries.js';
import { gatedFeature } from './gated.js';

const declaration = gatedFeature('InPlacePodVerticalScalingMemoryBackedVolumes');

/**
 * Resizing an `emptyDir` that lives in memory, which includes adding or removing its size limit.
 * Volumes are paired by name.
 *
 * @source KEP-1287
 * @since Kubernetes 1.38
 */
export const memoryBackedVolumesResize: Feature = {
  ...declaration,
  isNeededToUpdate: (oldPod, newPod) => {
    const oldVolumes = entriesOf(oldPod.spec?.volumes);
    return entriesOf(newPod.spec?.volumes).some((volume, position) => {
      if (volume?.emptyDir?.medium !== 'Memory') return false;

      // The same position is tried first, which usually saves a search of the list.
      const oldVolume =
        oldVolumes[position]?.name === volume.name
          ? oldVolumes[position]
          : oldVolumes.find((other) => other?.name === volume.name);
      if (oldVolume?.emptyDir?.medium !== 'Memory') return false;

      // A limit of null means no limit, as a missing one does.
      const oldLimit = oldVolume.emptyDir.sizeLimit ?? undefined;
      const newLimit = volume.emptyDir.sizeLimit ?? undefined;
      return oldLimit === undefined || newLimit === undefined
        ? oldLimit !== newLimit
        : !areAmountsEqual(oldLimit, newLimit);
    });
  },
};

/**
 * The same feature as 1.37 infers it: only a change from one limit to another counts. Volumes are
 * paired by position and must keep their name; a pod whose number of volumes changes is not a
 * resize.
 *
 * Upstream crashes when the old volume is not an `emptyDir`. Here that pair is skipped, like any
 * other pair that does not have two size limits.
 *
 * @source KEP-1287
 * @since Kubernetes 1.37
 */
export const memoryBackedVolumesResize137: Feature = {
  ...declaration,
  isNeededToUpdate: (oldPod, newPod) => {
    const oldVolumes = entriesOf(oldPod.spec?.volumes);
    const newVolumes = entriesOf(newPod.spec?.volumes);
    if (oldVolumes.length !== newVolumes.length) return false;
    return newVolumes.some((volume, position) => {
      const oldVolume = oldVolumes[position];
      if (volume?.emptyDir?.medium !== 'Memory' || volume.name !== oldVolume?.name) return false;
      const oldLimit = oldVolume?.emptyDir?.sizeLimit ?? undefined;
      const newLimit = volume.emptyDir.sizeLimit ?? undefined;
      return (
        oldLimit !== undefined && newLimit !== undefined && !areAmountsEqual(oldLimit, newLimit)
      );
    });
  },
};
