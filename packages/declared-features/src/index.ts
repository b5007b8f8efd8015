/**
 * Matches pods to nodes by their declared features (KEP-5328), with the same answers as Kubernetes.
 *
 * - Which nodes can run a pod: {@link feasibleNodes}
 * - What a pod needs: {@link requiredForScheduling}, {@link requiredForUpdate}
 * - What a node lacks, and an index for many pods: {@link matchNode},
 *   {@link createNodeFeatureIndex}
 * - What a kubelet will declare, and what a change of it breaks: {@link discover},
 *   {@link preflight}
 * - Act as an API server or a scheduler extender: {@link admit}, {@link extenderFilter}
 * - Look up features, and add your own: {@link registryFor}, {@link createRegistry}
 *
 * @packageDocumentation
 */

// Which nodes can run a pod
export { feasibleNodes } from './scheduler/filter.js';
export type { Scheduler } from './scheduler/scheduler.js';
export type { Component } from './component.js';

// What a pod needs
export { requiredForScheduling, requiredForUpdate, type Requirement } from './inference.js';

// What a node lacks, and an index for many pods
export { matchNode, match, type Match } from './match.js';
export {
  createNodeFeatureIndex,
  type NodeFeatureIndex,
  type NodeFeatureIndexOptions,
} from './nodes/node-feature-index.js';
export type { FeasibleNodes } from './nodes/feasible.js';
export type { Explanation, Shortfall } from './nodes/explain.js';

// What a kubelet will declare, and what a change of it breaks
export { discover } from './discover.js';
export type { NodeConfiguration } from './feature.js';
export { defaultGates } from './registry/gates.js';
export {
  preflight,
  type Preflight,
  type PreflightInput,
  type StrandedPod,
} from './preflight/preflight.js';
export type { BlockedNode } from './preflight/blocked.js';
export type { AffectedPod } from './preflight/affected-pods.js';
export type { NodeChange } from './preflight/node-change.js';
export type { PodReference } from './preflight/pods.js';
export { strandedPods, type StrandedPodsInput } from './preflight/stranded-pods.js';

// Act as an API server or a scheduler extender
export { admit } from './admission/admit.js';
export type { AdmissionRequest, AdmissionState, ClusterNodes } from './admission/request.js';
export type { AdmissionVerdict } from './admission/verdict.js';
export type { ResourceSlice } from './admission/resource-slice.js';
export type { NodeSelector, NodeSelectorTerm } from './admission/node-selector.js';
export {
  extenderFilter,
  type ExtenderArgs,
  type ExtenderFilterResult,
  type NodeLookup,
} from './scheduler/extender.js';
export {
  validateDeclaredFeatures,
  isFeatureName,
  type DeclaredFeaturesError,
} from './status/validation.js';
export { storedFeatures } from './status/storage.js';

// Look up features, and add your own
export { registryFor, forVersion, releaseOf, type Release } from './registry/releases.js';
export { createRegistry, type Registry } from './registry/registry.js';
export type { Feature, FeatureRequirements } from './feature.js';
export { requirementsOf } from './registry/requirements.js';
export { isMechanismOn } from './registry/gates.js';
export { recommendedMaxVersion, retiredFeatures } from './registry/retirement.js';

// Act as the scheduler's plugin
export { preFilter, preFilterStateKey, type PreFilterResult } from './scheduler/pre-filter.js';
export { filter, nodeView, type FilterResult } from './scheduler/filter.js';
export {
  classifyNodeUpdate,
  isHelpful,
  nodeQueueingHint,
  podQueueingHint,
  registeredEvents,
  type QueueingHint,
} from './scheduler/queueing-hints.js';
export { podSignature } from './scheduler/signature.js';

// Act as a kubelet
export {
  admitPod,
  updatePod,
  type Kubelet,
  type PodAdmission,
  type PodUpdate,
} from './kubelet/kubelet.js';
export { reportedFeatures, staleFeatures } from './kubelet/reporting.js';

// Sets of features, as Kubernetes keeps them
export { knownNames, registeredNames } from './known-names.js';
export {
  featureSet,
  featureSetOf,
  difference,
  formatFeatureSet,
  type FeatureSet,
} from './feature-set.js';
