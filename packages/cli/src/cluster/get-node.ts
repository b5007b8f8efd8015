import { type Node, resources } from '@gardener-inplace/api';
import { isKubeError, listAll } from '@gardener-inplace/kube-runtime';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';
import type { Cluster } from './cluster.js';

/** @throws Problem with similar names if there is no such node. */
export async function getNode({ target, options }: Cluster, name: string): Promise<Node> {
  try {
    return await target.get<Node>(resources.nodes, { name }, options);
  } catch (error) {
    if (!isKubeError(error, 'NotFound')) throw error;
    const transform = ({ metadata }: Node): Node => ({ metadata: { name: metadata?.name ?? '' } });
    const others = await listAll(target, resources.nodes, { ...options, transform }).catch(
      () => undefined,
    );
    const help = suggesting(
      name,
      others?.items.map(({ metadata }) => metadata?.name ?? '') ?? [],
      'kubectl get nodes lists them',
    );
    throw new Problem('NODE_UNKNOWN', { where: `node/${name}`, detail: 'node not found', help });
  }
}
