import { afterEach, describe, expect, it } from '@jest/globals';
import { type Machine, marks, type Node, resources, type Shoot } from '@gardener-inplace/api';
import { createKubeClient, type Resource, silentLogger } from '@gardener-inplace/kube-runtime';
import {
  createVirtualTime,
  memoryHost,
  type MemoryHost,
  startAgents,
  startGardenlet,
  startKubelets,
  startMachineProvider,
} from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { runPoolController } from '../src/index.js';

const namespace = 'shoot--dev--demo';
const shootName = { namespace: 'garden-dev', name: 'demo' };

const pool = {
  name: 'pool',
  minimum: 2,
  maximum: 2,
  maxSurge: 0,
  maxUnavailable: 1,
  updateStrategy: 'AutoInPlaceUpdate',
  machine: { type: 'metal.large', image: { name: 'gardenlinux', version: '1443.8.0' } },
} as const;

let stop: () => Promise<void>;
afterEach(() => stop());

/** A Shoot with two nodes under our controller and the simulated gardenlet. */
async function startShoot() {
  const time = createVirtualTime({ now: Date.parse('2026-12-01T08:00:00Z') });
  const cluster = await startTestCluster({ now: () => new Date(time.clock.now()) });
  const connection = await createKubeClient({
    server: { url: cluster.url },
    userAgent: 'test',
    maximumRequestsInFlight: 50,
  });
  const client = time.observe(connection);
  const common = { log: silentLogger, clock: time.clock };
  const clusters = { ...common, control: client, target: client };
  const stopping = new AbortController();
  const { signal } = stopping;
  const kubelets = startKubelets({ ...common, client, leases: 'none' }, signal);
  const hosts = new Map<string, MemoryHost>();
  const inventory = ['node-1', 'node-2'].map((name) => {
    const host = memoryHost({ osImage: 'Garden Linux 1443.8.0', kubeletVersion: '1.35.4' });
    hosts.set(name, host);
    const node: Node = { metadata: { name, labels: { [marks.pool]: 'pool' } } };
    return {
      node,
      boot: async (manifest: Node) => kubelets.join(manifest, host),
      release: async () => kubelets.leave(name),
    };
  });
  const update = () => ({ kubeletVersion: '1.36.2' });
  const running = [
    kubelets.stopped,
    startAgents(
      { ...common, client, hosts: (name) => hosts.get(name), update, rebootMilliseconds: 5000 },
      signal,
    ).stopped,
    startMachineProvider({ ...clusters, namespace, inventory }, signal).stopped,
    startGardenlet({ ...clusters, technicalID: namespace, operatingSystem: () => ({}) }, signal)
      .stopped,
    runPoolController({ ...common, control: client, namespace }, signal),
  ];
  stop = async () => {
    stopping.abort();
    await Promise.all(running);
    await connection.close();
    await cluster.stop();
  };

  const list = <T>(resource: Resource) => cluster.store.list(resource) as unknown as readonly T[];
  const shoot = () => list<Shoot>(resources.shoots)[0]!;
  const machines = () => list<Machine>(resources.machines);
  const state = () =>
    shoot().status?.observedGeneration === shoot().metadata?.generation
      ? shoot().status?.lastOperation?.state
      : 'Processing';
  /** Lets time pass until the condition holds, but for no longer than these seconds. */
  const within = async (seconds: number, condition = () => false): Promise<void> => {
    let isOver = false;
    time.clock.startTimer(seconds * 1000, () => {
      isOver = true;
    });
    await time.runUntil(() => isOver || condition());
  };
  const finish = async (): Promise<void> => {
    await within(60, () => state() !== 'Processing');
    expect(state()).toBe('Succeeded');
  };
  const spec = { kubernetes: { version: '1.35.4' }, provider: { type: 'metal', workers: [pool] } };
  await client.create<Shoot>(resources.shoots, { metadata: shootName, spec });
  await finish();
  return {
    client,
    shoot,
    machines,
    state,
    within,
    finish,
    nodes: () => list<Node>(resources.nodes),
    change: (changes: object) =>
      client.patch(resources.shoots, shootName, { type: 'merge', body: { spec: changes } }),
    /** A real provider keeps a Machine with a finalizer until its server is gone. */
    async setFinalizers(finalizers: readonly string[]): Promise<void> {
      for (const { metadata } of machines()) {
        await client.patch(
          resources.machines,
          { namespace, name: metadata?.name ?? '' },
          { type: 'merge', body: { metadata: { finalizers } } },
        );
      }
    },
  };
}

type World = Awaited<ReturnType<typeof startShoot>>;

async function whileANodeReboots({ change, within, machines }: World): Promise<void> {
  const isUpdating = () =>
    machines().some(({ status }) => status?.currentStatus?.phase === 'InPlaceUpdating');
  await change({ kubernetes: { version: '1.36.2' } });
  await within(60, isUpdating);
  expect(isUpdating()).toBe(true);
}

async function whileADrainWaits({ client, change, within, nodes }: World): Promise<void> {
  for (const nodeName of ['node-1', 'node-2']) {
    const metadata = {
      namespace: 'default',
      name: `on-${nodeName}`,
      finalizers: ['example.com/slow'],
    };
    await client.create(resources.pods, {
      metadata,
      spec: { nodeName, containers: [{ name: 'app', image: 'app' }] },
    });
  }
  await change({ kubernetes: { version: '1.36.2' } });
  await within(5);
  expect(nodes().filter(({ spec }) => spec?.unschedulable)).toHaveLength(1);
}

describe('beside the simulated gardenlet', () => {
  it.each([
    ['at rest', async () => undefined],
    ['while a node reboots', whileANodeReboots],
    ['while a drain waits', whileADrainWaits],
  ])('a Shoot hibernates %s once its machines are gone, and wakes up', async (_, prepare) => {
    const world = await startShoot();
    const { shoot, machines, nodes, state, within, finish, change, setFinalizers } = world;
    await prepare(world);
    await setFinalizers(['example.com/provider']);
    await change({ hibernation: { enabled: true } });
    const terminating = () =>
      machines().filter(({ metadata }) => metadata?.deletionTimestamp !== undefined);
    await within(30, () => terminating().length === 2);
    await within(3);
    expect(terminating().map(({ metadata }) => metadata?.labels?.['force-deletion'])).toEqual([
      'True',
      'True',
    ]);
    expect([state(), shoot().status?.hibernated]).toEqual(['Processing', undefined]);

    await setFinalizers([]);
    await finish();
    expect([shoot().status?.hibernated, machines(), nodes()]).toEqual([true, [], []]);

    await change({ hibernation: { enabled: false } });
    await finish();
    expect(machines().map(({ status }) => status?.currentStatus?.phase)).toEqual([
      'Running',
      'Running',
    ]);
    expect([shoot().status?.hibernated, shoot().status?.inPlaceUpdates]).toEqual([
      false,
      undefined,
    ]);
  });

  it('the removal of a pool ends when its machines are gone', async () => {
    const { machines, state, within, finish, change, setFinalizers } = await startShoot();
    await setFinalizers(['example.com/provider']);
    await change({ provider: { workers: [{ ...pool, name: 'other', minimum: 0 }] } });
    await within(3);
    expect([state(), machines().length]).toEqual(['Processing', 2]);
    await setFinalizers([]);
    await finish();
  });
});
