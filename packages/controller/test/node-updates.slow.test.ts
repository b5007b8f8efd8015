// The option `update` of `runNodeRollout`. Time is virtual, so no limit passes because the machine
// is busy.
import { once } from 'node:events';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { mergePatch, nameOf } from '@gardener-inplace/api/helpers';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import type { NodesPlan } from '@gardener-inplace/rollout';
import { createVirtualTime } from '@gardener-inplace/simulation';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { type NodeRolloutOptions, runNodeRollout, sendWrites } from '../src/index.js';

type Update = NonNullable<NodeRolloutOptions['update']>;

let time: ReturnType<typeof createVirtualTime>;
let cluster: TestCluster;
let stops: (() => Promise<unknown>)[];
let calls: string[];
let plan: NodesPlan | undefined;

const node = (name: string): Node => cluster.store.get(resources.nodes, { name }) as Node;
const change = (name: string, patch: object): unknown =>
  cluster.store.put(resources.nodes, mergePatch(node(name), patch) as Node);
const register = (name: string): unknown =>
  cluster.store.put(resources.nodes, {
    metadata: { name, labels: { pool: 'metal' } },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
const seconds = (count: number): Promise<void> => sleep(time.clock, count * 1000);
const until = (condition: () => unknown): Promise<void> =>
  time.runUntil(() => Boolean(condition()));

async function aborted(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, 'abort');
  signal.throwIfAborted();
}

beforeEach(async () => {
  time = createVirtualTime();
  cluster = await startTestCluster({ now: () => new Date(time.clock.now()) });
  stops = [];
  calls = [];
  plan = undefined;
  for (const name of ['a', 'b']) register(name);
});

afterEach(async () => {
  for (const stop of stops) await stop();
  await cluster.stop();
});

async function start(update: Update = () => undefined, more: Partial<NodeRolloutOptions> = {}) {
  const connection = await createKubeClient({
    server: { url: cluster.url },
    userAgent: 'firmware',
  });
  const client = time.observe(connection);
  const stopping = new AbortController();
  const counted: Update = (member, target, signal) => {
    calls.push(`${nameOf(member)}@${target}${member.spec?.unschedulable ? '' : ' uncordoned'}`);
    return update(member, target, signal);
  };
  const pool = {
    client,
    clock: time.clock,
    labels: { pool: 'metal' },
    lease: { namespace: 'kube-system', name: 'metal' },
    target: 'v2',
  };
  const running = runNodeRollout(
    {
      ...pool,
      update: counted,
      onApplied: (applied) => {
        plan = applied;
      },
      onWarning: () => undefined,
      ...more,
    },
    stopping.signal,
  );
  const stop = async (): Promise<void> => {
    stopping.abort();
    let hasEnded = false;
    await Promise.all([
      running.finally(() => {
        hasEnded = true;
      }),
      until(() => hasEnded),
    ]);
    await connection.close();
  };
  stops.push(stop);
  return { client, stop };
}

const completion = (): Promise<void> => until(() => plan?.isComplete);
const failure = (name: string): Promise<void> =>
  until(() => decodeNode(node(name)).phase === 'Failed');

async function retry(name: string, client: Parameters<typeof sendWrites>[1]): Promise<void> {
  for (;;) {
    const next = transitionNode(node(name), 'retry-requested', { now: new Date() });
    if (next.ok && (await sendWrites(next.patches, client)).applied) return;
  }
}

it('two replicas call it once for each node, amid heartbeats and lost answers, although it outlasts a sign of life', async () => {
  const beat = (): void =>
    ['a', 'b'].forEach((name) =>
      change(name, { status: { nodeInfo: { bootID: String(Math.random()) } } }),
    );
  const beatEverySecond = (): void => {
    time.clock.startTimer(1000, () => {
      beat();
      beatEverySecond();
    });
  };
  beatEverySecond();
  // The clock waits for requests, so only these fall between a read and its write.
  let requests = 0;
  cluster.onRequest(() => {
    requests += 1;
    if (requests % 7 === 0) beat();
  });
  const update: Update = async (member) => {
    await seconds(nameOf(member) === 'a' ? 30 : 0);
    cluster.faults.add({
      match: { verb: 'patch', resource: 'nodes' },
      times: 1,
      effect: { type: 'error', code: 500, afterWrite: true },
    });
  };
  await Promise.all([start(update), start(update)]);
  await completion();
  expect(calls).toEqual(['a@v2', 'b@v2']);
});

it('records the outcome after an outage of the API server, which no other replica takes for a crash', async () => {
  const update: Update = (member) => {
    const end =
      nameOf(member) === 'a'
        ? cluster.faults.add({ effect: { type: 'error', code: 503 } })
        : undefined;
    void seconds(30).then(end);
  };
  await Promise.all([start(update), start(update)]);
  await completion();
  expect(calls).toEqual(['a@v2', 'b@v2']);
});

it('a failure stops the pool with its message, and only a retry repeats it', async () => {
  const { client } = await start(() =>
    calls.length === 1 ? Promise.reject(new Error('no answer from the BMC')) : undefined,
  );
  await until(() => plan?.poolStatus.needsPerson);
  expect([calls, plan?.poolStatus.needsPerson?.cause]).toEqual([
    ['a@v2'],
    'on a, no answer from the BMC',
  ]);
  await retry('a', client);
  await completion();
  expect(calls).toEqual(['a@v2', 'a@v2', 'b@v2']);
});

it('aborts the signal at the timeout, and a late success still counts', async () => {
  await start(
    (found, _, signal) =>
      nameOf(found) === 'a' ? aborted(signal).catch(() => undefined) : undefined,
    {
      policy: { updateTimeout: '1s' },
    },
  );
  await completion();
  expect(calls).toEqual(['a@v2', 'b@v2']);
});

it('the end of an attempt that has timed out does not count against its retry', async () => {
  const ending = new AbortController();
  const { client } = await start(() => (calls.length === 1 ? aborted(ending.signal) : undefined), {
    policy: { updateTimeout: '2s' },
  });
  await failure('a');
  await retry('a', client);
  ending.abort();
  await completion();
  expect(calls).toEqual(['a@v2', 'a@v2', 'b@v2']);
});

it('an update that makes its node register again is not repeated, by no replica', async () => {
  const update: Update = async (member) => {
    cluster.store.remove(resources.nodes, { name: nameOf(member) });
    await seconds(3);
    register(nameOf(member));
    await seconds(15);
  };
  await Promise.all([start(update), start(update)]);
  await completion();
  expect(calls).toEqual(['a@v2', 'b@v2']);
});

it('a new target waits for the call that has timed out, whichever replica makes it', async () => {
  let target = 'v2';
  let atOnce = 0;
  let most = 0;
  const update: Update = async (member, version) => {
    atOnce += 1;
    most = Math.max(most, atOnce);
    if (version === 'v2') {
      while (decodeNode(node(nameOf(member))).marks.claim?.target !== 'v3') await seconds(1);
      await seconds(15);
    }
    atOnce -= 1;
  };
  await Promise.all(
    [1, 2].map(() => start(update, { target: () => target, policy: { updateTimeout: '5s' } })),
  );
  await failure('a');
  target = 'v3';
  await until(() => calls.includes('a@v3'));
  expect(most).toBe(1);
});

it('a stop waits for the update and records its success', async () => {
  const { stop } = await start((_, __, signal) => aborted(signal).catch(() => seconds(2)));
  await until(() => calls.length > 0);
  await stop();
  expect(decodeNode(node('a')).phase).toBe('Succeeded');
});

it.each([
  ['a stop', () => undefined],
  [
    'a crash',
    () =>
      cluster.store.remove(resources.leases, { namespace: 'kube-system', name: 'metal-updates' }),
  ],
])('an update that %s has interrupted is no failure, and is repeated once', async (_, forget) => {
  const { stop } = await start((__, ___, signal) => aborted(signal));
  await until(() => calls.length > 0);
  await stop();
  forget();
  const policy = { updateTimeout: '30s' };
  await Promise.all([start(undefined, { policy }), start(undefined, { policy })]);
  await completion();
  expect(calls).toEqual(['a@v2', 'a@v2', 'b@v2']);
});

it('begins nothing while it cannot show that it is alive', async () => {
  const end = cluster.faults.add({
    match: { resource: 'leases', name: 'metal-updates' },
    effect: { type: 'error', code: 403 },
  });
  const warnings: string[] = [];
  await start(undefined, {
    onWarning: (text) => {
      warnings.push(text);
    },
  });
  await until(() => warnings.length > 2);
  expect(calls).toEqual([]);
  end();
  await completion();
});

it('obeys a pause and a node that is set aside in its Lease', async () => {
  const decided = {
    'inplace.gardener.cloud/set-aside': JSON.stringify({
      a: { as: 'repair', at: '2026-12-01T00:00:00Z' },
    }),
  };
  const address = { namespace: 'kube-system', name: 'metal' };
  cluster.store.put(resources.leases, {
    metadata: { ...address, annotations: { ...decided, [marks.paused]: 'true' } },
  });
  const { client } = await start();
  await until(() => plan?.blocker?.code === 'PAUSED' && plan.decisions.length === 0);
  expect(calls).toEqual([]);
  await client.patch(resources.leases, address, {
    type: 'merge',
    body: { metadata: { annotations: { [marks.paused]: null } } },
  });
  await until(() => plan?.poolStatus.counts.updated === 1);
  expect(calls).toEqual(['b@v2']);
});

it('fails a node whose call resolves with a failed Response, and updates one with a good one', async () => {
  await start((member) => new Response('{}', { status: nameOf(member) === 'a' ? 200 : 500 }));
  await failure('b');
  expect([decodeNode(node('a')).phase, decodeNode(node('b')).marks.failureMessage]).toEqual([
    'Idle',
    'the server answered with status 500',
  ]);
});
