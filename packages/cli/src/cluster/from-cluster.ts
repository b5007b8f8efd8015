import type { Node, Pod } from '@gardener-inplace/api';
import type { leadersOf, NamedPool } from '@gardener-inplace/state-machine';
import type { Call } from '../command-line/command.js';
import type { LoadedPools } from '../pools/find-pool.js';
import { withCluster } from './cluster.js';
import { readLeaders } from './pool-facts.js';
import { listNodes, listPods, readPools, readVisiblePools } from './read-pools.js';

/** The pools of the cluster that the flags name. */
export const poolsFromCluster = (call: Call): Promise<readonly NamedPool[]> => withCluster(call, readPools);

export const visiblePoolsFromCluster = (call: Call): Promise<LoadedPools> => withCluster(call, readVisiblePools);

/** Who works on the pools of the namespace that the flags name. */
export const leadersFromCluster = (call: Call): Promise<ReturnType<typeof leadersOf>> =>
  withCluster(call, async (cluster) => (cluster.namespace === undefined ? {} : readLeaders(cluster, cluster.namespace)));

/** Nodes of that cluster, and its pods where they are wanted. */
export const nodesFromCluster = (
  call: Call,
  wantsPods: boolean,
): Promise<{ readonly nodes: readonly Node[]; readonly pods: readonly Pod[] }> =>
  withCluster(call, async (cluster) => {
    const [nodes, pods] = await Promise.all([listNodes(cluster), wantsPods ? listPods(cluster) : []]);
    return { nodes, pods };
  });
