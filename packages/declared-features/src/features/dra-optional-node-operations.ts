// Defines the feature for DRA devices that the kubelet does not have to prepare.
import type { Feature } from '../feature.js';
import { gatedFeature } from './gated.js';

/**
 * Devices that need no preparation on the node. No pod ever needs it by inference: which device a
 * pod gets is known only to the scheduler's dynamic-resources plugin, which filters by itself.
 *
 * @source KEP-5945
 * @since Kubernetes 1.37
 */
export const draOptionalNodeOperations: Feature = gatedFeature('DRAOptionalNodeOperations');
