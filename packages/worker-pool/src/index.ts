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
export type { FileChanges } from './diff/files.js';
export type { InPlaceFlags, NodeFacts } from './diff/in-place-flags.js';
export type { ChangedUnit, DropInChanges, UnitChanges, UnitCommand } from './diff/units.js';
export type { Credentials, HashItemName } from './hash/hash-item.js';
export type { ImpactNote } from './impact/note.js';
export type { PoolEffect, PoolFate, ProviderData } from './impact/pool-effect.js';
export { reviewShoot, type ReviewShootOptions, type ShootReview } from './impact/review-shoot.js';
export type { PoolImpact, ShootImpact } from './impact/shoot-impact.js';
export type { ImpactTiming } from './impact/timing.js';
export type { Trigger } from './impact/trigger.js';
export type { NodeConfigFindings } from './node-config/check-config.js';
export { reviewNodeConfig } from './node-config/review-config.js';
export type { NodeConfigProblem } from './node-config/shape.js';

export {
  buildMachineDeployments,
  type BuildMachineDeployments,
  type MachineDeployments,
} from './gardenlet/machine-deployments.js';
export { manualConstraint, type ManualConstraint } from './gardenlet/manual-pools.js';
export {
  buildOperatingSystemConfig,
  type BuildOperatingSystemConfig,
} from './gardenlet/operating-system-config.js';
export { desiredHashOf, prunePendingPools } from './gardenlet/pending-pools.js';
export { buildWorker, type BuildWorker } from './gardenlet/worker.js';
export { nodeAgentSecretOf, type NodeAgentSecret } from './node-config/node-agent-secret.js';
