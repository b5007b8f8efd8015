// What a user sees when calling `runNodeRollout` for the first time.
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { type Node, resources } from '@gardener-inplace/api';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { createVirtualTime } from '@gardener-inplace/simulation';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { type NodeRolloutOptions, runNodeRollout } from '../src/index.js';
import { describeErrorForLog } from '../src/node-pools/error-text.js';
import { withoutRepeats } from '../src/node-pools/warnings.js';

let cluster: TestCluster;
let client: Awaited<ReturnType<typeof createKubeClient>>;
let printed: string[];

const node = (): Node => cluster.store.get(resources.nodes, { name: 'a' }) as Node;
const optionsWith = (more: object): NodeRolloutOptions => ({
  client,
  labels: { pool: 'metal' },
  lease: { namespace: 'kube-system', name: 'metal' },
  target: 'v2',
  update: () => undefined,
  isFinal: ({ isComplete, poolStatus }) => isComplete || poolStatus.needsPerson !== undefined,
  ...more,
});

beforeEach(async () => {
  cluster = await startTestCluster();
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'firmware' });
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  cluster.store.put(resources.nodes, {
    metadata: { name: 'a', labels: { pool: 'metal' } },
    status,
  });
  printed = [];
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => printed.push(String(text)) > 0);
});

afterEach(async () => {
  jest.restoreAllMocks();
  await client.close();
  await cluster.stop();
});

describe('warnings', () => {
  const refused = () =>
    Promise.reject(
      new Error('fetch failed', {
        cause: Object.assign(new Error('connect ECONNREFUSED 127.0.0.1:443'), {
          code: 'ECONNREFUSED',
        }),
      }),
    );

  it('a rollout that goes well needs no signal, and prints nothing', async () => {
    expect([(await runNodeRollout(optionsWith({})))?.isComplete, printed]).toEqual([true, []]);
  });

  it('a failed update goes to standard error with its cause, and to the node with the code of that', async () => {
    await runNodeRollout(optionsWith({ update: refused }));
    const chain = 'fetch failed: connect ECONNREFUSED 127.0.0.1:443';
    expect(printed).toEqual([
      `warning: pool metal: node/a: the update to v2 failed: ${chain}\n`,
      expect.stringContaining('retry'),
    ]);
    expect(decodeNode(node()).marks.failureMessage).toBe('fetch failed: ECONNREFUSED');
  });

  it('nothing is printed if the caller takes them', async () => {
    const warnings: string[] = [];
    const onWarning = (text: string): void => {
      warnings.push(text);
    };
    await runNodeRollout(optionsWith({ update: refused, onWarning }));
    expect([printed, warnings.length]).toEqual([[], 2]);
  });

  const full = (): never => {
    throw new Error('the log is full');
  };

  it.each([
    ['an error', full],
    ['a rejection', () => Promise.resolve().then(full)],
  ])('%s of onWarning is thrown once the failure is on the node', async (_, onWarning) => {
    await expect(runNodeRollout(optionsWith({ update: refused, onWarning }))).rejects.toThrow(
      'the log is full',
    );
    expect(decodeNode(node()).phase).toBe('Failed');
  });

  it('an update that is aborted at its timeout keeps its own error', async () => {
    const update = (_: Node, __: string, signal: AbortSignal) =>
      once(signal, 'abort').then(refused);
    // In real time, the timeout might pass before the update has begun.
    const time = createVirtualTime();
    const options = optionsWith({
      client: time.observe(client),
      clock: time.clock,
      update,
      policy: { updateTimeout: '1s' },
    });
    let hasEnded = false;
    await Promise.all([
      runNodeRollout(options).finally(() => {
        hasEnded = true;
      }),
      time.runUntil(() => hasEnded),
    ]);
    expect(printed.join()).toContain(
      'failed: the update did not finish in time: fetch failed: connect ECONNREFUSED',
    );
  });

  it('an empty pool names its labels, and is rolled out once a node has them', async () => {
    const running = runNodeRollout(
      optionsWith({
        labels: { pool: 'metall' },
        isFinal: ({ isComplete }: { isComplete: boolean }) => isComplete,
      }),
    );
    while (printed.length === 0) await setTimeout(20);
    cluster.store.put(resources.nodes, {
      ...node(),
      metadata: { ...node().metadata, labels: { pool: 'metall' } },
    });
    expect((await running)?.isComplete).toBe(true);
    expect(printed).toEqual([
      expect.stringContaining('none has the labels pool=metall; check the option "labels"'),
    ]);
  });

  it('the same one is printed again only after five minutes', () => {
    let now = 0;
    const warn = withoutRepeats((text) => printed.push(text), { monotonic: () => now });
    for (now of [0, 299_000, 300_000]) warn(`again`);
    expect(printed).toHaveLength(2);
  });

  const circle = new Error('outer');
  circle.cause = new Error('inner', { cause: circle });
  const selfish: Record<string, unknown> = {};
  selfish['self'] = selfish;

  it.each([
    ['a string', 'busy', 'busy'],
    ['nothing', undefined, 'no reason was given'],
    [
      'an object, without its secrets',
      { status: 503, request: { password: 'x', host: 'bmc' } },
      '{"status":503,"request":{"host":"bmc"}}',
    ],
    ['an object with a message', { message: 'busy', code: 'E_BUSY' }, 'busy (E_BUSY)'],
    [
      'a response',
      new Response('', { status: 503, statusText: 'Service Unavailable' }),
      'HTTP 503 Service Unavailable',
    ],
    [
      'a message that quotes its cause',
      new Error('flash failed: busy', { cause: new Error('busy') }),
      'flash failed: busy',
    ],
    [
      'several failed connections',
      new Error('fetch failed', { cause: new AggregateError(['::1', '127.0.0.1']) }),
      'fetch failed: ::1: 127.0.0.1',
    ],
    ['causes in a circle', circle, 'outer: inner'],
    ['an object that contains itself', selfish, 'an object that cannot be printed'],
  ])('describes %s', (_, thrown, text) => {
    expect(describeErrorForLog(thrown)).toBe(text);
  });
});

describe('options', () => {
  it.each([
    [{ window: 'Sat 08:00-18:00' }, '"window" is a key of the policy; write policy: { window: … }'],
    [{ canary: 1, policy: { canary: 2 } }, '"canary" is a key of the policy'],
    [{ windows: [] }, 'did you mean "window"? That is a key of "policy"'],
    [{ gate: [] }, 'did you mean "gates"?'],
    [{ labels: undefined, label: { pool: 'metal' } }, 'did you mean "labels"?'],
    [{ dryRun: 'server' }, 'there is no "dryRun"'],
    [{ dry_run: true }, 'there is no "dry_run"'],
    [{ signal: new AbortController().signal }, 'pass it as the second argument'],
    [{ onWarning: { log: true } }, '"onWarning" must be a function'],
    [{ policy: { gates: [] } }, 'policy.gates is not a known key'],
    [{ policy: { dryRun: true } }, 'policy.dryRun is not a known key'],
  ])('%j is refused before any write', async (more, message) => {
    let writes = 0;
    cluster.onWrite(() => {
      writes += 1;
    });
    const running = runNodeRollout(optionsWith(more));
    await expect(running).rejects.toThrow(TypeError);
    await expect(running).rejects.toThrow(message);
    expect(writes).toBe(0);
  });

  it('an isFinal that returns a promise is refused, and does not pass for the end', async () => {
    await expect(
      runNodeRollout(optionsWith({ isFinal: () => Promise.resolve(false) })),
    ).rejects.toThrow('"isFinal" must not be async');
  });

  it('onApplied is called as a method of the options', async () => {
    const options = {
      ...optionsWith({}),
      plans: 0,
      onApplied(): void {
        this.plans += 1;
      },
    };
    await runNodeRollout(options);
    expect(options.plans).toBeGreaterThan(0);
  });

  it('an AbortController in place of its signal is refused', async () => {
    await expect(runNodeRollout(optionsWith({}), new AbortController() as never)).rejects.toThrow(
      'must be an AbortSignal',
    );
  });

  it.each([
    [{ log: 'debug', name: 'firmware', namespace: 'ops', timeout: 5, version: 2, rerun: true }],
    [{ dryRun: false, window: undefined }],
    [{ maxUnavailable: 2, policy: { maxUnavailable: 2 } }],
  ])('%j is allowed', async (more) => {
    expect((await runNodeRollout(optionsWith(more)))?.isComplete).toBe(true);
  });
});
