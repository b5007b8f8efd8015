// A model of Longhorn's instance managers: each has a budget that allows no disruption until the
// rest of its node is drained.
import { type Node, type Pod, type PodDisruptionBudget, resources } from '@gardener-inplace/api';
import { type KubeClient, type KubeObject, systemClock } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import type { Check, StoryContext } from './check.js';
import { eventually, unless } from './eventually.js';

const namespace = 'default';

/** The name of the storage pod on a node, and of its budget. */
export const storageOn = (node: string): string => `storage-${node}`;

/**
 * A conductor leaves its own pod to machine-controller-manager. That pod has no volume, so the
 * storage does not wait for it.
 */
export const isConductorPod = (name: string): boolean => name.startsWith('inplace-conductor-');

/** The sorted names of the pods on a node, without a conductor's. */
export async function podsOn(client: KubeClient, node: string): Promise<readonly string[]> {
  const { items } = await client.list<Pod>(resources.pods, {
    fieldSelector: `spec.nodeName=${node}`,
  });
  return items
    .map(({ metadata }) => metadata?.name ?? '')
    .filter((name) => !isConductorPod(name))
    .sort();
}

/**
 * A pod of an operator, which is not replaced. A ConfigMap stands in for the custom resource that
 * owns it.
 */
export async function createOperatedPod(
  client: KubeClient,
  name: string,
  nodeName: string,
): Promise<void> {
  const owner = await client.create<KubeObject>(resources.configMaps, {
    metadata: { namespace, name },
  });
  const ownerReferences = [
    { apiVersion: 'v1', kind: 'ConfigMap', name, uid: owner.metadata?.uid ?? '', controller: true },
  ];
  await client.create<Pod>(resources.pods, {
    metadata: { namespace, name, labels: { app: name }, ownerReferences },
    spec: { nodeName, containers: [{ name: 'main', image: 'registry.example/main:1' }] },
  });
}

/** Puts a storage pod on each node, and waits until the real disruption controller protects it. */
export async function installStorage(client: KubeClient, nodes: readonly string[]): Promise<Check> {
  for (const node of nodes) {
    const name = storageOn(node);
    await createOperatedPod(client, name, node);
    const spec = { minAvailable: 1, selector: { matchLabels: { app: name } } };
    await client.create(resources.podDisruptionBudgets, { metadata: { namespace, name }, spec });
  }
  return eventually('each node has a storage pod whose budget allows no disruption', async () => {
    const { items } = await client.list<PodDisruptionBudget>(resources.podDisruptionBudgets, {
      namespace,
    });
    const closed = items.filter(
      ({ status }) => status?.currentHealthy === 1 && status.disruptionsAllowed === 0,
    );
    return {
      problems: unless(
        closed.length === nodes.length,
        `${closed.length} of ${nodes.length} budgets are closed`,
      ),
    };
  });
}

/** Removes the budget of each node once it is cordoned and its other pods have left. */
export async function startStorageOperator(
  client: KubeClient,
  nodes: readonly string[],
  undo: StoryContext['undo'],
): Promise<void> {
  const protectedNodes = new Set(nodes);
  const stopping = new AbortController();
  async function operate(): Promise<void> {
    for (
      ;
      protectedNodes.size > 0 && !stopping.signal.aborted;
      await sleep(systemClock, 250, stopping.signal)
    ) {
      for (const node of protectedNodes) {
        const { spec } = await client.get<Node>(resources.nodes, { name: node });
        if (
          spec?.unschedulable !== true ||
          (await podsOn(client, node)).some((pod) => pod !== storageOn(node))
        ) {
          continue;
        }
        await client.delete(resources.podDisruptionBudgets, { namespace, name: storageOn(node) });
        protectedNodes.delete(node);
      }
    }
  }
  const running = operate();
  // `undo` reports the failure.
  running.catch(() => undefined);
  await undo.add(() => {
    stopping.abort();
    return running;
  });
}
