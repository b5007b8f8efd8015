import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  Conducted,
  Controlled,
  first,
  fourth,
  gpus,
  notReady,
  planners,
  type Rollout as Pool,
  second,
  third,
} from './rollouts.js';
import { app, crashing, land, pulling } from './workloads.js';

const soak = { canary: 1, soak: '1h' };

/** Ways in which the first node goes, from the start of its update on. */
const losses: readonly [string, (pool: Pool) => unknown][] = [
  ['its Node is deleted during the update', (pool) => pool.removeNode(first)],
  ['it is replaced during the update', (pool) => pool.remove(first)],
  ['it is replaced after it failed', (pool) => pool.fail(first).after(1) && pool.remove(first)],
  [
    'it is replaced while it is degraded',
    (pool) => pool.update(first, gpus('0')) && pool.remove(first),
  ],
  [
    'it is scaled down while it is degraded',
    (pool) => pool.update(first, gpus('0')) && pool.scaleDown(first),
  ],
];

describe.each(planners)('under %s', (_, Rollout) => {
  describe.each([{}, soak])('and the policy %j', (policy) => {
    it.each(losses)(
      'a node keeps its slot and fails if %s, until a user sets it aside',
      (__, lose) => {
        const pool = new Rollout(policy);
        pool.after(0);
        lose(pool);
        expect([pool.after(1), pool.after(600), pool.report().failed]).toEqual([1, 1, 1]);
        expect(pool.said()).toMatch(
          /NODE_LOST: node-01 disappeared .*set it aside as (gone|accepted)/,
        );
        expect(pool.setAside(first, { as: 'gone', reason: 'burnt' })).toBeUndefined();
        expect([pool.after(0), pool.report().failed]).toEqual([2, 0]);
        expect(pool.said()).toMatch(/gone for good since .* \(burnt\)/);
      },
    );
  });

  it('a lost node is no failure before its time is up, and leaves the other slot in use', () => {
    const pool = new Rollout({ maxUnavailable: 2 });
    pool.after(0);
    expect([pool.removeNode(first).after(1), pool.update(second), pool.report().failed]).toEqual([
      2, 3, 0,
    ]);
  });

  it.each([{}, soak])(
    'under %j an updated node that dies and is replaced keeps its slot',
    (policy) => {
      const pool = new Rollout(policy);
      const started = pool.update(first);
      pool.change(first, notReady).after(1);
      pool.remove(first).after(1);
      if (started > 1) pool.update(second);
      expect([pool.after(600), pool.report().failed]).toEqual([started, 1]);
    },
  );

  it('a pool is complete without a node that is gone for good', () => {
    const pool = new Rollout({}, 2);
    pool.after(0);
    pool.removeNode(first).after(1);
    pool.setAside(first, { as: 'gone' });
    expect([pool.update(second), pool.report().isComplete]).toEqual([2, true]);
  });

  it('setting a node aside as gone does not cover a new node with the same name', () => {
    const pool = new Rollout();
    pool.after(0);
    pool.removeNode(first).after(1);
    pool.setAside(first, { as: 'gone' });
    pool.register(first);
    if (pool instanceof Conducted) pool.newVersion();
    pool.after(0);
    pool.removeNode(first).after(600);
    expect(pool.said()).toContain('NODE_LOST: node-01');
  });

  it('a pool is not complete while a node that it has updated is down', () => {
    const pool = new Rollout({}, 2);
    pool.update(first);
    pool.change(first, notReady).update(second);
    expect([pool.report().isComplete, pool.after(30), pool.report().failed]).toEqual([false, 2, 1]);
  });

  it('a pool whose only node is lost is not complete', () => {
    const pool = new Rollout({}, 1);
    pool.after(0);
    pool.remove(first).after(600);
    expect(pool.report()).toMatchObject({ isComplete: false, failed: 1 });
  });

  it.each([
    ['0', [first, first]],
    ['8', [first, first, second]],
  ])(
    'a node that registers again is updated again in its own slot, and with %s GPUs the starts are %j',
    (amount, started) => {
      const pool = new Rollout({ canary: 1 });
      pool.after(0);
      pool.removeNode(first).register(first).change(first, gpus('0'));
      if (pool instanceof Conducted) {
        expect([pool.after(1), pool.said()]).toEqual([
          1,
          expect.stringContaining('registered again without proof'),
        ]);
        pool.newVersion();
      }
      pool.update(first, gpus(amount));
      pool.after(1);
      expect(pool.started).toEqual(started);
    },
  );

  it('a healthy canary that is scaled down is no failure, and the next node soaks for the whole time', () => {
    const pool = new Rollout({ ...soak, maxUnavailable: 2 });
    pool.update(first);
    pool.after(50);
    expect([pool.scaleDown(first).after(0), pool.report().failed]).toEqual([2, 0]);
    expect([pool.update(second), pool.after(59), pool.after(1)]).toEqual([2, 2, 4]);
  });

  it('a canary is protected from the autoscaler until its soak ends', () => {
    const pool = new Rollout(soak);
    pool.update(first);
    expect([
      pool.after(59),
      pool.isProtected(first),
      pool.after(1),
      pool.isProtected(first),
    ]).toEqual([1, true, 2, false]);
    expect(Object.keys(pool.node(first).metadata?.annotations ?? {}).join()).not.toMatch(
      /autoscaler|canary/,
    );
  });

  it('a failed canary that is set aside proves nothing, so the next node is the canary', () => {
    const pool = new Rollout({ ...soak, maxUnavailable: 2, stopAfterFailures: 1 });
    pool.after(0);
    pool.fail(first).after(1);
    expect([
      pool.setAside(first, { as: 'accepted' }),
      pool.setAside(first, { as: 'repair' }),
    ]).toEqual(['NOT_IN_SERVICE', undefined]);
    expect([pool.update(second), pool.after(60), pool.started.slice(2)]).toEqual([
      2,
      4,
      [third, fourth],
    ]);
  });

  it('a degraded node can be accepted as it is, for this update only', () => {
    const pool = new Rollout({}, 1);
    pool.update(first, gpus('7'));
    pool.setAside(first, { as: 'accepted' });
    expect([pool.after(0), pool.report().isComplete, pool.said()]).toEqual([
      1,
      true,
      expect.stringContaining('accepted as it is'),
    ]);
    expect([pool.newVersion().update(first, gpus('6')), pool.report().isComplete]).toEqual([
      2,
      false,
    ]);
  });

  it('a degraded node is compared again when its repair is declared over', () => {
    const pool = new Rollout({}, 2);
    pool.update(first, gpus('0'));
    pool.setAside(first, { as: 'repair' });
    expect([pool.update(second), pool.report().isComplete]).toEqual([2, false]);
    pool.setAside(first, undefined);
    expect([pool.after(0), pool.said()]).toEqual([
      2,
      expect.stringContaining('node-01 NODE_WORSE'),
    ]);
    expect([pool.change(first, gpus('8')).after(0), pool.report().isComplete]).toEqual([2, true]);
  });

  it('a node cannot be set aside while its update runs, unless it is down', () => {
    const pool = new Rollout();
    pool.after(0);
    expect(pool.setAside(first, { as: 'repair' })).toBe('UPDATE_RUNNING');
    expect(pool.change(first, notReady).setAside(first, { as: 'repair' })).toBeUndefined();
  });

  it('a lost node that has stopped the rollout is not updated again by itself', () => {
    const pool = new Rollout({ stopAfterFailures: 1 });
    pool.after(0);
    pool.removeNode(first).after(1);
    pool.after(600);
    pool.register(first);
    if (pool instanceof Conducted) pool.newVersion();
    expect(pool.after(1)).toBe(1);
  });

  it('the soak does not wait for a second canary that cannot start', () => {
    const pool = new Rollout({ canary: 2, soak: '1h' }, 2);
    pool.setAside(second, { as: 'repair' });
    pool.update(first);
    expect([
      pool.after(59),
      pool.isProtected(first),
      pool.after(1),
      pool.isProtected(first),
    ]).toEqual([1, true, 1, false]);
  });

  it('a node that was gone for good counts again when it registers', () => {
    const pool = new Rollout({}, 2);
    pool.after(0);
    pool.removeNode(first).after(1);
    pool.setAside(first, { as: 'gone' });
    pool.update(second);
    pool.register(first).newVersion().after(0);
    expect(pool.said()).not.toContain('gone for good');
    expect(pool.setAside('stranger', { as: 'gone' })).toBe('NODE_UNKNOWN');
  });
});

it.each(['{"node-01":{"as":"repiar"}}', '{"node-01":{"as":"rep'])(
  'a node stays set aside if its entry is damaged: %s',
  (text) => {
    const pool = new Conducted();
    pool.lease = {
      metadata: { resourceVersion: '1', annotations: { 'inplace.gardener.cloud/set-aside': text } },
    };
    expect([pool.after(0), pool.started, pool.said()]).toEqual([
      1,
      [second],
      expect.stringContaining('its entry is damaged'),
    ]);
  },
);

it('a new target clears the failure of a lost node', () => {
  const pool = new Controlled(soak);
  pool.after(0);
  pool.remove(first).after(600);
  expect([pool.newVersion().after(0), pool.report().failed]).toEqual([2, 0]);
});

it('a canary whose Node is deleted while its machine stays is lost, although it was healthy', () => {
  const pool = new Controlled({ ...soak, maxUnavailable: 2 });
  pool.update(first);
  expect([pool.removeNode(first).after(1), pool.after(600), pool.report().failed]).toEqual([
    1, 1, 1,
  ]);
});

it.each([
  [false, 2],
  [true, 1],
])(
  'a soaking canary that was healthy disappears (unseen: %j): %i updates have started',
  (isAfterGap, started) => {
    const pool = new Conducted(soak);
    pool.update(first);
    pool.isAfterGap = isAfterGap;
    expect(pool.removeNode(first).after(30)).toBe(started);
  },
);

it.each([
  ['crashes', crashing, 1],
  ['is still being pulled', pulling, 2],
])('a soaking canary is deleted a minute after a pod that %s has landed', (_, status, started) => {
  const pool = new Conducted(soak);
  pool.pods = [app('web', third)];
  pool.update(first);
  land(pool, app('web', first, status)).after(1);
  pool.pods = [app('web', third)];
  expect(pool.removeNode(first).after(30)).toBe(started);
});

it('a lost node that registers again waits while a pod crashes on an updated node', () => {
  const pool = new Conducted();
  pool.pods = [app('web', third)];
  pool.update(first);
  land(pool, app('web', first, crashing));
  pool.removeNode(second).after(1);
  pool.register(second).change(second, { metadata: { labels: { [marks.candidate]: 'true' } } });
  expect(pool.after(1)).toBe(2);
  land(pool, app('web', first)).after(0);
  expect([pool.after(1), pool.started.at(-1)]).toEqual([3, second]);
});

it('a pool of one node is not done if its canary was replaced unseen', () => {
  const pool = new Conducted(soak, 1);
  pool.update(first);
  pool.isAfterGap = true;
  expect([pool.removeNode(first).register(first).after(1), pool.plan().state]).toEqual([
    1,
    'rolling',
  ]);
});

it('hibernation during a soak is no failure', () => {
  const pool = new Conducted(soak);
  pool.update(first);
  pool.isAfterGap = true;
  for (const name of [first, second, third, fourth]) {
    pool.removeNode(name).register(`woken-${name}`);
  }
  expect([pool.after(600), pool.plan().state]).toEqual([1, 'done']);
});

it('a soaking canary whose Machine is gone counts as lost, although a lagging watch still shows its Node', () => {
  const pool = new Controlled(soak, 1);
  pool.update(first);
  pool.control = { ...pool.control, machines: [] };
  pool.after(1);
  pool.remove(first).after(600);
  expect([pool.report().isComplete, pool.said()]).toEqual([
    false,
    expect.stringContaining('NODE_LOST: node-01'),
  ]);
});
