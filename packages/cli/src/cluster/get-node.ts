// Gets a node that the user has named, and suggests similar names if it does not exist.
import { type Node, resources } from '@gardener-inplace/api';
import { isKubeError, listAll } from '@gardener-inplace/kube-runtime';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import type { Cluster } from './cluster.js';

/**
 * Gets a node by its name.
 *
 * @throws Problem `NODE_UNKNOWN` if there is no such node.
 */
export async function getNode(cluster: Cluster, name: string): Promise<Node> {
  try {
    return await cluster.target.get<Node>(resources.nodes, { name }, cluster.options);
  } catch (error) {
    if (!isKubeError(error, 'NotFound')) throw error;

    // A failure to list the nodes must not hide that this node was not found.
    const nodeNames = await listNodeNames(cluster).catch(() => []);
    const help = helpWithSuggestion(name, nodeNames, 'kubectl get nodes lists them');
    throw new Problem('NODE_UNKNOWN', { where: `node/${name}`, detail: 'node not found', help });
  }
}

async function listNodeNames({ target, options }: Cluster): Promise<readonly string[]> {
  // Only the name of each node is kept in memory.
  const transform = ({ metadata }: Node): Node => ({ metadata: { name: metadata?.name ?? '' } });
  const { items } = await listAll(target, resources.nodes, { ...options, transform });
  return items.map(({ metadata }) => metadata?.name ?? '');
}
