import { setTimeout } from 'node:timers/promises';
import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  createKubeClient,
  type KubeClient,
  type Occurrence,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { type NodesPlan, planNodes } from '@gardener-inplace/rollout';
import { readNodesLease } from '@gardener-inplace/rollout/internal';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { type NodeRolloutOptions, runNodeRollout, sendWrites } from '../src/index.js';
import { readyPod } from './manual-pool.js';

const lease = { namespace: 'kube-system', name: 'metal' };
const limitMilliseconds = 250_000;

let cluster: TestCluster;
let client: Awaited<ReturnType<typeof createKubeClient>>;
let replicas: { readonly stop: () => Promise<unknown> }[];
/** `node@target` for each update that an agent began, and the pods that were on the node then. */
let updates: string[];
let mostUnavailable: number;
let lastPlan: NodesPlan | undefined;
/** Nodes whose agents do nothing. */
let idle: Set<string>;

const nodes = (): readonly Node[] => cluster.store.list(resources.nodes) as readonly Node[];
const pods = (): readonly Pod[] => cluster.store.list(resources.pods) as readonly Pod[];
const node = (name: string): Node => cluster.store.get(resources.nodes, { name }) as Node;
const phaseOf = (name: string): string => decodeNode(node(name)).phase;
const putNode = (name: string, labels: object = {}): unknown =>
  cluster.store.put(resources.nodes, {
    metadata: { name, uid: name, labels: { pool: 'metal', ...labels } },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
const putBudget = (disruptionsAllowed: number): unknown =>
  cluster.store.put(resources.podDisruptionBudgets, {
    metadata: { namespace: 'lab', name: 'web', generation: 1 },
    spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } } },
    status: {
      disruptionsAllowed,
      observedGeneration: 1,
      expectedPods: 3,
      desiredHealthy: 2,
      currentHealthy: 2 + disruptionsAllowed,
    },
  });

beforeEach(async () => {
  cluster = await startTestCluster();
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'rollout' });
  replicas = [];
  updates = [];
  mostUnavailable = 0;
  idle = new Set();
  for (const name of ['a', 'b', 'c']) putNode(name);
  cluster.onWrite(() => {
    mostUnavailable = Math.max(
      mostUnavailable,
      nodes().filter(({ spec }) => spec?.unschedulable).length,
    );
  });
});

afterEach(async () => {
  await Promise.all(replicas.map(({ stop }) => stop()));
  await client.close();
  await cluster.stop();
});

function start(more: Partial<NodeRolloutOptions> = {}, through: KubeClient = client) {
  const stopping = new AbortController();
  const observed = {
    events: [] as Occurrence[],
    warnings: [] as string[],
    plan: undefined as NodesPlan | undefined,
    end: undefined as unknown,
  };
  const options: NodeRolloutOptions = {
    client: through,
    labels: { pool: 'metal' },
    lease,
    target: 'v2',
    isFinal: ({ isComplete }) => isComplete,
    recorder: {
      record: (event) => {
        observed.events.push(event);
      },
      flush: async () => undefined,
      stop: async () => undefined,
    },
    onApplied: (plan) => {
      lastPlan = plan;
      observed.plan = plan;
    },
    onWarning: (text) => {
      observed.warnings.push(text);
    },
    ...more,
  };
  const running = runNodeRollout(options, stopping.signal).then(
    (plan) => {
      observed.end = plan?.isComplete;
    },
    (error: unknown) => {
      observed.end = error;
    },
  );
  const replica = Object.assign(observed, {
    stop: () => {
      stopping.abort();
      return running;
    },
  });
  replicas.push(replica);
  return replica;
}

/** Plays the agents, and the kubelets that end evicted pods, until the condition holds. */
async function until(condition: () => boolean): Promise<void> {
  const end = performance.now() + limitMilliseconds;
  while (!condition()) {
    if (performance.now() > end) {
      throw new Error(
        `the condition never held after ${updates.join()}: ${lastPlan?.nodes.map(({ detail }) => detail).join('; ')}`,
      );
    }
    for (const { metadata } of pods()) {
      if (metadata?.deletionTimestamp !== undefined) {
        cluster.store.remove(resources.pods, { namespace: 'lab', name: metadata.name! });
      }
    }
    for (const member of nodes().filter((found) => !idle.has(nameOf(found)))) {
      await actAsAgent(member);
    }
    await setTimeout(20);
  }
}

async function actAsAgent(member: Node): Promise<void> {
  const { phase, marks: shown } = decodeNode(member);
  if (phase !== 'Ready' && phase !== 'Updating') return;
  const left = pods().filter(({ spec }) => spec?.nodeName === nameOf(member));
  const next = transitionNode(member, phase === 'Ready' ? 'attempt-started' : 'update-succeeded', {
    now: new Date(),
  });
  const isApplied = next.ok && (await sendWrites(next.patches, client)).applied;
  if (isApplied && phase === 'Ready') {
    updates.push([`${nameOf(member)}@${shown.claim?.target}`, ...left.map(nameOf)].join(' '));
  }
}

it('leaves a control plane node alone until the etcd of one outside the pool is ready', async () => {
  putNode('a', { [marks.controlPlane]: '' });
  putNode('other', { pool: 'other', [marks.controlPlane]: '' });
  const putEtcd = (status: string): unknown =>
    cluster.store.put(resources.pods, {
      metadata: {
        namespace: 'kube-system',
        name: 'etcd-other',
        annotations: { 'kubernetes.io/config.mirror': 'hash' },
      },
      spec: { nodeName: 'other', containers: [{ name: 'etcd' }] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status }] },
    });
  putEtcd('False');
  const replica = start({ policy: { maxUnavailable: 3 } });
  await until(() => replica.plan?.blocker?.code === 'CONTROL_PLANE' && updates.length === 2);
  expect(phaseOf('a')).toBe('Candidate');
  putEtcd('True');
  await until(() => replica.end === true);
});

it('two replicas roll a pool within its budget, each node once, across a restart', async () => {
  for (const name of ['a', 'b', 'c']) {
    cluster.store.put(resources.pods, readyPod(`web-${name}`, name, 'web'));
  }
  putBudget(1);
  const policy = { maxUnavailable: 2 };
  const first = [start({ policy }), start({ policy })];
  // The evicted pod is not replaced yet, so the budget keeps the second slot empty.
  await until(() => updates.length === 1 && phaseOf('a') === 'Idle');
  await Promise.all(first.map(({ stop }) => stop()));
  expect(pods().map(nameOf)).toEqual(['web-b', 'web-c']);

  const second = [start({ policy }), start({ policy })];
  for (const name of ['b', 'c']) {
    cluster.store.put(resources.pods, readyPod(`new-${name}`, 'a', 'web'));
    putBudget(1);
    await until(() => updates.includes(`${name}@v2`) && phaseOf(name) === 'Idle');
  }
  await until(() => second.every(({ end }) => end !== undefined));
  expect([second.map(({ end }) => end), updates, mostUnavailable]).toEqual([
    [true, true],
    ['a@v2', 'b@v2', 'c@v2'],
    1,
  ]);
});

it.each([
  ['one node at a time', {}],
  ['with a soak after the last node', { canary: 3, maxUnavailable: 3, soak: '1s' }],
])('records each end once although it is restarted after every plan: %s', async (_, policy) => {
  const events: string[] = [];
  const end = performance.now() + 2 * limitMilliseconds;
  for (let finished = 0; finished < 3 && performance.now() < end;) {
    let isApplied = false;
    const onApplied = ({ isComplete }: NodesPlan): void => {
      isApplied = true;
      finished += Number(isComplete);
      void rollout.stop();
    };
    const rollout = start({ policy, onApplied });
    await until(() => isApplied);
    await rollout.stop();
    events.push(
      ...rollout.events.map(({ reason, regarding }) => `${reason} ${nameOf(regarding as Node)}`),
    );
  }
  expect(events.filter((line) => /Released|Rollout/.test(line)).sort()).toEqual([
    ...['a', 'b', 'c'].map((name) => `NodeReleased ${name}`),
    'RolloutCompleted metal',
    'RolloutStarted metal',
  ]);
});

it('continues the soak in a Lease of format 1', async () => {
  const progress = {
    running: [],
    lastWave: ['a'],
    durations: [],
    canaries: ['a'],
    soakingSince: new Date().toISOString(),
    workloads: [],
  };
  const annotations = {
    'inplace.gardener.cloud/nodes-record': JSON.stringify({
      version: 1,
      templateHash: 'v2',
      selected: {},
      progress,
    }),
    'inplace.gardener.cloud/nodes-target': 'v2',
    'inplace.gardener.cloud/nodes-updating': 'a',
  };
  cluster.store.put(resources.leases, { metadata: { ...lease, annotations } });
  const rollout = start({
    policy: { canary: 1, soak: '1h' },
    isUpdated: (member) => nameOf(member) === 'a',
  });
  await until(() => rollout.plan !== undefined);
  expect(rollout.plan?.blocker).toMatchObject({
    code: 'SOAKING',
    cause: expect.stringContaining('the soak of a'),
  });
  expect(rollout.events).toEqual([]);
});

it('follows a new target, and leaves out the nodes that a gate, isUpdated or setAside names', async () => {
  let target = 'v2';
  putNode('d', { runs: 'v2' });
  idle.add('d');
  const rollout = start({
    target: () => target,
    policy: { maxUnavailable: 4 },
    gates: [
      (member) =>
        nameOf(member) === 'b' ? { code: 'BACKUP', cause: 'a backup is running' } : undefined,
    ],
    isUpdated: (member, wanted) =>
      member.metadata?.labels?.['runs'] === wanted ||
      updates.includes(`${nameOf(member)}@${wanted}`),
    setAside: () => ({ c: { as: 'repair' } }),
  });
  await until(
    () => rollout.plan?.nodes[0]?.isUpdated === true && rollout.plan.blocker?.code === 'BACKUP',
  );
  expect(phaseOf('d')).toBe('Idle');
  target = 'v3';
  await until(() => updates.length === 2 && phaseOf('d') === 'Ready');
  expect(updates).toEqual(['a@v2', 'a@v3']);
});

it.each<[string, () => unknown]>([
  [
    'NODE_WORSE',
    () =>
      cluster.store.put(resources.nodes, {
        ...node('a'),
        status: { conditions: [{ type: 'Ready', status: 'False' }] },
      }),
  ],
  ['NODE_LOST', () => cluster.store.remove(resources.nodes, { name: 'a' })],
])('reports %s as a failure once its time is up, and not before', async (code, causeFault) => {
  let ahead = 0;
  const rollout = start({
    policy: { canary: 1, soak: '1h' },
    clock: { ...systemClock, now: () => Date.now() + ahead },
  });
  const blocker = () => rollout.plan?.nodes.find(({ waitsFor }) => waitsFor === code)?.blocker;
  const warnings = () =>
    rollout.events.filter(({ type }) => type === 'Warning').map(({ reason }) => reason);
  await until(() => rollout.plan?.nodes[0]?.isUpdated === true);
  causeFault();
  await until(() => blocker()?.until !== undefined);
  expect(warnings()).toEqual([]);
  ahead = 24 * 3_600_000;
  putNode('e');
  await until(() => blocker() !== undefined && blocker()?.until === undefined);
  expect(warnings()).toEqual(['UpdateFailed', 'RolloutStopped']);
});

it('describes the pool in its Lease, with the answers of its own functions and without the definitions of checks', async () => {
  let isBackupRunning = true;
  const checks = [
    {
      name: 'ceph',
      url: 'https://ceph.example.com/?token=hidden',
      secret: 'ops/hidden',
      when: 'before' as const,
    },
  ];
  start({
    policy: { maxUnavailable: 2, checks },
    gates: [() => (isBackupRunning ? { code: 'BACKUP', cause: 'a backup is running' } : undefined)],
    isUpdated: (member) => nameOf(member) === 'c',
    setAside: () => ({ b: { as: 'repair' } }),
  });
  const stored = () => cluster.store.get(resources.leases, lease) ?? {};
  const reasons = (): string => {
    const read = readNodesLease(stored(), nodes());
    if (!read.ok) return read.error.code;
    const { labels: _, policy, options, doubt, ...snapshot } = read.value;
    const plan = planNodes({ ...snapshot, pods: [], budgets: [] }, policy, new Date(), options);
    return doubt ?? plan.nodes.map(({ waitsFor }) => waitsFor).join();
  };
  await until(() => reasons() === 'BACKUP,SET_ASIDE,DONE');
  expect(JSON.stringify(stored())).not.toContain('hidden');
  expect(stored()).toMatchObject({
    metadata: { labels: { 'inplace.gardener.cloud/nodes-pool': 'true' } },
  });
  isBackupRunning = false;
  checks.length = 0;
  putNode('d');
  await until(() => !reasons().includes('BACKUP') && reasons().split(',').length === 4);
});

it('writes to no node while the record cannot be stored', async () => {
  const clear = cluster.faults.add({
    match: { resource: 'leases', verb: 'create' },
    effect: { type: 'error', code: 500 },
  });
  const before = nodes();
  let tries = 0;
  cluster.onRequest(({ verb, resource }) => {
    if (verb === 'create' && resource === 'leases') tries += 1;
  });
  const rollout = start();
  await until(() => tries > 2);
  expect([nodes(), rollout.warnings.length]).toEqual([before, 1]);
  clear();
  await until(() => updates.length > 0);
});

it('warns of a node that refuses a write, and stays ready', async () => {
  cluster.faults.add({
    match: { verb: 'patch', name: 'a' },
    effect: { type: 'error', code: 400, message: 'webhook says no' },
  });
  let readiness = (): unknown => 'not started';
  const rollout = start({
    onWatching: ({ ready }) => {
      readiness = ready;
    },
  });
  await until(() => rollout.plan !== undefined);
  expect([rollout.warnings[0], readiness()]).toEqual([
    'node/a: webhook says no; retrying',
    undefined,
  ]);
});

it('gives back a node that leaves the pool, also before the cache shows that', async () => {
  idle.add('a');
  let hasLeft = false;
  let isPlanned = false;
  const isWatchBehind = (): boolean => hasLeft && !isPlanned;
  async function* watch(...given: Parameters<KubeClient['watch']>) {
    for await (const event of client.watch(...given)) {
      while (isWatchBehind()) await setTimeout(10);
      yield event as never;
    }
  }
  const list: KubeClient['list'] = (resource, options) => {
    if (!hasLeft && resource.plural === 'nodes' && phaseOf('a') === 'Ready') {
      hasLeft = true;
      cluster.store.put(resources.nodes, {
        ...node('a'),
        metadata: {
          ...node('a').metadata,
          labels: { ...node('a').metadata?.labels, pool: 'other' },
        },
      });
    }
    return client.list(resource, options);
  };
  const codes = new Set<string>();
  const onApplied = (plan: NodesPlan): void => {
    isPlanned = hasLeft;
    for (const { waitsFor } of plan.nodes) codes.add(waitsFor);
  };
  const rollout = start({ policy: { maxUnavailable: 3 }, onApplied }, { ...client, list, watch });
  await until(() => rollout.end !== undefined);
  expect([rollout.end, phaseOf('a'), codes.has('NODE_LOST')]).toEqual([true, 'Idle', false]);
});

it("does not touch a node of Gardener's, and says why it is not complete", async () => {
  putNode('c', { [marks.pool]: 'gpu' });
  const before = node('c');
  const rollout = start({ policy: { maxUnavailable: 2 } });
  await until(() => rollout.plan?.blocker?.code === 'MANAGED_ELSEWHERE');
  expect([node('c'), rollout.end, rollout.warnings.at(-1)]).toEqual([
    before,
    undefined,
    expect.stringContaining('Gardener updates c'),
  ]);
});

it('does not retry a Lease that cannot be addressed', async () => {
  const rollout = start({ lease: { ...lease, namespace: '' } });
  await until(() => rollout.end !== undefined || rollout.warnings.length > 0);
  expect(rollout.end).toMatchObject({ reason: 'ClientRequest' });
});

it.each<[string, Partial<NodeRolloutOptions>]>([
  ['no labels', { labels: {} }],
  ['a label without a value', { labels: { pool: undefined } as never }],
  ['a selector in place of labels', { labels: 'metal' as never }],
  ['a selector in place of a value', { labels: { pool: 'metal,zone' } }],
  ["the label of Gardener's pools", { labels: { [marks.pool]: 'gpu' } }],
  ['a Lease without a namespace', { lease: { name: 'metal' } as never }],
  ['an invalid target', { target: () => 'two words' }],
])('refuses %s', async (_, options) => {
  const rollout = start(options);
  await until(() => rollout.end !== undefined);
  expect(rollout.end).toBeInstanceOf(TypeError);
});
