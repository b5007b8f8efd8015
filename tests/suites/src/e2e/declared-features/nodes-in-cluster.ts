import { type Node, type Pod, resources } from '@gardener-inplace/api';
import type { Cluster } from '../in-cluster.js';
import { eventually, unless } from '../../checks/eventually.js';

/**
 * Creates a node as a kubelet would leave it: ready, and without the taint that every new node
 * gets.
 */
export const register = async ({ client }: Cluster, node: Node): Promise<void> => {
  const { status, ...rest } = node;
  const reference = { name: node.metadata?.name ?? '' };
  await client.create(resources.nodes, rest);
  await client.patch(resources.nodes, reference, {
    type: 'merge',
    body: { spec: { taints: null } },
  });
  await client.patch(
    resources.nodes,
    reference,
    { type: 'merge', body: { status } },
    { subresource: 'status' },
  );
};

/**
 * Waits until the scheduler has seen this node, and with it all that were registered earlier. It
 * watches nodes and pods separately, so it could otherwise place a pod before it knows the node
 * that the pod prefers.
 * @throws Error where it never places a pod on the node
 */
export const untilScheduledOn = async ({ client }: Cluster, node: Node): Promise<void> => {
  const probe = { name: 'probe', namespace: 'default' };
  const spec = {
    nodeSelector: node.metadata?.labels ?? {},
    containers: [{ name: 'app', image: 'registry.example/app:1' }],
  };
  await client.create<Pod>(resources.pods, { metadata: probe, spec });
  const { problems } = await eventually(
    'the scheduler knows the nodes',
    async () => {
      const pod = await client.get<Pod>(resources.pods, probe);
      return {
        problems: unless(
          Boolean(pod.spec?.nodeName),
          `the first pod is not scheduled: ${JSON.stringify(pod.status?.conditions)}`,
        ),
      };
    },
    120,
  );
  if (problems.length > 0) throw new Error(problems.join('; '));
};
