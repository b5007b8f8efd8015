import type { Landscape, Manifests } from '@gardener-inplace-tests/cluster';
import type { ControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import type { KubeClient } from '@gardener-inplace/kube-runtime';

/** The quickstart's landscape on a real API server. */
export interface Stage {
  readonly controlPlane: ControlPlane;
  readonly client: KubeClient;
  readonly landscape: Landscape;
  readonly manifests: Manifests;
}

export const automatic = 'workers';
export const manual = 'gpu';
