import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { checkPolicy, type PoolPolicy } from '../../../src/index.js';
import { kinds } from '../../stories/kinds.js';
import { matrixWith } from '../../support/matrix.js';
import { first, fourth, gpus, second } from './rollouts.js';
import {
  afterFirst,
  app,
  automatic,
  crashing,
  daemon,
  draining,
  every,
  finishes,
  land,
  noImage,
  pulling,
} from './workloads.js';

const none = { workloadNamespaces: [] };
const strict = { canary: 1, soak: '10m', waitForPods: true };
const pools = [...matrixWith(every, {}), ...matrixWith(automatic, strict)];

describe.each(pools)('%s with %j', (kind, policy, it) => {
  const before = [app('web', first), app('api', first), daemon(first), daemon(second)];
  const withProblems = (more: PoolPolicy, ...pods: readonly Pod[]) =>
    land(afterFirst(kind, before, { ...policy, ...more }), ...pods);

  it.each([
    [['apps'], false],
    [['shop', 'ap*'], false],
    [['*'], false],
    [['app', 'apps-*'], true],
    [[], true],
  ])('with %j, a rollout in which all of apps fails finishes: %p', (workloadNamespaces, isDone) => {
    const pool = withProblems(
      { workloadNamespaces },
      app('web', first, crashing),
      app('api', first, noImage),
    );
    expect(finishes(pool)).toBe(isDone);
  });

  it('taking a namespace off the list ends its stop', () => {
    const pool = withProblems({}, app('web', first, crashing));
    expect(finishes(pool)).toBe(false);
    pool.policy = { ...pool.policy, ...none };
    expect(finishes(pool)).toBe(true);
  });

  it.each<[string, readonly Pod[]]>([
    ['a DaemonSet pod does not come back', [daemon(first, crashing)]],
    ['no pod is set up', [app('web', first, pulling), app('api', first, pulling)]],
  ])('with an empty list, the pool stops only for as long as %s', (_, pods) => {
    const pool = withProblems(none, ...pods);
    expect([finishes(pool), pool.started]).toEqual([false, [first]]);
    pool.pods = [];
    expect(finishes(pool)).toBe(true);
  });

  it('with an empty list, a DaemonSet pod that fails a little later stops the pool', () => {
    const pool = withProblems(none);
    pool.after(0);
    expect(finishes(land(pool, daemon(first, crashing)))).toBe(false);
  });

  it('with an empty list, pods that have never run anywhere stop nothing', () => {
    expect(
      finishes(withProblems(none, app('new', first, pulling), app('newer', first, pulling))),
    ).toBe(true);
  });

  it('with an empty list, a lost GPU stops the pool', () => {
    const pool = withProblems(none).change(first, gpus('7'));
    expect([finishes(pool), pool.started]).toEqual([false, [first]]);
  });
});

it.each(draining)('with an empty list, a disruption budget holds in %s', (kind) => {
  const pool = kinds[kind](none, 2);
  const status = { disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1 };
  pool.pods = [app('web', first)];
  pool.budgets = [
    {
      metadata: { name: 'web', namespace: 'apps' },
      spec: { selector: {}, minAvailable: 1 },
      status,
    },
  ];
  expect([finishes(pool), pool.pods.length]).toEqual([false, 1]);
});

it.each(['apps/*', 'apps/web', 'Apps', '*-prod', ''])(
  '%p is refused, because it would match no namespace',
  (pattern) => {
    expect(checkPolicy({ workloadNamespaces: [pattern] })).toMatchObject({
      ok: false,
      errors: [{ field: 'workloadNamespaces[0]' }],
    });
  },
);

it.each(draining)('in %s, the canary is tried with a workload that counts', (kind) => {
  const shop = app('shop', fourth);
  const pods = [app('web', second), { ...shop, metadata: { ...shop.metadata, namespace: 'prod' } }];
  const pool = afterFirst(kind, [], { canary: 1, workloadNamespaces: ['prod'] });
  finishes(land(pool, ...pods));
  expect(pool.started.slice(0, 2)).toEqual([first, fourth]);
});
