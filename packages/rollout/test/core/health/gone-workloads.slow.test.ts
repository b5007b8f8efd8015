import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import { awaitedNamespaces } from '../../../src/reading.js';
import { kinds } from '../../stories/kinds.js';
import { matrixWith } from '../../support/matrix.js';
import { first, fourth, type Rollout, second, third } from './rollouts.js';
import { kernel, WithoutTarget } from './without-target.js';
import { app, automatic, crashing, every, finishes, land } from './workloads.js';

const day = 1440;
const week = 7 * day;
const withCanary = { canary: 1, soak: '10m' };
const isWarned = (pool: Rollout): boolean =>
  pool.report().warnings.some(({ code }) => code === 'WORKLOAD_GONE');
const blamed = (pool: Rollout): string | undefined =>
  pool.report().poolStatus.needsPerson?.action?.workload;

/**
 * The only pod of `web` has crashed on the first node, and has just been deleted. From now on three
 * nodes could start.
 */
function afterDeletion<Pool extends Rollout>(pool: Pool, failedKernel?: string): Pool {
  pool.pods = [app('web', first)];
  pool.release(first).change(first, kernel(failedKernel));
  land(pool, app('web', first, crashing)).after(0);
  pool.after(5);
  pool.policy = { ...pool.policy, maxUnavailable: 3, manualMaximumParallel: 3 };
  pool.pods = [];
  pool.after(0);
  return pool;
}

const pools = [...matrixWith(every, {}), ...matrixWith(automatic, withCanary)];

describe.each(pools)('%s with %j', (kind, policy, it) => {
  const stopped = (failedKernel?: string): Rollout =>
    afterDeletion(kinds[kind](policy, 4), failedKernel);

  it('the failed version stays stopped for months', () => {
    const pool = stopped();
    pool.after(90 * day);
    expect([finishes(pool), pool.started, blamed(pool), isWarned(pool)]).toEqual([
      false,
      [first],
      'apps/web',
      false,
    ]);
  });

  it('a version after the week begins with one node, warns, and finishes', () => {
    const pool = stopped();
    pool.after(week);
    expect([pool.newVersion().after(0), isWarned(pool), blamed(pool)]).toEqual([
      2,
      true,
      undefined,
    ]);
    expect(finishes(pool)).toBe(true);
  });

  it('a version within the week waits for its end', () => {
    const pool = stopped();
    const end = pool.minute + week;
    pool.newVersion().update(first);
    expect(pool.said()).toContain(`stops blocking later versions at ${pool.time(end)}`);
    expect([pool.after(end - pool.minute - 1), pool.after(1), finishes(pool)]).toEqual([
      2,
      3,
      true,
    ]);
  });

  it.each<[string, Pod]>([
    ['outside the pool', app('web', 'elsewhere')],
    ['without a node', app('web', '', { phase: 'Pending', conditions: [] })],
  ])('a pod %s starts the week again', (_, pod) => {
    const pool = stopped();
    pool.newVersion().update(first);
    pool.after(6 * day);
    land(pool, pod).after(0);
    expect(pool.after(2 * week)).toBe(2);
    pool.pods = [];
    expect([pool.after(0), pool.after(week - 1), pool.after(1)]).toEqual([2, 2, 3]);
  });

  it('a later version on which it has failed too stays stopped', () => {
    const pool = stopped();
    land(pool.newVersion().release(first), app('web', first, crashing)).after(0);
    pool.pods = [];
    expect([pool.after(0), pool.after(2 * week), blamed(pool)]).toEqual([2, 2, 'apps/web']);
  });

  it('a return to the failed version does not count as a later version', () => {
    const pool = stopped('6.1');
    pool.newVersion().update(first, kernel('6.2'));
    pool.formerVersion().update(first, kernel('6.1'));
    pool.after(2 * week);
    expect([finishes(pool), new Set(pool.started), blamed(pool)]).toEqual([
      false,
      new Set([first]),
      'apps/web',
    ]);
  });

  it('a workload that returns and fails stops the later version', () => {
    const pool = stopped();
    pool.after(week);
    pool.newVersion().after(0);
    const canary = pool.started.at(-1)!;
    land(pool.release(canary), app('web', canary, crashing)).after(0);
    expect([finishes(pool), pool.started.length, blamed(pool), isWarned(pool)]).toEqual([
      false,
      2,
      'apps/web',
      false,
    ]);
  });
});

describe.each([{}, withCanary])(
  'an InPlacePool without a target, with %j',
  (policy: PoolPolicy) => {
    function aWeekLater(failedKernel?: string): WithoutTarget {
      const pool = afterDeletion(new WithoutTarget(policy, 4), failedKernel);
      pool.after(week);
      return pool;
    }

    /** Whether the other nodes follow. Their Nodes report the kernel of the first. */
    function othersFollow(pool: Rollout): boolean {
      for (const name of [second, third, fourth]) {
        pool.change(name, kernel(pool.node(first).status?.nodeInfo?.kernelVersion));
      }
      return finishes(pool);
    }

    it.each([
      ['6.1', '6.2', true],
      ['6.1', '6.1', false],
      ['6.1', '', false],
      [undefined, undefined, true],
    ])(
      'after the host has gone from kernel %p to %p, the others follow: %p',
      (failedKernel, next, isLater) => {
        const pool = aWeekLater(failedKernel).reboot(first, next);
        expect([isWarned(pool), othersFollow(pool)]).toEqual([isLater, isLater]);
      },
    );

    it.each<[string, (pool: WithoutTarget) => unknown]>([
      ['another host that asks', (pool) => pool.register('node-05')],
      ['an edited command', (pool) => pool.patchPool({ spec: { apply: ['update', '-v'] } })],
      ['a boot by hand', (pool) => pool.change(first, kernel('6.0'))],
    ])('%s is no new version', (_, happen) => {
      const pool = aWeekLater('6.1');
      happen(pool);
      expect([finishes(pool), isWarned(pool), pool.started]).toEqual([false, false, [first]]);
    });

    it('nor is a host whose first update ends after the stop began', () => {
      const pool = new WithoutTarget({ maxUnavailable: 2 }, 4);
      afterDeletion(pool).update(second);
      pool.after(2 * week);
      expect([finishes(pool), isWarned(pool), pool.started]).toEqual([
        false,
        false,
        [first, second],
      ]);
    });

    it('a host that still boots the failed kernel stops the pool again, until the next kernel', () => {
      const pool = aWeekLater('6.1').reboot(first, '6.2');
      pool.run(12).update(second, kernel('6.1'));
      expect([finishes(pool), pool.started, blamed(pool)]).toEqual([
        false,
        [first, first, second],
        'apps/web',
      ]);
      expect(othersFollow(pool.reboot(second, '6.2'))).toBe(true);
    });

    it('it does so even if the workload has returned for a brief failure', () => {
      const pool = aWeekLater('6.1').reboot(first, '6.2').run(12);
      land(pool, app('web', first, crashing)).after(0);
      pool.pods = [];
      pool.update(second, kernel('6.1'));
      expect([finishes(pool), pool.started]).toEqual([false, [first, first, second]]);
    });

    it('a kernel that its kubelet reports late counts all the same', () => {
      const pool = aWeekLater('6.1').reboot(first, '6.1');
      expect(othersFollow(pool.change(first, kernel('6.2')))).toBe(true);
    });

    it('the warning lasts for a week, and leaves nothing behind', () => {
      const pool = aWeekLater('6.1');
      expect(awaitedNamespaces({ record: pool.record() })).toEqual(['apps']);
      othersFollow(pool.reboot(first, '6.2'));
      pool.after(6 * day);
      expect([isWarned(pool), awaitedNamespaces({ record: pool.record() })]).toEqual([true, []]);
      pool.after(day);
      expect(pool.record()).not.toContain('apps/web');
    });

    it('a stored stop without accused gets its week, and its kernel, from the next plan', () => {
      const pool = aWeekLater('6.1');
      const withoutNewFields = (key: string, value: unknown) =>
        ['accused', 'goneSince'].includes(key) ? undefined : value;
      pool.setRecord(JSON.stringify(JSON.parse(pool.record()), withoutNewFields)).after(0);
      pool.reboot(first, '6.1').after(week);
      expect([othersFollow(pool), othersFollow(pool.reboot(first, '6.2'))]).toEqual([false, true]);
    });
  },
);
