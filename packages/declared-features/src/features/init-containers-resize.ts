// Defines the feature for resizing an init container in place.
import { areResourcesIdentical } from '../comparison/resources.js';
import type { Feature } from '../feature.js';
import { entriesOf } from './entries.js';
import { gatedFeature } from './gated.js';

/**
 * Resizing an init container while it runs. Sidecars, which have `restartPolicy: Always` in the old
 * pod, do not count: they have their own, older feature.
 *
 * Containers are paired by position, so reordering counts as a change. Upstream reads past the end
 * when the new pod has fewer init containers; here an init container that is gone counts as
 * changed, unless it is a sidecar.
 *
 * @source KEP-1287
 * @since Kubernetes 1.36
 */
export const initContainersResize: Feature = {
  ...gatedFeature('InPlacePodVerticalScalingInitContainers'),
  isNeededToUpdate: (oldPod, newPod) => {
    const newContainers = entriesOf(newPod.spec?.initContainers);
    return entriesOf(oldPod.spec?.initContainers).some(
      (container, position) =>
        container?.restartPolicy !== 'Always' &&
        (position >= newContainers.length ||
          !areResourcesIdentical(container?.resources, newContainers[position]?.resources)),
    );
  },
};
