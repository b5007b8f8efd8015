import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { explain, planPool } from '../../../src/index.js';
import {
  backedOff,
  Conducted,
  Controlled,
  exited,
  first,
  fourth,
  gpus,
  planners,
  podOf,
  ready,
  second,
  third,
  unready,
} from './rollouts.js';

const policy = { canary: 1, soak: '1h', maxUnavailable: 2 };
const app = (status: object, node: string = first): Pod => podOf('ReplicaSet', 'app', node, status);

function rejected(minute: number, reason = 'UnexpectedAdmissionError'): Pod {
  const startTime = new Conducted().time(minute);
  return podOf(
    'ReplicaSet',
    'app',
    first,
    { phase: 'Failed', conditions: [], reason, startTime },
    `rejected-${minute}`,
  );
}

const stepIsOver = {
  ...unready,
  containerStatuses: [{ ready: false, state: { terminated: { exitCode: 0 } } }, { ready: true }],
};

describe.each(planners)('under %s', (_, Rollout) => {
  /**
   * The canary is back at minute 10, and has these pods from minute 40 on. Returns the minute in
   * which the next nodes start.
   */
  function soakEnd(pods: readonly Pod[], before: readonly Pod[] = [app({})]) {
    const pool = new Rollout(policy);
    pool.pods = before;
    pool.update(first);
    pool.after(30);
    pool.pods = pods;
    pool.after(0);
    const said = [pool.said(), pool.after(10) && pool.said()].join();
    while (pool.after(5) === 1) if (pool.minute > 200) return { minute: 'never', said };
    return { minute: pool.minute, said };
  }

  it.each<[string, readonly Pod[], number | 'never', string]>([
    ['a pod crash-loops', [app(backedOff(1))], 'never', 'pod apps/app-node-01 is crash-looping'],
    [
      'a container crashed',
      [app({ containerStatuses: [exited(1, '2026-11-30T12:35:00Z')] })],
      95,
      'again: on node-01, pod apps/app-node-01 crashed',
    ],
    [
      'a container exited with 0',
      [app({ containerStatuses: [exited(0, '2026-11-30T12:35:00Z')] })],
      70,
      'SOAKING',
    ],
    ['a container exits with 0 so often that it is backed off', [app(backedOff(0))], 70, 'SOAKING'],
    ['a step of a workflow is over', [app(stepIsOver)], 70, 'SOAKING'],
    [
      'the kubelet rejected every pod',
      [20, 25, 30].map((minute) => rejected(minute)),
      'never',
      'rejected pod apps/rejected-30',
    ],
    [
      'the kubelet rejected one pod',
      [rejected(40, 'OutOfcpu')],
      110,
      'again: canary node-01 is unhealthy: the kubelet rejected',
    ],
    [
      'pods were rejected before the update',
      [-30, -20, -10].map((minute) => rejected(minute)),
      70,
      'SOAKING',
    ],
    [
      'pods were rejected by the shutdown',
      [3, 4, 5].map((minute) => rejected(minute, 'NodeShutdown')),
      70,
      'SOAKING',
    ],
  ])('if %s, the soak ends at minute %p', (__, pods, minute, said) => {
    expect(soakEnd(pods)).toEqual({ minute, said: expect.stringContaining(said) });
  });

  it.each<[string, readonly Pod[], number | 'never']>([
    ['on the canary', [app(backedOff(1))], 70],
    ['on another node', [app(backedOff(1), third)], 70],
    [
      'in one replica on another node',
      [app(backedOff(1), third), app({}, second), app({})],
      'never',
    ],
  ])('with an app that was broken before %s, the soak ends at minute %p', (__, before, minute) => {
    expect(soakEnd([app(backedOff(1))], before).minute).toBe(minute);
  });

  it.each<[string, (pool: InstanceType<typeof Rollout>, isUnhealthy: boolean) => unknown]>([
    [
      'a crash loop',
      (pool, isUnhealthy) => {
        pool.pods = [app(isUnhealthy ? backedOff(1) : {})];
      },
    ],
    ['lost GPUs', (pool, isUnhealthy) => pool.change(first, gpus(isUnhealthy ? '0' : '8'))],
  ])(
    'after the soak, %s on the canary holds back new starts, and then one more node soaks',
    (__, befall) => {
      const pool = new Rollout({ ...policy, maxUnavailable: 3 }, 6);
      pool.pods = [app({})];
      pool.update(first);
      pool.after(60);
      befall(pool, true);
      expect([pool.update(second), pool.update(third)]).toEqual([4, 4]);
      befall(pool, false);
      pool.after(0);
      expect([pool.update(fourth), pool.update('node-05'), pool.after(60)]).toEqual([5, 5, 6]);
    },
  );

  it.each([-120, 120])(
    "an outage restarts the soak although the node's clock is off by %i minutes",
    (skew) => {
      const pool = new Rollout(policy);
      const readySince = (minute: number) => ({
        status: { conditions: [{ ...ready, lastTransitionTime: pool.time(minute + skew) }] },
      });
      pool.update(first, readySince(10));
      expect([pool.change(first, readySince(60)).after(60), pool.after(59)]).toEqual([1, 1]);
    },
  );

  it('a DaemonSet pod that is replaced delays the end of the soak, and does not restart it', () => {
    const pool = new Rollout(policy);
    const agent = (status?: object) => [podOf('DaemonSet', 'agent', first, status)];
    pool.pods = agent();
    pool.update(first);
    pool.pods = agent({
      conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: pool.time(69) }],
    });
    expect([pool.after(59), pool.after(2)]).toEqual([1, 1]);
    pool.pods = agent();
    expect(pool.after(0)).toBe(3);
  });

  it('a longer soak is measured from the stored start, although a shorter one has passed', () => {
    const pool = new Rollout({ soak: '1m' });
    pool.update(first);
    pool.after(1);
    pool.policy = { soak: '1h' };
    expect([pool.update(second), pool.after(48), pool.after(1)]).toEqual([2, 2, 3]);
  });

  it.each([1, 3])(
    'a pool of one node is complete only after the soak, with %i canaries',
    (canary) => {
      const pool = new Rollout({ canary, soak: '1h' }, 1);
      pool.update(first);
      expect([pool.after(59), pool.report().isComplete, pool.said()]).toEqual([
        1,
        false,
        expect.stringContaining('SOAKING'),
      ]);
      expect([pool.after(1), pool.report().isComplete, pool.isProtected(first)]).toEqual([
        1,
        true,
        false,
      ]);
    },
  );
});

describe('a soak that has passed, after its canary was scaled down', () => {
  const closed = { ...policy, excludedDays: ['2026-11-30'] };
  function soaked<Pool extends Conducted | Controlled>(pool: Pool): Pool {
    pool.update(first);
    pool.policy = closed;
    pool.after(60);
    pool.scaleDown(first).after(0);
    pool.policy = policy;
    return pool;
  }

  it('counts for the same target', () => expect(soaked(new Controlled(policy)).after(0)).toBe(3));
  it('does not count for another', () =>
    expect(soaked(new Controlled(policy)).newVersion().after(0)).toBe(2));
  it('does not count for the conductor, which knows no target', () =>
    expect(soaked(new Conducted(policy)).after(0)).toBe(2));
});

it.each([
  [30, 3],
  [70, 2],
])(
  'a zone that changes %i minutes after the canary of another came back has led to %i starts',
  (minutes, started) => {
    const pool = new Controlled(policy, 6, 2).patchDeployments(
      { spec: { template: { spec: { class: { name: 'metal-v1' } } } } },
      1,
    );
    pool.update(first);
    pool.patchDeployments({ spec: { paused: true } }, 0).after(minutes);
    pool.newVersion(1).patchDeployments({ spec: { paused: false } }, 0);
    pool.after(0);
    expect(pool.after(30)).toBe(started);
  },
);

it.each<[string, (pool: Conducted, isFirst: boolean) => unknown]>([
  [
    'soaks',
    (pool, isFirst) => {
      pool.policy = { ...pool.policy, soak: isFirst ? '1h' : '1s' };
    },
  ],
  [
    'rights',
    (pool, isFirst) => {
      pool.replicas = isFirst ? { app: 1 } : {};
    },
  ],
])("conductors with different %s do not undo each other's writes", (_, become) => {
  const pool = new Conducted({ ...policy, waitForPods: true });
  pool.pods = [app({})];
  pool.update(first);
  const writes = [true, false, true, false, true].map((isFirst) => {
    become(pool, isFirst);
    const { length } = pool.plan().writes;
    return pool.after(1) && length;
  });
  expect(writes.slice(3)).toEqual([0, 0]);
});

it('the end of a soak names the canary, so that the caller reads it from the server', () => {
  const conducted = new Conducted(policy);
  const controlled = new Controlled(policy);
  for (const pool of [conducted, controlled]) pool.update(first);
  conducted.minute += 60;
  const decisions = planPool(controlled.snapshot(), policy, conducted.time());
  expect([
    conducted.plan().reliesOn,
    decisions.find(({ kind }) => kind === 'select')?.reliesOn,
  ]).toEqual([[first], [first]]);
});

it("explain does not call a soaking pool complete without the controller's policy", () => {
  const pool = new Controlled(policy, 1);
  pool.update(first);
  expect(explain(pool.snapshot(), {}, pool.time()).isComplete).toBe(false);
});
