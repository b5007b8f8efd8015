import { describe, expect, it } from '@jest/globals';
import { deletionOrder } from '../../../src/public/machines.js';
import { explain } from '../../../src/index.js';
import { pod, poolBeforeUpdate, type PoolOptions } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const annotation = 'node.machine.sapcloud.io/trigger-deletion-by-mcm';

/** A pool that settles on its old template, or a rollout whose first node is updated. */
const start = (
  state: 'at rest' | 'in a rollout',
  options: Partial<PoolOptions> = {},
): PoolDriver => {
  const blocked = {
    outcome: 'blocked',
    retryAt: '2026-12-01T00:00:00Z',
    detail: 'budget shop',
  } as const;
  // The drain of node-02 lasts.
  const pool = drive({
    ...poolBeforeUpdate({ nodes: 4, ...options }),
    pods: [pod('shop', 'node-02')],
    evictions: { 'uid-shop': blocked },
  });
  if (state === 'at rest') pool.useClass('metal-v1');
  pool.settle();
  if (state === 'at rest') return pool;
  pool.report('node-01', 'successful');
  pool.settle();
  return pool;
};

const machines = (pool: PoolDriver): readonly string[] =>
  pool.world
    .snapshot()
    .machines.map(({ metadata }) => metadata?.name ?? '')
    .sort();
const listed = (pool: PoolDriver): string | undefined =>
  pool.world.snapshot().deployments[0]?.metadata?.annotations?.[annotation];

/** One update, as the cluster autoscaler makes it. */
const scaleDown = (pool: PoolDriver, chosen: string, replicas: number): void =>
  pool.patchDeployment({ metadata: { annotations: { [annotation]: chosen } }, spec: { replicas } });

const time = '2026-11-30T11:59:00Z';

describe('a machine that the cluster autoscaler chose', () => {
  it.each([
    [
      'at rest',
      'the youngest',
      `machine-04~${time}`,
      3,
      ['machine-01', 'machine-02', 'machine-03'],
    ],
    [
      'at rest',
      'two of them',
      `machine-02~${time},machine-04~${time}`,
      2,
      ['machine-01', 'machine-03'],
    ],
    [
      'at rest',
      'named without a time, as older autoscalers do',
      'machine-03',
      3,
      ['machine-01', 'machine-02', 'machine-04'],
    ],
    [
      'at rest',
      'beside one that is long gone',
      `machine-99~${time},machine-03~${time}`,
      3,
      ['machine-01', 'machine-02', 'machine-04'],
    ],
    [
      'in a rollout',
      'one that is updated',
      `machine-01~${time}`,
      3,
      ['machine-02', 'machine-03', 'machine-04'],
    ],
    [
      'in a rollout',
      'one that is being drained',
      `machine-02~${time}`,
      3,
      ['machine-01', 'machine-03', 'machine-04'],
    ],
    [
      'in a rollout',
      'one that waits for its update',
      `machine-04~${time}`,
      3,
      ['machine-01', 'machine-02', 'machine-03'],
    ],
  ] as const)('goes, and no other: %s, %s', (state, _, chosen, replicas, left) => {
    const pool = start(state);
    expect(pool.phases()['node-02']).toBe(state === 'at rest' ? 'Idle' : 'Draining');
    scaleDown(pool, chosen, replicas);
    pool.settle();
    expect(machines(pool)).toEqual(left);
    expect(listed(pool)).toBeUndefined();
  });

  it('goes although the number was raised again: its node is cordoned and empty, another is made', () => {
    const pool = start('at rest');
    scaleDown(pool, `machine-04~${time}`, 4);
    pool.settle();
    expect(machines(pool)).not.toContain('machine-04');
    expect(machines(pool)).toHaveLength(4);
  });

  it('is let finish its update first, and no other goes in its stead', () => {
    const pool = start('at rest');
    pool.useClass('metal-v2');
    pool.settle();
    expect(pool.phases()['node-01']).toBe('Ready');
    scaleDown(pool, `machine-01~${time}`, 3);
    pool.settle();
    expect(machines(pool)).toHaveLength(4);
    pool.report('node-01', 'successful');
    pool.settle();
    expect(machines(pool)).toEqual(['machine-02', 'machine-03', 'machine-04']);
  });

  it('is not selected for an update while a user keeps it', () => {
    const pool = start('at rest');
    pool.world.change('machines', 'machine-01', {
      status: { currentStatus: { preserveExpiryTime: '2026-12-09T00:00:00Z' } },
    });
    scaleDown(pool, `machine-01~${time}`, 3);
    pool.useClass('metal-v2');
    pool.settle();
    expect(machines(pool)).toHaveLength(4);
    expect(pool.selected()).toEqual(['node-02']);
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[0]).toMatchObject({
      node: 'node-01',
      waitsFor: 'SCALED_DOWN',
    });
  });

  it('comes before all others in the order that is told', () => {
    const { machines: all, deployments } = start('at rest').world.snapshot();
    const deployment = {
      ...deployments[0]!,
      metadata: {
        ...deployments[0]!.metadata,
        annotations: { [annotation]: `machine-03~${time}` },
      },
    };
    expect(deletionOrder(all, time, deployment)[0]?.metadata?.name).toBe('machine-03');
  });
});

describe('a machine of the lowest priority', () => {
  const mark = (pool: PoolDriver, name: string): void =>
    pool.world.change('machines', name, {
      metadata: { annotations: { 'machinepriority.machine.sapcloud.io': '1' } },
    });

  it.each([
    ['at rest', 'machine-03', ['machine-01', 'machine-02', 'machine-04']],
    ['in a rollout', 'machine-01', ['machine-02', 'machine-03', 'machine-04']],
    ['in a rollout', 'machine-04', ['machine-01', 'machine-02', 'machine-03']],
  ] as const)('is the one that goes when the pool shrinks %s: %s', (state, name, left) => {
    const pool = start(state);
    mark(pool, name);
    pool.settle();
    expect(machines(pool)).toHaveLength(4);
    pool.patchDeployment({ spec: { replicas: 3 } });
    pool.settle();
    expect(machines(pool)).toEqual(left);
  });
});
