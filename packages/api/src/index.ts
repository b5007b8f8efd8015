/**
 * The objects of in-place node updates as types and schemas, and readers for their values. Start
 * here to type a Shoot, a Machine or a Node, or to compare versions and quantities as Gardener and
 * Kubernetes do.
 *
 * - Name things in a cluster: {@link resources}, {@link marks}, {@link operations}
 * - Read a Shoot or a CloudProfile: {@link isInPlace}, {@link effectiveKubernetesVersion},
 *   {@link pendingWorkersOf}, {@link inPlaceConfigOf}
 * - Compare and parse values: {@link comparisonResult}, {@link orderVersions},
 *   {@link parseVersion}, {@link parseQuantity}, {@link durationMilliseconds}
 * - Work with whole objects: {@link schemas}, {@link toPlain}
 *
 * @packageDocumentation
 */

// Name things in a cluster
export { resources, type ResourceType } from './resources.js';
export { marks, operations } from './marks.js';

// Read a Shoot or a CloudProfile
export { isInPlace, isManualInPlace } from './shoot/update-strategy.js';
export { effectiveKubernetesVersion, effectiveKubelet } from './shoot/effective-kubernetes.js';
export { pendingWorkersOf, type PendingWorkers } from './vocabulary/pending-workers.js';
export { inPlaceConfigOf, type InPlaceUpdateConfig } from './vocabulary/image-in-place-updates.js';
export { forceReading } from './vocabulary/force.js';
export type { Reading, Vocabulary, VocabularyConflict } from './vocabulary/vocabulary.js';

// Compare and parse values
export {
  comparisonResult,
  orderVersions,
  type VersionOperator,
} from './values/version-comparison.js';
export { parseVersion, type Version } from './values/version.js';
export {
  parseQuantity,
  compareQuantities,
  type Quantity,
  type QuantityFormat,
} from './values/quantity.js';
export { durationMilliseconds, parseDuration } from './values/duration.js';
export { resolveIntOrPercent } from './values/int-or-percent.js';
export type { Order, Result, ValueError } from './values/result.js';

// Work with whole objects
export { schemas } from './schemas/schemas.generated.js';
export { openSchema } from './schemas/open-schema.js';
export type { JsonSchema } from './schemas/json-schema.js';
export { toPlain, type Input } from './input/input.js';
export type { InputOptions } from './input/options.js';

// Read a Worker, an OperatingSystemConfig or a MachineDeployment
export { kubeletConfigOf } from './vocabulary/kubelet-config.js';
export { inPlaceSpecOf, osUpdateOf } from './vocabulary/operating-system-config.js';
export { orchestrationTypeOf } from './vocabulary/orchestration-type.js';

// The types of the objects
export type * from './kinds/meta.js';
export type * from './kinds/cloud-profile.js';
export type * from './kinds/kubelet.js';
export type * from './kinds/shoot-worker.js';
export type * from './kinds/shoot.js';
export type * from './kinds/worker.js';
export type * from './kinds/containerd.js';
export type * from './kinds/operating-system-config.js';
export type * from './kinds/machine.js';
export type * from './kinds/machine-set.js';
export type * from './kinds/machine-deployment.js';
export type * from './kinds/in-place-pool.js';
export type * from './kinds/node.js';
export type * from './kinds/pod.js';
export type * from './kinds/pod-disruption-budget.js';
export type * from './kinds/secret.js';
