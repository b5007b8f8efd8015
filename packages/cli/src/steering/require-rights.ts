import { requireAccess } from '@gardener-inplace/kube-runtime';
import type { NodePatch } from '@gardener-inplace/state-machine';
import type { Cluster } from '../cluster/cluster.js';
import type { PausablePool } from './pause.js';

/**
 * Makes sure that the person may write all nodes that a command is about to, before it asks or begins.
 *
 * @throws MissingAccessError naming verb and resource; KubeError where the server does not answer.
 */
export async function requireNodeRights({ target, options }: Cluster, patches: readonly (NodePatch | undefined)[]): Promise<void> {
  const resources = new Set(
    patches.flatMap((patch) => (patch === undefined ? [] : [patch.subresource === 'status' ? 'nodes/status' : 'nodes'])),
  );
  await requireAccess(target, [{ apiGroups: [''], resources: [...resources], verbs: ['patch'] }], options);
}

/** The same for InPlacePools, and for the deployments of other pools. */
export async function requirePauseRights({ control, target, options }: Cluster, pools: readonly PausablePool[]): Promise<void> {
  const resourceNames = pools.flatMap((pool) => ('pool' in pool ? pool.name : []));
  if (resourceNames.length > 0)
    await requireAccess(
      target,
      [{ apiGroups: ['inplace.gardener.cloud'], resources: ['inplacepools'], resourceNames, verbs: ['patch'] }],
      options,
    );
  const deployments = pools.flatMap((pool) => ('snapshot' in pool ? pool.snapshot.deployments : []));
  const namespaces = new Set(deployments.map(({ metadata }) => metadata?.namespace));
  const rule = { apiGroups: ['machine.sapcloud.io'], resources: ['machinedeployments'], verbs: ['patch'] };
  for (const namespace of namespaces) await requireAccess(control, [rule], { ...options, namespace });
}
