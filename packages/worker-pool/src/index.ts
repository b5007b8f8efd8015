/**
 * Tells what a change to a Shoot does to each worker pool, and derives a pool's objects and hashes
 * as Gardener does.
 *
 * - See the effect of a Shoot change: {@link reviewShoot}
 * - Write a node config by hand: {@link reviewNodeConfig}, {@link nodeAgentSecretOf},
 *   {@link diffOperatingSystemConfig}
 * - Derive a pool's objects: {@link buildWorker}, {@link buildMachineDeployments},
 *   {@link buildOperatingSystemConfig}, {@link desiredHashOf}
 *
 * @packageDocumentation
 */

export {
  diffOperatingSystemConfig,
  type OperatingSystemConfigChanges,
} from './diff/diff-operating-system-config.js';
export { collectFiles, diffFiles, type FileChanges } from './diff/files.js';
export {
  needsEmptyNode,
  noFlags,
  type InPlaceFlags,
  type NodeFacts,
} from './diff/in-place-flags.js';
export {
  compareKubeletConfig,
  type KubeletConfigChange,
  type KubeletConfiguration,
} from './diff/kubelet-config.js';
export { minorUpdateResult } from './diff/kubelet-version.js';
export {
  detectOsVersion,
  osMatchResult,
  runningOsVersionFor,
  type CompareOsVersions,
} from './diff/os-version.js';
export { rotationChanges, type RotationChanges } from './diff/rotation-changes.js';
export {
  diffUnits,
  mergeUnits,
  type ChangedUnit,
  type DropInChanges,
  type UnitChanges,
  type UnitCommand,
} from './diff/units.js';
export type { Credentials, HashItem, HashItemName } from './hash/hash-item.js';
export { inPlaceHash, inPlaceHashItems, type InPlaceHashInput } from './hash/in-place-hash.js';
export {
  operatingSystemConfigKey,
  rollingHashItems,
  type OperatingSystemConfigKeyInput,
} from './hash/operating-system-config-key.js';
export { lastInitiationTime } from './hash/rotation-time.js';
export { workerPoolHash, type WorkerPoolHashInput } from './hash/worker-pool-hash.js';
export type { ImpactNote } from './impact/note.js';
export type { PoolEffect, PoolFate, ProviderData } from './impact/pool-effect.js';
export { reviewShoot, type ReviewShootOptions, type ShootReview } from './impact/review-shoot.js';
export type { PoolImpact, ShootImpact } from './impact/shoot-impact.js';
export type { Trigger } from './impact/trigger.js';
export { checkNodeConfig, type NodeConfigFindings } from './node-config/check-config.js';
export { kubeletConfigPath, renderKubeletConfig } from './node-config/kubelet-files.js';
export { reviewNodeConfig } from './node-config/review-config.js';
export type { NodeConfigProblem } from './node-config/shape.js';
export { normalizeOperations, operationsIn } from './operations.js';
export { shareOf, shareOfBudget } from './zones.js';

export * from './gardenlet.js';
