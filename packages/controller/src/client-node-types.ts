// Types for programs that read Gardener's resources with `@kubernetes/client-node`.
import type {
  Machine,
  MachineDeployment,
  MachineSet,
  ObjectMeta,
  OwnerReference,
  Shoot,
} from '@gardener-inplace/api';

/**
 * One of our kinds as a `KubernetesObject` of `@kubernetes/client-node` 1.x and 2.x, for
 * `makeInformer` and its other generic functions. The planners take it as it is.
 *
 * Its metadata names no timestamps, because client-node declares them as `Date`s but delivers
 * strings for custom resources. To read them, convert the object with `toPlain`.
 *
 * @example makeInformer<KubernetesObjectOf<Worker>>(kubeConfig, path, listWorkers);
 */
export type KubernetesObjectOf<T extends { readonly metadata?: ObjectMeta }> = Omit<
  T,
  'metadata'
> & {
  /** Object metadata. */
  metadata?: Omit<
    ObjectMeta,
    'creationTimestamp' | 'deletionTimestamp' | 'managedFields' | 'finalizers' | 'ownerReferences'
  > & {
    finalizers?: string[];
    ownerReferences?: OwnerReference[];
  };
};

/** A Machine for `@kubernetes/client-node`. */
export type V1alpha1Machine = KubernetesObjectOf<Machine>;

/** A MachineSet for `@kubernetes/client-node`. */
export type V1alpha1MachineSet = KubernetesObjectOf<MachineSet>;

/** A MachineDeployment for `@kubernetes/client-node`. */
export type V1alpha1MachineDeployment = KubernetesObjectOf<MachineDeployment>;

/** A Shoot for `@kubernetes/client-node`. */
export type V1beta1Shoot = KubernetesObjectOf<Shoot>;
