import {
  type InPlacePool,
  marks,
  type Node,
  type Pod,
  resources,
  type ResourceType,
} from '@gardener-inplace/api';
import {
  type Clock,
  createKubeClient,
  type KubeClient,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import * as simulation from '@gardener-inplace/simulation';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { inPlacePool, plainLabels, reportHost } from './in-place-pool.js';
import { createNoise, type Noises, workload } from './noise.js';
import { minute, newImage, oldFacts, type Story } from './story.js';

export type Planner = 'controller' | 'conductor' | 'InPlacePool';

export const namespace = 'shoot--dev--demo';
export const poolName = 'gpu';
export const deployment = { namespace, name: 'gpu-z1' };

/** A simulated pool with workloads, and nothing yet that updates it. */
export interface Pool {
  readonly time: simulation.VirtualTime;
  readonly cluster: TestCluster;
  /** Has no outages. */
  readonly client: KubeClient;
  /** Of all nodes, including those that are gone. */
  readonly names: readonly string[];
  readonly signal: AbortSignal;
  list<T>(resource: ResourceType): readonly T[];
  readonly noise: Noises;
  isServing(): boolean;
  /**
   * Asks for the story's version. From now on, new machines boot it too. Only an InPlacePool stores
   * the policy.
   */
  change(policy: PoolPolicy): Promise<void>;
  /** Lets the hosts answer the InPlacePool as it is now. */
  reportHosts(): Promise<void>;
  /** The host breaks for good, and its Node is deleted. */
  lose(node: string): void;
  hasHost(node: string): boolean;
  /** What the nodes run. */
  images(): readonly (string | undefined)[];
  /** Makes `stop` wait for this, which must end with `signal`. */
  waitFor(running: Promise<unknown>): void;
  /** Aborts `signal`. */
  abort(): void;
  stop(): Promise<void>;
}

export const ahead = (clock: Clock, minutes: () => number): Clock => ({
  ...clock,
  now: () => clock.now() + minutes() * minute,
});

const machineDeployment = (
  { nodes, maxUnavailable }: Story,
  orchestrationType: 'Auto' | 'Manual',
) => ({
  metadata: { ...deployment, labels: { [marks.pool]: poolName } },
  spec: {
    replicas: nodes,
    selector: { matchLabels: { name: deployment.name } },
    strategy: {
      type: 'InPlaceUpdate',
      inPlaceUpdate: { maxSurge: 0, maxUnavailable, orchestrationType },
    },
    template: {
      metadata: { labels: { name: deployment.name, [marks.pool]: poolName } },
      spec: { class: { kind: 'MachineClass', name: 'old' } },
    },
  },
});

function bootOf({
  version,
  showsAfter,
}: Story): Required<Pick<simulation.Reboot, 'facts'>> & Pick<simulation.Reboot, 'later'> {
  if (showsAfter === 0) return { facts: { osImage: newImage, ...version.facts } };
  return {
    facts: { osImage: newImage },
    later: { milliseconds: showsAfter * minute, facts: version.facts },
  };
}

/** Repeats the last reboot after so many milliseconds, again and again. */
function withWatchdog(
  host: simulation.MemoryHost,
  clock: Clock,
  milliseconds: number,
): simulation.MemoryHost {
  let timer: { cancel(): void } | undefined;
  const reboot: simulation.MemoryHost['reboot'] = async (options) => {
    timer?.cancel();
    await host.reboot(options);
    timer?.cancel();
    timer = clock.startTimer(milliseconds, () => {
      void reboot(options);
    });
  };
  return { ...host, reboot };
}

/**
 * `onHost` gets the facts of a node's host whenever they change. A host without a running kubelet
 * counts as down.
 */
export async function startPool(
  story: Story,
  planner: Planner,
  onHost: (node: string, facts: simulation.HostFacts) => void,
): Promise<Pool> {
  const time = simulation.createVirtualTime({
    now: Date.parse('2026-12-01T08:00:00Z'),
    quietMilliseconds: 1,
    stepMilliseconds: 1000,
  });
  const { clock } = time;
  const cluster = await startTestCluster({ now: () => new Date(clock.now()) });
  const connection = await createKubeClient({
    server: { url: cluster.url },
    userAgent: 'simulation',
    maximumRequestsInFlight: 50,
  });
  const client = time.observe(connection);
  const stopping = new AbortController();
  const { signal } = stopping;
  const options = { client, log: silentLogger, clock };
  const onHosts = { ...options, clock: ahead(clock, () => story.hostMinutesAhead) };
  const noise = createNoise(story.noise, {
    cluster,
    clock,
    wake: (node) => kubelets.restart(node),
  });
  const liveness = story.isQuick ? { tellsDown: false } : { leases: 'none' as const };
  const kubelets = simulation.startKubelets(
    { ...onHosts, ...liveness, client: noise.pulling(client) },
    signal,
  );
  const hosts = new Map<string, simulation.MemoryHost>();
  const boot = bootOf(story);
  const hasMachines = planner !== 'InPlacePool';
  const list = <T>(resource: ResourceType) =>
    cluster.store.list(resource) as unknown as readonly T[];
  let isChanged = false;
  const unasked = new Set(story.asksAt.map((_, index) => `node-${index}`));
  const forKubelet = (host: simulation.MemoryHost): simulation.Host => ({
    ...host,
    facts: async () => {
      const facts = await host.facts();
      const isUp = facts.isUp && !(story.version.stopsKubelet && facts.osImage === newImage);
      return { ...facts, isUp, podBehavior: noise.behavior(facts.podBehavior) };
    },
  });

  const report = async (name: string): Promise<void> => {
    const facts = hasMachines ? undefined : await hosts.get(name)?.facts();
    const node = facts && (cluster.store.get(resources.nodes, { name }) as Node | undefined);
    if (!node || signal.aborted) return;
    await reportHost(
      client,
      node,
      list<InPlacePool>(resources.inPlacePools),
      { ...facts, hasAsked: !unasked.has(name) },
      onHosts.clock.now(),
    );
  };
  cluster.onWrite(({ resource, name, before }) => {
    if (resource.kind === 'Node' && before === undefined) running.push(report(name));
  });

  const newHost = (name: string): simulation.MemoryHost => {
    const plain = simulation.memoryHost({ ...oldFacts, isUp: !isChanged });
    const host = story.version.bootsAgain
      ? withWatchdog(plain, clock, (story.showsAfter + 5) * minute)
      : plain;
    hosts.set(name, host);
    host.onChange?.(() => {
      void forKubelet(host)
        .facts()
        .then((facts) => hosts.get(name) === host && onHost(name, facts));
    });
    host.onChange?.(() => {
      running.push(report(name));
    });
    if (isChanged) void host.reboot({ ...boot, clock, signal });
    return host;
  };
  const switchOff = (name: string): void => {
    hosts.delete(name);
    kubelets.leave(name);
  };
  const names = Array.from({ length: story.nodes }, (_, index) => `node-${index}`);
  const inventory = names.map((name): simulation.Server => ({
    node: { metadata: { name, labels: { [marks.pool]: poolName } } },
    boot: async (node) => kubelets.join(node, forKubelet(hosts.get(name) ?? newHost(name))),
    release: async () => switchOff(name),
  }));
  const update = () => ({ ...boot.facts, ...(boot.later && { later: boot.later }) });
  const running: Promise<unknown>[] = [
    kubelets,
    simulation.startAgents(
      {
        ...onHosts,
        hosts: (name) => hosts.get(name),
        update,
        rebootMilliseconds: story.rebootMinutes * minute,
      },
      signal,
    ),
    ...(hasMachines
      ? [
          simulation.startMachineProvider(
            { ...options, control: client, target: client, namespace, inventory },
            signal,
          ),
        ]
      : []),
    simulation.startScheduler({ ...options, features: { version: '1.36.2' } }, signal),
    simulation.startWorkloads(options, signal),
    simulation.startNodeLifecycle(options, signal),
  ].map(({ stopped }) => stopped);

  for (const name of ['old', 'new']) {
    cluster.store.put(resources.machineClasses, {
      metadata: { namespace, name },
      nodeTemplate: {},
    });
  }
  if (hasMachines) {
    await client.create(
      resources.machineDeployments,
      machineDeployment(story, planner === 'controller' ? 'Auto' : 'Manual'),
    );
  } else {
    for (const name of names) {
      kubelets.join({ metadata: { name, labels: plainLabels } }, forKubelet(newHost(name)));
    }
  }
  await client.create(resources.daemonSets, workload('device-plugin'));
  await client.create(resources.deployments, workload('web', story.replicas));

  const reportHosts = async (): Promise<void> => {
    for (const name of names) await report(name);
  };
  const ask = (name: string): void => {
    const wasUnasked = unasked.delete(name);
    if (wasUnasked) running.push(report(name));
  };
  const isReady = ({ status }: Node | Pod) =>
    status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True');
  return {
    time,
    cluster,
    client,
    names,
    signal,
    list,
    noise,
    reportHosts,
    isServing: () =>
      list<Pod>(resources.pods).filter(isReady).length === story.nodes + story.replicas &&
      (!story.isQuick ||
        names.every((name) =>
          cluster.store.get(resources.leases, { namespace: 'kube-node-lease', name }),
        )),
    change: async (policy) => {
      isChanged = true;
      if (!hasMachines) {
        await client.create(resources.inPlacePools, inPlacePool(policy));
        story.asksAt.forEach((at, index) =>
          clock.startTimer(at * minute, () => ask(names[index]!)),
        );
        return reportHosts();
      }
      const body = { spec: { template: { spec: { class: { name: 'new' } } } } };
      await client.patch(resources.machineDeployments, deployment, { type: 'merge', body });
    },
    lose: (name) => {
      switchOff(name);
      cluster.store.remove(resources.nodes, { name });
    },
    hasHost: (name) => hosts.has(name),
    images: () => list<Node>(resources.nodes).map(({ status }) => status?.nodeInfo?.osImage),
    waitFor: (promise) => {
      running.push(promise);
    },
    abort: () => stopping.abort(),
    stop: async () => {
      stopping.abort();
      await Promise.allSettled(running);
      await connection.close();
      await cluster.stop();
      await Promise.all(running);
    },
  };
}
