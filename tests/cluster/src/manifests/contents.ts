import type { CloudProfile, Node, Shoot } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';

/** Everything that the example's YAML files say. */
export interface Manifests {
  readonly cloudProfile: CloudProfile;
  readonly shoot: Shoot;
  /** The machines in the racks. */
  readonly nodes: readonly Node[];
  readonly workloads: readonly KubeObject[];
}
