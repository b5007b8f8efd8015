import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import fc from 'fast-check';
import { poolView } from '@gardener-inplace/node-state/agent';
import { planInPlacePool } from '../../../src/nodes.js';
import { setAsideWrite } from '../../../src/index.js';
import { isFullMatrix } from '../../support/matrix.js';
import { complete, kubelet, label } from './in-place-pools.js';
import { Shared, type Spec } from './shared-nodes.js';

const limit = (maxUnavailable: number): Spec => ({ policy: { maxUnavailable } });
const notReady = { status: { conditions: [{ type: 'Ready', status: 'False' }] } };

describe('a node in several pools', () => {
  it('gets each update, and the pools take turns with one slot', () => {
    const cluster = new Shared('abc', { boot: {}, os: {}, tools: {} });
    expect(cluster.roll()).toBe(1);
    expect(
      [0, 3, 6].map((at) => new Set(cluster.done.slice(at, at + 3).map((job) => job[0])).size),
    ).toEqual([3, 3, 3]);
    expect(cluster.states()).toEqual([complete, complete, complete]);
  });

  it('is not kept from one pool by another whose hosts keep requesting updates', () => {
    const cluster = new Shared('abc', { boot: {}, os: {} });
    for (let round = 1; round <= 8; round += 1) {
      cluster.roll(round);
      for (const name of 'abc') {
        if (cluster.done.at(-1) !== `boot/${name}`) cluster.needs.add(`boot/${name}`);
      }
      cluster.answer();
    }
    expect(cluster.done.filter((job) => job.startsWith('os'))).toHaveLength(3);
  });

  it.each<[string, Spec]>([
    ['paused', { paused: true }],
    ['manual', { orchestrationType: 'Manual' }],
    ['outside its window', { policy: { window: { start: '03:00', end: '03:30', days: ['Sun'] } } }],
    ['waiting for a pool that does not exist', { after: ['missing'] }],
  ])('is updated although its other pool is %s', (_, spec) => {
    const cluster = new Shared('ab', { boot: spec, os: {} });
    cluster.roll();
    expect([cluster.done, cluster.conditions('os'), cluster.inPhase('Candidate')]).toEqual([
      ['os/a', 'os/b'],
      complete,
      'ab',
    ]);
  });

  it.each([
    ['has work', true, 1],
    ['is complete', false, 3],
  ])(
    'is subject to the limit of another pool that %s: %s, %d unavailable',
    (_, hasWork, mostUnavailable) => {
      const cluster = new Shared('abcd', { boot: limit(1), os: { ...limit(3), paused: true } });
      if (!hasWork) for (const name of 'abcd') cluster.needs.delete(`boot/${name}`);
      expect(cluster.answer().settle().apply({ paused: false }, 'os').roll()).toBe(mostUnavailable);
      expect(cluster.states()).toEqual([complete, complete]);
    },
  );

  it("counts a node against its pool's limit, although another pool has set aside an earlier node of that name as gone", () => {
    const cluster = new Shared('abc', {
      boot: limit(1),
      os: { nodes: 'bc', paused: true },
    }).settle();
    const os = cluster.pools.get('os')!;
    const annotations = {
      'inplace.gardener.cloud/set-aside': JSON.stringify({
        a: { as: 'gone', at: cluster.now(), uid: 'earlier' },
      }),
    };
    cluster.pools.set('os', { ...os, metadata: { ...os.metadata, annotations } });
    cluster.apply({ paused: false }, 'os').settle();
    expect(cluster.detail('b', 'os')).toContain('maxUnavailable (1) of pool boot is used up by a');
    expect(cluster.roll()).toBe(1);
    expect(cluster.states()).toEqual([complete, complete]);
  });

  it('raises no alert while the other pool is at work, and says what it waits for', () => {
    const cluster = new Shared('ab', {
      boot: { policy: { updateTimeout: '5h' } },
      os: {},
    }).settle();
    cluster.event('a', 'attempt-started').patch('a', notReady).settle().settle(90);
    expect([
      cluster.conditions('os'),
      cluster.detail('a', 'os'),
      cluster.detail('b', 'os'),
    ]).toEqual([
      'Complete=False/OtherPoolBusy Blocked=False',
      expect.stringContaining('a is being updated by pool boot'),
      expect.stringContaining('maxUnavailable (1) of pool os is used up by a (pool boot)'),
    ]);
  });

  it.each<[string, Spec]>([
    ['needs it', {}],
    ['has a free slot', limit(2)],
    ['is edited', { target: 'fixed' }],
  ])('that has failed under one pool stays with it, although the other %s', (_, spec) => {
    const cluster = new Shared('ab', { boot: {}, os: {} }).settle();
    cluster
      .event('a', 'attempt-started')
      .event('a', 'update-failed')
      .settle()
      .apply(spec, 'os')
      .answer()
      .settle()
      .settle(90);
    expect([cluster.away(), cluster.inPhase('Failed'), cluster.claimOn('a')]).toEqual([
      'a',
      'a',
      'boot',
    ]);
    expect(cluster.conditions('os')).toBe('Complete=False/OtherPoolFirst Blocked=True');
    cluster.event('a', 'retry-requested').roll();
    expect([cluster.done[0], cluster.states()]).toEqual(['boot/a', [complete, complete]]);
  });

  it('that has failed and is set aside lets the others go on, and is still not taken', () => {
    const cluster = new Shared('ab', { boot: {}, os: {} }).settle();
    cluster.event('a', 'attempt-started').event('a', 'update-failed').settle();
    for (const [name, pool] of cluster.pools) {
      const write = setAsideWrite(
        cluster.snapshot(name),
        'a',
        { as: 'repair' },
        { now: cluster.now() },
      );
      const { annotations } = (write as unknown as { value: { body: typeof pool } }).value.body
        .metadata!;
      cluster.pools.set(name, {
        ...pool,
        metadata: { ...pool.metadata, annotations: annotations! },
      });
    }
    cluster.roll();
    expect([cluster.done.toSorted(), cluster.inPhase('Failed'), cluster.claimOn('a')]).toEqual([
      ['boot/b', 'os/b'],
      'a',
      'boot',
    ]);
  });

  it('that is unhealthy stops its other pool, whatever the limits, until it is healthy', () => {
    const cluster = new Shared('abc', {
      boot: { nodes: 'a', ...limit(3) },
      os: { ...limit(3), paused: true },
    });
    cluster
      .settle()
      .run('a')
      .settle()
      .patch('a', notReady)
      .settle(10)
      .apply({ paused: false }, 'os')
      .roll();
    expect([cluster.done, cluster.detail('b', 'os')]).toEqual([
      ['boot/a'],
      expect.stringContaining('a has been unhealthy since its update'),
    ]);
    cluster.patch('a', { status: { conditions: [{ type: 'Ready', status: 'True' }] } }).roll();
    expect(cluster.states()).toEqual([complete, complete]);
  });

  it('is left to its soak', () => {
    const cluster = new Shared('ab', { boot: { policy: { canary: 1, soak: '1h' } }, os: {} });
    cluster.roll();
    expect([cluster.done, cluster.detail('a', 'os')]).toEqual([
      ['boot/a', 'os/b'],
      expect.stringContaining('a is a canary of pool boot'),
    ]);
    cluster.settle(60).roll();
    expect(cluster.states()).toEqual([complete, complete]);
  });

  it.each([
    ['1.34.3', 'v1.34.3', ['boot/a', 'one/a', 'two/a'], 'DONE'],
    ['1.34.3', '1.34.4', ['boot/a'], 'POOL_OVERLAP'],
  ])('whose pools name %s and %s gets %j', (first, second, done, code) => {
    const cluster = new Shared('a', {
      boot: {},
      one: { kubernetesVersion: first },
      two: { kubernetesVersion: second },
    });
    cluster.patch('a', kubelet('v1.34.3')).roll();
    expect([
      cluster.done.toSorted(),
      cluster.waitsFor('a', 'one'),
      cluster.waitsFor('a', 'two'),
    ]).toEqual([done, code, code]);
  });

  it('is repaired before a pool that goes first, if it holds that up', () => {
    const cluster = new Shared('Abc', {
      first: { nodes: 'A' },
      workers: { nodes: 'bc', after: ['first'] },
      boot: {},
    });
    for (const name of 'Abc') cluster.needs.delete(`boot/${name}`);
    cluster
      .answer()
      .settle()
      .run('A')
      .settle()
      .settle(6)
      .event('b', 'attempt-started')
      .event('b', 'update-failed')
      .settle();
    cluster.needs.add('boot/c').add('first/A');
    cluster
      .apply({ target: '2' }, 'first')
      .apply({ target: '2' }, 'workers')
      .answer()
      .settle(1)
      .event('b', 'retry-requested')
      .roll();
    expect([cluster.done[1], cluster.states()]).toEqual([
      'workers/b',
      [complete, complete, complete],
    ]);
  });

  it('does not lose its turn to the calls before a start', () => {
    const cluster = new Shared('abc', {
      boot: {},
      os: { policy: { hooks: [{ name: 'tell', url: 'https://example.org' }] } },
    });
    const answers: Record<string, { isOk: boolean; detail: string; at: string }> = {};
    cluster.plan = (pool = 'os') => {
      const plan = planInPlacePool(
        { ...cluster.snapshot(pool), answers: { ...answers } },
        cluster.now(),
      );
      for (const { id } of plan.calls ?? []) {
        answers[id] = { isOk: true, detail: '', at: cluster.now() };
      }
      return plan;
    };
    cluster.roll();
    expect(cluster.done.map((job) => job[0]).join('')).toBe('bobobo');
  });

  it('has turns in a pool that needs manual action for another node', () => {
    const cluster = new Shared('abcd', { boot: limit(2), os: limit(2) }).settle();
    cluster.event('a', 'attempt-started').event('a', 'update-failed').settle().roll();
    expect([cluster.conditions('boot'), cluster.done.map((job) => job[0]).join('')]).toEqual([
      expect.stringContaining('Blocked=True'),
      expect.not.stringMatching(/ooo|bbb/),
    ]);
  });

  it('is awaited as a canary that has not been tried', () => {
    const cluster = new Shared('ab', {
      boot: { policy: { maxUnavailable: 2, canary: 1, soak: '10m' } },
      os: { ...limit(2), nodes: 'a' },
    });
    cluster
      .settle()
      .run('a')
      .settle()
      .apply({ paused: true }, 'boot')
      .settle(11)
      .settle()
      .apply({ paused: false }, 'boot');
    expect([cluster.answer().settle().away(), cluster.detail('b', 'boot')]).toEqual([
      'a',
      expect.stringContaining('its canary a'),
    ]);
    cluster.roll();
    expect(cluster.states()).toEqual([complete, complete]);
  });

  it.each(['boot', 'os'])('is updated by the manual pool that it was selected for: %s', (pool) => {
    const cluster = new Shared('a', {
      boot: { orchestrationType: 'Manual' },
      os: { orchestrationType: 'Manual' },
    }).settle();
    cluster
      .patch('a', {
        metadata: {
          labels: { [marks.selected]: 'true' },
          annotations: { [marks.selectedFor]: pool },
        },
      })
      .roll();
    expect([cluster.done, cluster.node('a').metadata?.annotations?.[marks.selectedFor]]).toEqual([
      [`${pool}/a`],
      undefined,
    ]);
  });

  it('still stops the pool that made it unhealthy when only the other selects it', () => {
    const cluster = new Shared('abc', { os: {}, boot: {} });
    for (const name of 'abc') cluster.needs.delete(`boot/${name}`);
    cluster.answer().settle().run('a').settle().patch('a', notReady).settle(10).run('b').settle(10);
    cluster.patch('a', label('os', null)).answer().roll();
    expect([cluster.done, cluster.conditions('os')]).toEqual([
      ['os/a', 'os/b'],
      expect.stringContaining('NodeWorse'),
    ]);
  });

  it('settles when it is retried outside the pool under which it failed', () => {
    const cluster = new Shared('ab', { boot: { paused: true }, os: { nodes: 'b' } });
    for (const name of 'ab') cluster.needs.delete(`boot/${name}`);
    cluster
      .apply({ paused: false }, 'boot')
      .answer()
      .settle()
      .event('b', 'attempt-started')
      .event('b', 'update-failed')
      .settle(1);
    expect(
      cluster
        .patch('b', label('os', null))
        .answer()
        .settle()
        .event('b', 'retry-requested')
        .settle()
        .away(),
    ).toBe('');
  });

  it.each<[Spec['policy'], number]>([
    [{ maxUnavailable: 3, maxUnavailablePer: { zone: 1 } }, 1],
    [{ maxUnavailable: 0 }, 3],
  ])(
    'whose other pool has the policy %j is one of %d unavailable nodes',
    (policy, mostUnavailable) => {
      const cluster = new Shared('abc', { os: limit(3), boot: { policy: policy!, paused: true } });
      expect([cluster.roll(), cluster.conditions('os')]).toEqual([mostUnavailable, complete]);
    },
  );

  it('loses the marks of a deleted pool, and keeps those of the other', () => {
    const cluster = new Shared('a', { boot: { paused: true }, os: { paused: true } }).settle();
    cluster.pools.delete('boot');
    expect([poolView(cluster.settle().node('a'), '').keys, cluster.inPhase('Candidate')]).toEqual([
      [`${marks.hostReport}.os`],
      'a',
    ]);
  });
});

it('any pools finish within their limits, also with crashes and with leaders that plan at the same time', () => {
  const nodes = fc
    .subarray(['A', 'B', 'c', 'd', 'e'], { minLength: 1 })
    .map((names) => names.join(''));
  const policy = fc.record(
    { maxUnavailable: fc.integer({ min: 1, max: 3 }), canary: fc.constant(1) },
    { requiredKeys: ['maxUnavailable'] },
  );
  const spec = fc.record({ nodes, policy });
  const steps = fc.array(
    fc.record({ leaders: fc.subarray(['p', 'q', 'r']), writes: fc.nat(4), ends: fc.boolean() }),
    { minLength: 40 },
  );
  fc.assert(
    fc.property(fc.record({ p: spec, q: spec, r: spec }), steps, (specs, script) => {
      const cluster = new Shared('ABcde', specs);
      const jobs = [...cluster.needs].sort();
      for (const { leaders, writes, ends } of script) {
        const plans = leaders.map((pool) => [pool, cluster.plan(pool)] as const);
        for (const [pool, plan] of plans) cluster.carryOut(pool, plan, writes || Infinity);
        for (const [pool, { nodes: members, policy: its }] of Object.entries(specs)) {
          const hasWork = members.split('').some((name) => cluster.needs.has(`${pool}/${name}`));
          expect(
            members.split('').filter((name) => cluster.away().includes(name)).length,
          ).toBeLessThanOrEqual(hasWork ? its.maxUnavailable : 5);
        }
        expect(cluster.away()).not.toMatch(/AB/);
        const [next] = cluster.inPhase('Ready');
        if (ends && next !== undefined) cluster.run(next);
      }
      cluster.roll();
      expect([cluster.done.toSorted(), cluster.states(), cluster.inPhase('Idle')]).toEqual([
        jobs,
        [complete, complete, complete],
        'ABcde',
      ]);
      expect(JSON.stringify(cluster.all())).not.toMatch(
        /autoscaler|NoSchedule|candidate|"unschedulable":true/,
      );
    }),
    { numRuns: isFullMatrix ? 15 : 6 },
  );
});
