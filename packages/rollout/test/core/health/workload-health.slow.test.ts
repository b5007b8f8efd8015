import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { kinds } from '../../stories/kinds.js';
import { matrix } from '../../support/matrix.js';
import {
  exited,
  first,
  fourth,
  notReady,
  ready,
  type Rollout,
  second,
  third,
  unready,
} from './rollouts.js';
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
  job,
  land,
  noImage,
  pulling,
  revised,
} from './workloads.js';

describe.each(matrix(every))('%s', (kind, it) => {
  /** The pods have been there for 40 minutes when the next node could start. */
  function judged(before: readonly Pod[], after: readonly Pod[]): Rollout {
    const pool = land(afterFirst(kind, before), ...after);
    pool.minute += 40;
    return pool;
  }

  it.each<[string, readonly Pod[], readonly Pod[], string]>([
    [
      'crashes, and was well before',
      [app('web', first)],
      [app('web', first, crashing)],
      'had 1 ready pods before the update',
    ],
    [
      'crashes, and is healthy on an old node',
      [app('web', third)],
      [app('web', first, crashing)],
      'healthy on nodes without the update',
    ],
    [
      'cannot pull its image',
      [app('web', first)],
      [app('web', first, noImage), app('api', first)],
      'does not start (ImagePullBackOff)',
    ],
    [
      'is unready, and has fewer ready pods',
      [app('web', first)],
      [app('web', first, unready), app('api', first)],
      'is not ready',
    ],
    [
      'has one broken replica of three on old nodes',
      [app('web', second), app('web', third), app('web', fourth, crashing)],
      [app('web', first, crashing)],
      'set apps/web aside as accepted',
    ],
    [
      'had one broken replica on the node itself',
      [app('web', first, unready), app('web', second), app('web', third)],
      [app('web', first, crashing)],
      'is crash-looping',
    ],
    [
      'crashed once shortly before',
      [
        app('web', first, { containerStatuses: [exited(1, '2026-11-30T11:56:00Z')] }),
        app('web', third),
      ],
      [app('web', first, crashing)],
      'is crash-looping',
    ],
    ['is a new DaemonSet', [], [daemon(first, crashing)], 'apps/logs'],
    [
      'is one of several that never start',
      [],
      [app('web', first, pulling), app('api', first, pulling)],
      'no other workload starts',
    ],
  ])('no node starts, not after two days either, if a workload %s', (_, before, after, said) => {
    const pool = judged(before, after);
    expect([pool.after(0), pool.after(48 * 60), pool.report().isComplete]).toEqual([1, 1, false]);
    expect(pool.said()).toContain(said);
  });

  it.each<[string, readonly Pod[], readonly Pod[]]>([
    [
      'crashed before',
      [app('web', first, crashing), app('web', third)],
      [app('web', first, crashing)],
    ],
    [
      'crashes on old nodes too',
      [app('web', first), app('web', third)],
      [app('web', first, crashing), app('web', third, crashing)],
    ],
    [
      'is unready, and has as many ready pods',
      [app('web', first)],
      [app('web', first, unready), app('web', third)],
    ],
    [
      'has failed over to another pool',
      [app('web', first), app('web', 'other', unready)],
      [app('web', first, unready), app('web', 'other')],
    ],
    [
      'is a DaemonSet with a wrong new tag',
      [revised('1', daemon(third))],
      [revised('2', daemon(first, noImage))],
    ],
    [
      'has a wrong image tag',
      [app('web-old', first)],
      [app('web-new', first, noImage), app('web-newer', first, noImage)],
    ],
    [
      'is a StatefulSet with a wrong new tag',
      [database('1', first), database('1', third)],
      [database('2', first, noImage)],
    ],
    [
      'is a failing CronJob, beside a wrong tag',
      [],
      [job('report-1', crashing), job('backup-1', crashing), app('web', first, noImage)],
    ],
    [
      'is a DaemonSet that fails everywhere',
      [],
      [first, second, third, fourth].map((node) => daemon(node, noImage)),
    ],
    [
      'is a DaemonSet that failed on this node before',
      [daemon(first, crashing), daemon(third)],
      [],
    ],
  ])('the rollout finishes if a workload %s', (_, before, after) => {
    const pool = judged(before, after);
    for (const name of [second, third, fourth]) pool.update(name);
    expect([pool.started.length, pool.report().isComplete]).toEqual([4, true]);
  });

  it('the report of the unhealthy node itself names the failing pod', () => {
    const pool = judged([app('web', first)], [app('web', first, crashing)]);
    pool.after(0);
    expect(pool.said()).toContain(
      `${first} PODS_NOT_STARTING: on updated node ${first}, pod apps/web-node-01`,
    );
  });

  it('a pod that is ready between two crashes does not end it', () => {
    const pool = judged([app('web', first)], [app('web', first, crashing)]);
    pool.after(0);
    becomes(
      pool,
      app('web', first, { containerStatuses: [exited(1, pool.time(pool.minute - 5))] }),
    );
    expect([pool.after(0), pool.after(4), pool.after(1)]).toEqual([1, 1, 2]);
  });

  it('an updated node that goes down stops the others, although the limit has room', () => {
    const pool = kinds[kind]({ maxUnavailable: 2 }, 6);
    pool.update(first);
    pool.change(first, notReady).after(0);
    pool.update(second);
    expect([
      pool.update(third),
      pool.change(first, { status: { conditions: [ready] } }).after(0),
    ]).toEqual([3, 4]);
  });

  it('only an unhealthy node takes a fix, and the others follow once it is healthy', () => {
    const pool = judged([app('web', first)], [app('web', first, crashing)]);
    pool.after(0);
    pool.policy = { ...pool.policy, maxUnavailable: 3, manualMaximumParallel: 3 };
    pool.newVersion().after(0);
    expect(pool.started).toEqual([first, first]);
    expect(land(pool.release(first), app('web', first, crashing)).after(0)).toBe(2);
    becomes(pool, app('web', first));
    expect([pool.after(0), pool.after(1)]).toEqual([2, 5]);
  });

  it('an update that loses DRA devices leaves the node degraded, where slices can be read', () => {
    const slice = (generation: number, count: number) => ({
      spec: {
        nodeName: first,
        driver: 'gpu.example.com',
        pool: { name: first, generation },
        devices: Array(count).fill({}),
      },
    });
    const pool = kinds[kind]({}, 4);
    pool.facts = { resourceSlices: [slice(1, 8)] };
    pool.release(first).facts = { resourceSlices: [slice(1, 8), slice(2, 7)] };
    expect(pool.after(1)).toBe(1);
    pool.facts = { resourceSlices: [slice(2, 8)] };
    expect(pool.after(1)).toBe(2);
  });
});

describe.each(matrix(automatic))('with a canary, %s', (kind, it) => {
  const policy = { canary: 1, soak: '10m', maxUnavailable: 3 };

  it('a pod that is starting delays the end of the soak, and does not restart it', () => {
    const pool = afterFirst(kind, [app('model', first)], policy);
    expect([land(pool, app('model', first, unready)).after(0), pool.after(20)]).toEqual([1, 1]);
    becomes(pool, app('model', first));
    expect(pool.after(0)).toBe(4);
  });

  it('a control plane node is no canary for workers', () => {
    const pool = kinds[kind](policy, 4).change(first, {
      metadata: { labels: { 'node-role.kubernetes.io/control-plane': '' } },
    });
    pool.otherNodes = [
      {
        metadata: { name: 'peer', labels: { 'node-role.kubernetes.io/master': '' } },
        status: pool.node(first).status!,
      },
    ];
    expect([
      pool.update(first),
      pool.after(10),
      pool.update(second),
      pool.after(9),
      pool.after(1),
    ]).toEqual([1, 2, 2, 2, 4]);
  });

  it('in a pool of control plane nodes, they try each other', () => {
    const pool = kinds[kind](policy, 2);
    for (const name of [first, second]) {
      pool.change(name, { metadata: { labels: { 'node-role.kubernetes.io/master': '' } } });
    }
    pool.pods = [app('web', second)];
    pool.update(first);
    pool.after(10);
    expect(pool.record()).toContain('trial');
  });

  it("the trial of a control plane node does not stand for the workers'", () => {
    const pool = kinds[kind](policy, 6);
    for (const name of [first, second]) {
      pool.change(name, { metadata: { labels: { 'node-role.kubernetes.io/master': '' } } });
    }
    pool.pods = [app('dns', second), app('web', fourth)];
    pool.update(first);
    pool.after(10);
    pool.after(1);
    for (const name of [second, third]) pool.update(name);
    pool.after(10);
    expect(pool.started).toEqual([first, second, third, fourth]);
  });

  it('the first node with pods follows alone', () => {
    const pool = afterFirst(kind, [app('web', third)], policy);
    pool.after(0);
    pool.after(10);
    expect(pool.started).toEqual([first, third]);
    pool.update(third);
    expect(pool.started).toHaveLength(4);
  });
});

describe.each(matrix(draining))('the node that tries the canary, %s', (kind, it) => {
  const isOrdered = (pool: Rollout): boolean =>
    pool.node(second).metadata?.labels?.['node.machine.sapcloud.io/selected-for-update'] !==
    undefined;

  /** The second node has just been drained, and its pod has this status on the canary. */
  function drained(...landed: readonly Pod[]): Rollout {
    const pool = afterFirst(kind, [app('web', second), app('api', third)], {
      canary: 1,
      soak: '10m',
      maxUnavailable: 3,
    });
    pool.after(0);
    pool.after(10);
    land(pool, ...landed).after(0);
    return pool;
  }

  it('is updated only when its pods are ready there, and the others follow at once', () => {
    const pool = drained(app('web', first, pulling));
    expect([pool.after(20), isOrdered(pool), pool.said()]).toEqual([
      2,
      false,
      expect.stringContaining('apps/web-node-01 has not started'),
    ]);
    becomes(pool, app('web', first));
    expect([pool.after(0), pool.after(1), isOrdered(pool), pool.report().warnings]).toEqual([
      2,
      4,
      true,
      [],
    ]);
  });

  it.each([
    ['crash', crashing, 5],
    ['never become ready', unready, 30],
  ])('is given back untouched if they %s', (_, status, minutes) => {
    const pool = drained(app('web', first, status));
    pool.after(minutes);
    expect([pool.state(), isOrdered(pool), pool.after(600)]).toEqual(['', false, 2]);
  });

  it('is updated if they crash twice while they start', () => {
    const pool = drained(app('web', first, crashing));
    expect([pool.after(4), isOrdered(pool), pool.state()]).toEqual([2, false, 'away 2']);
    becomes(pool, app('web', first));
    expect([pool.after(0), pool.after(1), isOrdered(pool)]).toEqual([2, 4, true]);
  });

  it.each([
    ['dies', notReady],
    ['is cordoned', { spec: { unschedulable: true } }],
  ])('is given back untouched if the canary %s meanwhile', (_, change) => {
    const pool = drained(app('web', first, pulling));
    pool.change(first, change).after(1);
    expect([
      pool.after(60),
      isOrdered(pool),
      pool.node(second).spec?.unschedulable ?? false,
    ]).toEqual([2, false, false]);
  });

  /** The pod has hung on the canary for ten minutes, and is then deleted. */
  function vanished(...others: readonly Pod[]): Rollout {
    const pool = drained(app('web', first, pulling));
    pool.after(10);
    pool.pods = [app('api', third), ...others];
    return pool;
  }

  it.each([1, 60])(
    'is given back, and the next one tried, %i minutes after they were deleted without a start',
    (minutes) => {
      const pool = vanished();
      pool.after(0);
      pool.after(minutes);
      expect([isOrdered(pool), pool.state()]).toEqual([false, 'away 3']);
    },
  );

  it('is given back if they were deleted without a start while its drain went on', () => {
    const pool = afterFirst(kind, [app('web', second), app('api', third)], {
      canary: 1,
      soak: '10m',
      maxUnavailable: 3,
    });
    const slow = {
      ...app('slow', second),
      metadata: { ...app('slow', second).metadata, deletionTimestamp: '2026-12-01T00:00:00Z' },
    };
    pool.after(0);
    pool.after(10);
    land(pool, app('web', first, pulling), slow).after(3);
    pool.pods = [app('api', third)];
    pool.after(0);
    pool.after(1);
    expect([isOrdered(pool), pool.state()]).toEqual([false, 'away 3']);
  });

  it('proves nothing by later trials in which no pod lands, until a user accepts the canary', () => {
    const pool = vanished();
    for (let minute = 0; minute < 10; minute += 1) {
      pool.pods = [second, third]
        .filter((name) => pool.node(name).spec?.unschedulable !== true)
        .map((name) => app('api', name));
      pool.after(1);
    }
    expect([pool.state(), pool.said()]).toEqual([
      '',
      expect.stringContaining('has failed each of 3 times'),
    ]);
    pool.setAside(first, { as: 'accepted' });
    pool.after(0);
    expect(pool.state()).toMatch(/^away/);
  });

  it('waits for the pod of a new release that has replaced them, and is updated once that runs', () => {
    const pool = vanished(app('next', first, pulling));
    pool.after(0);
    expect([pool.after(5), isOrdered(pool), pool.state()]).toEqual([2, false, 'away 2']);
    becomes(pool, app('next', first));
    pool.after(0);
    expect([pool.after(1), isOrdered(pool)]).toEqual([4, true]);
  });

  it('is tried three times at most on a canary that dies each time', () => {
    const pool = drained(app('web', first, pulling));
    for (let round = 0; round < 5; round += 1) {
      pool.pods = [app('web', second)];
      pool.change(first, notReady).after(0);
      pool.after(6);
      pool.change(first, { status: { conditions: [ready] } }).after(0);
    }
    expect([pool.started.length, pool.said()]).toEqual([
      4,
      expect.stringContaining('has failed each of 3 times'),
    ]);
    pool.setAside(first, { as: 'accepted' });
    expect([pool.after(0), pool.after(60)]).toEqual([5, 5]);
  });

  it('keeps the canary from the autoscaler until it has been tried', () => {
    const pool = drained(app('web', first));
    expect([pool.isProtected(first), pool.after(1), pool.isProtected(first)]).toEqual([
      true,
      4,
      false,
    ]);
  });

  it('does not wait for a workload that was not ready', () => {
    const pool = drained(app('web', first), app('other', first, noImage));
    expect([pool.after(1), isOrdered(pool)]).toEqual([4, true]);
  });

  it('goes on if none lands there, and says so', () => {
    const pool = drained();
    expect([pool.after(1), isOrdered(pool), pool.said()]).toEqual([
      4,
      true,
      expect.stringContaining('the canary ran no workload'),
    ]);
  });
});

it('an InPlacePool that is created again knows the failing pods of an unhealthy node', () => {
  const pool = afterFirst('InPlacePool', [app('web', first)]);
  land(pool, app('web', first, crashing)).after(5);
  expect(pool.setRecord(undefined).after(10)).toBe(1);
  becomes(pool, app('web', first));
  expect([pool.after(0), pool.after(1)]).toEqual([1, 2]);
});
