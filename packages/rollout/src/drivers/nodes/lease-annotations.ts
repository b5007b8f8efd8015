// The annotations of the Lease of a pool under `runNodeRollout`. The replicas write them, and
// `kubectl inplace` reads some. The manual's list of labels is generated from these comments.

/** Lease annotation, set by `runNodeRollout`. The stored state of the rollout. */
export const nodesRecordAnnotation = 'inplace.gardener.cloud/nodes-record';
/**
 * Lease annotation, set by `runNodeRollout`. The target that the stored state of the rollout
 * belongs to.
 */
export const targetAnnotation = 'inplace.gardener.cloud/nodes-target';
/**
 * Lease annotation, set by `runNodeRollout`. While a rollout runs, the nodes that are not back in
 * service.
 */
export const updatingAnnotation = 'inplace.gardener.cloud/nodes-updating';
/**
 * Lease annotation, set by `runNodeRollout`. A standby replica with another target asks whether the
 * active replica still runs. The value is the standby's target.
 */
export const questionAnnotation = 'inplace.gardener.cloud/nodes-rival-target';
/**
 * Lease annotation, set by `runNodeRollout`. The last `nodes-rival-target` that the active replica
 * answered. It shows that a replaced replica exists. The active replica removes the annotation when
 * it stops.
 */
export const answeredAnnotation = 'inplace.gardener.cloud/nodes-answered-target';
/**
 * Lease annotation, set by `runNodeRollout`. The last 20 targets that were replaced, separated by
 * spaces. A process that starts with one of them first asks whether the active replica still runs.
 */
export const replacedAnnotation = 'inplace.gardener.cloud/nodes-replaced-targets';
/**
 * Lease annotation, set by `runNodeRollout`. The target of an active replica that has stopped. Any
 * other active replica removes it.
 */
export const stoppedAnnotation = 'inplace.gardener.cloud/nodes-stopped-target';
