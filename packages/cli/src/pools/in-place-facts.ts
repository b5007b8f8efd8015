// Answers two questions about InPlacePools: whether a node's agent obeys them, and which pods would
// miss a declared feature after the update of a pool.
import { type InPlacePool, marks, type Node, type Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { listed, selectsNode } from '@gardener-inplace/api/internal';
import { preflight } from '@gardener-inplace/declared-features';
import { assignmentOf, poolView } from '@gardener-inplace/node-state/agent';
import { isKubernetesVersion } from '../features/groups.js';
import type { Commands } from '../output/advised-commands.js';

/**
 * Whether an agent that obeys InPlacePools has reported on the node. The node shows that even if
 * the user cannot read the pools.
 */
export function obeysInPlacePools(node: Node): boolean {
  const hasHostReport = poolView(node, '').keys.some((key) => key.startsWith(marks.hostReport));
  const isGardenerNode = node.metadata?.labels?.[marks.pool] !== undefined;
  return hasHostReport && !isGardenerNode;
}

const maxListedPods = 20;

interface PoolInCluster {
  readonly pool: InPlacePool;
  readonly pools: readonly InPlacePool[];
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
}

/** Returns a warning if pods need a declared feature that the pool's new kubelets lack. */
export function lostFeatureWarnings(
  { pool, pools, nodes, pods }: PoolInCluster,
  commands: Commands,
): readonly string[] {
  const { kubernetesVersion: kubeletVersion = '' } = pool.spec;
  if (!isKubernetesVersion(kubeletVersion)) return [];

  const namedNodes = nodes.filter((node) => nameOf(node) !== '');
  const members = namedNodes
    .filter((node) => selectsNode(pool, node))
    .filter((node) => assignmentOf(node, pools).obeyed?.includes(pool))
    .map(nameOf);
  const { refused, ignored, stranded } = preflight({
    nodes: namedNodes,
    pods,
    change: { nodes: members, kubeletVersion },
  });
  const affectedPods = [...refused, ...ignored, ...stranded];
  if (affectedPods.length === 0) return [];

  const names = [...new Set(affectedPods.map(({ namespace, name }) => `${namespace}/${name}`))];
  return [
    `kubelet ${kubeletVersion} lacks declared features that ${listed(names, maxListedPods)} would need; see ${commands.features(kubeletVersion)}`,
  ];
}
