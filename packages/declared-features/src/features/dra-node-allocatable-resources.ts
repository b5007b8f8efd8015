// Defines the features for DRA devices that hand out a node's own CPU or memory.
import type { Feature } from '../feature.js';
import { entriesOf } from './entries.js';
import { gatedFeature } from './gated.js';

/** The gate kept its name when the feature was renamed. */
export const nodeAllocatableGate = 'DRANodeAllocatableResources';

/**
 * Devices that hand out the node's own CPU or memory. No pod ever needs it: admission checks the
 * ResourceSlices that offer such devices.
 *
 * @source KEP-5517
 * @since Kubernetes 1.37, renamed in 1.38
 */
export const draNodeAllocatableResources: Feature = gatedFeature(nodeAllocatableGate);

/**
 * The successor of `DRANodeAllocatableResources`, which uses another field in the pod's status. A
 * kubelet of 1.37 does not read that field, so the old name is no substitute. This is the only
 * feature that a pod needs because of its status, which the scheduler writes once it has chosen the
 * devices.
 *
 * @source KEP-5517
 * @since Kubernetes 1.38
 */
export const draExtraNodeAllocatableResources: Feature = {
  ...gatedFeature('DRAExtraNodeAllocatableResources', { gates: [nodeAllocatableGate] }),
  isNeededToRun: ({ status }) => entriesOf(status?.extraNodeAllocatableResources).length > 0,
};
