import { describe, expect, it } from '@jest/globals';
import { requeueAfter } from '../../../src/index.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const classesOfSets = ({ world }: PoolDriver) =>
  world.snapshot().machineSets.map(({ spec }) => spec.template?.spec.class.name);

function changedPool(
  nodes: number,
  orchestrationType = 'Auto',
  revisionHistoryLimit = 0,
): PoolDriver {
  const pool = drive(poolBeforeUpdate({ nodes }));
  pool.patchDeployment({
    spec: { revisionHistoryLimit, strategy: { inPlaceUpdate: { orchestrationType } } },
  });
  pool.settle();
  return pool;
}

function finish(pool: PoolDriver, minutes: number): void {
  pool.pass(minutes);
  for (const node of pool.selected()) pool.report(node, 'successful');
  pool.settle();
}

describe("an empty old set, which Gardener's wait needs to see", () => {
  it.each([
    ['a quick update', 1, 'Auto'],
    ['a zone without machines', 0, 'Auto'],
    ['a zone of a manual pool without machines', 0, 'Manual'],
  ])(
    'stays for ten minutes from the change after %s, and the pool is planned again then',
    (_, nodes, orchestrationType) => {
      const pool = changedPool(nodes, orchestrationType);
      finish(pool, 2);
      finish(pool, 7);
      expect(classesOfSets(pool)).toEqual(['metal-v1', 'metal-v2']);
      expect(requeueAfter(pool.world.snapshot(), pool.now())).toBe(60_000);
      finish(pool, 1);
      expect(classesOfSets(pool)).toEqual(['metal-v2']);
      expect(requeueAfter(pool.world.snapshot(), pool.now())).toBeUndefined();
    },
  );

  it('goes with its last machine after a slow update', () => {
    const pool = changedPool(1);
    finish(pool, 11);
    expect(classesOfSets(pool)).toEqual(['metal-v2']);
  });

  it.each([
    ['a third template', 'metal-v3', ['metal-v2', 'metal-v3']],
    ['a template that returns', 'metal-v1', ['metal-v1', 'metal-v2']],
  ])('stays alone, and for another ten minutes, after %s', (_, className, kept) => {
    const pool = changedPool(0);
    pool.pass(9);
    pool.useClass(className);
    pool.settle();
    finish(pool, 9);
    expect(classesOfSets(pool)).toEqual(kept);
    finish(pool, 1);
    expect(classesOfSets(pool)).toEqual([className]);
  });

  it('needs no timer if the history keeps it anyway', () => {
    const pool = changedPool(0, 'Auto', 1);
    expect(requeueAfter(pool.world.snapshot(), pool.now())).toBeUndefined();
  });
});
