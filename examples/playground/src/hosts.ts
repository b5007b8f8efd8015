// Stand-ins for hosts with our agent. They speak its protocol, but run no command of any pool.
import { setTimeout as sleep } from 'node:timers/promises';
import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { assignmentOf, hostReportOf, mayStart, type Order, orderOf, orderView } from '@gardener-inplace/node-state/agent';
import { type Kubelets, memoryHost } from '@gardener-inplace/simulation';

/** The annotation of a Node that stands for the newest kernel in its /boot. One that ends with `-broken` does not boot. */
const installedKernel = 'playground/kernel';

const firstKernel = '6.12.1';
const pauseMilliseconds = 200;

/** Registers a host, and keeps its agent going until the signal aborts. */
export async function runHost(name: string, client: KubeClient, kubelets: Kubelets, signal: AbortSignal): Promise<void> {
  const host = memoryHost({ osImage: 'Debian 13', kubeletVersion: '1.36.2' });
  const allocatable = { cpu: '8', memory: '32Gi', pods: '110' };
  const metadata = { name, labels: { 'kubernetes.io/hostname': name }, annotations: { [installedKernel]: firstKernel } };
  kubelets.join({ metadata, status: { allocatable, capacity: allocatable } }, host);
  let running = firstKernel;
  let order: Order | undefined;
  const patch = (body: object, subresource?: 'status') =>
    client.patch(resources.nodes, { name }, { type: 'merge', body }, { signal, ...(subresource && { subresource }) });
  /** An order is over when it has nothing left to write. */
  const send = (body: object | undefined) => (body === undefined ? (order = undefined) : patch(body));

  async function act(node: Node, pools: readonly InPlacePool[]): Promise<unknown> {
    const installed = node.metadata?.annotations?.[installedKernel] ?? running;
    const { revision, isClaimed } = assignmentOf(node, pools);
    const [state, shown, { bootID }, now] = [
      installed === running ? 'up-to-date' : 'outdated',
      hostReportOf(node),
      await host.facts(),
      new Date().toISOString(),
    ];
    if (node.status?.nodeInfo?.kernelVersion !== running) return patch({ status: { nodeInfo: { kernelVersion: running } } }, 'status');
    if (revision !== undefined && (shown?.revision !== revision || shown.state !== state))
      return patch({ metadata: { annotations: { [marks.hostReport]: JSON.stringify({ revision, state, at: now, agentLevel: 2 }) } } });
    if (isClaimed && mayStart(node)) order ??= orderOf(node, { now, bootID });
    if (order === undefined) return undefined;
    const { isRecorded, isWithdrawn, due, recordPatch, endPatch } = orderView(node, order);
    if (!isRecorded) return send(recordPatch());
    if (order.attempt.bootID === bootID && due === 'result' && !isWithdrawn) {
      await host.reboot({ milliseconds: 1500, signal });
      return (running = installed.endsWith('-broken') ? running : installed);
    }
    const message = `STILL_OUTDATED: after the update, upToDate: exit status 1, output: runs ${running} instead of ${installed}`;
    return send(endPatch(now, state === 'outdated' ? message : undefined));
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
  const hosts = items.filter(({ metadata }) => metadata?.annotations?.[installedKernel] !== undefined);
  const body = { metadata: { annotations: { [installedKernel]: version } } };
  // One after the other, so that the first host is the canary, and the pool has noticed when this returns.
  for (const node of hosts) {
    await client.patch(resources.nodes, { name: nameOf(node) }, { type: 'merge', body });
    await sleep(3 * pauseMilliseconds);
  }
  return hosts.length;
}
