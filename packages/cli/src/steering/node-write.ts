// Patches a node for `select` and `retry`, whose decisions depend on the node's pool too.
import { type Node, resources } from '@gardener-inplace/api';
import type { PatchWrite } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { indexMembers } from '../pools/find-node.js';
import { narrowPools } from '../pools/find-pool.js';
import type { PoolMember } from '../pools/pool.js';
import type { DryRunMode } from './dry-run.js';
import { retryOnConflict } from './retry-on-conflict.js';

/** Works like `patchNode`, and resolves to whether there was a patch. */
export const writeNode = async (...args: Parameters<typeof patchNode>): Promise<boolean> =>
  (await patchNode(...args)) !== undefined;

/**
 * Sends the patch that `planPatch` returns for a node, if any, and resolves to the patched node.
 * The patch applies only to the version of the node that it was planned for. After a conflict, the
 * pools are read again and a new patch is planned. The old patch is never sent again.
 *
 * @throws Problem from `planPatch`, KubeError from the server.
 */
export function patchNode(
  call: Call,
  cluster: Cluster,
  member: PoolMember,
  planPatch: (member: PoolMember) => PatchWrite | undefined,
  dryRun: Exclude<DryRunMode, 'client'>,
): Promise<Node | undefined> {
  return retryOnConflict({
    initial: member,
    async write(current) {
      const patch = planPatch(current);
      if (patch === undefined) return undefined;

      return cluster.target.patch<Node>(
        resources.nodes,
        { name: current.name },
        { type: patch.type, body: patch.body },
        { ...cluster.options, subresource: patch.subresource, dryRun: dryRun === 'server' },
      );
    },
    reread: () => rereadMember(call, cluster, member),
  });
}

/** Looks the node up again in the same pool, since it may be in several. */
async function rereadMember(call: Call, cluster: Cluster, member: PoolMember): Promise<PoolMember> {
  const { name, kind = 'pool', namespace } = member.pool;
  const loaded = await readVisiblePools(cluster, 'none');
  const findMember = indexMembers(call, narrowPools(loaded, { name, kind, namespace }));
  return findMember(member.name);
}
