import { describe, expect, it } from '@jest/globals';
import type { MachineSpec } from '@gardener-inplace/api';
import { planPool } from '../../../src/index.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

/** A settled pool whose deployment, set and machine have these settings. */
const settledPool = (configured: Partial<MachineSpec>, had: Partial<MachineSpec>): PoolDriver => {
  const pool = drive(poolBeforeUpdate({ nodes: 1 }));
  pool.useClass('metal-v1');
  pool.settle();
  pool.patchDeployment({ spec: { template: { spec: configured } } });
  pool.world.change('machinesets', 'pool-z1-old', { spec: { template: { spec: had } } });
  pool.world.change('machines', 'machine-01', { spec: had });
  return pool;
};

const taint = { key: 'gpu', effect: 'NoSchedule' } as const;

describe('settings that start no update', () => {
  it.each<[string, Partial<MachineSpec>, Partial<MachineSpec>]>([
    ['1h and 60m', { drainTimeout: '1h' }, { drainTimeout: '60m' }],
    ['10m and what Go makes of it', { healthTimeout: '10m' }, { healthTimeout: '10m0s' }],
    [
      '1Gi and 1024Mi',
      { nodeTemplate: { capacity: { memory: '1Gi' } } as object },
      { nodeTemplate: { capacity: { memory: '1024Mi' } } as object },
    ],
    [
      'members in another order, and empty ones',
      { nodeTemplate: { metadata: { labels: { a: '1', b: '2' } }, spec: {} } },
      { nodeTemplate: { metadata: { labels: { b: '2', a: '1' }, annotations: {} } } },
    ],
  ])('are not written where they say the same: %s', (_, configured, had) => {
    const pool = settledPool(configured, had);
    expect(planPool(pool.world.snapshot(), {}, pool.now())).toEqual([]);
  });

  it.each<[string, Partial<MachineSpec>, Partial<MachineSpec>]>([
    ['another time', { drainTimeout: '2h' }, { drainTimeout: '60m' }],
    ['a time that cannot be read', { drainTimeout: 'soon' }, { drainTimeout: '60m' }],
    [
      'a label is text',
      { nodeTemplate: { metadata: { labels: { size: '1Gi' } } } },
      { nodeTemplate: { metadata: { labels: { size: '1024Mi' } } } },
    ],
    [
      'a label and a taint less',
      { nodeTemplate: { metadata: { labels: { a: '1' } } } },
      { nodeTemplate: { metadata: { labels: { a: '1', b: '2' } }, spec: { taints: [taint] } } },
    ],
  ])('are copied down, and then it is quiet: %s', (_, configured, had) => {
    const pool = settledPool(configured, had);
    pool.settle();
    const { machines, machineSets } = pool.world.snapshot();
    for (const spec of [machines[0]!.spec, machineSets[0]!.spec.template!.spec]) {
      expect(spec.drainTimeout).toBe(configured.drainTimeout);
      expect(spec.nodeTemplate?.metadata).toEqual(configured.nodeTemplate?.metadata);
      expect(spec.nodeTemplate?.spec?.taints).toBeUndefined();
    }
  });
});
