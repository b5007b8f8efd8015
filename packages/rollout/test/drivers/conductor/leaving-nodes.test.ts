import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import { kinds } from '../../stories/kinds.js';
import { first, podOf, type Rollout, second, third } from '../../stories/world.js';

/** The conductor is draining the first of three nodes. */
function draining(policy: PoolPolicy): Rollout {
  const pool = Object.assign(kinds.conductor(policy, 3), {
    pods: [podOf('ReplicaSet', 'vm', first)],
    refusal: () => 'no',
  });
  expect(pool.stateAfter(0)).toBe('away 1');
  return pool;
}

describe.each<[string, (pool: Rollout) => Rollout]>([
  ['is deleted', (pool) => pool.remove(first)],
  [
    'is deleted while no conductor runs',
    (pool) => Object.assign(pool.remove(first), { isAfterGap: true }),
  ],
  [
    'moves to another pool',
    (pool) => pool.change(first, { metadata: { labels: pool.labels('cpu') } }),
  ],
  ['registers again', (pool) => pool.remove(first).register(first)],
])('a node that %s', (_, leaves) => {
  it.each<PoolPolicy>([{}, { canary: 1, soak: '10m' }])(
    'during its drain frees its slot under %j',
    (policy) => {
      const pool = leaves(draining(policy));
      pool.after(0);
      expect(pool.drained()).toEqual([second]);
      pool.isAfterGap = false;
      pool.update(second);
      expect(pool.drained()).toEqual(policy.canary ? [] : [third]);
      pool.after(11);
      pool.update(third);
      expect(pool.report().isComplete).toBe(true);
    },
  );

  it('right after it was handed over keeps its slot', () => {
    const pool = Object.assign(draining({}), { pods: [] });
    pool.step();
    expect(pool.started).toEqual([first]);
    leaves(pool).after(1);
    expect(pool.started).toEqual([first]);
  });
});
