import { marks, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { matrix, matrixWith } from '../../support/matrix.js';
import { Caller, url } from '../calls/caller.js';
import { exited, first, fourth, podOf, type Rollout, second, third, unready } from './rollouts.js';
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
  land,
  noImage,
} from './workloads.js';

const cordon = (unschedulable: true | null) => ({ spec: { unschedulable } });
const withCanary = { canary: 1, soak: '10m' };
/** With this pod, a workload trial does not take the last one. */
const spare = app('web', 'elsewhere');
const needOf = (pool: Rollout) => pool.report().poolStatus.needsPerson;

/** The pod of a Deployment. */
function released(hash: string, node: string, status?: object): Pod {
  const pod = podOf('ReplicaSet', `wiki-${hash}`, node, status);
  return { ...pod, metadata: { ...pod.metadata, labels: { 'pod-template-hash': hash } } };
}

/**
 * The first node is updated, and the only pod of `web` has crashed on it for five minutes. From now
 * on three nodes could start.
 */
function withActiveStop(kind: Kind, policy: PoolPolicy = {}): Rollout {
  const pool = afterFirst(kind, [app('web', first)], policy);
  land(pool, app('web', first, crashing)).after(0);
  pool.after(5);
  pool.policy = { ...pool.policy, maxUnavailable: 3, manualMaximumParallel: 3 };
  return pool;
}

const pools = [...matrixWith(every, {}), ...matrixWith(automatic, withCanary)];

describe.each(pools)('%s with %j', (kind, policy, it) => {
  /** How many updates have started once a soak would be over. */
  const later = (pool: Rollout): number => [0, 1, 10].map((minutes) => pool.after(minutes)).at(-1)!;

  it.each<[string, (pool: Rollout) => unknown]>([
    [
      'the workload is deleted',
      (pool) => {
        pool.pods = [];
      },
    ],
    [
      'the node is drained',
      (pool) => {
        pool.change(first, cordon(true));
        pool.pods = [app('web', second)];
      },
    ],
    ['the node is removed', (pool) => pool.scaleDown(first).setAside(first, { as: 'gone' })],
    ['the node is set aside for repair', (pool) => pool.setAside(first, { as: 'repair' })],
  ])('a stop stays active for days after %s, until a user accepts the failure', (_, takeAway) => {
    const pool = withActiveStop(kind, policy);
    takeAway(pool);
    expect([later(pool), pool.after(3 * 1440), pool.report().isComplete]).toEqual([1, 1, false]);
    expect(needOf(pool)?.action).toMatchObject({
      type: 'accept',
      node: first,
      workload: 'apps/web',
    });
    expect(pool.setAside('apps/web', { as: 'accepted' })).toBeUndefined();
    if (pool.nodes.length === 4) pool.change(first, cordon(null));
    expect(later(pool)).toBeGreaterThan(1);
  });

  it.each<[string, (pool: Rollout) => unknown]>([
    ['runs on the node', (pool) => becomes(pool, app('web', first))],
    [
      'may change',
      (pool) => {
        pool.policy = { ...pool.policy, mayChange: ['apps/web'] };
      },
    ],
    ['is on a node that is accepted', (pool) => pool.setAside(first, { as: 'accepted' })],
  ])('it ends when the workload %s', (_, end) => {
    const pool = withActiveStop(kind, policy);
    expect(pool.after(0)).toBe(1);
    end(pool);
    expect(later(pool)).toBeGreaterThan(1);
  });

  it('an alert is raised after ten minutes, and not before', () => {
    const pool = withActiveStop(kind, policy);
    pool.after(9);
    expect(needOf(pool)).toBeUndefined();
    pool.after(1);
    expect(needOf(pool)?.detail).toMatch(
      /node-01, pod apps\/web-node-01 is crash-looping.*repair the application.*cordon.*accept/,
    );
  });

  it('a fix goes to the unhealthy node alone, although its pods have left', () => {
    const pool = withActiveStop(kind, policy).change(first, cordon(true));
    pool.pods = [];
    pool.after(10);
    expect(needOf(pool)?.help).toContain(`uncordon ${first}`);
    pool.newVersion().change(first, cordon(null)).after(0);
    expect([pool.started, needOf(pool)]).toEqual([[first, first], undefined]);
    pool.update(first);
    expect(later(pool)).toBe(2);
    expect(later(land(pool, app('web', first)))).toBeGreaterThan(2);
  });

  it('without an unhealthy node, it goes to one canary', () => {
    const pool = withActiveStop(kind, policy);
    pool.setAside(first, { as: 'repair' });
    pool.pods = [];
    pool.after(0);
    pool.newVersion().after(0);
    pool.update(second);
    expect([later(pool), pool.started]).toEqual([2, [first, second]]);
    expect(later(land(pool, app('web', second)))).toBeGreaterThan(2);
  });
});

describe.each(matrix(every))('%s', (kind, it) => {
  it('a failure of less than five minutes does not block the version', () => {
    const pool = afterFirst(kind, [app('web', first)]);
    expect([land(pool, app('web', first, crashing)).after(0), pool.after(4)]).toEqual([1, 1]);
    pool.pods = [];
    expect(pool.after(0)).toBe(2);
  });

  it('the failures of short-lived pods add up', () => {
    const pool = afterFirst(kind, [app('web', first)]);
    for (let pod = 0; pod < 3; pod += 1) {
      land(pool, app('web', first, noImage)).after(0);
      pool.after(2);
    }
    pool.pods = [];
    expect([pool.after(0), pool.said()]).toEqual([
      1,
      expect.stringContaining('apps/web failed at'),
    ]);
  });

  it('so do those of a pod that runs for minutes between its crashes', () => {
    const pool = afterFirst(kind, [app('web', first)], { canary: 1, soak: '1h' });
    for (let crash = 0; crash < 3; crash += 1) {
      land(pool, app('web', first, crashing)).after(0);
      pool.after(3);
      becomes(pool, app('web', first, { containerStatuses: [exited(137, pool.time())] }));
      for (const minutes of [0, 3]) pool.after(minutes);
    }
    expect(pool.said()).toContain('set apps/web aside');
  });

  it('after a new target, a node with the bad version is not taken for an old one', () => {
    const pool = kinds[kind]({}, 4);
    pool.pods = [app('web', second)];
    pool.update(first);
    land(pool.release(second), app('web', second, crashing)).after(5);
    pool.newVersion().after(0);
    land(pool, app('web', first, crashing)).after(0);
    pool.update(second);
    expect(pool.started).toEqual([first, second, second, first]);
  });

  it('many failing workloads do not rewrite the record', () => {
    const names = Array.from({ length: 25 }, (_, index) => `web${index}`);
    const pool = afterFirst(
      kind,
      names.map((name) => app(name, first)),
    );
    land(pool, ...names.map((name) => app(name, first, crashing))).after(0);
    const before = pool.record();
    pool.after(1);
    expect(pool.record()).toBe(before);
  });

  it('an acceptance outlasts a good minute', () => {
    const pool = withActiveStop(kind);
    pool.setAside('apps/web', { as: 'accepted' });
    becomes(pool, app('web', first));
    for (const minutes of [0, 2]) pool.after(minutes);
    land(pool, app('web', first, crashing)).after(6);
    expect(pool.said()).not.toContain('crash-looping');
  });

  it('a pod that is ready for a moment ends nothing', () => {
    const pool = withActiveStop(kind);
    becomes(pool, app('web', first));
    pool.after(0);
    pool.pods = [];
    expect(pool.after(30)).toBe(1);
  });

  it('an acceptance can be taken back, and does not hold for the next target', () => {
    const pool = withActiveStop(kind);
    pool.policy = { maxUnavailable: 1, manualMaximumParallel: 1 };
    pool.setAside('apps/web', { as: 'accepted' });
    expect(pool.after(0)).toBe(2);
    pool.setAside('apps/web', undefined);
    expect(pool.update(second)).toBe(2);
    pool.setAside('apps/web', { as: 'accepted' });
    pool.pods = [];
    pool.newVersion().after(0);
    const canary = pool.started.at(-1)!;
    land(pool.release(canary), app('web', canary, crashing)).after(5);
    // A caller of `planNodes` keeps its decisions itself.
    expect(pool.said().includes('set apps/web aside')).toBe(kind !== 'planNodes');
  });

  it.each<[string, Pod, Pod, string, string]>([
    [
      'a Deployment',
      released('6d4b9', first),
      released('6d4b9', first, crashing),
      'Deployment apps/wiki',
      'apps/wiki-6d4b9',
    ],
    [
      'a StatefulSet',
      database('1', first),
      database('1', first, crashing),
      'StatefulSet apps/db',
      'apps/db-node-01',
    ],
    ['a DaemonSet', daemon(first), daemon(first, crashing), 'DaemonSet apps/logs', 'apps/logs'],
  ])('%s has the name that users use, and its former one', (_, before, after, title, former) => {
    for (const name of [title.split(' ')[1]!, former]) {
      const pool = land(afterFirst(kind, [before]), after);
      expect([pool.after(6), pool.said()]).toEqual([1, expect.stringContaining(title)]);
      pool.policy = { ...pool.policy, mayChange: [name] };
      expect(pool.after(0)).toBe(2);
    }
  });

  it('a repaired release ends the stop caused by the one before', () => {
    const pool = land(
      afterFirst(kind, [released('6d4b9', first)]),
      released('6d4b9', first, crashing),
    );
    pool.after(6);
    pool.pods = [released('7f5c8', first)];
    expect([pool.after(0), pool.after(1)]).toEqual([1, 2]);
  });

  it('notifications send the alert once, and other hooks do not run', () => {
    const hooks = [
      { name: 'chat', url, notification: true },
      { name: 'noout', url },
    ];
    const pool = kinds[kind]({ hooks }, 1);
    const caller = new Caller(pool);
    pool.pods = [app('web', first)];
    land(pool.release(first), app('web', first, crashing));
    caller.watch(14);
    const before = caller.hooks.length;
    caller.watch(10);
    expect(caller.hooks.slice(before)).toEqual([`chat failed ${first} 0`]);
  });

  describe('after the last node', () => {
    /** The pod of `web` has left that node, and has no other yet. */
    function afterLast(): Rollout {
      const pool = kinds[kind]({}, 1);
      pool.pods = [app('web', first)];
      land(pool.release(first), app('web', '', { phase: 'Pending', conditions: [] })).after(0);
      return pool;
    }

    it('the rollout waits for a pod that it has moved', () => {
      const pool = afterLast();
      expect(pool.report().poolStatus.state).toBe('waiting');
      pool.pods = [];
      land(pool, app('web', first, unready)).after(20);
      expect(pool.report().isComplete).toBe(false);
      becomes(pool, app('web', first));
      pool.after(0);
      expect(pool.report().isComplete).toBe(true);
    });

    it('it ends if that pod finds no node', () => {
      const pool = afterLast();
      pool.after(1);
      expect(pool.report().isComplete).toBe(true);
    });
  });
});

describe.each(matrix(draining))('the drains of %s', (kind, it) => {
  const isOrdered = (pool: Rollout, name: string): boolean =>
    pool.drained().includes(name) &&
    pool.node(name).metadata?.labels?.[marks.selected] !== undefined;

  /** The second node is being drained, and its pod does not leave yet. */
  function whileDraining(policy: PoolPolicy): Rollout {
    const pool = kinds[kind]({ maxUnavailable: 2, ...policy }, 2);
    pool.pods = [app('web', first), app('slow', second)];
    pool.refusal = (pod) => (pod.startsWith('slow') ? 'not yet' : undefined);
    pool.evictions = {};
    pool.admits = (write) => write.verb !== 'evict';
    pool.after(0);
    return pool;
  }

  it.each<[string, PoolPolicy, (pool: Rollout) => unknown, boolean]>([
    [
      'are canceled when a workload blocks the version',
      {},
      (pool) => land(pool.release(first), app('web', first, crashing)),
      true,
    ],
    [
      'are canceled when failures stop the pool',
      { stopAfterFailures: 1 },
      (pool) => pool.fail(first),
      true,
    ],
    [
      'go on after a failure that the policy allows',
      { stopAfterFailures: 2 },
      (pool) => pool.fail(first),
      false,
    ],
  ])('%s', (_, policy, happen, isCanceled) => {
    const pool = whileDraining(policy);
    happen(pool);
    pool.after(5);
    expect(pool.node(second).spec?.unschedulable ?? false).toBe(!isCanceled);
  });

  it('wait while a workload has begun to fail, and go on when it runs', () => {
    const pool = whileDraining({}).release(first);
    pool.pods = [];
    land(pool, app('web', first, crashing)).after(0);
    expect([isOrdered(pool, second), pool.state()]).toEqual([false, 'away 2']);
    becomes(pool, app('web', first));
    pool.after(0);
    pool.after(1);
    expect(isOrdered(pool, second)).toBe(true);
  });

  it.each([
    ['runs', undefined, 4],
    ['crashes too', crashing, 2],
  ])(
    'try the release before one that crashes on a soaking canary, and it %s',
    (_, status, started) => {
      const pool = afterFirst(kind, [released('6d4b9', third)], {
        canary: 1,
        soak: '1h',
        maxUnavailable: 2,
      });
      land(pool, released('7f5c8', first, crashing)).after(0);
      land(pool, released('6d4b9', first, status)).after(0);
      pool.after(5);
      expect([[...pool.started], pool.state(), pool.after(55)]).toEqual([
        [first, third],
        '',
        started,
      ]);
    },
  );

  it('force neither a pod nor an update for a trial', () => {
    const pool = withActiveStop(kind, { drainTimeout: '2m', onDrainTimeout: 'force' });
    Object.assign(pool, {
      pods: [app('web', third), spare],
      evictions: {},
      refusal: () => 'admission webhook "web" denied the request',
    });
    for (let minute = 0; minute < 15; minute += 1) pool.after(1);
    expect([pool.started.length, pool.pods.length, pool.state()]).toEqual([4, 2, '']);
  });

  describe.each([{}, withCanary])('with %j', (policy) => {
    it('try a workload that has left the updated nodes, and give its node back', () => {
      const pool = withActiveStop(kind, policy);
      pool.pods = [app('api', second), app('web', third), spare];
      pool.after(0);
      land(pool, app('web', first)).after(0);
      expect([pool.started, pool.state(), isOrdered(pool, third)]).toEqual([
        [first, third],
        'away 3',
        false,
      ]);
      for (const minutes of [1, 10]) pool.after(minutes);
      expect(pool.started.length).toBeGreaterThan(2);
    });

    it.each([
      ['fails again', app('web', first, crashing)],
      ['lands on an old node', app('web', second)],
    ])('update no node, and stop after three trials, if it %s', (_, landed) => {
      const pool = withActiveStop(kind, policy);
      for (let round = 0; round < 5; round += 1) {
        pool.pods = [app('web', fourth), spare];
        pool.after(0);
        land(pool, landed).after(0);
        pool.after(1);
        expect(pool.nodes.filter((_, at) => isOrdered(pool, `node-0${at + 1}`))).toEqual([]);
      }
      expect([pool.started.length, pool.state()]).toEqual([4, '']);
    });
  });
});

it.each(automatic)('%s: after an unhealthy canary has gone, one node starts, and soaks', (kind) => {
  const pool = kinds[kind](
    { ...withCanary, maxUnavailable: 3, window: '12:00-12:25', expectedNodeDuration: '20m' },
    5,
  );
  pool.update(first);
  pool.after(10);
  pool.change(first, { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }).after(0);
  pool.after(6);
  pool.setAside(first, { as: 'repair' });
  pool.policy = { ...withCanary, maxUnavailable: 3 };
  expect([pool.after(0), pool.update(second), pool.after(10)]).toEqual([2, 2, 5]);
});

it.each(automatic)('%s: a canary without a configured soak soaks for a minute', (kind) => {
  const started = (policy: PoolPolicy) =>
    [kinds[kind](policy, 2)].flatMap((pool) => [pool.update(first), pool.after(1)]);
  expect([started({ canary: 1 }), started({ canary: 1, soak: '0s' })]).toEqual([
    [1, 2],
    [2, 2],
  ]);
});

describe('an InPlacePool between rollouts', () => {
  /** The rollout is complete, and `web` has run on its updated node for so many minutes. */
  function afterRunning(minutes: number): Rollout {
    const pool = kinds.InPlacePool({}, 2);
    pool.updated.add(second);
    pool.pods = [app('web', first), app('web', second)];
    land(pool.release(first), app('web', first)).after(0);
    pool.after(minutes);
    return pool;
  }

  /** A new pod of `web` crashes for a quarter of an hour. */
  function crashes(pool: Rollout, node: string): Rollout {
    land(pool, app('web', node, crashing));
    for (const minutes of [0, 5, 10]) pool.after(minutes);
    return pool;
  }

  it.each([
    [119, 'stopped'],
    [120, 'done'],
  ])('a failure after %i good minutes leaves it %s', (minutes, state) => {
    expect(crashes(afterRunning(minutes), first).report().poolStatus.state).toBe(state);
  });

  it('good hours on one version say nothing about the next', () => {
    const pool = afterRunning(180);
    pool.updated.delete(second);
    expect(needOf(crashes(pool.release(second), second))?.action?.node).toBe(second);
  });

  it('another host gets no reboot, and the unhealthy one does', () => {
    const pool = crashes(afterRunning(30), first);
    pool.pods = [];
    pool.updated.delete(second);
    expect([pool.after(0), pool.after(3 * 1440)]).toEqual([1, 1]);
    pool.updated.delete(first);
    pool.after(0);
    expect(pool.started).toEqual([first, first]);
  });

  it('pods on the hosts of an earlier round do not end the stop', () => {
    const pool = afterRunning(60);
    pool.updated.delete(second);
    crashes(pool.release(second), second).pods = [app('web', first)];
    pool.setAside(second, { as: 'repair' });
    pool.after(0);
    pool.after(2);
    pool.updated.delete(first);
    expect([pool.after(0), needOf(pool)?.action?.workload]).toEqual([2, 'apps/web']);
  });

  it('a user can accept the failed workload', () => {
    const pool = crashes(afterRunning(30), first);
    pool.setAside('apps/web', { as: 'accepted' });
    pool.after(0);
    expect(pool.report().isComplete).toBe(true);
  });

  it('a return to what the other hosts run ends it', () => {
    const pool = crashes(afterRunning(30), first);
    pool.newVersion().updated.add(second);
    pool.update(first);
    pool.after(1);
    expect(pool.report().isComplete).toBe(true);
  });

  it.each([
    ['apps/other', { as: 'accepted' }, 'NODE_UNKNOWN'],
    ['apps/web', { as: 'repair' }, 'NOT_A_NODE'],
  ] as const)('setting %s aside as %j is refused', (name, decision, code) => {
    expect(crashes(afterRunning(30), first).setAside(name, decision)).toBe(code);
  });
});
