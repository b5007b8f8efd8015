import { type Pod, resources } from '@gardener-inplace/api';
import type { KubeClient, KubeObject } from '@gardener-inplace/kube-runtime';
import { imageRegistry } from './machines/registry.js';

const namespace = 'default';

/** Pods use the network of their node, since their own leads nowhere. */
const podSpec = (container: object) => ({
  hostNetwork: true,
  automountServiceAccountToken: false,
  terminationGracePeriodSeconds: 2,
  containers: [{ name: 'main', image: `${imageRegistry}/busybox:1`, ...container }],
});

function workload(name: string, container: object, more: object = {}): KubeObject {
  const labels = { app: name };
  const spec = podSpec(container);
  return {
    metadata: { name, namespace },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec }, ...more },
  } as KubeObject;
}

/** With a disruption budget of one pod. */
export async function createDeployment(
  client: KubeClient,
  name: string,
  replicas: number,
): Promise<void> {
  await client.create(resources.deployments, workload(name, {}, { replicas }));
  const spec = { maxUnavailable: 1, selector: { matchLabels: { app: name } } };
  await client.create(resources.podDisruptionBudgets, {
    metadata: { name, namespace },
    spec,
  } as KubeObject);
}

/** @param container fields of its only container */
export async function createDaemonSet(
  client: KubeClient,
  name: string,
  container: object = {},
): Promise<void> {
  await client.create(resources.daemonSets, workload(name, container));
}

/** A single pod in the pod network, so that its start also takes the CNI plugins. */
export async function createPod(client: KubeClient, name: string): Promise<void> {
  const metadata = { name, namespace, labels: { app: name } };
  await client.create(resources.pods, {
    metadata,
    spec: { ...podSpec({}), hostNetwork: false },
  } as KubeObject);
}

/** Names of a workload's pods that are ready and not being deleted. */
export async function readyPods(client: KubeClient, name: string): Promise<readonly string[]> {
  const { items } = await client.list<Pod>(resources.pods, {
    namespace,
    labelSelector: `app=${name}`,
  });
  return items
    .filter(
      (pod) =>
        !pod.metadata?.deletionTimestamp &&
        pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'),
    )
    .map(({ metadata }) => metadata?.name ?? '');
}
