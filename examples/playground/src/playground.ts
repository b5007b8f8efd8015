import {
  createWorkloads,
  type Manifests,
  readManifests,
  sampleManifests,
  technicalID,
  wanted,
  withVersions,
} from '@gardener-inplace-tests/cluster';
import { until } from '@gardener-inplace-tests/cluster/until';
import { marks, type Node, type Pod, resources, type Shoot } from '@gardener-inplace/api';
import { runPoolController } from '@gardener-inplace/controller';
import {
  createEventRecorder,
  createKubeClient,
  createLogger,
  type KubeClient,
  type KubeObject,
} from '@gardener-inplace/kube-runtime';
import * as simulation from '@gardener-inplace/simulation';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { plainScene } from './plain.js';
import type { Scene } from './scene.js';

export interface Playground {
  /** A kubeconfig whose default namespace holds the machines. */
  readonly kubeconfig: string;
  readonly cluster: TestCluster;
  stop(): Promise<void>;
}

export interface PlaygroundOptions {
  /** kubectl finds none of Gardener's kinds, as in a Shoot's own cluster. */
  readonly nodesOnly: boolean;
  /** Stops the controller once the playground is ready, so that another one can take over. */
  readonly noController: boolean;
  /** A cluster without Gardener, whose hosts are in an InPlacePool. Default: false. */
  readonly inPlacePool?: boolean;
}

const log = createLogger({ level: 'error' });

/**
 * Starts the quickstart's Shoot in this process and changes its versions. Resolves when the
 * automatic pool is updated and the nodes of the manual pool wait to be selected.
 */
export async function startPlayground({
  nodesOnly,
  noController,
  inPlacePool,
}: PlaygroundOptions): Promise<Playground> {
  const cluster = await startTestCluster();
  const client = await createKubeClient({
    server: { url: cluster.url },
    userAgent: 'playground',
    fieldManager: 'playground',
  });
  const stopping = new AbortController();
  const handOver = new AbortController();
  const scene = inPlacePool ? plainScene(cluster, client, log) : await shootScene(cluster, client);
  const recorder = createEventRecorder({
    client,
    reportingController: 'inplace.gardener.cloud/playground',
  });
  const controller = scene
    .control(recorder, handOver.signal)
    .then(() => recorder.stop(handOver.signal));
  const running = Promise.all([controller, scene.surround(stopping.signal)]);
  const stop = async (): Promise<void> => {
    handOver.abort();
    stopping.abort();
    await running.catch(() => undefined);
    await client.close();
    await cluster.stop();
  };
  try {
    await Promise.race([running, scene.begin(stopping.signal)]);
  } catch (error) {
    await stop();
    throw error;
  }
  if (noController) {
    handOver.abort();
    await controller;
  }
  if (nodesOnly || inPlacePool) {
    hideGardener(cluster, inPlacePool ? resources.inPlacePools.group : undefined);
  }
  return {
    kubeconfig: cluster.kubeconfig().replace('namespace: default', `namespace: ${scene.namespace}`),
    cluster,
    stop,
  };
}

async function shootScene(cluster: TestCluster, client: KubeClient): Promise<Scene> {
  const manifests = await readManifests(sampleManifests);
  return {
    namespace: technicalID,
    control: (recorder, signal) =>
      runPoolController({ control: client, namespace: technicalID, log, recorder }, signal),
    surround: (signal) => startActors(client, manifests, signal),
    begin: (signal) => beginUpdate(cluster, client, manifests, signal),
  };
}

function startActors(
  client: KubeClient,
  { shoot, nodes }: Manifests,
  signal: AbortSignal,
): Promise<unknown> {
  const common = { client, control: client, target: client, log };
  const kubelets = simulation.startKubelets(common, signal);
  const hosts = new Map<string, simulation.MemoryHost>();
  const inventory = nodes.map((node): simulation.Server => {
    const name = node.metadata?.name ?? '';
    const host = hostFor(node, shoot);
    hosts.set(name, host);
    return {
      node,
      boot: async (booted) => kubelets.join(booted, host),
      release: async () => kubelets.leave(name),
    };
  });
  const features = {
    version: shoot.spec.kubernetes.version,
    featureGates: { NodeDeclaredFeatures: true },
  };
  const update = ({ metadata }: Node) =>
    metadata?.labels?.['playground/broken'] === 'true'
      ? { failure: 'the node has the label playground/broken' }
      : { osImage: `Garden Linux ${wanted.image}`, kubeletVersion: wanted.kubernetes };
  return Promise.all([
    kubelets.stopped,
    simulation.startAgents(
      { ...common, hosts: (name) => hosts.get(name), update, rebootMilliseconds: 300 },
      signal,
    ).stopped,
    simulation.startScheduler({ ...common, features }, signal).stopped,
    simulation.startWorkloads(common, signal).stopped,
    simulation.startMachineProvider({ ...common, namespace: technicalID, inventory }, signal)
      .stopped,
    simulation.startGardenlet(
      { ...common, technicalID, minReadySeconds: 0, operatingSystem: () => ({}) },
      signal,
    ).stopped,
  ]);
}

function hostFor(node: Node, { spec }: Shoot): simulation.MemoryHost {
  const pool = spec.provider.workers?.find(
    ({ name }) => name === node.metadata?.labels?.[marks.pool],
  );
  return simulation.memoryHost({
    osImage: `Garden Linux ${pool?.machine.image?.version}`,
    kubeletVersion: spec.kubernetes.version,
    featureGates: (pool?.kubernetes?.kubelet ?? spec.kubernetes.kubelet)?.featureGates ?? {},
  });
}

async function beginUpdate(
  { store }: TestCluster,
  client: KubeClient,
  manifests: Manifests,
  signal: AbortSignal,
): Promise<void> {
  const waitOptions = { seconds: 120, pauseMilliseconds: 100, signal };
  const shoots = () => store.list(resources.shoots) as unknown as readonly Shoot[];
  const nodes = () => store.list(resources.nodes) as readonly Node[];
  const pods = () => store.list(resources.pods) as readonly Pod[];
  const podsRun = () =>
    pods().length > 0 && pods().every(({ status }) => status?.phase === 'Running');

  await client.create<KubeObject>(resources.cloudProfiles, manifests.cloudProfile);
  await client.create(resources.shoots, manifests.shoot);
  await until(
    'the nodes',
    () => shoots()[0]?.status?.lastOperation?.state === 'Succeeded',
    waitOptions,
  );
  await createWorkloads(manifests, client);
  await until('the pods', podsRun, waitOptions);
  const { metadata: { name = '', namespace = '' } = {}, spec } = withVersions(
    manifests.shoot,
    wanted,
  );
  await client.patch(resources.shoots, { name, namespace }, { type: 'merge', body: { spec } });
  await until('the automatic pool', () => nodes().every(isSettled) && podsRun(), waitOptions);
}

function isSettled({ metadata, status }: Node): boolean {
  const isCandidate = metadata?.labels?.[marks.candidate] !== undefined;
  if (metadata?.labels?.[marks.pool] === 'gpu') return isCandidate;
  return !isCandidate && status?.nodeInfo?.kubeletVersion === `v${wanted.kubernetes}`;
}

function hideGardener({ faults }: TestCluster, except: string | undefined): void {
  const effect = {
    type: 'error',
    code: 404,
    reason: 'NotFound',
    message: 'the server could not find the requested resource',
  } as const;
  for (const { group, plural } of Object.values(resources)) {
    if (group !== except && /\.(gardener\.cloud|sapcloud\.io)$/.test(group)) {
      faults.add({ match: { resource: plural, userAgent: 'kubectl' }, effect });
    }
  }
}
