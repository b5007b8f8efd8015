import { type InPlacePool, marks, type Node, parseVersion, type Pod } from '@gardener-inplace/api';
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import { preflight } from '@gardener-inplace/declared-features';
import { assignmentOf, poolView } from '@gardener-inplace/node-state/agent';
import type { Commands } from '../output/advised-commands.js';

/**
 * Whether an agent that obeys InPlacePools has reported on the node. That shows even where the
 * pools cannot be read.
 */
export const obeysInPlacePools = (node: Node): boolean =>
  poolView(node, '').keys.some((key) => key.startsWith(marks.hostReport)) &&
  node.metadata?.labels?.[marks.pool] === undefined;

interface PoolInCluster {
  readonly pool: InPlacePool;
  readonly pools: readonly InPlacePool[];
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
}

/** Names the pods that need a declared feature which the pool's new kubelets lack. */
export function lostFeatures(
  { pool, pools, nodes, pods }: PoolInCluster,
  commands: Commands,
): readonly string[] {
  const { kubernetesVersion: kubeletVersion = '' } = pool.spec;
  if (!parseVersion(kubeletVersion).ok) return [];
  const members = nodes
    .filter((node) => assignmentOf(node, pools).obeyed?.includes(pool))
    .map(nameOf);
  const { refused, ignored, stranded } = preflight({
    nodes,
    pods,
    change: { nodes: members, kubeletVersion },
  });
  const names = [
    ...new Set(
      [...refused, ...ignored, ...stranded].map(({ namespace, name }) => `${namespace}/${name}`),
    ),
  ];
  const help = `see ${commands.features(kubeletVersion)}`;
  return names.length === 0
    ? []
    : [
        `kubelet ${kubeletVersion} lacks declared features that ${listed(names, 20)} would need; ${help}`,
      ];
}
