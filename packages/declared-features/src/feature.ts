// Defines the interface that every feature implements, whether it is built in or custom.
import type { Pod } from '@gardener-inplace/api';

/** The kubelet's configuration at startup, which is the only input of discovery. */
export interface NodeConfiguration {
  /**
   * Feature gates of the kubelet. A gate that is not listed has the default of `kubeletVersion`,
   * and is off without a version. Only `NodeDeclaredFeatures` counts as on unless it is listed.
   */
  readonly featureGates: Readonly<Record<string, boolean>>;
  /**
   * What the container runtime says it can do, by CRI flag: `userNamespacesHostNetwork`,
   * `mountOptions`, `seccompProfileOCI`, `cgroupMountMode`, `podNetworkIsolated` and, of the
   * default runtime handler, `cgroupNamespaces`. Not listed means false.
   */
  readonly runtimeFeatures?: Readonly<Record<string, boolean>>;
  /** Only read by the feature that 1.35 had for exclusive CPUs. */
  readonly cpuManagerPolicy?: string;
  /** Version of the kubelet. Without one, `maxVersion` is not applied. */
  readonly kubeletVersion?: string;
}

/** The gates and runtime flags that a node needs to declare a feature. */
export interface FeatureRequirements {
  readonly featureGates: readonly string[];
  readonly runtimeFeatures?: Readonly<Record<string, boolean>>;
}

/**
 * One declarable feature: data and small predicates. The built-in ones and your own have the same
 * shape.
 *
 * Predicates receive unvalidated objects, so any field may be missing or have the wrong type. If a
 * predicate throws, inference returns an error and discovery omits the feature.
 *
 * To read fields that `Pod` lacks, name your client's type: `Feature<V1Pod>`. The pod's times are
 * then still strings, not Dates.
 *
 * ```ts
 * const gpuSharing: Feature = {
 *   name: 'GpuSharing',
 *   requirements: { featureGates: ['GpuSharing'] },
 *   isDeclaredBy: ({ featureGates }) => featureGates['GpuSharing'] === true,
 *   isNeededToRun: (pod) => pod.metadata?.annotations?.['example.com/gpu-share'] !== undefined,
 * };
 * ```
 * @source KEP-5328 "Feature interface"
 */
export interface Feature<P = unknown> {
  /** The name in `status.declaredFeatures`. Case-sensitive. */
  readonly name: string;
  /**
   * The last version in which the feature is declared and required. No limit if absent or invalid.
   */
  readonly maxVersion?: string;
  /** The gates and runtime flags that a node needs to declare it. */
  readonly requirements: FeatureRequirements;
  /** Whether a node of this configuration declares the feature. */
  isDeclaredBy(configuration: NodeConfiguration): boolean;
  /** Whether the pod can only run on a node that declares the feature. Absent: never. */
  isNeededToRun?(pod: Pod & P): boolean;
  /**
   * Whether changing the pod in this way can only be done by a node that declares the feature.
   * Absent: never. From 1.38 on, an update also needs the feature if `isNeededToRun` holds for the
   * new pod but not for the old one.
   */
  isNeededToUpdate?(oldPod: Pod & P, newPod: Pod & P): boolean;
}
