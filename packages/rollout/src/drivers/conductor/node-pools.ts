// Groups the nodes of a Shoot into pools, for callers that cannot see its Machines.
import { type Input, marks } from '@gardener-inplace/api';
import { refuseMisspeltOptions } from '@gardener-inplace/api/internal';
import { type PoolWarning, strayWarnings } from '../../core/status/warnings.js';
import { type NodeObjects, readNodeObjects } from '../../drain/cluster.js';
import { indexPods } from '../../drain/pods.js';
import { type PoolNode, readPoolNode } from '../../node/pool-node.js';
import { byName, groupByNonEmptyKey, nameOf } from '../../objects/helpers.js';

/** The nodes that share a value of the label `worker.gardener.cloud/pool`. */
export interface NodePool {
  /** Value of the nodes' label `worker.gardener.cloud/pool`. */
  readonly name: string;
  /** Sorted by name. */
  readonly members: readonly PoolNode[];
  /** At least one node is waiting for an in-place update or is in the middle of one. */
  readonly isRolling: boolean;
  /**
   * Everything that was read, including other pools: workloads and disruption budgets span pools.
   */
  readonly cluster: NodeObjects & Required<Pick<NodeObjects, 'pods' | 'budgets'>>;
  /** Why entries of the lists were left out. `explainNodePool` reports them. Absent if none was. */
  readonly skipped?: readonly PoolWarning[];
}

/**
 * Groups nodes into pools, sorted by name, without needing Machine objects. Nodes without the pool
 * label are left out. Nodes do not show a pool's update strategy, so pools with rolling updates are
 * included; they never have candidates.
 *
 * @example nodePools({ nodes, pods, budgets }).filter(({ isRolling }) => isRolling)
 */
export function nodePools(objects: Input<NodeObjects>): readonly NodePool[] {
  const cluster = readNodeObjects('nodePools', objects);
  refuseMisspeltOptions('nodePools', objects, ['pods', 'budgets', 'volumes']);
  const skipped = strayWarnings(objects);
  const podsOn = indexPods(cluster.pods);
  const nodesByPool = groupByNonEmptyKey(
    cluster.nodes,
    ({ metadata }) => metadata?.labels?.[marks.pool],
  );

  const pools = [...nodesByPool].map(([name, nodes]): NodePool => {
    const members = nodes.map((node) => readPoolNode(node, podsOn(nameOf(node))));
    const isRolling = members.some(({ phase }) => phase !== 'Idle');
    return { name, members, isRolling, cluster, ...(skipped.length > 0 && { skipped }) };
  });

  // Without a pool, the result has no place for the reason.
  if (pools.length === 0 && skipped[0]) throw new TypeError(`nodePools: ${skipped[0].detail}`);
  return pools.sort(byName);
}
