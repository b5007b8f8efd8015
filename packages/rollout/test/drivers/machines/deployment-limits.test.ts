import { describe, expect, it } from '@jest/globals';
import { explain, type PoolPolicy, type PoolSnapshot } from '../../../src/index.js';
import { planRollout } from '../../../src/drivers/machines/forecast.js';
import { viewPool } from '../../../src/drivers/machines/view.js';
import { resolvePolicy } from '../../../src/policy.js';
import { computeDeploymentLimits } from '../../../src/drivers/machines/deployment-limits.js';
import { poolBeforeUpdate, type PoolOptions } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const notReady = { status: { conditions: [{ type: 'Ready', status: 'False' }] } };

/**
 * Three zones of four nodes. Gardener has changed only the first, which has node-01, node-04,
 * node-07 and node-10.
 */
function firstZoneChanged(options: Partial<PoolOptions> = {}, policy: PoolPolicy = {}): PoolDriver {
  const pool = drive(poolBeforeUpdate({ nodes: 12, zones: 3, ...options }), policy);
  for (const name of ['pool-z2', 'pool-z3']) {
    pool.patchDeployment({ spec: { template: { spec: { class: { name: 'metal-v1' } } } } }, name);
  }
  return pool;
}

describe('a MachineDeployment of an automatic pool', () => {
  it.each<[string, Partial<PoolOptions>, PoolPolicy, number]>([
    ['keeps its own maxUnavailable', {}, {}, 1],
    ['resolves a percentage by its own replicas', { maxUnavailable: '50%' }, {}, 2],
    ['takes at least one node', { maxUnavailable: '10%' }, {}, 1],
    ['adds its own surge', { maxSurge: 1 }, {}, 2],
    [
      'takes no more than its surge if nothing may be unavailable',
      { maxSurge: 1, maxUnavailable: 0 },
      {},
      1,
    ],
    ['gives way to the limit of a policy', {}, { maxUnavailable: 3 }, 3],
    ['gets all slots with zone-by-zone', {}, { order: 'zone-by-zone' }, 3],
  ])('%s', (_, options, policy, selected) => {
    const pool = firstZoneChanged(options, policy);
    pool.settle();
    pool.provideNodes();
    pool.settle();
    expect(pool.selected()).toHaveLength(selected);
  });

  it('leaves its slot to no other zone, whatever the order', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 6, zones: 2 }), {
      order: (a, b) => a.zone.localeCompare(b.zone),
    });
    pool.settle();
    expect(pool.selected()).toEqual(['node-01', 'node-02']);
  });

  it('counts its nodes that are down, and lets the other zones go on', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 9, zones: 3 }), { order: 'oldest' });
    pool.patchNode('node-04', notReady);
    pool.settle();
    expect(pool.selected()).toEqual(['node-02', 'node-03']);
  });

  it('is named by explain', () => {
    const pool = firstZoneChanged();
    pool.settle();
    const { selection, nodes } = explain(pool.world.snapshot(), {}, pool.now());
    expect([selection, nodes[3]?.waitsFor, nodes[3]?.detail]).toEqual([
      'NO_FREE_SLOT',
      'NO_FREE_SLOT',
      expect.stringContaining(
        'maxUnavailable (1) of MachineDeployment pool-z1 is used up by node-01',
      ),
    ]);
  });

  it.each<[PoolPolicy, string]>([
    [{}, '2026-11-30T12:40:00Z'],
    [{ canary: 2, soak: '1h' }, '2026-11-30T13:40:00Z'],
    [{ waitMinReadySeconds: true }, '2026-11-30T12:55:00Z'],
  ])('is forecast one node at a time under %j', (policy, endsAt) => {
    const pool = firstZoneChanged();
    pool.patchDeployment({ spec: { minReadySeconds: 300 } });
    expect(
      planRollout(pool.world.snapshot(), policy, { now: pool.now(), minutesPerNode: 10 }),
    ).toMatchObject({ isComplete: true, endsAt });
  });
});

describe('the free slots of the first deployment', () => {
  const freeIn = (snapshot: PoolSnapshot, unavailable: string[]) =>
    [
      ...computeDeploymentLimits(
        viewPool(snapshot),
        resolvePolicy({}),
        new Set(unavailable),
      ).values(),
    ][0]?.free;

  it.each<[string, string[], string[], number]>([
    ['leave out a node that is down', [], [], 1],
    ['leave out further nodes that count as unavailable', ['node-01'], [], 0],
    ['count no node twice', ['node-04'], [], 1],
    ['ignore nodes of other deployments', ['node-02'], [], 1],
    ['are all there once that node is set aside', [], ['node-04'], 2],
  ])('%s', (_, unavailable, setAside, free) => {
    const pool = firstZoneChanged({ maxUnavailable: 2 });
    pool.patchNode('node-04', notReady);
    const entries = Object.fromEntries(
      setAside.map((name) => [name, { as: 'repair', at: pool.now() }]),
    );
    pool.patchDeployment({
      metadata: { annotations: { 'inplace.gardener.cloud/set-aside': JSON.stringify(entries) } },
    });
    expect(freeIn(pool.world.snapshot(), unavailable)).toBe(free);
  });
});
