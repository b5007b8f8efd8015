import { marks, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { holdPatch, type PoolPolicy, type Write } from '../../src/index.js';
import { withdrawalWrites } from '../../src/conductor.js';
import { Controlled } from '../stories/gardener-pools.js';
import { manualStrategy } from '../stories/kinds.js';
import { first, second, third } from '../stories/world.js';
import { pod, poolBeforeUpdate } from '../support/pool-builder.js';
import { drive } from '../support/pool-driver.js';
import { drivers, job, marked, poolWith, wavesOf, withLaterJobs } from './jobs.js';

const notReady = (status = 'False') => ({ status: { conditions: [{ type: 'Ready', status }] } });
const closesNode = (write: Write): boolean =>
  'body' in write && JSON.stringify(write.body).includes(`"key":"${marks.closed}"`);
const timed = {
  metadata: { annotations: { 'karpenter.sh/do-not-disrupt': '2h' } },
  status: { startTime: '2026-11-30T11:00:00Z' },
};
const oneHour = { podHoldTimeout: '1h' };
const owners = {
  machines: 'gardener-inplace',
  nodes: 'gardener-inplace',
  manual: 'inplace-conductor-gpu',
};

describe.each(drivers)('a node with marked jobs (%s)', (driver) => {
  /** One job on each node. */
  const busy = (size: number, policy: PoolPolicy = {}) =>
    poolWith(driver, size, [1, 2, 3].slice(0, size).map(job), { podHoldTimeout: '3h', ...policy });

  it.each<[string, readonly Pod[], PoolPolicy, string]>([
    ['a job', [job(1)], {}, 'closed 1'],
    [
      'a job that is retried',
      [pod('a', first, { metadata: marked, spec: { restartPolicy: 'OnFailure' } })],
      {},
      'closed 1',
    ],
    ['a mark with an end', [pod('a', first, timed)], { podHoldTimeout: '3h' }, 'closed 1'],
    ['a job beside an unmarked server', [job(1), pod('a', first)], {}, 'closed 1'],
    ['a job beside a marked server', [job(1), pod('a', first, { metadata: marked })], {}, ''],
    ['an unmarked job', [pod('a', first, { spec: { restartPolicy: 'Never' } })], {}, 'away 1'],
    ['a job whose mark is ignored', [job(1)], { podHoldTimeout: '0s' }, 'away 1'],
    ['a job outside the window', [job(1)], { window: { start: '12:30', end: '15:00' } }, ''],
  ])('with %s', (_, pods, policy, expected) => {
    expect(poolWith(driver, 1, pods, policy).stateAfter(0)).toBe(expected);
  });

  it('goes after the other nodes, uses a slot, and leaves no mark', () => {
    const pool = poolWith(driver, 3, [job(1), job(2)]);
    expect([pool.stateAfter(0), pool.succeed(third).stateAfter(1), pool.stateAfter(30)]).toEqual([
      'away 3',
      'closed 1',
      'closed 1',
    ]);
    expect([
      pool.setPhase('job-1', 'Succeeded').stateAfter(0),
      pool.succeed(first).stateAfter(1),
      pool.setPhase('job-2', 'Succeeded').stateAfter(0),
    ]).toEqual(['away 1', 'closed 2', 'away 2']);
    expect([
      pool.succeed(second).stateAfter(1),
      pool.report().nodes.map(({ blocker }) => blocker.code),
    ]).toEqual(['', ['DONE', 'DONE', 'DONE']]);
  });

  it('keeps its turn when another node has become free', () => {
    const pool = busy(2);
    expect([pool.stateAfter(0), pool.setPhase('job-2', 'Succeeded').stateAfter(10)]).toEqual([
      'closed 1',
      'closed 1',
    ]);
  });

  it('has a timeout of its own, which counts towards no deadline of the update', () => {
    const pool = withLaterJobs(busy(2, { drainTimeout: '30m' }));
    expect([pool.stateAfter(0), pool.stateAfter(179), pool.stateAfter(1)]).toEqual([
      'closed 1',
      'closed 1',
      'away 1',
    ]);
    expect([pool.succeed(first).stateAfter(5), pool.stateAfter(179), pool.stateAfter(1)]).toEqual([
      'closed 2',
      'closed 2',
      'away 2',
    ]);
  });

  it('takes no pod between its closing and its cordon', () => {
    const pool = busy(1);
    pool.stateAfter(0);
    pool.setPhase('job-1', 'Succeeded');
    const states = Array.from({ length: 8 }, () => {
      pool.step(1);
      return pool.state();
    });
    expect([states.includes(''), states.at(-1)]).toEqual([false, 'away 1']);
  });

  it('is named with its owner, and so is the reason why the others wait', () => {
    const pool = poolWith(driver, 2, [job(1), job(2)], oneHour);
    pool.stateAfter(0);
    expect(pool.node(first).spec?.taints).toContainEqual({
      key: marks.closed,
      value: owners[driver],
      effect: 'NoSchedule',
    });
    expect(
      pool
        .setPhase('job-2', 'Succeeded')
        .report()
        .nodes.map(({ blocker }) => blocker),
    ).toMatchObject([
      {
        code: 'HELD_BY_POD',
        help: expect.stringContaining('is tainted NoSchedule'),
        until: '2026-11-30T13:00:00Z',
      },
      {
        code: 'HELD_BY_POD',
        cause: 'it is the turn of node-01, where jobs may finish first',
      },
    ]);
  });

  it('is opened by a hold, and gets a new timeout afterwards', () => {
    const pool = withLaterJobs(busy(1));
    expect([pool.stateAfter(0), pool.change(first, holdPatch({})).stateAfter(170)]).toEqual([
      'closed 1',
      '',
    ]);
    expect([
      pool.change(first, holdPatch(undefined)).stateAfter(0),
      pool.stateAfter(179),
      pool.stateAfter(1),
    ]).toEqual(['closed 1', 'closed 1', 'away 1']);
  });

  it("is opened when a user cordons it, and keeps that user's cordon", () => {
    const pool = busy(1);
    expect([
      pool.stateAfter(0),
      pool.change(first, { spec: { unschedulable: true } }).stateAfter(1),
    ]).toEqual(['closed 1', 'away 1']);
  });

  it('is opened when failures stop the rollout', () => {
    const pool = poolWith(driver, 2, [job(1)], { maxUnavailable: 2, stopAfterFailures: 1 });
    expect([pool.stateAfter(0), pool.fail(second).stateAfter(1)]).toEqual([
      'closed 1, away 2',
      'away 2',
    ]);
  });

  it('is opened when it leaves the pool', () => {
    const pool = busy(1);
    pool.stateAfter(0);
    if (pool instanceof Controlled) pool.patchDeployments(manualStrategy);
    else pool.change(first, { metadata: { labels: pool.labels('other') } });
    pool.step(0);
    expect(pool.stateAfter(1)).toBe('');
  });

  it('outlasts a short outage of another node, but not one of an hour', () => {
    const pool = busy(2, { healthTimeout: '24h' });
    const other = (status: string) => pool.change(second, notReady(status));
    expect([
      pool.stateAfter(0),
      other('False').stateAfter(10),
      pool.stateAfter(59),
      other('True').stateAfter(0),
    ]).toEqual(Array(4).fill('closed 1'));
    expect([
      other('False').stateAfter(1),
      pool.setPhase('job-1', 'Succeeded').stateAfter(59),
      pool.stateAfter(1),
    ]).toEqual(['closed 1', 'closed 1', '']);
  });

  it('is not drained outside the window, is open during a long wait, and is closed again in time for the next window', () => {
    const pool = busy(1, { window: { start: '12:00', end: '13:00' } });
    expect([
      pool.stateAfter(0),
      pool.stateAfter(60),
      pool.stateAfter(20 * 60 - 1),
      pool.stateAfter(1),
    ]).toEqual(['closed 1', '', '', 'closed 1']);
    expect([
      pool.setPhase('job-1', 'Succeeded').stateAfter(10),
      pool.stateAfter(169),
      pool.stateAfter(1),
    ]).toEqual(['closed 1', 'closed 1', 'away 1']);
  });

  it('is the only closed node until the canary has soaked', () => {
    const pool = busy(3, { maxUnavailable: 2, soak: '1h' });
    expect([
      pool.stateAfter(0),
      pool.setPhase('job-1', 'Succeeded').stateAfter(5),
      pool.succeed(first).stateAfter(5),
      pool.stateAfter(60),
    ]).toEqual(['closed 1', 'away 1', '', 'closed 23']);
  });

  it.each([2, 3, 4])('keeps the limit if the process dies after every %i writes', (writes) => {
    const pool = busy(3, { maxUnavailable: 2 });
    const most = (): number =>
      Math.max(
        ...Array.from({ length: 30 }, () => {
          pool.step(writes);
          return new Set(pool.state().match(/\d/g)).size;
        }),
      );
    expect([most(), pool.state()]).toEqual([2, 'closed 12']);
    pool.change(first, holdPatch({}));
    expect([most(), pool.state()]).toEqual([2, 'closed 23']);
  });

  it('gets its whole timeout if the process died before it was closed', () => {
    const pool = busy(1);
    pool.admits = (write) => !closesNode(write);
    expect(withLaterJobs(pool).stateAfter(0)).toBe('');
    Object.assign(pool, { admits: () => true, isAfterGap: true });
    expect([pool.stateAfter(600), pool.stateAfter(179), pool.stateAfter(1)]).toEqual([
      'closed 1',
      'closed 1',
      'away 1',
    ]);
  });

  it('loses a leftover taint of ours, and keeps those of others', () => {
    const pool = poolWith(driver, 2, [], { window: { start: '20:00', end: '22:00' } });
    const taint = (value: string) => ({ key: marks.closed, value, effect: 'NoSchedule' });
    const dedicated = { key: 'dedicated', effect: 'NoSchedule' };
    pool
      .change(first, { spec: { taints: [dedicated, taint(owners[driver])] } })
      .change(second, { spec: { taints: [taint('alice')] } });
    expect([pool.stateAfter(0), pool.node(first).spec?.taints?.[0]]).toEqual([
      'closed 2',
      dedicated,
    ]);
    expect(pool.report().warnings).toContainEqual(
      expect.objectContaining({
        code: 'NODE_CLOSED',
        detail: 'tainted NoSchedule by alice: node-02',
      }),
    );
  });
});

describe('with Machines', () => {
  it.each([
    ['a pause', { spec: { paused: true } }],
    ['a revert', { spec: { template: { spec: { class: { name: 'metal-v1' } } } } }],
  ])('%s opens the node', (_, patch) => {
    const pool = poolWith('machines', 1, [job(1)]);
    expect(pool.stateAfter(0)).toBe('closed 1');
    pool.patchDeployments(patch);
    expect(pool.stateAfter(1)).toBe('');
  });

  it('a node that surge makes surplus is closed, and deleted once its job has ended', () => {
    const pool = drive({
      ...poolBeforeUpdate({ nodes: 1, maxSurge: 1, maxUnavailable: 0 }),
      pods: [job(1)],
    });
    const state = () => {
      pool.settle();
      return [
        pool.classes().length,
        JSON.stringify(pool.world.snapshot().nodes).includes(marks.closed),
      ];
    };
    state();
    pool.provideNodes();
    expect(state()).toEqual([2, true]);
    pool.world.change('pods', 'job-1', { status: { phase: 'Succeeded' } });
    expect(state()[0]).toBe(1);
  });
});

describe('a conductor', () => {
  it('goes on if it may not close nodes', () => {
    const pool = poolWith('manual', 2, [job(1)], { ...oneHour, maxUnavailable: 2 });
    pool.admits = (write) => !closesNode(write);
    expect([pool.stateAfter(0), pool.stateAfter(59), pool.stateAfter(1)]).toEqual([
      'away 2',
      'away 2',
      'away 12',
    ]);
  });

  it('closes no node if another one has taken the slot first', () => {
    const pool = poolWith('manual', 2, [job(1), job(2)]);
    const late = pool.plan().writes;
    pool.policy = { order: (a, b) => (a.node.metadata!.name! < b.node.metadata!.name! ? 1 : -1) };
    pool.stateAfter(0);
    pool.policy = {};
    expect([pool.send(late), pool.stateAfter(0)]).toEqual([false, 'closed 2']);
  });

  it('that stops opens its node, which then gets a new timeout', () => {
    const pool = withLaterJobs(poolWith('manual', 1, [job(1)], oneHour));
    pool.stateAfter(0);
    pool.send(withdrawalWrites(pool.snapshot()));
    expect([pool.state(), withdrawalWrites(pool.snapshot())]).toEqual(['', []]);
    expect([pool.stateAfter(50), pool.stateAfter(59), pool.stateAfter(1)]).toEqual([
      'closed 1',
      'closed 1',
      'away 1',
    ]);
  });
});

it.each(['machines', 'manual'] as const)(
  'the forecast (%s) gives each closed node the rest of its own timeout',
  (driver) => {
    const pool = poolWith(driver, 3, [job(1), job(2), job(3)], { ...oneHour, maxUnavailable: 2 });
    withLaterJobs(pool.change(first, holdPatch({})));
    pool.change(first, holdPatch(undefined)).stateAfter(20);
    expect(wavesOf(pool)).toEqual([
      { afterMinutes: 40, nodes: ['node-02', 'node-03'] },
      { afterMinutes: 110, nodes: ['node-01'] },
    ]);
  },
);
