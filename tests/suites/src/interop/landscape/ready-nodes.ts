import { type Node, resources } from '@gardener-inplace/api';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';

const taint = 'node.gardener.cloud/critical-components-not-ready';
const pauseMilliseconds = 500;

/**
 * Stands in for the part of gardener-resource-manager that lets pods onto a node once its critical
 * components run: removes the taint from nodes that are ready.
 */
export function admitReadyNodes(
  client: KubeClient,
  signal: AbortSignal,
): { readonly stopped: Promise<void> } {
  const look = async (): Promise<void> => {
    const { items } = await client.list<Node>(resources.nodes, { signal });
    for (const { metadata, spec, status } of items) {
      const isReady =
        status?.conditions?.some(
          (condition) => condition.type === 'Ready' && condition.status === 'True',
        ) === true;
      const taints = spec?.taints?.filter(({ key }) => key !== taint);
      if (!isReady || taints === undefined || taints.length === spec?.taints?.length) continue;
      const body = { metadata: { resourceVersion: metadata?.resourceVersion }, spec: { taints } };
      await client.patch(
        resources.nodes,
        { name: metadata?.name ?? '' },
        { type: 'merge', body },
        { signal },
      );
    }
  };
  const follow = async (): Promise<void> => {
    while (!signal.aborted) {
      await look().catch((error: unknown) => {
        // Another writer was faster, or the node left: the next look decides anew.
        if (!signal.aborted && !isKubeError(error)) throw error;
      });
      await new Promise((resolve) => setTimeout(resolve, pauseMilliseconds));
    }
  };
  return { stopped: follow() };
}
