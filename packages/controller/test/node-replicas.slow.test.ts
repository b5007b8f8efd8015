// Replicas of `runNodeRollout` with updates that take a quarter of an hour, amid outages, crashes
// and wrong clocks. Time is virtual.
import { marks, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  type Check,
  type Clock,
  createKubeClient,
  createMetrics,
  type KubeClient,
  type Occurrence,
} from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import type { NodesPlan } from '@gardener-inplace/rollout';
import { createVirtualTime } from '@gardener-inplace/simulation';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type NodeRolloutOptions, runNodeRollout } from '../src/index.js';

const minute = 60_000;

interface Flash {
  readonly replica: string;
  readonly target: string;
  readonly begun: number;
  end?: 'finished' | 'aborted';
}

interface Replica extends Partial<NodeRolloutOptions> {
  readonly minutesAhead?: number;
  readonly flashMinutes?: number;
  readonly ignoresSignal?: boolean;
  readonly onFlash?: () => void;
  /** The answer to the patch that begins an attempt comes only when this aborts. */
  readonly holdsAttemptUntil?: AbortSignal;
}

let time: ReturnType<typeof createVirtualTime>;
let cluster: TestCluster;
let flashes: Flash[];
let stops: (() => Promise<unknown>)[];
let phases: Set<string>;

const node = (): Node => cluster.store.get(resources.nodes, { name: 'a' }) as Node;
const phase = (): string => decodeNode(node()).phase;
const summary = (): string[] =>
  flashes.map(({ replica, target, end }) => `${replica} ${target} ${end}`);
const minutesBetweenFlashes = (): number =>
  Math.floor((flashes[1]!.begun - flashes[0]!.begun) / minute);
const cutOff = (userAgent?: string) =>
  cluster.faults.add({
    match: { ...(userAgent && { userAgent }) },
    effect: { type: 'error', code: 503 },
  });
const refuseWrites = (userAgent: string) =>
  cluster.faults.add({ match: { userAgent, verb: 'patch' }, effect: { type: 'error', code: 503 } });

beforeEach(async () => {
  time = createVirtualTime({ now: Date.parse('2026-12-01T08:00:00Z') });
  cluster = await startTestCluster({ now: () => new Date(time.clock.now()) });
  flashes = [];
  stops = [];
  phases = new Set();
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  cluster.store.put(resources.nodes, {
    metadata: { name: 'a', labels: { pool: 'metal' } },
    status,
  });
  cluster.onWrite(() => {
    phases.add(phase());
  });
});

afterEach(async () => {
  let isStopped = false;
  const stopping = Promise.all(stops.map((stop) => stop())).finally(() => {
    isStopped = true;
  });
  await until(() => isStopped);
  await stopping;
  await cluster.stop();
});

/** Lets time pass until the condition holds, for at most so many minutes. */
async function until(condition: () => unknown, minutes = 90): Promise<void> {
  let isOver = false;
  const timer = time.clock.startTimer(minutes * minute, () => {
    isOver = true;
  });
  await time.runUntil(() => isOver || Boolean(condition()));
  timer.cancel();
}

const pass = (minutes: number): Promise<void> => until(() => false, minutes);

function withLateAttempt(client: KubeClient, answered: AbortSignal | undefined): KubeClient {
  if (answered === undefined) return client;
  const patch: KubeClient['patch'] = async (resource, ...rest) => {
    const stored = await client.patch(resource, ...rest);
    if (resource === resources.nodes && phase() === 'Updating') {
      await sleep(time.clock, 60 * minute, answered);
    }
    return stored as never;
  };
  return { ...client, patch };
}

async function start(name: string, replica: Replica = {}) {
  const {
    minutesAhead = 0,
    flashMinutes = 15,
    ignoresSignal = false,
    onFlash,
    holdsAttemptUntil,
    ...more
  } = replica;
  const connection = await createKubeClient({ server: { url: cluster.url }, userAgent: name });
  const clock: Clock = { ...time.clock, now: () => time.clock.now() + minutesAhead * minute };
  const stopping = new AbortController();
  const observed = {
    plan: undefined as NodesPlan | undefined,
    warnings: [] as string[],
    events: [] as Occurrence[],
    error: undefined as unknown,
  };

  async function update(node: Node, target: string, signal: AbortSignal): Promise<void> {
    if (nameOf(node) !== 'a') return;
    const flash: Flash = { replica: name, target, begun: time.clock.now() };
    flashes.push(flash);
    onFlash?.();
    await sleep(clock, flashMinutes * minute, ignoresSignal ? stopping.signal : signal);
    flash.end = signal.aborted && !ignoresSignal ? 'aborted' : 'finished';
    if (flash.end === 'aborted') throw signal.reason;
  }

  const options: NodeRolloutOptions = {
    client: withLateAttempt(time.observe(connection), holdsAttemptUntil),
    clock,
    labels: { pool: 'metal' },
    lease: { namespace: 'kube-system', name: 'metal' },
    target: 'v2',
    update,
    recorder: {
      record: (event) => {
        observed.events.push(event);
      },
      flush: async () => undefined,
      stop: async () => undefined,
    },
    onApplied: (plan) => {
      observed.plan = plan;
    },
    onWarning: (text) => {
      observed.warnings.push(text);
    },
    ...more,
  };
  const running = runNodeRollout(options, stopping.signal).catch((error: unknown) => {
    observed.error = error;
  });
  let stopped: Promise<unknown> | undefined;
  const stop = () => {
    stopping.abort();
    stopped ??= running.then(() => connection.close());
    return stopped;
  };
  stops.push(stop);
  /** Nothing that it does afterwards reaches the server. */
  const kill = (): void => {
    cutOff(name);
    void stop();
  };
  return Object.assign(observed, { stop, kill });
}

const flashing = (): Promise<void> => until(() => flashes.length > 0);

describe('an outage of the API server', () => {
  it.each([13, 45])(
    'of %i minutes neither aborts nor repeats an update, and the rollout ends',
    async (minutes) => {
      const replica = await start('one');
      await flashing();
      const end = cutOff();
      await pass(minutes);
      end();
      await until(() => replica.plan?.isComplete ?? replica.error);
      expect([summary(), replica.plan?.isComplete, replica.error]).toEqual([
        ['one v2 finished'],
        true,
        undefined,
      ]);
      expect(phases).not.toContain('Failed');
    },
  );

  it('still ends a rollout in which no update is running', async () => {
    const replica = await start('one', { flashMinutes: 0 });
    await until(() => replica.plan?.isComplete);
    cutOff();
    await until(() => replica.error, 15);
    expect(replica.error).toMatchObject({ code: 503 });
  });

  it.each([
    ['every request', cutOff],
    ['only writes', refuseWrites],
  ])(
    'that refuses %s does not count as silence for the replica that reconnects first',
    async (_, refuse) => {
      const policy = { updateTimeout: '4m' };
      await start('one', { policy, flashMinutes: 3 });
      await flashing();
      const other = await start('two', { policy });
      await pass(1);
      const endForOne = refuse('one');
      const endForTwo = refuse('two');
      await pass(8);
      endForTwo();
      await pass(1);
      endForOne();
      await until(() => other.plan?.isComplete);
      expect([summary(), other.plan?.isComplete]).toEqual([['one v2 finished'], true]);
    },
  );

  it('that hides the answer to the first patch of an attempt costs no wait', async () => {
    cluster.onWrite(() => {
      if (phase() !== 'Ready') return;
      cluster.faults.add({
        match: { verb: 'patch', resource: 'nodes' },
        times: 1,
        effect: { type: 'error', code: 500, afterWrite: true },
      });
    });
    const replica = await start('one', { flashMinutes: 0 });
    await until(() => replica.plan?.isComplete, 5);
    expect([summary(), replica.plan?.isComplete]).toEqual([['one v2 finished'], true]);
  });
});

describe('another replica', () => {
  it.each([25, -25])(
    'whose clock is %i minutes ahead neither fails, aborts nor repeats an update',
    async (minutesAhead) => {
      const first = await start('one');
      await flashing();
      await start('two', { minutesAhead });
      await until(() => first.plan?.isComplete);
      expect([summary(), first.plan?.isComplete]).toEqual([['one v2 finished'], true]);
      expect(phases).not.toContain('Failed');
    },
  );

  it('waits for one that is cut off for less than the timeout', async () => {
    await start('one');
    await flashing();
    const other = await start('two');
    const end = cutOff('one');
    await pass(19);
    end();
    await until(() => other.plan?.isComplete);
    expect([summary(), other.plan?.isComplete]).toEqual([['one v2 finished'], true]);
  });

  it.each([
    ['the same timeout', '20m'],
    ['a shorter timeout', '5m'],
  ])(
    'with %s repeats the update of a killed one after the timeout of that one, and says so',
    async (_, updateTimeout) => {
      const first = await start('one');
      await flashing();
      await pass(0.1);
      first.kill();
      const other = await start('two', { flashMinutes: 1, policy: { updateTimeout } });
      await until(() => other.plan?.isComplete);
      expect([summary(), minutesBetweenFlashes(), other.plan?.isComplete]).toEqual([
        ['one v2 aborted', 'two v2 finished'],
        20,
        true,
      ]);
      expect(other.warnings).toEqual([
        'node/a: the process that updates it is silent; the update is repeated after 20m0s of silence',
      ]);
    },
  );

  it('that gets a 404 from a proxy goes on waiting for a node that has registered again', async () => {
    await start('one');
    await flashing();
    await start('two');
    const { metadata, status } = node();
    cluster.store.remove(resources.nodes, { name: 'a' });
    cluster.store.put(resources.nodes, {
      metadata: { name: 'a', labels: { pool: metadata!.labels!['pool']! } },
      status,
    });
    await until(() => phase() === 'Ready');
    await pass(1);
    const match = { userAgent: 'two', resource: 'leases', name: 'metal-updates' };
    cluster.faults.add({ match, times: 1, effect: { type: 'error', code: 404 } });
    await pass(5);
    expect(summary()).toEqual(['one v2 undefined']);
  });

  it('keeps the node that it took over while the answer to the first was on its way', async () => {
    const answer = new AbortController();
    const first = await start('one', {
      policy: { updateTimeout: '2m' },
      flashMinutes: 1,
      holdsAttemptUntil: answer.signal,
    });
    await until(() => phase() === 'Updating');
    await start('two', { policy: { updateTimeout: '2m' }, flashMinutes: 1 });
    await flashing();
    answer.abort();
    await until(() => first.plan?.isComplete);
    expect([summary(), first.plan?.isComplete]).toEqual([['two v2 finished'], true]);
  });

  it('repeats the update of one that has stopped at once', async () => {
    const first = await start('one');
    await flashing();
    void first.stop();
    const other = await start('two', { flashMinutes: 1 });
    await until(() => other.plan?.isComplete);
    expect([summary(), minutesBetweenFlashes()]).toEqual([
      ['one v2 aborted', 'two v2 finished'],
      0,
    ]);
  });

  it('keeps the node that it has taken over when the first comes back with a result', async () => {
    await start('one');
    await flashing();
    const other = await start('two');
    const end = cutOff('one');
    await until(() => flashes.length === 2);
    end();
    await pass(5);
    expect(phase()).toBe('Updating');
    await until(() => other.plan?.isComplete);
    expect(other.plan?.isComplete).toBe(true);
  });
});

it.each(['Updating', 'Ready'])(
  'a pod that lands on a node that a stopped controller left %s is evicted before the call',
  async (left) => {
    const first = await start('one', left === 'Ready' ? { update: undefined } : {});
    await until(() => (left === 'Ready' ? phase() === left : flashes.length > 0));
    void first.stop();
    await pass(1);
    const pod = { name: 'db-0', namespace: 'default' };
    const ownerReferences = [
      { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: 'db', controller: true },
    ];
    cluster.store.put(resources.pods, {
      metadata: { ...pod, ownerReferences },
      spec: { nodeName: 'a' },
      status: { phase: 'Running' },
    });
    flashes = [];
    const next = await start('two', { flashMinutes: 0 });
    await pass(0.3);
    expect([
      summary(),
      cluster.store.get(resources.pods, pod)?.metadata?.deletionTimestamp,
    ]).toEqual([[], expect.any(String)]);
    cluster.store.remove(resources.pods, pod);
    await until(() => next.plan?.isComplete, 10);
    expect([summary(), phase()]).toEqual([['two v2 finished'], 'Idle']);
  },
);

it('a node that was left ready for a replaced target never gets that target', async () => {
  const first = await start('one', { update: undefined });
  await until(() => phase() === 'Ready');
  void first.stop();
  await pass(1);
  const next = await start('two', { target: 'v3', flashMinutes: 0 });
  await until(() => next.plan?.isComplete, 5);
  expect(summary()).toEqual(['two v3 finished']);
});

it('a node whose pods cannot be listed before the call fails after the timeout', async () => {
  cluster.onWrite(() => {
    if (phase() === 'Ready') {
      cluster.faults.add({
        match: { verb: 'list', resource: 'pods' },
        effect: { type: 'error', code: 403 },
      });
    }
  });
  await start('one', { policy: { updateTimeout: '2m' } });
  await pass(3);
  expect([summary(), phase()]).toEqual([[], 'Failed']);
});

it('a success label does not return a node to service while its update runs', async () => {
  const replica = await start('one', { flashMinutes: 3 });
  await flashing();
  const { metadata } = node();
  cluster.store.put(resources.nodes, {
    ...node(),
    metadata: { ...metadata, labels: { ...metadata?.labels, [marks.updateResult]: 'successful' } },
  });
  await pass(2);
  expect(node().spec?.unschedulable).toBe(true);
  await until(() => replica.plan?.isComplete, 5);
  expect([summary(), phase()]).toEqual([['one v2 finished'], 'Idle']);
});

async function dieInUpdate(deaths: number, policy: Replica['policy']): Promise<void> {
  for (let death = 1; death <= deaths; death += 1) {
    const replica = await start(`dies-${death}`, {
      policy,
      flashMinutes: 1,
      onFlash: () => replica.kill(),
    });
    await until(() => flashes.length === death);
  }
}

it.each([
  [2, 'Idle', undefined],
  [3, 'Failed', 'its process died 3 times during the update'],
])(
  'after %i processes have died in the same update, the node ends %s',
  async (deaths, expected, failureMessage) => {
    const policy = { updateTimeout: '2m' };
    await dieInUpdate(deaths, policy);
    const last = await start('last', { policy, flashMinutes: 1 });
    await until(() => last.plan?.isComplete || last.plan?.poolStatus.needsPerson);
    expect([flashes.length, phase(), decodeNode(node()).marks.failureMessage]).toEqual([
      3,
      expected,
      failureMessage,
    ]);
  },
);

it('a clean stop between two deaths keeps their count', async () => {
  const policy = { updateTimeout: '2m' };
  await dieInUpdate(2, policy);
  const stopped = await start('stops', { policy, flashMinutes: 1 });
  await until(() => flashes.length === 3);
  void stopped.stop();
  const third = await start('dies-3', { policy, flashMinutes: 1, onFlash: () => third.kill() });
  await until(() => flashes.length === 4);

  const last = await start('last', { policy, flashMinutes: 1 });
  await until(() => last.plan?.isComplete || last.plan?.poolStatus.needsPerson);
  expect([flashes.length, phase()]).toEqual([4, 'Failed']);
});

it('a replica reports when it will repeat the update of a silent one, until it has', async () => {
  const reports = (): { readonly deadAt: number }[] => {
    const lease = cluster.store.get(resources.leases, {
      namespace: 'kube-system',
      name: 'metal-updates',
    });
    return Object.entries(lease?.metadata?.annotations ?? {})
      .filter(([key]) => key.startsWith('inplace.gardener.cloud/silent-'))
      .map(([, value]) => JSON.parse(value));
  };
  const first = await start('one');
  await flashing();
  await start('two');
  await pass(1);
  expect(reports()).toEqual([]);

  first.kill();
  await pass(1);
  const [report] = reports();
  await until(() => flashes.length === 2);
  expect([Math.round((flashes[1]!.begun - report!.deadAt) / minute), reports()]).toEqual([0, []]);
});

it('a node that failed after three deaths is retried without a wait', async () => {
  const policy = { updateTimeout: '10m' };
  await dieInUpdate(3, policy);
  const last = await start('last', { policy, flashMinutes: 1 });
  await until(() => last.plan?.poolStatus.needsPerson);
  const retry = transitionNode(node(), 'retry-requested', { now: new Date(time.clock.now()) });
  if (retry.ok) cluster.store.put(resources.nodes, retry.node);
  await until(() => last.plan?.isComplete, 5);
  expect([summary().at(-1), phase()]).toEqual(['last v2 finished', 'Idle']);
});

it('a node that is uncordoned just after its attempt was recorded is updated without a wait', async () => {
  const answer = new AbortController();
  const replica = await start('one', { flashMinutes: 0, holdsAttemptUntil: answer.signal });
  await until(() => phase() === 'Updating');
  const end = cluster.faults.add({
    match: { verb: 'patch', resource: 'nodes' },
    effect: { type: 'error', code: 503 },
  });
  cluster.store.put(resources.nodes, { ...node(), spec: {} });
  answer.abort();
  await pass(0.1);
  end();
  await until(() => replica.plan?.isComplete, 5);
  expect([summary(), phase()]).toEqual([['one v2 finished'], 'Idle']);
});

it.each([
  [1, 'Idle', ['one v2 finished']],
  [3, 'Failed', []],
])(
  'if the Lease for updates is refused for %i minutes, with a timeout of two, the node ends %s',
  async (minutes, expected, calls) => {
    const end = cluster.faults.add({
      match: { resource: 'leases', name: 'metal-updates' },
      effect: { type: 'error', code: 403 },
    });
    await start('one', { policy: { updateTimeout: '2m' }, flashMinutes: 0 });
    await pass(minutes);
    end();
    await pass(1);
    expect([phase(), summary()]).toEqual([expected, calls]);
  },
);

it('an update that outlasts its timeout fails the node while it runs, and its late success counts', async () => {
  const replica = await start('one', {
    flashMinutes: 8,
    ignoresSignal: true,
    policy: { updateTimeout: '5m' },
  });
  await flashing();
  await pass(4.5);
  expect(phase()).toBe('Updating');
  await pass(1);
  expect(decodeNode(node())).toMatchObject({
    phase: 'Failed',
    marks: { failureMessage: 'The update did not finish in time' },
  });
  expect(replica.events.map(({ reason }) => reason)).toContain('UpdateFailed');
  await until(() => replica.plan?.isComplete);
  expect([summary(), replica.plan?.isComplete]).toEqual([['one v2 finished'], true]);
});

it('a new target fails too while the call for the last one hangs, and a warning says why', async () => {
  let target = 'v2';
  const replica = await start('one', {
    target: () => target,
    flashMinutes: 60,
    ignoresSignal: true,
    policy: { updateTimeout: '5m' },
  });
  await until(() => phase() === 'Failed');
  target = 'v3';
  await until(() => phase() === 'Ready');
  await until(() => phase() === 'Failed', 6);
  expect([phase(), summary()]).toEqual(['Failed', ['one v2 undefined']]);
  expect(replica.warnings).toContain(
    'node/a: the update to v2 ignores its signal, and no other begins until it ends',
  );
});

it('an error of the rollout is thrown once the running update has ended and is recorded', async () => {
  let isBroken = false;
  let live: Check | undefined;
  const replica = await start('one', {
    target: () => {
      if (isBroken) throw new Error('the file is missing');
      return 'v2';
    },
    onWatching: (checks) => {
      live = checks.live;
    },
  });
  await flashing();
  isBroken = true;
  await pass(14);
  expect(live!()).toBeUndefined();
  await until(() => replica.error);
  expect([summary(), phase(), String(replica.error)]).toEqual([
    ['one v2 finished'],
    'Succeeded',
    'Error: the file is missing',
  ]);
  expect(replica.warnings).toEqual([
    expect.stringContaining('the rollout ends once its running updates have'),
  ]);
});

describe('replicas with different targets', () => {
  const reached = (): string | undefined =>
    node().metadata?.annotations?.['inplace.gardener.cloud/reached-target'];
  const lease = () =>
    cluster.store.get(resources.leases, { namespace: 'kube-system', name: 'metal' })!;
  const noted = (key: string): string | undefined =>
    lease().metadata?.annotations?.[`inplace.gardener.cloud/${key}`];

  it('leave the pool to the newer one, and hardly write', async () => {
    const older = await start('old', { flashMinutes: 1 });
    await flashing();
    const newer = await start('new', { target: 'v3', flashMinutes: 1 });
    await until(() => newer.plan?.isComplete, 10);
    let writes = 0;
    cluster.onWrite(() => {
      writes += 1;
    });
    await pass(30);
    expect([summary(), reached()]).toEqual([['old v2 finished', 'new v3 finished'], 'v3']);
    expect(older.warnings).toEqual([
      expect.stringContaining('changed the target from v2 to v3; this one stands by'),
    ]);
    expect(writes).toBeLessThan(25);
  });

  it('settle on one target if they start together', async () => {
    await Promise.all([
      start('one', { flashMinutes: 1 }),
      start('two', { target: 'v3', flashMinutes: 1 }),
    ]);
    await pass(10);
    expect(flashes.length).toBeLessThanOrEqual(2);
    expect([phase(), reached()]).toEqual(['Idle', flashes.at(-1)?.target]);
  });

  /** The newer replica has updated the node, and the older one has stood by for a while. */
  async function settled(more: Replica = {}) {
    const older = await start('old', { flashMinutes: 0, ...more });
    await until(() => older.plan?.isComplete);
    const newer = await start('new', { target: 'v3', flashMinutes: 0, ...more });
    await until(() => newer.plan?.isComplete);
    await pass(1);
    return { older, newer };
  }

  it.each(['stop', 'kill'] as const)(
    'stay with the newer one after its %s, until the older one is started anew',
    async (end) => {
      const { older, newer } = await settled({ policy: { updateTimeout: '2m' } });
      void newer[end]();
      await pass(10);
      expect([reached(), older.warnings.slice(1)]).toEqual([
        'v3',
        [expect.stringMatching(/v3 is gone.*restart this one/)],
      ]);
      void older.stop();
      await start('again', { flashMinutes: 0, policy: { updateTimeout: '2m' } });
      await until(() => reached() === 'v2', end === 'stop' ? 0.5 : 3);
      expect(summary()).toEqual(['old v2 finished', 'new v3 finished', 'again v2 finished']);
    },
  );

  it.each(['stop', 'kill'] as const)(
    'raise an alert after the %s of the newer one in its rollout',
    async (end) => {
      const policy = { updateTimeout: '2m' };
      const metrics = createMetrics({ program: 'test', version: '1', withProcess: false });
      const older = await start('old', { flashMinutes: 0, policy, metrics });
      await until(() => older.plan?.isComplete);
      const newer = await start('new', { target: 'v3', policy });
      await pass(1);
      void newer[end]();
      await pass(8);
      expect(older.warnings.slice(1)).toEqual([
        expect.stringMatching(/v3 is gone.*start a replica with v3.*restart this one/),
      ]);
      expect(await metrics.text()).toContain('needs_person{pool="metal"} 1');
      await start('next', { target: 'v3', flashMinutes: 0, policy });
      await pass(4);
      expect(summary()).toEqual(['old v2 finished', 'new v3 aborted', 'next v3 finished']);
      expect(await metrics.text()).not.toContain('needs_person{pool="metal"} 1');
    },
  );

  it('stay with the newest one when one restarts that has never seen it', async () => {
    for (const target of ['v2', 'v3', 'v4']) {
      const replica = await start(target, { target, flashMinutes: 0 });
      await until(() => replica.plan?.isComplete);
      if (target !== 'v4') replica.kill();
    }
    await start('again', { flashMinutes: 0 });
    await pass(3);
    expect(flashes.map(({ target }) => target)).toEqual(['v2', 'v3', 'v4']);
  });

  it.each(['stops beside it', 'has lost its Lease'])(
    'stay with the newer one after a restart, if a newer one %s',
    async (fault) => {
      const { older, newer } = await settled();
      older.kill();
      await start('sibling', { target: 'v3' });
      await pass(0.3);
      if (fault === 'stops beside it') void newer.stop();
      else cluster.store.remove(resources.leases, { namespace: 'kube-system', name: 'metal' });
      await pass(fault === 'stops beside it' ? 0.01 : 1);
      await start('again', { flashMinutes: 0 });
      await pass(3);
      expect(summary()).toEqual(['old v2 finished', 'new v3 finished']);
    },
  );

  it('raise an alert if the Lease is gone with the newer one', async () => {
    const { older, newer } = await settled();
    newer.kill();
    cluster.store.remove(resources.leases, { namespace: 'kube-system', name: 'metal' });
    await pass(3);
    expect([reached(), older.plan?.poolStatus.needsPerson?.code]).toEqual([
      'v3',
      'MANAGED_ELSEWHERE',
    ]);
  });

  it('let the one in charge go back without a wait', async () => {
    let target = '';
    for (target of ['v2', 'v3', 'v2']) {
      if (flashes.length === 0) await start('one', { target: () => target, flashMinutes: 0 });
      await pass(0.5);
      expect(reached()).toBe(target);
    }
  });

  it('stay with the newer one while it is cut off for less than the timeout', async () => {
    await settled();
    const end = cutOff('new');
    await pass(9);
    end();
    await pass(5);
    expect(summary()).toEqual(['old v2 finished', 'new v3 finished']);
  });

  it('stay with the newer one when the older one restarts, even after the newer one has stopped', async () => {
    const { older, newer } = await settled();
    older.kill();
    const again = await start('again', { flashMinutes: 0 });
    await pass(6);
    expect([reached(), again.warnings]).toEqual([
      'v3',
      [expect.stringContaining('this one stands by')],
    ]);
    void newer.stop();
    await pass(10);
    expect(summary()).toEqual(['old v2 finished', 'new v3 finished']);
  });

  it('stay with the newer one if it stops just after its answer to a restarted one', async () => {
    const older = await start('old', { flashMinutes: 0 });
    await until(() => older.plan?.isComplete);
    older.kill();
    const newer = await start('new', { target: 'v3', flashMinutes: 0 });
    await pass(1.05);
    await start('again', { flashMinutes: 0 });
    await until(() => noted('nodes-answered-target'));
    void newer.stop();
    await pass(3);
    expect(summary()).toEqual(['old v2 finished', 'new v3 finished']);
  });

  it('back off while the question is refused', async () => {
    await settled();
    refuseWrites('old');
    let tries = 0;
    cluster.onRequest(({ verb, userAgent }) => {
      if (verb === 'patch' && userAgent?.startsWith('old')) tries += 1;
    });
    await until(() => tries > 100, 5);
    expect(tries).toBeGreaterThan(1);
    expect(tries).toBeLessThan(50);
  });

  it('do not delay a rollback after both have stopped', async () => {
    const { older, newer } = await settled();
    void Promise.all([older.stop(), newer.stop()]);
    await pass(0.5);
    const again = await start('again', { flashMinutes: 0 });
    await until(() => again.plan?.isComplete, 0.5);
    expect([reached(), again.warnings]).toEqual(['v2', []]);
  });

  it('stay with the newer one if its answer comes while the older one takes over', async () => {
    const { older, newer } = await settled({ policy: { updateTimeout: '2m' } });
    const targets = new Set<string | undefined>();
    cluster.onWrite(() => {
      targets.add(noted('nodes-target'));
    });
    const endForNewer = cutOff('new');
    await until(() => noted('nodes-rival-target'));
    older.kill();
    const endForOlder = refuseWrites('again');
    const again = await start('again', { policy: { updateTimeout: '2m' } });
    await until(() => again.warnings.some((text) => text.includes('no longer answers')));
    endForNewer();
    await until(() => noted('nodes-rival-target') === undefined);
    endForOlder();
    await pass(10);
    expect([[...targets], again.error, newer.error]).toEqual([['v3'], undefined, undefined]);
  });

  it('raise alerts only in the one in charge, and the other is ready again after an outage', async () => {
    const metrics = createMetrics({ program: 'test', version: '1', withProcess: false });
    let ready: Check | undefined;
    const update = () => Promise.reject(new Error('bad image'));
    const older = await start('old', {
      metrics,
      update,
      onWatching: (checks) => {
        ready = checks.ready;
      },
    });
    await until(() => older.plan?.poolStatus.needsPerson);
    expect(await metrics.text()).toContain('needs_person{pool="metal"} 1');
    const newer = await start('new', { target: 'v3', flashMinutes: 0 });
    await until(() => newer.plan?.isComplete);
    const end = cutOff('old');
    await until(() => ready!() !== undefined);
    end();
    await pass(2);
    expect([ready!(), await metrics.text()]).toEqual([
      undefined,
      expect.stringContaining('needs_person{pool="metal"} 0'),
    ]);
  });

  it('work together again once both have learnt the new target', async () => {
    const targets = { one: 'v2', two: 'v2' };
    const first = await start('one', { target: () => targets.one, flashMinutes: 0 });
    const second = await start('two', { target: () => targets.two, flashMinutes: 0 });
    await until(() => first.plan?.isComplete && second.plan?.isComplete);
    targets.one = 'v3';
    await pass(3);
    targets.two = 'v3';
    second.plan = undefined;
    await pass(1);
    expect([flashes.map(({ target }) => target), second.plan]).toEqual([
      ['v2', 'v3'],
      expect.objectContaining({ isComplete: true }),
    ]);
  });
});
