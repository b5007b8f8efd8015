import { describe, expect, it } from '@jest/globals';
import {
  explain,
  explainNodePool,
  nodePools,
  planConductor,
  type PoolPolicy,
} from '../../../src/index.js';
import { forecastConductor } from '../../../src/drivers/conductor/forecast.js';
import {
  runningPolicy,
  runningPolicyWrites,
} from '../../../src/drivers/conductor/running-policy.js';
import { Pool } from '../../drivers/nodes/pool.js';
import { Conducted, Controlled, first, planners, second } from '../health/rollouts.js';
import { Caller, url } from './caller.js';

const checked = (when: 'before' | 'after' | 'both', more: PoolPolicy = {}): PoolPolicy => ({
  ...more,
  checks: [{ name: 'ceph', when, url }],
});
const soaked = { canary: 1, soak: '20m' };

describe.each(planners)('under %s', (_, Rollout) => {
  function start(policy: PoolPolicy, size?: number) {
    const pool = new Rollout(policy, size);
    return { pool, caller: new Caller(pool) };
  }

  it.each<[string, boolean | undefined, number, string]>([
    ['passes', true, 1, 'node-02 NO_FREE_SLOT'],
    ['fails', false, 0, 'node-01 CHECK_FAILED: check ceph fails before node-01: answered 503'],
    [
      'hangs',
      undefined,
      0,
      'node-01 CHECK_PENDING: waiting for an answer of check ceph before node-01',
    ],
  ])('if a check before nodes %s (%p), %i start', (__, isOk, started, said) => {
    const { pool, caller } = start(checked('before'));
    caller.respond = () => isOk;
    expect([caller.watch(60), pool.said()]).toEqual([started, expect.stringContaining(said)]);
  });

  it('only the nodes that would start are asked about, and each starts by its own answer', () => {
    const { pool, caller } = start(checked('before', { maxUnavailable: 2 }));
    caller.respond = ({ node }) => node !== first;
    caller.watch(1);
    expect([pool.started, pool.calls().map(({ node, when }) => `${when} ${node}`)]).toEqual([
      [second],
      ['before node-01'],
    ]);
  });

  it.each<[string, number, number]>([
    ['30 seconds old', -30_000, 1],
    ['31 seconds old', -31_000, 0],
    ['from the future', 60_000, 0],
    ['without a valid time', NaN, 0],
  ])('an answer that is %s (%p) starts %i nodes', (__, offset, started) => {
    const pool = new Rollout(checked('before'));
    pool.after(0);
    const at = new Date(Date.parse(pool.time()) + offset).toJSON() ?? 'soon';
    pool.answers = { [pool.calls()[0]!.id]: { isOk: true, detail: '', at } };
    expect(pool.after(0)).toBe(started);
  });

  it('an answer from before the last node returned does not count', () => {
    const { pool, caller } = start(checked('before', { maxUnavailable: 2 }));
    caller.respond = ({ node }) => node === first || undefined;
    pool.after(0);
    const { id } = pool.calls()[0]!;
    pool.update(first);
    pool.answers = { [id]: { isOk: true, detail: '', at: pool.time() } };
    expect(pool.after(0)).toBe(1);
  });

  it('a node keeps its slot until it has passed the checks after it, fails if that lasts, and recovers', () => {
    const { pool, caller } = start(checked('after'));
    caller.respond = () => false;
    expect([pool.update(first), pool.report().failed]).toEqual([1, 0]);
    expect(pool.said()).toContain(
      'node-01 NODE_WORSE: node-01 has not passed check ceph (answered 503)',
    );
    expect([caller.watch(30), pool.report().failed]).toEqual([1, 1]);
    caller.respond = () => true;
    expect([caller.watch(1), pool.report().failed]).toEqual([2, 0]);
  });

  it.each([true, false])(
    'the answer that frees a slot is stored as the last result, if the first one was %p',
    (isOk) => {
      const { pool, caller } = start(checked('after'));
      caller.respond = () => isOk;
      pool.update(first);
      caller.respond = () => true;
      expect([caller.watch(1), pool.report()]).toMatchObject([
        2,
        { checks: [{ name: 'ceph', when: 'after', isOk: true }] },
      ]);
    },
  );

  it('a node does not fail because no program asked its check', () => {
    const { pool, caller } = start(checked('after'));
    caller.respond = () => undefined;
    pool.update(first);
    expect([pool.after(600), pool.report().failed]).toEqual([1, 0]);
  });

  it('the last node has to pass too', () => {
    const { pool, caller } = start(checked('after'), 1);
    caller.respond = () => false;
    pool.update(first);
    expect(pool.report().isComplete).toBe(false);
    caller.respond = () => true;
    caller.watch(1);
    expect([pool.report().isComplete, pool.calls()]).toEqual([true, []]);
  });

  // The canary is back at minute 10.
  it.each<[string, (minute: number) => boolean | undefined, number | 'never']>([
    ['passes', () => true, 30],
    ['fails once', (minute) => minute !== 25, 46],
    ['flaps', (minute) => minute % 15 !== 0, 'never'],
    ['hangs from minute 29 on', (minute) => minute < 29 || undefined, 'never'],
    ['hangs for three minutes', (minute) => minute < 29 || minute > 31 || undefined, 32],
    ['is not answered for ten minutes', (minute) => minute < 15 || minute > 24 || undefined, 40],
  ])('if the check of a canary %s, its soak ends at minute %p', (__, respond, end) => {
    const { pool, caller } = start(checked('after', soaked));
    caller.respond = () => respond(pool.minute);
    pool.update(first);
    while (pool.minute < 90 && pool.after(1) === 1);
    expect(pool.started.length === 1 ? 'never' : pool.minute).toBe(end);
  });

  it('a canary that is removed while it fails a check counts as lost', () => {
    const { pool, caller } = start(checked('after', soaked));
    pool.update(first);
    caller.respond = () => false;
    caller.watch(2);
    pool.scaleDown(first);
    expect([caller.watch(2), pool.said()]).toEqual([1, expect.stringContaining('NODE_LOST')]);
  });

  it.each([false, undefined])(
    'after the soak, a canary whose check answers %p holds back new starts',
    (isOk) => {
      const { pool, caller } = start(checked('after', soaked));
      pool.update(first);
      caller.watch(20);
      caller.respond = ({ node }) => node !== first || isOk;
      expect(pool.update(second)).toBe(2);
      caller.respond = () => true;
      expect(caller.watch(1)).toBe(3);
    },
  );

  it('the record has names and results only, and does not change while a check keeps failing', () => {
    const checks = [
      { name: 'alerts', url, query: 'secret_metric', secret: 'ops/secret-name' },
      { name: 'backup', command: ['secret-program'] },
    ];
    const { pool, caller } = start({
      checks,
      hooks: [{ name: 'chat', secretDirectory: '/secret-directory' }],
    });
    caller.respond = ({ name }) => name !== 'alerts';
    caller.watch(1);
    const record = pool.record();
    caller.watch(10);
    expect(pool.record()).toBe(record);
    expect(record).toContain('answered 503');
    expect(record).not.toMatch(/secret|example/);
  });
});

describe('without the policy', () => {
  const result = {
    name: 'ceph',
    when: 'before',
    isOk: false,
    detail: 'answered 503',
    node: first,
    since: '2026-11-30T12:00:00Z',
  };
  function failing<Kind extends Conducted | Controlled>(pool: Kind): Kind {
    new Caller(pool).respond = () => false;
    pool.after(0);
    return pool;
  }

  it('the reports show the stored result', () => {
    const conducted = failing(new Conducted(checked('before')));
    const controlled = failing(new Controlled(checked('before')));
    const { answers: _, ...machines } = controlled.snapshot();
    const { lease, nodes } = conducted.snapshot();
    const now = conducted.time(60);
    for (const report of [
      explain(machines, {}, now),
      explainNodePool(nodePools({ nodes, pods: [], budgets: [] })[0]!, { lease, now }),
    ]) {
      expect([report.checks, report.nodes[0]?.waitsFor]).toEqual([[result], 'CHECK_FAILED']);
    }
  });

  it.each<[string, (pool: Conducted) => PoolPolicy]>([
    ['continues the stored one', ({ lease }) => runningPolicy(lease)],
    ['has another', () => ({ maxUnavailable: 2 })],
  ])('a conductor that %s waits, and calls nothing', (_, policyOf) => {
    const pool = failing(new Conducted(checked('before')));
    pool.policy = policyOf(pool);
    expect([pool.after(60), pool.calls()]).toEqual([0, []]);
    expect(pool.plan()).toMatchObject({
      state: 'waiting',
      blocker: { code: 'CHECK_MISSING', cause: expect.stringContaining('check ceph') },
    });
  });

  it('a conductor that replaces the stored one goes on', () => {
    const pool = failing(new Conducted(checked('before')));
    pool.policy = {};
    pool.lease = runningPolicyWrites(pool.snapshot(), pool.plan(), {})[0]!
      .body as typeof pool.lease;
    expect(pool.after(0)).toBe(1);
    expect(pool.record()).not.toContain('ceph');
  });
});

it('a conductor asks a failed check again before it stops over it', () => {
  const pool = new Conducted(checked('after'));
  const caller = new Caller(pool);
  caller.respond = () => false;
  pool.update(first);
  caller.watch(30);
  const restarted = planConductor({ ...pool.snapshot(), answers: {} }, pool.policy, pool.time());
  expect([pool.plan().state, restarted.state, restarted.calls?.length]).toEqual([
    'stopped',
    'waiting',
    1,
  ]);
});

it('a forecast takes checks and hooks to succeed', () => {
  const pool = new Conducted({ ...checked('both', soaked), hooks: [{ name: 'noout', url }] });
  const forecast = (policy: PoolPolicy) =>
    forecastConductor(pool.snapshot(), policy, { now: pool.time() });
  expect(forecast(pool.policy)).toEqual(forecast(soaked));
});

describe('for plain nodes', () => {
  function passed(): Pool {
    const pool = new Pool('ab', checked('before')).settle();
    const { id, target } = pool.plan().calls![0]!;
    expect([pool.state(), target]).toEqual(['CHECK_PENDING', 'v2']);
    pool.facts = { answers: { [id]: { isOk: true, detail: '', at: pool.now() } } };
    return pool;
  }

  it.each([
    [0, 'a'],
    [1, ''],
  ])('a slot that was stored %i minutes before its claim cordons %p', (minutes, cordoned) => {
    const pool = passed();
    pool.step(0);
    expect(pool.settle(minutes).away()).toBe(cordoned);
  });

  it('a malformed answer is refused', () => {
    const pool = passed();
    pool.facts = { answers: { id: { isOk: 'false' } as never } };
    expect(pool.plan).toThrow('"answers" must be a plain object');
  });
});
