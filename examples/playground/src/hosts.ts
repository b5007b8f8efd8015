// Stand-ins for hosts. Each has an installed kernel and a running one.
import { setTimeout as sleep } from 'node:timers/promises';
import { type InPlacePool, type Node, type Pod, resources } from '@gardener-inplace/api';
import { annotationsOf, nameOf } from '@gardener-inplace/api/helpers';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { type Kubelets, memoryHost } from '@gardener-inplace/simulation';
import { createAgent } from './agent.js';

/** The annotation of a Node that stands for the newest kernel in its /boot. */
const installedKernel = 'playground/kernel';

const firstKernel = '6.12.1';
const pauseMilliseconds = 200;

function podBehaviorOn(kernel: string) {
  const crashes = ({ metadata }: Pod): boolean =>
    kernel.endsWith('-crashing') && metadata?.labels?.['app'] === 'web';
  return (pod: Pod) => (crashes(pod) ? 'crash-looping' : 'healthy');
}

/** Registers a host, and runs its agent until the signal aborts. */
export async function runHost(
  name: string,
  client: KubeClient,
  kubelets: Kubelets,
  signal: AbortSignal,
): Promise<void> {
  const host = memoryHost({ osImage: 'Debian 13', kubeletVersion: '1.36.2' });
  const allocatable = { cpu: '8', memory: '32Gi', pods: '110' };
  const metadata = {
    name,
    labels: { 'kubernetes.io/hostname': name },
    annotations: { [installedKernel]: firstKernel },
  };
  kubelets.join({ metadata, status: { allocatable, capacity: allocatable } }, host);
  let running = firstKernel;
  const nextStep = createAgent();
  const patch = (body: object, subresource?: 'status') =>
    client.patch(
      resources.nodes,
      { name },
      { type: 'merge', body },
      { signal, ...(subresource && { subresource }) },
    );

  async function act(node: Node, pools: readonly InPlacePool[]): Promise<unknown> {
    if (node.status?.nodeInfo?.kernelVersion !== running) {
      return patch({ status: { nodeInfo: { kernelVersion: running } } }, 'status');
    }
    const installed = annotationsOf(node)[installedKernel] ?? running;
    const { bootID } = await host.facts();
    const step = nextStep(node, pools, {
      running,
      installed,
      bootID,
      now: new Date().toISOString(),
    });
    if (step !== 'reboot') return step && patch(step);
    if (!installed.endsWith('-broken')) running = installed;
    return host.reboot({
      milliseconds: 1500,
      facts: { podBehavior: podBehaviorOn(running) },
      signal,
    });
  }

  while (!signal.aborted) {
    try {
      const { items } = await client.list<InPlacePool>(resources.inPlacePools, { signal });
      await act(await client.get<Node>(resources.nodes, { name }, { signal }), items);
    } catch (error) {
      // The node may not be registered yet, or has changed meanwhile.
      if (!isKubeError(error) && !signal.aborted) throw error;
    }
    await sleep(pauseMilliseconds);
  }
}

/** Does what a package manager would do on every host. */
export async function installKernel(client: KubeClient, version: string): Promise<number> {
  const { items } = await client.list<Node>(resources.nodes);
  const hosts = items.filter(
    ({ metadata }) => metadata?.annotations?.[installedKernel] !== undefined,
  );
  const body = { metadata: { annotations: { [installedKernel]: version } } };
  // One after the other, so that the first host is the canary, and the pool has noticed when this
  // returns.
  for (const node of hosts) {
    await client.patch(resources.nodes, { name: nameOf(node) }, { type: 'merge', body });
    await sleep(3 * pauseMilliseconds);
  }
  return hosts.length;
}
