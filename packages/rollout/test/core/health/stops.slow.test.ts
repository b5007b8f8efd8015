// What ordinary events do to a pool that an application has stopped.
import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { type Kind, kinds } from '../../stories/kinds.js';
import { InPlace } from '../../stories/plain-pools.js';
import { matrix, matrixWith } from '../../support/matrix.js';
import { exited, first, fourth, type Rollout, second, third, unready } from './rollouts.js';
import { kernel, WithoutTarget } from './without-target.js';
import {
  afterFirst,
  app,
  automatic,
  becomes,
  crashing,
  daemon,
  database,
  draining,
  every,
  finishes,
  land,
} from './workloads.js';

const day = 1440;
const week = 7 * day;
const withCanary = { canary: 1, soak: '10m' };
const needOf = (pool: Rollout) => pool.report().poolStatus.needsPerson;
const blamed = (pool: Rollout): string | undefined => needOf(pool)?.action?.workload;
const isWarned = (pool: Rollout): boolean =>
  pool.report().warnings.some(({ code }) => code === 'WORKLOAD_GONE');

/**
 * A pod of `web` has crashed on the first node for a quarter of an hour. The others run on old
 * nodes.
 */
function stop<Pool extends Rollout>(
  pool: Pool,
  others: readonly Pod[] = [app('web', fourth)],
): Pool {
  pool.pods = [app('web', first), ...others];
  land(pool.release(first), app('web', first, crashing)).after(0);
  pool.after(5);
  pool.after(10);
  return pool;
}

describe.each([...matrixWith(every, {}), ...matrixWith(automatic, withCanary)])(
  '%s with %j',
  (kind, policy, it) => {
    const stopped = (): Rollout => stop(kinds[kind](policy, 4));

    it.each([
      ['crash', crashing],
      ['are unready', unready],
    ])('a stop outlasts an outage in which all pods %s, and ends with the repair', (_, status) => {
      const pool = stopped();
      for (const name of [first, fourth]) becomes(pool, app('web', name, status));
      expect([pool.run(20).started, blamed(pool)]).toEqual([[first], 'apps/web']);
      becomes(pool, app('web', first, crashing));
      becomes(pool, app('web', fourth));
      expect([pool.run(20).started, blamed(pool)]).toEqual([[first], 'apps/web']);
      becomes(pool, app('web', first));
      expect(finishes(pool)).toBe(true);
    });

    it('after a week of failure on old nodes too, a later version begins with one node, and finishes', () => {
      const pool = stopped();
      becomes(pool, app('web', fourth, crashing));
      pool.after(0);
      expect([pool.after(2 * week), blamed(pool)]).toEqual([1, 'apps/web']);
      pool.policy = { ...pool.policy, maxUnavailable: 3, manualMaximumParallel: 3 };
      expect([pool.newVersion().after(0), isWarned(pool), finishes(pool)]).toEqual([2, true, true]);
    });

    it('a moment between two crashes does not start the week again, and a recovery does', () => {
      const pool = stopped();
      becomes(pool, app('web', fourth, crashing));
      pool.after(0);
      const end = `stops blocking later versions at ${pool.time(pool.minute + week)}`;
      pool.minute += day;
      becomes(pool, app('web', fourth, { containerStatuses: [exited(1, pool.time())] }));
      expect(pool.run(2).said()).toContain(end);
      expect(pool.run(10).said()).not.toContain('stops blocking');
    });

    it('a workload that fails only on updated nodes never lapses, although a standby on an old node is not ready', () => {
      const pool = stopped();
      pool.pods = [...pool.pods, app('web', third, unready)];
      pool.after(0);
      pool.after(90 * day);
      land(pool.newVersion().release(first), app('web', first, crashing)).after(0);
      pool.after(90 * day);
      expect([finishes(pool), new Set(pool.started), blamed(pool), isWarned(pool)]).toEqual([
        false,
        new Set([first]),
        'apps/web',
        false,
      ]);
    });
  },
);

describe.each(matrix(every))('%s', (kind, it) => {
  const onOldNodes = (status?: object): readonly Pod[] =>
    [second, third, fourth].map((name) => app('web', name, status));

  it.each<[string, readonly Pod[]]>([
    ['of all pods', onOldNodes(crashing)],
    [
      'of most pods',
      [app('web', second, crashing), app('web', third, crashing), app('web', fourth)],
    ],
  ])('a failure on the new version is ignored only while an outage %s lasts', (_, during) => {
    const withOldPods = (old: readonly Pod[]): Rollout =>
      land(
        afterFirst(kind, [app('web', first, crashing), ...during]),
        app('web', first, crashing),
        ...old,
      );
    const over = withOldPods(onOldNodes());
    expect([finishes(over), over.started, blamed(over)]).toEqual([false, [first], 'apps/web']);
    expect(finishes(withOldPods(during))).toBe(true);
  });

  it('an outage is measured by the last drain, since each drain leaves fewer pods on old nodes', () => {
    const pool = kinds[kind]({}, 4);
    pool.pods = [
      app('web', first, crashing),
      app('web', second),
      app('web', third, crashing),
      app('web', fourth),
    ];
    pool.after(0);
    pool.pods = [app('web', third, crashing), app('web', fourth)];
    land(pool.release(first), app('web', first, crashing)).after(0);
    land(pool.release(second), app('web', third));
    expect([finishes(pool), pool.started]).toEqual([false, [first, second]]);
  });

  describe('with a pod that runs on the first node, and one that crashes on the second', () => {
    function stopped(podOn: (node: string, status?: object) => Pod): Rollout {
      const pool = kinds[kind]({}, 4);
      pool.pods = [podOn(first), podOn(fourth)];
      pool.update(first);
      land(pool.release(second), podOn(first), podOn(second, crashing)).after(0);
      return pool.run(6);
    }

    it('an outage on old nodes does not let the first one end the stop', () => {
      const pool = stopped(daemon);
      becomes(pool, daemon(fourth, crashing));
      expect([pool.run(12).started, blamed(pool)]).toEqual([[first, second], 'apps/logs']);
    });

    it('nor does a failure of the first one that is over', () => {
      const pool = stopped((node, status) => app('web', node, status));
      becomes(pool, app('web', first, crashing));
      pool.after(0);
      becomes(pool, app('web', first));
      pool.after(1);
      pool.pods = pool.pods.filter(({ spec }) => spec?.nodeName !== second);
      expect([pool.run(12).started, blamed(pool)]).toEqual([[first, second], 'apps/web']);
    });
  });

  it.each<[string, (node: string, status?: object) => Pod]>([
    ['StatefulSet', (node, status) => database('1', node, status)],
    ['DaemonSet', daemon],
  ])(
    'after an outage, a failure is not ignored for the pod of a %s, whose name comes back',
    (_, podOn) => {
      const pool = afterFirst(kind, [podOn(first, crashing), podOn(fourth, crashing)]);
      land(pool, podOn(first, crashing), podOn(fourth));
      expect([finishes(pool), pool.started]).toEqual([false, [first]]);
    },
  );
});

describe.each(matrix(draining))('a workload trial in %s', (kind, it) => {
  /** A user has brought the workload back to old nodes. */
  function rescued(...pods: readonly Pod[]): Rollout {
    const pool = stop(kinds[kind]({}, 4), []);
    pool.pods = pods;
    return pool;
  }

  it('spares the last ready pod until there is a later version', () => {
    const pool = rescued(app('web', third), app('web', fourth, unready));
    expect([pool.run(30).started, pool.pods.length, blamed(pool)]).toEqual([
      [first],
      2,
      'apps/web',
    ]);
    pool.newVersion().update(first);
    expect(pool.started).toEqual([first, first, third]);
  });

  it('takes one of two ready pods', () => {
    expect(rescued(app('web', third), app('web', fourth)).after(0)).toBe(2);
  });
});

const removeForGood = (pool: Rollout, name: string): unknown =>
  pool.scaleDown(name).setAside(name, { as: 'gone' });

describe('an InPlacePool without a target, which cannot see its version', () => {
  function withoutHost(takeAway: (pool: Rollout, name: string) => unknown): Rollout {
    const pool = stop(new WithoutTarget({}, 4), []);
    takeAway(pool, first);
    pool.pods = [];
    pool.policy = { maxUnavailable: 3 };
    return pool;
  }

  describe.each([
    ['gone', removeForGood],
    ['set aside', (pool: Rollout, name: string) => pool.setAside(name, { as: 'repair' })],
  ])('whose only updated host is %s', (_way, takeAway) => {
    it('updates one other host after a week, and finishes once the workload runs there', () => {
      const pool = withoutHost(takeAway);
      expect([pool.after(0), pool.after(week - 60), needOf(pool)?.help]).toEqual([
        1,
        1,
        expect.stringContaining('one other host'),
      ]);
      expect([pool.after(60), pool.update(second), pool.after(3 * week), blamed(pool)]).toEqual([
        2,
        2,
        2,
        'apps/web',
      ]);
      finishes(land(pool, app('web', second)));
      expect(pool.updated).toEqual(new Set([first, second, third, fourth]));
    });
  });

  it('waits for another week if that host goes too', () => {
    const pool = withoutHost(removeForGood);
    pool.after(week);
    pool.update(second, kernel('6.2'));
    removeForGood(pool, second);
    expect([pool.after(week - 60), pool.after(60)]).toEqual([2, 3]);
  });
});

it.each<Kind>(automatic)('%s gives a version that has stopped it to no other host', (kind) => {
  const pool = stop(kinds[kind]({}, 4), []);
  pool.setAside(first, { as: 'repair' });
  pool.pods = [];
  expect([pool.after(0), pool.after(3 * week), pool.newVersion().after(0)]).toEqual([1, 1, 2]);
});

describe.each<Kind>(['conductor', 'selecting conductor'])('under a %s', (kind) => {
  it('a fixed image finishes after the canary was set aside', () => {
    const pool = stop(kinds[kind](withCanary, 4), []);
    pool.setAside(first, { as: 'repair' });
    pool.pods = [];
    expect([pool.after(0), pool.after(3 * week), pool.newVersion().after(0)]).toEqual([1, 1, 2]);
    pool.update(second);
    land(pool, app('web', second)).after(0);
    pool.setAside(first, undefined);
    expect(finishes(pool)).toBe(true);
  });

  /** The only updated node is gone, and the Shoot has a fixed image by now. */
  function withoutCanary(): Rollout {
    const pool = stop(kinds[kind](withCanary, 4), []);
    removeForGood(pool, first);
    pool.pods = [];
    pool.after(0);
    return pool.newVersion();
  }

  it('a fixed image finishes after the canary was deleted, by the way out that the pool names', () => {
    const pool = withoutCanary();
    expect([pool.after(3 * week), blamed(pool)]).toEqual([1, 'apps/web']);
    expect(needOf(pool)?.help).toMatch(
      /none is left; first .* give the Shoot a fixed version .*; only then accept .* undo that as soon as one node is updated.* set apps\/web aside as accepted$/,
    );
    pool.policy = { ...pool.policy, maxUnavailable: 3 };
    pool.setAside('apps/web', { as: 'accepted' });
    expect([pool.after(0), finishes(pool)]).toEqual([2, true]);
  });

  it('the workload is judged again if that decision is undone after the next canary', () => {
    const pool = withoutCanary();
    pool.setAside('apps/web', { as: 'accepted' });
    pool.update(second);
    pool.setAside('apps/web', undefined);
    land(pool, app('web', second, crashing)).after(0);
    expect([pool.run(60).started, blamed(pool)]).toEqual([[first, second], 'apps/web']);
    becomes(pool, app('web', second));
    expect(finishes(pool)).toBe(true);
  });
});

it.each<Kind>(['Machines', 'planNodes', 'InPlacePool'])(
  '%s gives a cordoned canary its fix only if the policy allows that',
  (kind) => {
    const startsWith = (skipForeignCordons: boolean): number => {
      const pool = stop(kinds[kind]({ ...withCanary, skipForeignCordons }, 4));
      pool.change(first, { spec: { unschedulable: true } }).after(0);
      return pool.newVersion().after(0);
    };
    expect([startsWith(false), startsWith(true)]).toEqual([2, 1]);
  },
);

describe('the alert of an InPlacePool', () => {
  it('names the target after the repair, and setting it back ends the stop', () => {
    const pool = stop(new InPlace({}, 4));
    expect(needOf(pool)?.help).toMatch(
      /repair the application.*setting target back also helps, if apply can downgrade/,
    );
    pool.formerVersion();
    for (const name of [second, third, fourth]) pool.updated.add(name);
    pool.patchPool({ metadata: { generation: 3 } }).update(first);
    expect([finishes(pool), pool.started]).toEqual([true, [first, first]]);
  });

  it('does not name a target that the pool lacks', () => {
    expect(needOf(stop(new WithoutTarget({}, 4)))?.help).toMatch(
      /^repair the application(?!.*target)/,
    );
  });
});
