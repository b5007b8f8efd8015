// A pool of one node under the real controller, with a spare node outside the pool. Time is
// virtual.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type InPlacePool, marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { runInPlacePools } from '@gardener-inplace/controller';
import {
  createKubeClient,
  type KubeClient,
  KubeError,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import * as simulation from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { inPlacePool, plainLabels } from '../../bad-versions/in-place-pool.js';
import { minute, newImage } from '../../bad-versions/story.js';
import { runCommand } from '../../run-command.js';

export const drained = 'node-0';
export const namespace = 'shop';

export type World = Awaited<ReturnType<typeof startWorld>>;

export async function startWorld() {
  const time = simulation.createVirtualTime({
    now: Date.parse('2026-12-01T08:00:00Z'),
    quietMilliseconds: 1,
    stepMilliseconds: 5000,
  });
  const { clock } = time;
  const now = () => new Date(clock.now());
  const cluster = await startTestCluster({ now });
  const folder = await mkdtemp(join(tmpdir(), 'cli-'));
  const kubeconfig = join(folder, 'kubeconfig.yaml');
  await writeFile(kubeconfig, cluster.kubeconfig());
  const connection = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  const client = time.observe(connection);
  const stopping = new AbortController();
  const { signal } = stopping;
  const options = { client, log: silentLogger, clock };

  const hosts = new Map<string, simulation.MemoryHost>();
  const unready = new Set<string>();
  const full = new Set<string>();
  // The simulated scheduler reads no requests.
  const bind: KubeClient['bind'] = (...call) =>
    full.has(call[1])
      ? Promise.reject(new KubeError({ code: 409, reason: 'Conflict', message: 'no room' }))
      : client.bind(...call);
  // If pods came back in no time, their evictions would never let the clock advance. They are back
  // before the old ones have stopped.
  const create: KubeClient['create'] = (...call) =>
    sleep(clock, 10_000, signal).then(() => client.create(...call));
  const kubelets = simulation.startKubelets(
    { ...options, leases: 'none', podStopMilliseconds: 20_000 },
    signal,
  );
  const running: Promise<unknown>[] = [
    kubelets.stopped,
    simulation.startAgents(
      { ...options, hosts: (name) => hosts.get(name), update: () => ({ osImage: newImage }) },
      signal,
    ).stopped,
    simulation.startScheduler(
      { ...options, client: { ...client, bind }, features: { version: '1.36.2' } },
      signal,
    ).stopped,
    simulation.startWorkloads({ ...options, client: { ...client, create } }, signal).stopped,
    runInPlacePools({ ...options, namespace: 'inplace' }, signal, signal),
  ];

  const node = (name = drained) => cluster.store.get(resources.nodes, { name }) as Node;
  const pods = () => cluster.store.list(resources.pods) as unknown as readonly Pod[];
  const until = (condition: () => boolean, minutes: number) =>
    time.runUntil(condition, { limitMilliseconds: minutes * minute });

  async function pass(minutes: number): Promise<void> {
    let isOver = false;
    clock.startTimer(minutes * minute, () => {
      isOver = true;
    });
    await until(() => isOver, minutes + 1);
  }

  function addNode(name: string, labels: Readonly<Record<string, string>> = {}, cpu = '8'): void {
    const host = simulation.memoryHost({
      osImage: 'Garden Linux 1443.8.0',
      kubeletVersion: '1.36.2',
      allocatable: { cpu, memory: '32Gi', pods: '110' },
      podBehavior: ({ metadata }) => (unready.has(metadata?.name ?? '') ? 'unready' : 'healthy'),
    });
    hosts.set(name, host);
    kubelets.join(
      { metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } } },
      host,
    );
  }

  /** The simulated agents know no InPlacePool, so this answers for them. */
  async function report(): Promise<void> {
    const pools = cluster.store.list(resources.inPlacePools) as unknown as readonly InPlacePool[];
    const answer = {
      revision: assignmentOf(node(), pools).revision,
      state: 'outdated',
      agentLevel: 5,
      at: now(),
    };
    const body = { metadata: { annotations: { [marks.hostReport]: JSON.stringify(answer) } } };
    await client.patch(resources.nodes, { name: drained }, { type: 'merge', body });
  }

  addNode(drained, { ...plainLabels, disk: 'fast' });
  return {
    cluster,
    client,
    node,
    pods,
    until,
    pass,
    addNode,
    /** The nodes that the scheduler finds no room on. */
    full,
    /** Makes the readiness probe of exactly these pods fail. */
    setUnready(names: readonly string[]): void {
      unready.clear();
      for (const name of names) unready.add(name);
      for (const name of hosts.keys()) kubelets.restart(name);
    },
    stopKubelet: () => kubelets.leave(drained),
    startKubelet: () => kubelets.join({ metadata: { name: drained } }, hosts.get(drained)!),
    async beginRollout(policy: PoolPolicy): Promise<void> {
      await client.create(resources.inPlacePools, inPlacePool(policy));
      await report();
    },
    isUpdated: (): boolean => node().status?.nodeInfo?.osImage === newImage,
    async inplace(line: string): Promise<string> {
      const { stdout, stderr } = await runCommand(line.split(' '), {
        now,
        env: { KUBECONFIG: kubeconfig },
      });
      return stdout + stderr;
    },
    async stop(): Promise<void> {
      stopping.abort();
      await Promise.all(running);
      await connection.close();
      await cluster.stop();
      await rm(folder, { recursive: true });
    },
  };
}
