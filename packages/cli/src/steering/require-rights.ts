// Checks the user's permissions before a command asks for confirmation or begins to write, so that
// a missing permission does not stop it halfway.
import { nameOf } from '@gardener-inplace/api/helpers';
import { requireAccess } from '@gardener-inplace/kube-runtime';
import type { PatchWrite } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import type { Pause } from '../pools/pool.js';

/**
 * Checks that the user may send all of these patches to nodes. An undefined entry is a node that
 * needs no patch.
 *
 * @throws MissingAccessError with verb and resource; KubeError if the server does not answer.
 */
export async function requireNodeRights(
  { target, options }: Cluster,
  patches: readonly (Pick<PatchWrite, 'subresource'> | undefined)[],
): Promise<void> {
  const resources = patches
    .filter((patch) => patch !== undefined)
    .map((patch) => (patch.subresource === 'status' ? 'nodes/status' : 'nodes'));
  const rule = { apiGroups: [''], resources: [...new Set(resources)], verbs: ['patch'] };
  await requireAccess(target, [rule], options);
}

/** Checks that the user may patch the objects that pause pools. Throws as `requireNodeRights`. */
export async function requirePauseRights(
  cluster: Cluster,
  pauses: readonly Pause[],
): Promise<void> {
  for (const { store, resource, objects } of pauses) {
    const namespace = objects[0]?.metadata?.namespace;
    const rule = {
      apiGroups: [resource.group],
      resources: [resource.plural],
      // The permission to patch a cluster-scoped object is usually granted by name.
      ...(namespace === undefined && { resourceNames: objects.map(nameOf) }),
      verbs: ['patch'],
    };
    await requireAccess(cluster[store], [rule], { ...cluster.options, namespace });
  }
}
