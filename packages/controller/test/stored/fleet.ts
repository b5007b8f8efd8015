import {
  type Machine,
  type MachineClass,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import { createKubeClient, type KubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import {
  createVirtualTime,
  memoryHost,
  type MemoryHost,
  startAgents,
  startKubelets,
  startMachineProvider,
  startScheduler,
  startWorkloads,
} from '@gardener-inplace/simulation';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { runPoolController } from '../../src/index.js';
import { noticing } from '../virtual-pool.js';

export const namespace = 'shoot--dev--demo';
const updated = { osImage: 'Garden Linux 1592.4.0', kubeletVersion: '1.36.2' };

/** What runs on a machine of that class. */
export const systemOf = (className: string | undefined) =>
  className === 'metal-v1'
    ? { osImage: 'Garden Linux 1443.8.0', kubeletVersion: '1.35.4' }
    : updated;

export interface FleetOptions {
  readonly policy: PoolPolicy;
  /** Names of the servers in the racks. */
  readonly servers: readonly string[];
  /** RFC 3339. */
  readonly now: string;
  /** A saved test cluster to go on with. */
  readonly saved?: string | undefined;
  /** Why the update of a node fails; undefined lets it succeed. */
  readonly failure?: ((node: string) => string | undefined) | undefined;
}

/** A pool with everything that lives in it, in a time of its own. */
export interface Fleet {
  readonly cluster: TestCluster;
  readonly client: KubeClient;
  readonly now: () => string;
  readonly runUntil: (condition: () => boolean) => Promise<void>;
  readonly nodes: () => readonly Node[];
  readonly machines: () => readonly Machine[];
  readonly sets: () => readonly MachineSet[];
  readonly deployments: () => readonly MachineDeployment[];
  /** How often each server went down for an update since the fleet was started. */
  readonly reboots: ReadonlyMap<string, number>;
  /** Patches of the controller that changed nothing. */
  readonly inVain: readonly string[];
  readonly stop: () => Promise<void>;
}

/** Starts the pool, either from nothing or from the state of a saved cluster. */
export async function startFleet({
  policy,
  servers,
  now,
  saved,
  failure = () => undefined,
}: FleetOptions): Promise<Fleet> {
  const time = createVirtualTime({ now: Date.parse(now) });
  const cluster = await startTestCluster({ now: () => new Date(time.clock.now()) });
  if (saved !== undefined) cluster.load(saved);
  const list = <T>(resource: (typeof resources)[keyof typeof resources]) =>
    cluster.store.list(resource) as unknown as readonly T[];
  const connection = await createKubeClient({
    server: { url: cluster.url },
    userAgent: 'fleet',
    maximumRequestsInFlight: 50,
  });
  const client = time.observe(connection);
  const surroundings = { client, log: silentLogger, clock: time.clock };
  const stopping = new AbortController();
  const { signal } = stopping;

  const inVain: string[] = [];
  const reboots = new Map<string, number>();
  const hosts = new Map<string, MemoryHost>();
  const kubelets = startKubelets({ ...surroundings, leases: 'none' }, signal);
  const wantedClass = () =>
    list<MachineDeployment>(resources.machineDeployments)[0]?.spec.template.spec.class.name;
  const switchOn = (name: string, manifest: Node, node?: Node): void => {
    const host = countReboots(
      memoryHost(node === undefined ? systemOf(wantedClass()) : factsOf(node)),
      () => {
        reboots.set(name, (reboots.get(name) ?? 0) + 1);
      },
    );
    hosts.set(name, host);
    kubelets.join(manifest, host);
  };
  for (const node of list<Node>(resources.nodes)) {
    switchOn(node.metadata?.name ?? '', { metadata: { name: node.metadata?.name ?? '' } }, node);
  }
  const inventory = servers.map((name) => ({
    node: { metadata: { name, labels: { [marks.pool]: 'pool' } } },
    boot: async (manifest: Node) => (hosts.has(name) ? undefined : switchOn(name, manifest)),
    release: async () => {
      kubelets.leave(name);
      hosts.delete(name);
    },
  }));
  const update = ({ metadata }: Node) => {
    const reason = failure(metadata?.name ?? '');
    return reason === undefined ? updated : { failure: reason };
  };
  const running = [
    kubelets.stopped,
    startScheduler({ ...surroundings, features: { version: '1.36.2' } }, signal).stopped,
    startWorkloads(surroundings, signal).stopped,
    startMachineProvider(
      { ...surroundings, control: client, target: client, namespace, inventory },
      signal,
    ).stopped,
    startAgents({ ...surroundings, hosts: (name) => hosts.get(name), update }, signal).stopped,
    runPoolController(
      {
        control: time.observe(noticing(connection, cluster, inVain)),
        namespace,
        policy,
        log: silentLogger,
        clock: time.clock,
        rivalCheckMilliseconds: 600_000,
      },
      signal,
    ),
  ];
  return {
    cluster,
    client,
    reboots,
    inVain,
    now: () => new Date(time.clock.now()).toISOString(),
    runUntil: (condition) => time.runUntil(condition),
    nodes: () => list(resources.nodes),
    machines: () => list(resources.machines),
    sets: () => list(resources.machineSets),
    deployments: () => list(resources.machineDeployments),
    stop: async () => {
      stopping.abort();
      await Promise.all(running);
      await connection.close();
      await cluster.stop();
    },
  };
}

const countReboots = (host: MemoryHost, count: () => void): MemoryHost => ({
  ...host,
  reboot: (reboot) => {
    count();
    return host.reboot(reboot);
  },
});

/** A server as its node last reported it. One that was down for its update comes back updated. */
function factsOf({ status }: Node) {
  const { bootID = 'boot-1', osImage = '', kubeletVersion = '' } = status?.nodeInfo ?? {};
  const isUp =
    status?.conditions?.some(
      (condition) => condition.type === 'Ready' && condition.status === 'True',
    ) === true;
  return isUp || bootID !== 'boot-1'
    ? { bootID, osImage, kubeletVersion: kubeletVersion.replace(/^v/, '') }
    : { bootID: 'boot-2', ...updated };
}

/** Creates the classes, the deployments and what runs on the nodes. */
export async function createPool(
  client: KubeClient,
  deployments: readonly MachineDeployment[],
): Promise<void> {
  for (const name of ['metal-v1', 'metal-v2', 'metal-v3']) {
    await client.create<MachineClass>(resources.machineClasses, {
      metadata: { name, namespace },
      nodeTemplate: {},
    });
  }
  const template = {
    metadata: { labels: { app: 'web' } },
    spec: { containers: [{ name: 'main', image: 'registry.example/web:1' }] },
  };
  await client.create(resources.deployments, {
    metadata: { name: 'web', namespace: 'default' },
    spec: { replicas: 2, selector: { matchLabels: { app: 'web' } }, template },
  });
  for (const deployment of deployments) {
    await client.create(resources.machineDeployments, deployment);
  }
}
