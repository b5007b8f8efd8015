import { type Node, resources } from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { PatchWrite } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { indexMembers, narrowPools } from '../pools/find-pool.js';
import type { PoolMember } from '../pools/pool.js';

/**
 * How often a node is looked at again when something else changed it meanwhile; kubelets write
 * every few seconds.
 */
export const nodeWriteAttempts = 5;

/**
 * Writes what `decide` wants of one node, under the version it was decided on. When the node
 * changed meanwhile everything is read and decided anew; nothing is resent. Resolves to whether
 * something was written.
 *
 * @throws Problem from `decide`, KubeError from the server.
 */
export async function writeNode(
  call: Call,
  cluster: Cluster,
  first: PoolMember,
  decide: (member: PoolMember) => PatchWrite | undefined,
  dryRun: boolean,
): Promise<boolean> {
  for (let attempt = 1, member = first; ; attempt += 1) {
    const patch = decide(member);
    if (patch === undefined) return false;
    try {
      await cluster.target.patch<Node>(
        resources.nodes,
        { name: member.name },
        { type: patch.type, body: patch.body },
        { ...cluster.options, subresource: patch.subresource, dryRun },
      );
      return true;
    } catch (error) {
      if (!isKubeError(error, 'Conflict') || attempt === nodeWriteAttempts) throw error;
      const { name, kind = 'pool', namespace } = first.pool;
      member = indexMembers(
        call,
        narrowPools(await readVisiblePools(cluster, 'none'), { name, kind, namespace }),
      )(member.name);
    }
  }
}
