import { setTimeout } from 'node:timers/promises';
import {
  type InPlacePool,
  type InPlacePoolSpec,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import {
  createKubeClient,
  type KubeObject,
  type Occurrence,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { runInPlacePools, sendWrites } from '../src/index.js';
import { parseControllerConfig } from '../src/config.js';
import { readyPod } from './manual-pool.js';

const limitMilliseconds = 500_000;

let cluster: TestCluster;
let client: Awaited<ReturnType<typeof createKubeClient>>;
let stops: (() => Promise<void>)[];
let events: Occurrence[];
/** The nodes in the order in which their agents began, and those whose hosts need an update. */
let updates: string[];
let outdated: Set<string>;
let mostUnavailable: number;
let areAgentsSlow: boolean;

const nodes = (): readonly Node[] => cluster.store.list(resources.nodes) as readonly Node[];
const pools = (): readonly InPlacePool[] =>
  cluster.store.list(resources.inPlacePools) as unknown as readonly InPlacePool[];
const cordonedNodes = (): readonly string[] =>
  nodes().flatMap((node) => (node.spec?.unschedulable ? nameOf(node) : []));
const reasons = (type = 'Complete'): string =>
  pools()
    .map((pool) => findCondition(pool, type)?.reason)
    .join();

function putNodes(
  names: readonly string[],
  labels: Record<string, string>,
  kubeletVersion = 'v1.33.4',
): void {
  for (const name of names) {
    outdated.add(name);
    const status = {
      conditions: [{ type: 'Ready', status: 'True' }],
      nodeInfo: { kubeletVersion },
    };
    cluster.store.put(resources.nodes, { metadata: { name, uid: name, labels }, status });
  }
}

const createPool = (name: string, spec: Partial<InPlacePoolSpec> = {}) =>
  client.create<InPlacePool>(resources.inPlacePools, {
    metadata: { name },
    spec: {
      nodeSelector: { matchLabels: { pool: name } },
      upToDate: ['ask'],
      apply: ['update'],
      ...spec,
    },
  });

beforeEach(async () => {
  cluster = await startTestCluster();
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  stops = [];
  events = [];
  updates = [];
  outdated = new Set();
  mostUnavailable = 0;
  areAgentsSlow = false;
  cluster.onWrite(() => {
    mostUnavailable = Math.max(mostUnavailable, cordonedNodes().length);
  });
});

afterEach(async () => {
  await Promise.all(stops.map((stop) => stop()));
  await client.close();
  await cluster.stop();
});

function start(): () => Promise<void> {
  const stopping = new AbortController();
  const recorder = {
    record: (event: Occurrence) => {
      events.push(event);
    },
    flush: async () => undefined,
    stop: async () => undefined,
  };
  const running = runInPlacePools(
    { client, namespace: 'ops', log: silentLogger, recorder },
    stopping.signal,
  );
  const stop = (): Promise<void> => {
    stopping.abort();
    return running;
  };
  stops.push(stop);
  return stop;
}

async function actAsAgent(node: Node): Promise<void> {
  const name = nameOf(node);
  const { phase } = decodeNode(node);
  const { revision } = assignmentOf(node, pools());
  const state = outdated.has(name) ? 'outdated' : 'up-to-date';
  if (
    revision !== undefined &&
    (hostReportOf(node)?.revision !== revision || hostReportOf(node)?.state !== state)
  ) {
    const annotations = { [marks.hostReport]: JSON.stringify({ revision, state, at: new Date() }) };
    await client.patch(
      resources.nodes,
      { name },
      { type: 'merge', body: { metadata: { annotations } } },
    );
  } else if (!areAgentsSlow && (phase === 'Ready' || phase === 'Updating')) {
    const next = transitionNode(node, phase === 'Ready' ? 'attempt-started' : 'update-succeeded', {
      now: new Date(),
    });
    if (next.ok && (await sendWrites(next.patches, client)).applied && phase === 'Ready') {
      outdated.delete(updates[updates.push(name) - 1]!);
    }
  }
}

/** Plays the agents, and the kubelets that end evicted pods, until the condition holds. */
async function until(condition: () => boolean): Promise<void> {
  const end = performance.now() + limitMilliseconds;
  while (!condition()) {
    if (performance.now() > end) {
      throw new Error(
        `the condition never held: ${JSON.stringify(pools().map(({ status }) => status))}`,
      );
    }
    for (const { metadata } of cluster.store.list(resources.pods) as readonly KubeObject[]) {
      if (metadata?.deletionTimestamp !== undefined) {
        cluster.store.remove(resources.pods, { namespace: 'lab', name: metadata.name! });
      }
    }
    for (const node of nodes()) await actAsAgent(node);
    await setTimeout(20);
  }
}

it('drains and updates a pool across a restart, and asks for nothing of Gardener', async () => {
  const paths = new Set<string>();
  cluster.onRequest((request) => {
    paths.add(JSON.stringify(request));
  });
  putNodes(['a', 'b', 'c'], { pool: 'metal' });
  cluster.store.put(resources.pods, readyPod('web', 'b', 'web'));
  await createPool('metal');
  const stop = start();
  await until(() => updates.length === 1);
  await stop();
  start();
  await until(() => reasons() === 'UpToDate');
  expect([updates.toSorted(), mostUnavailable, cluster.store.list(resources.pods)]).toEqual([
    ['a', 'b', 'c'],
    1,
    [],
  ]);
  expect(pools()[0]?.status).toMatchObject({
    nodes: 3,
    updatedNodes: 3,
    updatingNodes: 0,
    failedNodes: 0,
  });
  expect([...paths].filter((path) => path.includes('sapcloud'))).toEqual([]);

  outdated.add('b');
  await until(() => updates.length === 4 && reasons() === 'UpToDate');
});

it('takes one control plane node at a time over two pools, even with two leaders', async () => {
  putNodes(['a', 'b'], { pool: 'east', [marks.controlPlane]: '' });
  putNodes(['c'], { pool: 'west', [marks.controlPlane]: '' });
  for (const name of ['east', 'west']) {
    await createPool(name, { policy: { maxUnavailable: '100%' } });
  }
  start();
  start();
  await until(() => reasons() === 'UpToDate,UpToDate');
  expect([updates.toSorted(), mostUnavailable]).toEqual([['a', 'b', 'c'], 1]);
});

it.each<[string, Partial<InPlacePoolSpec>, string]>([
  ['skips a minor', { kubernetesVersion: '1.35.0' }, 'VersionRefused'],
  ['is a downgrade', { kubernetesVersion: '1.33.1' }, 'VersionRefused'],
  [
    'names a Secret of another namespace',
    { policy: { hooks: [{ name: 'chat', secret: 'kube-system/token' }] } },
    'PoolInvalid',
  ],
])('drains no node for a pool that %s', async (_, spec, reason) => {
  putNodes(['a'], { pool: 'metal', [marks.controlPlane]: '' });
  await createPool('metal', spec);
  start();
  await until(() => reasons('Blocked') === reason);
  expect(mostUnavailable).toBe(0);
});

it('follows a label that moves a node into a pool, and gives the nodes of a deleted pool back', async () => {
  areAgentsSlow = true;
  putNodes(['a'], {});
  await createPool('metal');
  start();
  await until(() => reasons() === 'NothingToSelect');
  await client.patch(
    resources.nodes,
    { name: 'a' },
    { type: 'merge', body: { metadata: { labels: { pool: 'metal' } } } },
  );
  await until(() => decodeNode(nodes()[0]!).phase === 'Ready');
  await client.delete(resources.inPlacePools, { name: 'metal' });
  await until(() => Object.keys(nodes()[0]?.metadata?.annotations ?? {}).length === 0);
  expect([nodes()[0]?.metadata?.labels, nodes()[0]?.spec?.taints ?? [], cordonedNodes()]).toEqual([
    { pool: 'metal' },
    [],
    [],
  ]);
});

it.each(['policy: {}', 'targetKubeconfig: other', 'holdStrandedPods: {kubernetesVersion: 1.36.2}'])(
  'refuses %s beside inPlacePools',
  async (line) => {
    await expect(
      parseControllerConfig(`namespace: ops\ninPlacePools: true\n${line}`, 'config'),
    ).rejects.toThrow('has no effect with inPlacePools');
  },
);

it('reports each cause of a stop as an Event of its own, and none again after a restart', async () => {
  putNodes(['a'], { pool: 'metal', [marks.controlPlane]: '' });
  await createPool('metal', { kubernetesVersion: '1.35.0' });
  const stop = start();
  const actions = () =>
    events.flatMap(({ reason, action }) => (reason === 'RolloutStopped' ? action : []));
  await until(() => actions().length === 1);
  await stop();
  start();
  const change = (spec: object) =>
    client.patch(resources.inPlacePools, { name: 'metal' }, { type: 'merge', body: { spec } });
  await change({ interval: '1m' });
  await until(() => pools()[0]?.status?.observedGeneration === 2);
  await change({ policy: { owner: 'me' } });
  await until(() => actions().length >= 2);
  expect(actions()).toEqual(['StoppingForVersionRefused', 'StoppingForPoolInvalid']);
});
