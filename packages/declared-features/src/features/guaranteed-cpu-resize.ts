// Defines the feature for resizing the CPU of a Guaranteed pod, which only Kubernetes 1.35 has.
import { areAmountsEqual } from '../comparison/amounts.js';
import type { Feature } from '../feature.js';
import { entriesOf } from './entries.js';

const name = 'GuaranteedQoSPodCPUResize';
const gate = 'InPlacePodVerticalScalingExclusiveCPUs';

/**
 * Resizing the CPU of a Guaranteed pod. A node with the CPU manager policy `none` could always do
 * this, so Kubernetes 1.35 refused such resizes without reason on nodes that declare nothing. The
 * rule that a feature must depend on its gate comes from this case.
 *
 * Containers are paired by position. A container that the new pod lacks counts as requesting no
 * CPU, where upstream reads past the end of the list.
 *
 * @source kubernetes issue 135329
 * @since Kubernetes 1.35, removed in 1.36
 */
export const guaranteedCpuResize: Feature = {
  name,
  requirements: { featureGates: [gate] },
  isDeclaredBy: ({ featureGates, cpuManagerPolicy }) =>
    cpuManagerPolicy === 'none' || (featureGates?.[gate] === true && cpuManagerPolicy === 'static'),
  isNeededToUpdate: (oldPod, newPod) => {
    const isKnownNotGuaranteed =
      oldPod.status !== undefined &&
      oldPod.status !== null &&
      oldPod.status.qosClass !== 'Guaranteed';
    if (isKnownNotGuaranteed) return false;
    const newContainers = entriesOf(newPod.spec?.containers);
    return entriesOf(oldPod.spec?.containers).some(
      (container, position) =>
        !areAmountsEqual(
          container?.resources?.requests?.['cpu'],
          newContainers[position]?.resources?.requests?.['cpu'],
        ),
    );
  },
};
