import { nameOf } from '@gardener-inplace/api/helpers';
import { requireAccess } from '@gardener-inplace/kube-runtime';
import type { PatchWrite } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import type { Pause } from '../pools/pool.js';

/**
 * Checks that the user may make all of a command's writes to nodes, before the command asks for
 * confirmation or begins.
 *
 * @throws MissingAccessError naming verb and resource; KubeError where the server does not answer.
 */
export async function requireNodeRights(
  { target, options }: Cluster,
  patches: readonly (Pick<PatchWrite, 'subresource'> | undefined)[],
): Promise<void> {
  const resources = new Set(
    patches
      .filter((patch) => patch !== undefined)
      .map((patch) => (patch.subresource === 'status' ? 'nodes/status' : 'nodes')),
  );
  await requireAccess(
    target,
    [{ apiGroups: [''], resources: [...resources], verbs: ['patch'] }],
    options,
  );
}

/**
 * The same for the objects that pause pools. The right to patch one without a namespace is usually
 * granted by name.
 */
export async function requirePauseRights(
  cluster: Cluster,
  pauses: readonly Pause[],
): Promise<void> {
  for (const { store, resource, objects } of pauses) {
    const namespace = objects[0]?.metadata?.namespace;
    const names = namespace === undefined && { resourceNames: objects.map(nameOf) };
    const rule = {
      apiGroups: [resource.group],
      resources: [resource.plural],
      ...names,
      verbs: ['patch'],
    };
    await requireAccess(cluster[store], [rule], { ...cluster.options, namespace });
  }
}
