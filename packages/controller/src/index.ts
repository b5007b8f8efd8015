/**
 * Rolls out in-place updates of MachineDeployments, a Shoot's manual pools, InPlacePools and nodes
 * that you select by label, as a program or inside your own process.
 *
 * - Run the controller: {@link runPoolController}, {@link createPoolRecorder}
 * - Roll a manual pool from its nodes alone: {@link runConductor}
 * - Roll nodes that have no Machine: {@link runInPlacePools}, {@link runNodeRollout}
 * - Deploy the controller: {@link readControllerConfig}, {@link controllerManifests}
 * - Apply plans in a controller of your own: {@link sendWrites}, {@link createEvictionMemory}
 *
 * @packageDocumentation
 */

// Run a rollout
export {
  type ControllerOptions,
  RivalControllerError,
  runPoolController,
} from './machines/controller.js';
export { type InPlacePoolOptions, runInPlacePools } from './in-place-pools/controller.js';
export { runNodeRollout } from './node-pools/node-rollout.js';
export type { NodeRolloutOptions } from './node-pools/node-rollout-options.js';
export { type ConductorOptions, runConductor } from './node-pools/conductor.js';

// Record Kubernetes Events about a rollout
export { createPoolRecorder, type PoolRecorderOptions } from './pool-recorder.js';

// Configure and deploy the controller
export { type ControllerConfig, controllerConfigSchema, readControllerConfig } from './config.js';
export {
  controllerManifests,
  type ControllerManifestOptions,
  type ControllerManifests,
} from './manifests/controller-manifests.js';
export type { Manifest } from '@gardener-inplace/kube-runtime';

// Apply plans in a controller of your own
export type { ClusterConnection } from './cluster-connection.js';
export { sendWrites, type SendWritesOptions, type SendWritesResult } from './send-writes.js';
export { createEvictionMemory, type EvictionMemory } from './loop/eviction-memory.js';

// Use the resources of Gardener with client-node
export type {
  KubernetesObjectOf,
  V1alpha1Machine,
  V1alpha1MachineDeployment,
  V1alpha1MachineSet,
  V1beta1Shoot,
} from './client-node-types.js';
