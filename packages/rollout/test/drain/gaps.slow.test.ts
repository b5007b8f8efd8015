import { marks } from '@gardener-inplace/api';
import { describe, expect } from '@jest/globals';
import type { EvictionAnswer, PoolPolicy } from '../../src/index.js';
import { type Kind, kinds } from '../stories/kinds.js';
import { first, podOf, type Rollout } from '../stories/world.js';
import { matrix } from '../support/matrix.js';

const closed = {
  metadata: { namespace: 'apps', name: 'vm', generation: 1 },
  spec: { selector: {} },
  status: {
    observedGeneration: 1,
    expectedPods: 1,
    desiredHealthy: 1,
    currentHealthy: 1,
    disruptionsAllowed: 0,
  },
};

/** A pool at the moment of its cordon. Its only pod never leaves. */
function cordoned(kind: Kind, policy: PoolPolicy): Rollout {
  const pool = Object.assign(kinds[kind](policy, 1), {
    pods: [podOf('ReplicaSet', 'vm', first, {}, 'vm')],
    budgets: policy.drainDespiteImpossibleBudgets ? [closed] : [],
    refusal: () => 'no',
    evictions: {},
  });
  while (pool.state() === '') pool.step();
  return pool;
}

/** So many minutes in which the program runs. */
function up(pool: Rollout, minutes: number): void {
  pool.after(0);
  for (let minute = 0; minute < minutes; minute += 1) pool.after(1);
}

function down(pool: Rollout, minutes: number): void {
  pool.minute += minutes;
  pool.evictions = {};
}

/** So many minutes in which every eviction gets this answer. */
function answered(
  pool: Rollout,
  minutes: number,
  outcome: EvictionAnswer['outcome'],
  detail: string,
): void {
  for (let minute = 0; minute < minutes; minute += 1) {
    pool.evictions = { vm: { outcome, detail, retryAt: pool.time(pool.minute + 2) } };
    pool.after(1);
  }
  pool.evictions = {};
}

/** The minutes of eviction attempts that are left until the pod is deleted or handed over. */
function minutesLeft(pool: Rollout): number {
  const start = pool.minute;
  for (pool.after(0); pool.drained().length === 0 && pool.minute < start + 30;) pool.after(1);
  return pool.minute - start;
}

const repeat = (times: number, happens: () => void): void =>
  Array.from({ length: times }).forEach(happens);

describe.each(matrix(['Machines', 'conductor', 'planNodes', 'InPlacePool']))('%s', (kind, it) => {
  // Without `onDrainTimeout`, the pod is deleted a minute early, for its grace period.
  describe.each<[PoolPolicy, number]>([
    [{ drainTimeout: '10m', drainDespiteImpossibleBudgets: true }, 0],
    [{ drainTimeout: '10m', onDrainTimeout: 'force' }, 2],
  ])('under %j uses force after ten minutes of eviction attempts', (policy, later) => {
    it.each<[string, (pool: Rollout) => unknown, number]>([
      ['without a gap', (pool) => up(pool, 4), 5],
      ['across a short restart', (pool) => [up(pool, 4), down(pool, 2)], 3],
      ['across an outage', (pool) => [up(pool, 4), down(pool, 300)], 5],
      ['after an outage before the first eviction', (pool) => down(pool, 300), 9],
      ['in a crash loop', (pool) => repeat(12, () => [up(pool, 0), down(pool, 5)]), 6],
      [
        'after evictions were forbidden',
        (pool) => [up(pool, 4), answered(pool, 12, 'forbidden', 'no right')],
        5,
      ],
      [
        'after evictions failed at a proxy',
        (pool) => [up(pool, 4), answered(pool, 12, 'error', 'bad gateway')],
        5,
      ],
      [
        'if a webhook denies with an error',
        (pool) => [up(pool, 0), answered(pool, 6, 'error', 'webhook "a" denied the request')],
        3,
      ],
      [
        'if a webhook is down',
        (pool) => [up(pool, 0), answered(pool, 6, 'error', 'failed calling webhook "a"')],
        3,
      ],
    ])('%s', (_, happens, left) => {
      const pool = cordoned(kind, policy);
      happens(pool);
      expect([pool.state(), pool.drained()]).toEqual(['away 1', []]);
      // A gap ends 20 seconds into a minute.
      expect([left + later, left + later - 1]).toContain(minutesLeft(pool));
    });
  });

  it('deletes no pod under the shortest timeout while evictions fail', () => {
    const pool = cordoned(kind, { drainTimeout: '0s', onDrainTimeout: 'force' });
    answered(pool, 3, 'throttled', 'slow down');
    expect(pool.drained()).toEqual([]);
    expect(minutesLeft(pool)).toBeLessThanOrEqual(3);
  });

  it('counts the time after the window only while it asks', () => {
    const window = { start: '11:00', end: '12:05' };
    const pool = cordoned(kind, {
      drainTimeout: '10m',
      onDrainTimeout: 'force',
      window,
      expectedNodeDuration: '1m',
    });
    up(pool, 2);
    down(pool, 60);
    expect(minutesLeft(pool)).toBe(8);
  });

  it('keeps its note small', () => {
    const pool = cordoned(kind, { onDrainTimeout: 'force' });
    repeat(30, () => [up(pool, 0), down(pool, 5)]);
    expect(pool.node(first).metadata?.annotations?.[marks.drain]?.length).toBeLessThan(800);
  });

  it('writes nothing to a node whose drain makes no progress and cannot end by force', () => {
    const pool = cordoned(kind, {});
    up(pool, 1);
    const before = pool.node(first).metadata?.annotations;
    up(pool, 10);
    expect(pool.node(first).metadata?.annotations).toEqual(before);
  });
});
