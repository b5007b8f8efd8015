import type { Node, Shoot, ShootWorker } from '@gardener-inplace/api';
import { ClusterProblem } from '../problem.js';

export const automatic = 'workers';
export const manual = 'gpu';
/** The controller is killed once this many nodes of the automatic pool are updated. */
export const restartAfter = 4;

export const gpuResource = 'nvidia.com/gpu';

/** How many GPUs a node offers to pods. */
export const gpusOf = ({ status }: Node): number => Number(status?.allocatable?.[gpuResource] ?? 0);

/** The pools of the example's Shoot. */
export const poolsOf = ({ shoot }: { readonly shoot: Shoot }): readonly ShootWorker[] =>
  shoot.spec.provider.workers ?? [];

/** @throws ClusterProblem MANIFEST_MISSING if the Shoot lacks the pool that the run waits for */
export function checkPools(manifests: { readonly shoot: Shoot }, where: string): void {
  const { updateStrategy, minimum = 0 } =
    poolsOf(manifests).find(({ name }) => name === automatic) ?? {};
  if (updateStrategy === 'AutoInPlaceUpdate' && minimum >= restartAfter) return;
  throw new ClusterProblem('MANIFEST_MISSING', {
    where: `${where} Shoot/${manifests.shoot.metadata?.name ?? ''}`,
    detail: `the run needs a pool named ${automatic} with updateStrategy AutoInPlaceUpdate and a minimum of at least ${restartAfter}`,
    help: 'add that pool to the Shoot, and its nodes to nodes.yaml',
  });
}
