import {
  type Machine,
  type MachineClass,
  type MachineDeployment,
  marks,
  type Node,
  type Pod,
  resources,
} from '@gardener-inplace/api';
import {
  createKubeClient,
  type KubeClient,
  type KubeObject,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import {
  createVirtualTime,
  memoryHost,
  type MemoryHost,
  startAgents,
  startKubelets,
  startMachineProvider,
  startScheduler,
  startWorkloads,
  type VirtualTime,
} from '@gardener-inplace/simulation';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { runPoolController } from '../src/index.js';

const namespace = 'shoot--dev--demo';

export interface FleetOptions {
  readonly nodes: number;
  readonly maxUnavailable?: number;
  readonly drainTimeout?: string;
  /** A resource that the server refuses to serve. */
  readonly forbidden?: string;
}

/**
 * A pool with everything that acts in a cluster: kubelets, agents that reboot for five minutes,
 * scheduler, workloads and the controller.
 */
export interface Fleet {
  readonly cluster: TestCluster;
  readonly client: KubeClient;
  readonly time: VirtualTime;
  readonly list: <T>(resource: (typeof resources)[keyof typeof resources]) => readonly T[];
  readonly pods: () => readonly Pod[];
  readonly node: (name: string) => Node;
  /**
   * Wants another template, and lets time pass until the condition holds or so many minutes are
   * over.
   */
  readonly update: (isDone: () => boolean, mostMinutes: number) => Promise<void>;
  readonly run: (isDone: () => boolean, mostMinutes: number) => Promise<void>;
  /** What the controller's readiness probe says. */
  readonly whyNotReady: () => string | undefined;
  readonly numberUpdated: () => number;
  /** Runs one pod on each of these nodes, and nowhere else. */
  readonly pin: (nodes: readonly string[], app: string, spec?: object) => Promise<void>;
  readonly stop: () => Promise<void>;
}

export async function startFleet({
  nodes,
  maxUnavailable = 1,
  drainTimeout,
  forbidden,
}: FleetOptions): Promise<Fleet> {
  const time = createVirtualTime({ now: Date.parse('2026-12-01T08:00:00Z') });
  const cluster = await startTestCluster({ now: () => new Date(time.clock.now()) });
  if (forbidden !== undefined) {
    cluster.faults.add({ match: { resource: forbidden }, effect: { type: 'error', code: 403 } });
  }
  let check = (): string | undefined => 'not started';
  const onWatching = (given: typeof check): void => {
    check = given;
  };
  const connection = await createKubeClient({
    server: { url: cluster.url },
    userAgent: 'fleet',
    maximumRequestsInFlight: 50,
  });
  const client = time.observe(connection);
  const surroundings = { client, log: silentLogger, clock: time.clock };
  const stopping = new AbortController();
  const { signal } = stopping;
  const hosts = new Map<string, MemoryHost>();
  const kubelets = startKubelets(
    { ...surroundings, leases: 'none', podStopMilliseconds: 10_000 },
    signal,
  );
  const inventory = Array.from({ length: nodes }, (_, index) => {
    const name = `node-${index}`;
    const host = memoryHost({ osImage: 'Garden Linux 1443.8.0', kubeletVersion: '1.35.4' });
    hosts.set(name, host);
    const node: Node = {
      metadata: { name, labels: { [marks.pool]: 'pool', 'kubernetes.io/hostname': name } },
    };
    return {
      node,
      boot: async (manifest: Node) => kubelets.join(manifest, host),
      release: async () => kubelets.leave(name),
    };
  });
  const update = () => ({ osImage: 'Garden Linux 1592.4.0', kubeletVersion: '1.36.2' });
  const running = [
    kubelets.stopped,
    startMachineProvider(
      { ...surroundings, control: client, target: client, namespace, inventory },
      signal,
    ).stopped,
    startAgents(
      { ...surroundings, hosts: (name) => hosts.get(name), update, rebootMilliseconds: 5 * 60_000 },
      signal,
    ).stopped,
    startScheduler({ ...surroundings, features: { version: '1.36.2' } }, signal).stopped,
    startWorkloads(surroundings, signal).stopped,
    runPoolController(
      {
        control: client,
        namespace,
        log: silentLogger,
        clock: time.clock,
        rivalCheckMilliseconds: 60_000,
        onWatching,
      },
      signal,
    ),
  ];
  const list = <T>(resource: (typeof resources)[keyof typeof resources]) =>
    cluster.store.list(resource) as unknown as readonly T[];
  const run = (isDone: () => boolean, mostMinutes: number): Promise<void> => {
    const end = time.clock.now() + mostMinutes * 60_000;
    return time.runUntil(() => isDone() || time.clock.now() >= end);
  };
  for (const name of ['metal-v1', 'metal-v2']) {
    await client.create<MachineClass>(resources.machineClasses, {
      metadata: { name, namespace },
      nodeTemplate: {},
    });
  }
  await client.create(resources.machineDeployments, poolOf(nodes, maxUnavailable, drainTimeout));
  const isReady = ({ status }: Node): boolean =>
    status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') === true;
  await time.runUntil(() => list<Node>(resources.nodes).filter(isReady).length === nodes);
  const pods = () => list<Pod>(resources.pods);
  return {
    cluster,
    client,
    time,
    list,
    pods,
    node: (name) => list<Node>(resources.nodes).find(({ metadata }) => metadata?.name === name)!,
    run,
    whyNotReady: () => check(),
    update: async (isDone, mostMinutes) => {
      const body = { spec: { template: { spec: { class: { name: 'metal-v2' } } } } };
      await client.patch(
        resources.machineDeployments,
        { namespace, name: 'pool-z1' },
        { type: 'merge', body },
      );
      await run(isDone, mostMinutes);
    },
    numberUpdated: () =>
      list<Machine>(resources.machines).filter(({ spec }) => spec.class.name === 'metal-v2').length,
    pin: async (names, app, spec = {}) => {
      for (const name of names) await client.create(resources.deployments, pinned(name, app, spec));
      await run(
        () => pods().filter(({ status }) => status?.phase === 'Running').length >= names.length,
        5,
      );
    },
    stop: async () => {
      stopping.abort();
      await Promise.allSettled(running);
      await connection.close();
      await cluster.stop();
    },
  };
}

const poolOf = (
  replicas: number,
  maxUnavailable: number,
  drainTimeout: string | undefined,
): MachineDeployment => ({
  apiVersion: 'machine.sapcloud.io/v1alpha1',
  kind: 'MachineDeployment',
  metadata: { name: 'pool-z1', namespace, labels: { [marks.pool]: 'pool' } },
  spec: {
    replicas,
    selector: { matchLabels: { name: 'pool-z1' } },
    strategy: {
      type: 'InPlaceUpdate',
      inPlaceUpdate: { maxSurge: 0, maxUnavailable, orchestrationType: 'Auto' },
    },
    template: {
      metadata: { labels: { name: 'pool-z1', [marks.pool]: 'pool' } },
      spec: {
        class: { kind: 'MachineClass', name: 'metal-v1' },
        ...(drainTimeout === undefined ? {} : { drainTimeout }),
      },
    },
  },
});

function pinned(node: string, app: string, spec: object): KubeObject {
  const labels = { app, node };
  const main = { name: 'main', image: 'registry.example/app:1' };
  return {
    metadata: { namespace: 'default', name: `${app}-${node}` },
    spec: {
      replicas: 1,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [main], nodeSelector: { 'kubernetes.io/hostname': node }, ...spec },
      },
    },
  } as KubeObject;
}
