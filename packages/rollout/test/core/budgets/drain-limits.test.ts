import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { EvictionAnswer, PoolPolicy, PoolSnapshot } from '../../../src/index.js';
import { planNodeDrain } from '../../../src/drivers/machines/plan.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { askedUntil, drive } from '../../support/pool-driver.js';
import { begun, budget, member, volume } from './workloads.js';

const minute = 60;
const hour = 3600;
const usedUp = [budget({ most: 1, missing: 1 })];
const open = [budget({ most: 1 })];
const refused = (
  attempts: number,
  outcome: EvictionAnswer['outcome'] = 'blocked',
  retryAt = begun,
) => ({
  evictions: { 'store-0': { outcome, retryAt, detail: 'no', attempts } },
});

interface Drain extends Partial<PoolSnapshot> {
  readonly policy?: PoolPolicy;
  readonly machine?: object;
}

/** What happens to `store-0` so many seconds after its node was cordoned. */
function stepAfter(seconds: number, { policy = {}, machine = {}, ...facts }: Drain): string {
  const pool = drive(poolBeforeUpdate({ nodes: 1 }));
  while (pool.cordoned().length === 0) pool.writeOnly(100);
  pool.world.change('machines', 'machine-01', machine);
  const snapshot = { ...pool.world.snapshot(), pods: [member(0)], budgets: usedUp, ...facts };
  const now = new Date(Date.parse(begun) + seconds * 1000).toISOString();
  const plan = planNodeDrain(askedUntil(snapshot, now), policy, now, 'node-01')!;
  if (plan.givenUp !== undefined) return 'given back';
  if (plan.end.length + plan.remove.length > 0) return 'deleted';
  return plan.evict.length > 0 ? 'evicted' : 'waits';
}

describe('a drain timeout on the machine', () => {
  it.each<[string, number, Drain, string]>([
    ['48h', 3 * hour, refused(540), 'evicted'],
    ['48h', 47 * hour, refused(8460), 'evicted'],
    ['48h', 48 * hour, refused(8640), 'deleted'],
    ['0s', 0, {}, 'evicted'],
    ['0s', 1, {}, 'evicted'],
    ['0s', 1, { evictions: {} }, 'evicted'],
    ['0s', 1, refused(1), 'deleted'],
    ['0s', 20, {}, 'deleted'],
    ['0s', 1, { budgets: [budget({ most: 0 })] }, 'evicted'],
    ['0s', 21, { budgets: [budget({ most: 0 })] }, 'given back'],
    ['15s', 25, { evictions: {} }, 'evicted'],
    ['30s', 10, refused(1), 'evicted'],
    ['30s', 15, refused(1), 'deleted'],
  ])('of %s, after %d s with %j: %s', (drainTimeout, seconds, facts, step) => {
    expect(stepAfter(seconds, { machine: { spec: { drainTimeout } }, ...facts })).toBe(step);
  });
});

describe('a drain timeout in the policy', () => {
  it.each<[string, number, Drain, string]>([
    ['48h', 48 * hour, refused(8640), 'evicted'],
    ['48h', 48 * hour + 1, refused(8640), 'given back'],
    ['0s', 1, refused(1), 'evicted'],
    ['0s', 21, refused(1), 'given back'],
  ])('of %s, after %d s with %j: %s', (drainTimeout, seconds, facts, step) => {
    expect(stepAfter(seconds, { policy: { drainTimeout }, ...facts })).toBe(step);
  });
});

it('force-drain deletes without an eviction, however short the timeout', () => {
  const machine = {
    metadata: { labels: { [marks.forceDrain]: 'True' } },
    spec: { drainTimeout: '0s' },
  };
  expect(stepAfter(0, { machine, evictions: {} })).toBe('deleted');
});

describe.each([[{ maxEvictRetries: 3 }], [{ maxEvictRetries: 3, drainTimeout: '48h' }]])(
  'with %j',
  (spec) => {
    it.each<[string, number, number, string]>([
      ['a pod is deleted after so many refusals', minute, 3, 'deleted'],
      ['not before', minute, 2, 'evicted'],
      ['refusals from an earlier drain do not count', 40, 50, 'evicted'],
    ])('%s', (_, seconds, attempts, step) => {
      expect(stepAfter(seconds, { machine: { spec }, ...refused(attempts) })).toBe(step);
    });
  },
);

describe('with default settings, no pod is deleted against its budget', () => {
  const moving = member(0, 'node-01', {
    annotations: { 'descheduler.alpha.kubernetes.io/eviction-in-progress': '' },
  });
  it.each<[string, number, Drain, string]>([
    ['after refusals in earlier drains', 0, { budgets: open, ...refused(400) }, 'evicted'],
    [
      'just before the deadline, while the budget is open',
      2 * hour - 10,
      { budgets: open, ...refused(300) },
      'evicted',
    ],
    [
      'after the deadline, while the budget is open',
      3 * hour,
      { budgets: open, ...refused(400) },
      'evicted',
    ],
    [
      'if evictions keep failing',
      3 * hour,
      { budgets: open, ...refused(0, 'forbidden', '2026-11-30T15:00:10Z') },
      'given back',
    ],
    ['while its own controller moves it', 20 * minute, { pods: [moving] }, 'waits'],
    ['if that may have failed', hour, { pods: [moving] }, 'evicted'],
    ['if that takes too long', 3 * hour, { pods: [moving] }, 'given back'],
  ])('%s', (_, seconds, facts, step) => expect(stepAfter(seconds, facts)).toBe(step));
});

describe('at the deadline, under an override, the last pod that is tied to the node', () => {
  it.each([
    ['is deleted if its sibling on the node has used the budget up', [member(0), member(1)], 1],
    ['stays if something else has', [member(0)], 0],
  ])('%s', (_, pods, deleted) => {
    const policy = { drainDespiteImpossibleBudgets: true };
    const volumes = [volume('data-store-0'), volume('data-store-1')];
    const evictions = refused(1, 'blocked', '2099-01-01T00:00:00Z');
    const start = drive(
      { ...poolBeforeUpdate({ nodes: 1 }), pods, budgets: open, volumes, ...evictions },
      policy,
    );
    start.settle();
    const pool = drive({ ...start.world.snapshot(), budgets: usedUp }, policy);
    pool.run(122);
    expect(pool.writes.filter(({ verb }) => verb === 'delete')).toHaveLength(deleted);
  });
});

describe('a node that was given back, and whose budget is open again', () => {
  it.each<[string, number, number, readonly string[]]>([
    ['rests, since its drain would use the budget up again', 1, 29, []],
    ['is retried after its backoff', 1, 30, ['node-01']],
    ['starts at once if the budget now lets all its pods go', 2, 1, ['node-01']],
  ])('%s', (_, most, minutes, cordoned) => {
    const pool = drive({
      ...poolBeforeUpdate({ nodes: 1 }),
      pods: [member(0), member(1)],
      budgets: [budget({ most })],
    });
    pool.patchNode('node-01', {
      metadata: {
        labels: { [marks.candidate]: 'true' },
        annotations: { [marks.drainRefused]: `${begun} no` },
      },
    });
    pool.pass(minutes);
    pool.settle();
    expect(pool.cordoned()).toEqual(cordoned);
  });
});
