import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../src/index.js';
import { Caller, url } from '../core/calls/caller.js';
import { exited } from '../core/health/rollouts.js';
import { app, becomes, crashing, finishes, land, pulling } from '../core/health/workloads.js';
import { Conducted } from './gardener-pools.js';
import { kinds } from './kinds.js';
import { stops } from './stops.js';
import { isAffected } from './story.js';
import { first, fourth, notReady, type Rollout, second, third, unready } from './world.js';

function describeReport(pool: Rollout): string {
  const { nodes, poolStatus } = pool.report();
  const reasons = nodes.map(({ blocker }) => blocker.shownAs ?? blocker.code).join(' ');
  return poolStatus.needsPerson === undefined
    ? reasons
    : `${reasons}, needs ${poolStatus.needsPerson.code}`;
}

const hasStopped = (pool: Rollout): boolean => (pool as Conducted).plan().state === 'stopped';

describe.each(stops)('$title', ({ policy, steps, remedy }) => {
  it.each(['Machines', 'conductor'] as const)(
    '%s gives each node its reason, and finishes after the remedy',
    (kind) => {
      const pool = kinds[kind](policy, 4);
      for (const [happens, report, roll, byDifference = {}] of steps) {
        happens(pool);
        pool.after(0);
        const [, difference] =
          Object.entries(byDifference).find(([name]) => isAffected(kind, name)) ?? [];
        expect(describeReport(pool)).toBe(difference ?? report);
        expect(pool.said()).not.toMatch(/CrashLoopBackOff.*no action needed/);
        if (pool instanceof Conducted) expect(hasStopped(pool) ? 'stopped' : 'waits').toBe(roll);
      }
      remedy(pool);
      expect(finishes(pool)).toBe(true);
    },
  );
});

describe('once a failing workload needs manual action, a conductor', () => {
  function withFailingWorkload(policy: PoolPolicy = {}): Conducted {
    const pool = kinds.conductor(policy, 4);
    pool.pods = [app('web', first), app('web', third), app('web', fourth)];
    land(pool.release(first), app('web', first, crashing)).after(0);
    return pool;
  }

  it('stops only after its notifications are sent', () => {
    const pool = withFailingWorkload();
    pool.policy = { hooks: [{ name: 'chat', url, when: 'after', notification: true }] };
    expect([hasStopped(pool.run(16)), pool.report().poolStatus.needsPerson?.code]).toEqual([
      false,
      'PODS_NOT_STARTING',
    ]);
    const caller = new Caller(pool);
    pool.after(0);
    expect([hasStopped(pool), caller.hooks]).toEqual([true, [`chat failed ${first} 0`]]);
  });

  it('waits for a new pod that is starting, and stops if that fails too', () => {
    const pool = withFailingWorkload().run(16);
    land(pool, app('web', first, pulling)).after(0);
    expect(hasStopped(pool)).toBe(false);
    becomes(pool, app('web', first, crashing));
    expect(hasStopped(pool)).toBe(true);
  });

  it('waits for ten minutes after the last crash of a pod that was repaired in place', () => {
    const pool = withFailingWorkload().run(40);
    becomes(
      pool,
      app('web', first, {
        ...unready,
        containerStatuses: [{ ready: false, ...exited(1, pool.time()) }],
      }),
    );
    expect([hasStopped(pool.run(8)), hasStopped(pool.run(4))]).toEqual([false, true]);
  });

  it.each<[string, (pool: Rollout) => unknown, RegExp]>([
    [
      'the window',
      (pool) => {
        pool.policy = { window: '22:00-23:00', timeZone: 'UTC' };
      },
      /^the fix waits, because .*window/,
    ],
    [
      'an unavailable node',
      (pool) => pool.change(fourth, notReady),
      /^the fix waits until the unavailable nodes/,
    ],
  ])('keeps waiting while the fix waits for %s, and says so', (_, obstruct, help) => {
    const pool = withFailingWorkload().run(16);
    obstruct(pool);
    pool.newVersion().run(20);
    expect([hasStopped(pool), pool.report().poolStatus.needsPerson?.help]).toEqual([
      false,
      expect.stringMatching(help),
    ]);
  });

  it('does not wait for a pod that never starts', () => {
    const pool = withFailingWorkload().run(16);
    expect(hasStopped(land(pool, app('web', first, pulling)).run(32))).toBe(true);
  });

  it('drains a node to try a workload that has left the updated nodes, also after a wait for the window', () => {
    const pool = withFailingWorkload().run(16);
    pool.policy = { window: '13:00-15:00', timeZone: 'UTC' };
    pool.pods = pool.pods.filter(({ spec }) => spec?.nodeName !== first);
    expect([hasStopped(pool.run(10)), pool.started]).toEqual([false, [first]]);
    pool.minute = 60;
    expect([pool.after(0), hasStopped(pool)]).toEqual([2, false]);
  });

  it('stops if the last node is the one on which the workload fails', () => {
    const pool = kinds.conductor({}, 1);
    pool.pods = [app('web', first)];
    land(pool.release(first), app('web', first, crashing)).after(0);
    expect([hasStopped(pool.run(14)), hasStopped(pool.run(2))]).toEqual([false, true]);
  });

  it('first lets a running update finish', () => {
    const pool = withFailingWorkload({ maxUnavailable: 2, updateTimeout: '1h' }).run(16);
    expect([pool.drained(), hasStopped(pool)]).toEqual([[second], false]);
    pool.update(second);
    expect(hasStopped(pool)).toBe(true);
  });
});
