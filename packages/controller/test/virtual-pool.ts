import {
  type Machine,
  type MachineClass,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import {
  type Clock,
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
  type VirtualTime,
} from '@gardener-inplace/simulation';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { type ControllerOptions, runPoolController } from '../src/index.js';

export const namespace = 'shoot--dev--demo';

export interface VirtualPoolOptions {
  readonly replicas: number;
  readonly maxUnavailable: number;
  /** Of a node by its number; several nodes may share one. */
  readonly rebootMilliseconds: readonly number[];
  /** Further labels of a node. */
  readonly labelsOf?: (name: string) => Readonly<Record<string, string>>;
}

/**
 * Kubelets, machines and agents of one pool, and a clock that they all live by; a controller is
 * started beside them.
 */
export interface VirtualPool {
  readonly time: VirtualTime;
  readonly cluster: TestCluster;
  readonly client: KubeClient;
  /** @param through what its requests go through. */
  startController(
    through?: (client: KubeClient) => KubeClient,
    more?: Partial<ControllerOptions>,
  ): ControllerProcess;
  /** Patches of controllers that changed nothing. */
  readonly inVain: readonly string[];
  patchDeployment(body: object): Promise<void>;
  useClass(name: string): Promise<void>;
  /** Lets so much time pass. */
  wait(milliseconds: number): Promise<void>;
  /** All machines have the class, all nodes are given back, and the status says so. */
  isRolled(className: string): boolean;
  nodes(): readonly Node[];
  machines(): readonly Machine[];
  sets(): readonly MachineSet[];
  deployment(): MachineDeployment;
  stop(): Promise<void>;
}

interface ControllerProcess {
  readonly ended: Promise<void>;
  stop(): Promise<void>;
}

/** A clock that runs ahead of another. */
export const ahead = (clock: Clock, milliseconds: number): Clock => ({
  ...clock,
  now: () => clock.now() + milliseconds,
});

const deploymentOf = (replicas: number, maxUnavailable: number): MachineDeployment => ({
  apiVersion: 'machine.sapcloud.io/v1alpha1',
  kind: 'MachineDeployment',
  metadata: { name: 'pool-z1', namespace, labels: { [marks.pool]: 'pool' } },
  spec: {
    replicas,
    minReadySeconds: 500,
    selector: { matchLabels: { name: 'pool-z1' } },
    strategy: {
      type: 'InPlaceUpdate',
      inPlaceUpdate: { maxSurge: 0, maxUnavailable, orchestrationType: 'Auto' },
    },
    template: {
      metadata: { labels: { name: 'pool-z1', [marks.pool]: 'pool' } },
      spec: { class: { kind: 'MachineClass', name: 'metal-v1' } },
    },
  },
});

/** The server answers a write that changes nothing with the version that was there. */
export const noticing = (
  client: KubeClient,
  { store }: TestCluster,
  inVain: string[],
): KubeClient => ({
  ...client,
  patch: async <T extends KubeObject>(
    ...[resource, object, patch, options]: Parameters<KubeClient['patch']>
  ): Promise<T> => {
    const before = store.get(resource, object)?.metadata?.resourceVersion;
    const answer = await client.patch<T>(resource, object, patch, options);
    if (answer.metadata?.resourceVersion === before) {
      inVain.push(`${resource.plural}/${object.name}: ${JSON.stringify(patch.body)}`);
    }
    return answer;
  },
});

export async function startVirtualPool({
  replicas,
  maxUnavailable,
  rebootMilliseconds,
  labelsOf,
}: VirtualPoolOptions): Promise<VirtualPool> {
  const time = createVirtualTime({ now: Date.parse('2026-12-01T08:00:00Z') });
  const cluster = await startTestCluster({ now: () => new Date(time.clock.now()) });
  const connect = (userAgent: string) =>
    createKubeClient({ server: { url: cluster.url }, userAgent, maximumRequestsInFlight: 50 });
  const ofPool = await connect('pool');
  const ofController = await connect('controller');
  const client = time.observe(ofPool);
  const surroundings = { client, log: silentLogger, clock: time.clock };
  const stopping = new AbortController();
  const { signal } = stopping;
  const hosts = new Map<string, MemoryHost>();
  const kubelets = startKubelets({ ...surroundings, leases: 'none' }, signal);
  // Two to spare, for machines that are made in the place of others.
  const inventory = Array.from({ length: replicas + 2 }, (_, index) => {
    const name = `node-${index}`;
    const host = memoryHost({ osImage: 'Garden Linux 1443.8.0', kubeletVersion: '1.35.4' });
    hosts.set(name, host);
    const node: Node = {
      metadata: { name, labels: { [marks.pool]: 'pool', ...labelsOf?.(name) } },
    };
    return {
      node,
      boot: async (manifest: Node) => kubelets.join(manifest, host),
      release: async () => kubelets.leave(name),
    };
  });
  const update = () => ({ osImage: 'Garden Linux 1592.4.0', kubeletVersion: '1.36.2' });
  const hostsOf = (group: number) => (name: string) =>
    Number(name.slice('node-'.length)) % rebootMilliseconds.length === group
      ? hosts.get(name)
      : undefined;
  const running = [
    kubelets.stopped,
    startMachineProvider(
      { ...surroundings, control: client, target: client, namespace, inventory },
      signal,
    ).stopped,
    ...rebootMilliseconds.map(
      (milliseconds, group) =>
        startAgents(
          { ...surroundings, hosts: hostsOf(group), update, rebootMilliseconds: milliseconds },
          signal,
        ).stopped,
    ),
  ];
  for (const name of ['metal-v1', 'metal-v2', 'metal-v3']) {
    await client.create<MachineClass>(resources.machineClasses, {
      metadata: { name, namespace },
      nodeTemplate: {},
    });
  }
  await client.create(resources.machineDeployments, deploymentOf(replicas, maxUnavailable));

  const inVain: string[] = [];
  const controllers = new Set<ControllerProcess>();
  const list = <T>(resource: (typeof resources)[keyof typeof resources]) =>
    cluster.store.list(resource) as unknown as readonly T[];
  const nodes = () => list<Node>(resources.nodes);
  const machines = () => list<Machine>(resources.machines);
  const deployment = () => list<MachineDeployment>(resources.machineDeployments)[0]!;
  const patchDeployment = async (body: object): Promise<void> => {
    await client.patch(
      resources.machineDeployments,
      { namespace, name: 'pool-z1' },
      { type: 'merge', body },
    );
  };
  return {
    time,
    cluster,
    client,
    inVain,
    nodes,
    machines,
    deployment,
    sets: () => list<MachineSet>(resources.machineSets),
    patchDeployment,
    wait: async (milliseconds) => {
      let isOver = false;
      time.clock.startTimer(milliseconds, () => {
        isOver = true;
      });
      await time.runUntil(() => isOver);
    },
    useClass: (name) => patchDeployment({ spec: { template: { spec: { class: { name } } } } }),
    isRolled: (className) => {
      const { spec, status } = deployment();
      const isClean = ({ metadata, spec: node }: Node): boolean =>
        metadata?.labels?.[marks.candidate] === undefined && !node?.unschedulable;
      const count = spec.replicas ?? 0;
      return (
        machines().length === count &&
        machines().every((machine) => machine.spec.class.name === className) &&
        nodes().every(isClean) &&
        status?.updatedReplicas === count &&
        status.availableReplicas === count
      );
    },
    startController: (through = (client) => client, more = {}) => {
      const ending = new AbortController();
      const options = {
        control: time.observe(through(noticing(ofController, cluster, inVain))),
        namespace,
        log: silentLogger,
        clock: time.clock,
      };
      const ended = runPoolController(
        { ...options, rivalCheckMilliseconds: 60_000, ...more },
        ending.signal,
      );
      const controller: ControllerProcess = {
        ended,
        stop: async () => {
          controllers.delete(controller);
          ending.abort();
          await ended;
        },
      };
      controllers.add(controller);
      return controller;
    },
    stop: async () => {
      await Promise.all([...controllers].map((controller) => controller.stop()));
      stopping.abort();
      await Promise.all(running);
      await Promise.all([ofPool.close(), ofController.close()]);
      await cluster.stop();
    },
  };
}
