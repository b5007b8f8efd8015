import { describe, expect, it } from '@jest/globals';
import { first, type Rollout, second, third } from './rollouts.js';
import {
  afterFirst,
  app,
  becomes,
  crashing,
  draining,
  every,
  land,
  noImage,
  pulling,
} from './workloads.js';

const reportOn = (pool: Rollout, name: string) =>
  pool.report().nodes.find(({ node }) => node === name);

describe.each(draining)('during the trial of %s', (kind) => {
  function withMovedPod(status: object): Rollout {
    const pool = afterFirst(kind, [app('web', second), app('web', third)], {
      canary: 1,
      soak: '1m',
    });
    pool.after(0);
    pool.after(1);
    land(pool, app('web', first, status)).after(0);
    return pool;
  }
  const trialHelps = (pool: Rollout): readonly string[] => [
    ...new Set(
      pool
        .report()
        .nodes.flatMap(({ blocker }) => (blocker.code === 'CANARY_TRIAL' ? blocker.help : [])),
    ),
  ];

  it('a pod that is starting needs no action', () => {
    expect(trialHelps(withMovedPod(pulling))).toEqual(['no action needed']);
  });

  it('a crash is followed by the time at which the rollout stops, although its pod is replaced', () => {
    const pool = withMovedPod(crashing);
    const help = `if this lasts, the rollout stops at ${pool.time(pool.minute + 5).replace('.000', '')}`;
    expect(trialHelps(pool)).toEqual([help]);
    land(pool.run(4), app('web', first, crashing)).after(0);
    expect(trialHelps(pool)).toEqual([help]);
    pool.after(1);
    expect(pool.report().poolStatus.blocker?.code).toBe('CANARY_UNHEALTHY');
  });
});

describe.each(every)('in %s', (kind) => {
  it('the report of a node names its failing pods, even those that cannot stop the rollout', () => {
    const pool = land(
      afterFirst(kind, [], { workloadNamespaces: [] }),
      app('web', first, crashing),
      app('api', first, pulling),
    );
    expect(reportOn(pool, first)?.podProblems).toEqual([
      expect.stringMatching(/^pod apps\/web\S* is crash-looping$/),
    ]);
    becomes(pool, app('web', first));
    expect(reportOn(pool, first)).not.toHaveProperty('podProblems');
  });

  it('the advice to stop the rollout ends once it has stopped', () => {
    const pool = afterFirst(kind, [app('web', first), app('api', first)], {
      canary: 1,
      soak: '1h',
    });
    const helps = () =>
      pool.report().warnings.flatMap(({ code, help }) => (code === 'NOTHING_STARTS' ? help : []));
    land(pool, app('web', first, noImage), app('api', first, noImage)).run(1);
    expect(helps()).toEqual([
      'check their events, and stop the rollout if the update is the cause',
    ]);
    pool.run(5);
    expect(helps()).toEqual(['check their events']);
  });
});
