import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { matrix, matrixWith } from '../../support/matrix.js';
import { first, type Rollout, second, third } from './rollouts.js';
import {
  app,
  automatic,
  becomes,
  crashing,
  daemon,
  every,
  finishes,
  holdWaiting,
  land,
  noImage,
} from './workloads.js';

const day = 1440;
const pools = [...matrixWith(every, {}), ...matrixWith(automatic, { canary: 1, soak: '10m' })];

/**
 * The first node is updated, and has run its pods for so many minutes. The others are held, so the
 * rollout is open.
 */
function afterRunning(kind: Kind, policy: PoolPolicy, minutes: number): Rollout {
  const pool = kinds[kind](policy, 4);
  const pods = [app('web', first), app('shop', first), daemon(first)];
  land(pool, ...pods, daemon(second), daemon(third)).after(0);
  holdWaiting(pool, true).update(first);
  land(pool, ...pods).after(10);
  pool.after(minutes - 10);
  return pool;
}

const goDown = (pool: Rollout): Rollout =>
  pool.change(first, {
    status: { conditions: [{ type: 'Ready', status: 'Unknown', lastTransitionTime: pool.time() }] },
  });

describe.each(pools)('%s with %j', (kind, policy, it) => {
  it.each([
    [119, false],
    [120, true],
    [3 * day, true],
  ])(
    'if an application breaks after %i minutes, the rollout finishes: %s',
    (minutes, isFinished) => {
      const pool = afterRunning(kind, policy, minutes);
      becomes(pool, app('web', first, crashing));
      expect(finishes(holdWaiting(pool.run(10), false))).toBe(isFinished);
    },
  );

  it.each([
    ['a proven application fails', [app('web', second, crashing)], true],
    [
      'two applications fail that have never worked',
      [app('new', second, crashing), app('newer', second, crashing)],
      true,
    ],
    ['a proven DaemonSet fails', [daemon(second, crashing)], false],
    [
      'no proven application starts',
      [app('web', second, noImage), app('shop', second, noImage)],
      false,
    ],
  ])(
    'if %s on the next node, the rollout finishes or stops as it should',
    (_, pods, isFinished) => {
      const pool = holdWaiting(afterRunning(kind, policy, 180), false).release(second);
      expect(finishes(land(pool, ...pods))).toBe(isFinished);
    },
  );

  it.each([
    [day - 60, 0, true],
    [day - 60, 2 * day, true],
    [3 * day, 0, false],
  ])(
    'a node that dies after %i minutes, which is seen %i minutes later, is missed: %s',
    (minutes, delay, isMissed) => {
      const pool = goDown(afterRunning(kind, policy, minutes));
      pool.after(delay);
      holdWaiting(pool.run(10).remove(first), false);
      expect([pool.run(2).started.length > 1, pool.said().includes('NODE_LOST')]).toEqual([
        !isMissed,
        isMissed,
      ]);
    },
  );
});

describe.each(matrix(automatic))('%s', (kind, it) => {
  it.each([
    [230, false],
    [250, true],
  ])(
    'under a soak of four hours, an application is proven after %i minutes: %s',
    (minutes, isProven) => {
      const pool = afterRunning(kind, { soak: '4h' }, minutes);
      becomes(pool, app('web', first, crashing));
      expect(finishes(holdWaiting(pool, false))).toBe(isProven);
    },
  );

  it('the next node is a canary if the only updated one dies days after its soak', () => {
    const pool = goDown(afterRunning(kind, { canary: 1, maxUnavailable: 4 }, 3 * day));
    expect([holdWaiting(pool, false).after(0), finishes(pool.remove(first))]).toEqual([2, true]);
  });

  it('a canary that dies on the second day of its soak is missed', () => {
    const pool = goDown(afterRunning(kind, { soak: '48h' }, day + 60));
    expect(pool.run(10).remove(first).run(2).said()).toContain('NODE_LOST');
  });
});

it.each(every)('%s misses a control plane node however late it dies', (kind) => {
  const pool = afterRunning(kind, {}, 3 * day).change(first, {
    metadata: { labels: { 'node-role.kubernetes.io/control-plane': '' } },
  });
  expect(goDown(pool).run(10).remove(first).run(2).said()).toContain('NODE_LOST');
});

it.each([
  ['with its node after three days', 3 * day, goDown, 2],
  ['with its node on the first day', 600, goDown, 1],
  ['on a node that stays up', 600, (pool: Rollout) => pool, 1],
])('an agent falls silent %s, and its report expires', (_, minutes, fault, started) => {
  const pool = fault(afterRunning('InPlacePool', {}, minutes));
  pool.policy = { ...pool.policy, maxUnavailable: 2 };
  pool.silent.add(first);
  pool.after(2 * day);
  expect(holdWaiting(pool, false).after(0)).toBe(started);
});

it('a node whose agent fell silent after its update is not ignored when it goes down days later', () => {
  const pool = afterRunning('InPlacePool', {}, 10);
  pool.policy = { ...pool.policy, maxUnavailable: 2 };
  pool.silent.add(first);
  pool.after(2 * day);
  expect(holdWaiting(goDown(pool), false).after(1)).toBe(1);
});
