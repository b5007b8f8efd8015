import { marks, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { forecastConductor, holdPatch, planRollout, type PoolPolicy, withdrawalWrites, type Write } from '../../src/index.js';
import { pod, poolBeforeUpdate } from '../support/pool-builder.js';
import { drive } from '../support/pool-driver.js';
import { AnyPool, drivers, job, marked, nameOf } from './closing-pools.js';

const notReady = (status = 'False') => ({ status: { conditions: [{ type: 'Ready', status }] } });
const closesNode = (write: Write): boolean => 'body' in write && JSON.stringify(write.body).includes(`"key":"${marks.closed}"`);
const timed = { metadata: { annotations: { 'karpenter.sh/do-not-disrupt': '2h' } }, status: { startTime: '2026-11-30T11:00:00Z' } };
const owners = { machines: 'gardener-inplace', nodes: 'gardener-inplace', manual: 'inplace-conductor-gpu' };

describe.each(drivers)('a node with marked jobs (%s)', (driver) => {
  /** One job on each node. */
  const busy = (size: number, policy: PoolPolicy = {}): AnyPool =>
    new AnyPool(driver, size, [1, 2, 3].slice(0, size).map(job), { podHoldTimeout: '3h', ...policy });

  it.each<[string, readonly Pod[], PoolPolicy, string]>([
    ['a job', [job(1)], {}, 'closed 1'],
    ['a job that is retried', [pod('a', nameOf(1), { metadata: marked, spec: { restartPolicy: 'OnFailure' } })], {}, 'closed 1'],
    ['a mark with an end', [pod('a', nameOf(1), timed)], { podHoldTimeout: '3h' }, 'closed 1'],
    ['a job beside an unmarked server', [job(1), pod('a', nameOf(1))], {}, 'closed 1'],
    ['a job beside a marked server', [job(1), pod('a', nameOf(1), { metadata: marked })], {}, ''],
    ['an unmarked job', [pod('a', nameOf(1), { spec: { restartPolicy: 'Never' } })], {}, 'away 1'],
    ['a job whose mark is ignored', [job(1)], { podHoldTimeout: '0s' }, 'away 1'],
    ['a job outside the window', [job(1)], { window: { start: '12:30', end: '15:00' } }, ''],
  ])('with %s', (_, pods, policy, expected) => {
    expect(new AnyPool(driver, 1, pods, policy).after(0)).toBe(expected);
  });

  it('goes after the other nodes, uses a slot, and leaves no mark', () => {
    const pool = new AnyPool(driver, 3, [job(1), job(2)]);
    expect([pool.after(0), pool.report(3).after(1), pool.after(30)]).toEqual(['away 3', 'closed 1', 'closed 1']);
    expect([pool.endJob(1).after(0), pool.report(1).after(1), pool.endJob(2).after(0)]).toEqual(['away 1', 'closed 2', 'away 2']);
    expect([pool.report(2).after(1), pool.explain().nodes.map(({ blocker }) => blocker.code)]).toEqual(['', ['DONE', 'DONE', 'DONE']]);
  });

  it('keeps its turn when another node has become free', () => {
    const pool = busy(2);
    expect([pool.after(0), pool.endJob(2).after(10)]).toEqual(['closed 1', 'closed 1']);
  });

  it('has a timeout of its own, which counts towards no deadline of the update', () => {
    const pool = busy(2, { drainTimeout: '30m' });
    expect([pool.after(0), pool.after(179), pool.after(1)]).toEqual(['closed 1', 'closed 1', 'away 1']);
    expect([pool.report(1).after(5), pool.after(179), pool.after(1)]).toEqual(['closed 2', 'closed 2', 'away 2']);
  });

  it('takes no pod between its closing and its cordon', () => {
    const pool = busy(1);
    pool.after(0);
    pool.endJob(1);
    const states = Array.from({ length: 8 }, () => (pool.step(1), pool.state()));
    expect([states.includes(''), states.at(-1)]).toEqual([false, 'away 1']);
  });

  it('is named with its owner, and so is the reason why the others wait', () => {
    const pool = new AnyPool(driver, 2, [job(1), job(2)]);
    pool.after(0);
    expect(pool.node(1).spec?.taints).toContainEqual({ key: marks.closed, value: owners[driver], effect: 'NoSchedule' });
    expect(
      pool
        .endJob(2)
        .explain()
        .nodes.map(({ blocker }) => blocker),
    ).toMatchObject([
      { code: 'HELD_BY_POD', help: expect.stringContaining('is closed to new pods'), until: '2026-11-30T13:00:00Z' },
      { code: 'HELD_BY_POD', cause: 'it is the turn of node-01, where marked pods may finish first' },
    ]);
  });

  it('is opened by a hold, and gets a new timeout afterwards', () => {
    const pool = busy(1);
    expect([pool.after(0), pool.patch(1, holdPatch({})).after(170)]).toEqual(['closed 1', '']);
    expect([pool.patch(1, holdPatch(undefined)).after(0), pool.after(179), pool.after(1)]).toEqual(['closed 1', 'closed 1', 'away 1']);
  });

  it("is opened when a person cordons it, and keeps that person's cordon", () => {
    const pool = busy(1);
    expect([pool.after(0), pool.patch(1, { spec: { unschedulable: true } }).after(1)]).toEqual(['closed 1', 'away 1']);
  });

  it('is opened when failures stop the rollout', () => {
    const pool = new AnyPool(driver, 2, [job(1)], { maxUnavailable: 2, stopAfterFailures: 1 });
    expect([pool.after(0), pool.report(2, 'failed').after(1)]).toEqual(['closed 1, away 2', 'away 2']);
  });

  it('is opened when it leaves the pool', () => {
    const pool = busy(1);
    pool.after(0);
    if (driver === 'machines') pool.world.change('machinedeployments', 'pool-z1', manualStrategy);
    else pool.patch(1, { metadata: { labels: { [marks.pool]: 'other' } } });
    pool.step(0);
    expect(pool.after(1)).toBe('');
  });

  it('outlasts a short outage of another node, but not one of an hour', () => {
    const pool = busy(2, { healthTimeout: '24h' });
    const other = (status: string): AnyPool => pool.patch(2, notReady(status));
    expect([pool.after(0), other('False').after(10), pool.after(59), other('True').after(0)]).toEqual(Array(4).fill('closed 1'));
    expect([other('False').after(1), pool.endJob(1).after(59), pool.after(1)]).toEqual(['closed 1', 'closed 1', '']);
  });

  it('is not drained outside the window, is open during a long wait, and is closed again in time for the next window', () => {
    const pool = busy(1, { window: { start: '12:00', end: '13:00' } });
    expect([pool.after(0), pool.after(60), pool.after(20 * 60 - 1), pool.after(1)]).toEqual(['closed 1', '', '', 'closed 1']);
    expect([pool.endJob(1).after(10), pool.after(169), pool.after(1)]).toEqual(['closed 1', 'closed 1', 'away 1']);
  });

  it('is the only closed node until the canary has soaked', () => {
    const pool = busy(3, { maxUnavailable: 2, soak: '1h' });
    expect([pool.after(0), pool.endJob(1).after(5), pool.report(1).after(5), pool.after(60)]).toEqual([
      'closed 1',
      'away 1',
      '',
      'closed 23',
    ]);
  });

  it.each([2, 3, 4])('keeps the limit if the process dies after every %i writes', (writes) => {
    const pool = busy(3, { maxUnavailable: 2 });
    const most = (): number =>
      Math.max(...Array.from({ length: 30 }, () => (pool.step(writes), new Set(pool.closed() + pool.away()).size)));
    expect([most(), pool.state()]).toEqual([2, 'closed 12']);
    pool.patch(1, holdPatch({}));
    expect([most(), pool.state()]).toEqual([2, 'closed 23']);
  });

  it('gets its whole timeout if the process died before it was closed', () => {
    const pool = busy(1);
    pool.admits = (write) => !closesNode(write);
    expect(pool.after(0)).toBe('');
    Object.assign(pool, { admits: () => true, isAfterGap: true });
    expect([pool.after(600), pool.after(179), pool.after(1)]).toEqual(['closed 1', 'closed 1', 'away 1']);
  });

  it('loses a leftover taint of ours, and keeps those of others', () => {
    const pool = new AnyPool(driver, 2, [], { window: { start: '20:00', end: '22:00' } });
    const taint = (value: string) => ({ key: marks.closed, value, effect: 'NoSchedule' });
    const dedicated = { key: 'dedicated', effect: 'NoSchedule' };
    pool.patch(1, { spec: { taints: [dedicated, taint(owners[driver])] } }).patch(2, { spec: { taints: [taint('alice')] } });
    expect([pool.after(0), pool.node(1).spec?.taints?.[0]]).toEqual(['closed 2', dedicated]);
    expect(pool.explain().warnings).toContainEqual(
      expect.objectContaining({ code: 'NODE_CLOSED', detail: 'closed to new pods by alice: node-02' }),
    );
  });
});

const manualStrategy = { spec: { strategy: { inPlaceUpdate: { orchestrationType: 'Manual' } } } };

describe('with Machines', () => {
  it.each([
    ['a pause', { spec: { paused: true } }],
    ['a revert', { spec: { template: { spec: { class: { name: 'metal-v1' } } } } }],
  ])('%s opens the node', (_, patch) => {
    const pool = new AnyPool('machines', 1, [job(1)]);
    expect(pool.after(0)).toBe('closed 1');
    pool.world.change('machinedeployments', 'pool-z1', patch);
    expect(pool.after(1)).toBe('');
  });

  it('a node that surge makes surplus is closed, and deleted once its job has ended', () => {
    const pool = drive({ ...poolBeforeUpdate({ nodes: 1, maxSurge: 1, maxUnavailable: 0 }), pods: [job(1)] });
    const state = () => (pool.settle(), [pool.classes().length, JSON.stringify(pool.world.snapshot().nodes).includes(marks.closed)]);
    state();
    pool.provideNodes();
    expect(state()).toEqual([2, true]);
    pool.world.change('pods', 'job-1', { status: { phase: 'Succeeded' } });
    expect(state()[0]).toBe(1);
  });
});

describe('a conductor', () => {
  it('goes on if it may not close nodes', () => {
    const pool = new AnyPool('manual', 2, [job(1)], { maxUnavailable: 2 });
    pool.admits = (write) => !closesNode(write);
    expect([pool.after(0), pool.after(59), pool.after(1)]).toEqual(['away 2', 'away 2', 'away 12']);
  });

  it('closes no node if another one has taken the slot first', () => {
    const pool = new AnyPool('manual', 2, [job(1), job(2)]);
    const [late = []] = pool.plan();
    pool.policy = { order: (a, b) => (a.node.metadata!.name! < b.node.metadata!.name! ? 1 : -1) };
    pool.after(0);
    pool.policy = {};
    expect([late.every((write) => pool.send(write)), pool.after(0)]).toEqual([false, 'closed 2']);
  });

  it('that stops opens its node, which then gets a new timeout', () => {
    const pool = new AnyPool('manual', 1, [job(1)]);
    pool.after(0);
    for (const write of withdrawalWrites(pool.snapshot())) pool.send(write);
    expect([pool.state(), withdrawalWrites(pool.snapshot())]).toEqual(['', []]);
    expect([pool.after(50), pool.after(59), pool.after(1)]).toEqual(['closed 1', 'closed 1', 'away 1']);
  });
});

it.each(['machines', 'manual'] as const)('the forecast (%s) gives each closed node the rest of its own timeout', (driver) => {
  const pool = new AnyPool(driver, 3, [job(1), job(2), job(3)], { maxUnavailable: 2 });
  pool.patch(1, holdPatch({})).after(0);
  pool.patch(1, holdPatch(undefined)).after(20);
  const given = [pool.policy, { now: pool.now(), minutesPerNode: 10 }] as const;
  const { waves } = driver === 'manual' ? forecastConductor(pool.snapshot(), ...given) : planRollout(pool.world.snapshot(), ...given);
  expect(waves).toEqual([
    { afterMinutes: 40, nodes: ['node-02', 'node-03'] },
    { afterMinutes: 110, nodes: ['node-01'] },
  ]);
});
