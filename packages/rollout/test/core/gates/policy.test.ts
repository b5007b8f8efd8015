// The boundaries of the policy's gates. gate-table.test.ts has the purposes for which each holds.
import { describe, expect, it } from '@jest/globals';
import { decideDrainOrders } from '../../../src/core/gates/drain-orders.js';
import { countAllowedStarts, estimateNodeDuration } from '../../../src/core/gates/policy.js';
import { blockerFor } from '../../../src/core/gates/table.js';
import { observe } from '../../../src/core/observation.js';
import { minute } from '../../../src/objects/time.js';
import { since } from '../../support/builders.js';
import {
  member,
  minutesAgo,
  poolContext,
  type PoolTraits,
  progressWith,
} from '../start-builders.js';

const oneFailed = [member('a', 'failed'), member('z', 'waiting')];

describe('the next node', () => {
  const pause = { pauseBetweenWaves: '10m' };
  const failedForUser = member('a', 'failed', { facts: { selection: 'by-user' } });

  it.each<PoolTraits & { rule: string; code?: string }>([
    { rule: 'starts after a failure by default', nodes: oneFailed },
    { rule: 'starts below stopAfterFailures', nodes: oneFailed, policy: { stopAfterFailures: 2 } },
    {
      rule: 'waits at stopAfterFailures',
      nodes: oneFailed,
      policy: { stopAfterFailures: 1 },
      code: 'TOO_MANY_FAILURES',
    },
    { rule: 'starts within failureBudget', nodes: oneFailed, policy: { failureBudget: 1 } },
    {
      rule: "starts after the failure of a user's node",
      nodes: [failedForUser, member('z', 'waiting')],
      policy: { stopAfterFailures: 1 },
    },
    {
      rule: 'waits during the pause',
      policy: pause,
      progress: { lastEndedAt: minutesAgo(9) },
      code: 'PAUSE_BETWEEN_WAVES',
    },
    {
      rule: 'starts when the pause ends',
      policy: pause,
      progress: { lastEndedAt: minutesAgo(10) },
    },
    { rule: 'does not pause before the first wave', policy: pause },
    {
      rule: 'waits for a workload that cannot be read',
      policy: { waitForPods: true },
      progress: { workloads: [['web', 1]], unseenSince: minutesAgo(59) },
      code: 'PODS_NOT_READY',
    },
    {
      rule: 'waits for such a workload for an hour at most',
      policy: { waitForPods: true },
      progress: { workloads: [['web', 1]], unseenSince: minutesAgo(60) },
    },
  ])('$rule', ({ code, ...pool }) => {
    expect(blockerFor('next', observe(poolContext(pool)))?.code).toBe(code);
  });
});

describe('the number of nodes that start at once', () => {
  it.each<PoolTraits & { rule: string; count: number }>([
    { rule: 'has no limit by default', count: Infinity },
    { rule: 'is that of the missing canaries', policy: { canary: 2 }, count: 2 },
    { rule: 'is 1 after a fault', progress: { harms: [{ node: 'a', seenAt: since }] }, count: 1 },
    {
      rule: 'is what the record has room for with waitForPods',
      nodes: oneFailed,
      policy: { waitForPods: true },
      count: 99,
    },
  ])('$rule', ({ count, ...pool }) => {
    expect(countAllowedStarts(observe(poolContext(pool)))).toBe(count);
  });
});

describe('with a window of two hours, a node is expected to take', () => {
  it.each([
    { rule: "the policy's estimate at first", measured: [], minutes: 15 },
    { rule: 'as long as the longest update', measured: [5, 20, 10], minutes: 20 },
    { rule: 'less than a single update that fits no window', measured: [10, 300], minutes: 10 },
    { rule: 'as long as that update if it is the only one', measured: [300], minutes: 300 },
    { rule: 'as long as two such updates', measured: [300, 10, 300], minutes: 300 },
  ])('$rule', ({ measured, minutes }) => {
    const context = poolContext({ policy: { window: '02:00-04:00', expectedNodeDuration: '15m' } });
    const progress = progressWith({ durations: measured.map((each) => each * minute) });
    expect(estimateNodeDuration(context, progress)).toBe(minutes * minute);
  });
});

describe('the running drains', () => {
  const nodes = [member('a', 'failed'), member('b', 'updating'), member('c', 'done')];
  const trial = { node: 'b', givesBack: true };
  const stopping = { stopAfterFailures: 1 };

  it.each<PoolTraits & { rule: string; areCanceled: boolean; workloadTrial?: string }>([
    { rule: 'go on after a failure that the policy tolerates', areCanceled: false },
    { rule: 'are canceled if failures stop the pool', policy: stopping, areCanceled: true },
    { rule: 'may try a workload', progress: { trial }, areCanceled: false, workloadTrial: 'b' },
    {
      rule: 'try no workload if failures stop the pool',
      policy: stopping,
      progress: { trial },
      areCanceled: true,
    },
  ])('$rule', ({ areCanceled, workloadTrial, ...pool }) => {
    const orders = decideDrainOrders(observe(poolContext({ nodes, ...pool })));
    expect({
      areCanceled: orders.cancelReason !== undefined,
      workloadTrial: orders.workloadTrial,
    }).toEqual({ areCanceled, workloadTrial });
  });
});
