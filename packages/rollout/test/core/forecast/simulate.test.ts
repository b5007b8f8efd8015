import type { PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { planRollout } from '../../../src/drivers/machines/forecast.js';
import type { PoolPolicy, PoolSnapshot, RolloutForecast } from '../../../src/index.js';
import { resolveRules } from '../../../src/policy/rules.js';
import { poolKinds } from '../../../src/core/kinds.js';
import { nodeInState } from '../../../src/core/node.js';
import { simulate as simulateNodes } from '../../../src/core/forecast/simulate.js';
import { selected } from '../../support/builders.js';
import { pod, poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive } from '../../support/pool-driver.js';
import { plainRollout } from '../start-builders.js';

const now = '2026-11-30T12:00:00Z';
const pool = poolBeforeUpdate({ nodes: 6, zones: 2 });
const simulatedGates = {
  selectionBlocker: () => undefined,
  userSelectionBlocker: () => undefined,
  nodeBlocker: () => undefined,
};

/** `0:12 10:3` says that nodes 1 and 2 start at once, and node 3 after ten minutes. */
const schedule = ({ waves }: RolloutForecast): string =>
  waves
    .map(
      ({ afterMinutes, nodes }) =>
        `${afterMinutes}:${nodes.toSorted().join('').replaceAll('node-0', '')}`,
    )
    .join(' ');

const holdFirst = (until: string): Partial<PoolSnapshot> => ({
  nodes: pool.nodes.map((node, index) =>
    index > 0
      ? node
      : {
          ...node,
          metadata: {
            ...node.metadata,
            annotations: { 'inplace.gardener.cloud/hold': JSON.stringify({ until }) },
          },
        },
  ),
});
const marked = {
  pods: [
    pod('job', 'node-01', {
      metadata: { annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' } },
    }),
  ],
};
const budget = (desiredHealthy: number): PodDisruptionBudget => ({
  metadata: { name: 'db', namespace: 'default', generation: 1 },
  spec: { selector: {} },
  status: {
    observedGeneration: 1,
    expectedPods: 6,
    currentHealthy: 6,
    desiredHealthy,
    disruptionsAllowed: 6 - desiredHealthy,
  },
});
const database = [1, 2, 3, 4, 5, 6].map((n) =>
  pod(`db-${n}`, `node-0${n}`, { status: { conditions: [{ type: 'Ready', status: 'True' }] } }),
);

describe.each<[string, (snapshot: PoolSnapshot, policy: PoolPolicy) => RolloutForecast]>([
  ['with machines', (snapshot, policy) => planRollout(snapshot, policy, { now })],
  [
    'from nodes alone',
    (snapshot, policy) =>
      simulateNodes(
        'simulate',
        {
          ...plainRollout,
          ...snapshot,
          nodes: snapshot.nodes.map((node) => nodeInState(node, 'waiting')),
          rules: resolveRules(policy),
          kind: poolKinds.machines,
          gates: [],
          maxUnavailable: 2,
          simulatedGates,
        },
        { now },
      ),
  ],
])('a simulation %s', (_, simulate) => {
  it.each<[string, PoolPolicy, Partial<PoolSnapshot>, string]>([
    ['no policy', {}, {}, '0:12 10:34 20:56'],
    ['more canaries than slots', { canary: 3, soak: '1h' }, {}, '0:12 10:3 80:45 90:6'],
    ['pauses', { pauseBetweenWaves: '5m' }, {}, '0:12 15:34 30:56'],
    ['zone by zone', { order: 'zone-by-zone' }, {}, '0:13 10:5 20:24 30:6'],
    [
      'a window and an excluded day',
      { window: { start: '13:00', end: '13:25' }, excludedDays: ['2026-12-01'] },
      {},
      '60:12 70:34 2940:56',
    ],
    ['a short hold', {}, holdFirst('2026-11-30T12:25:00Z'), '0:23 10:45 20:6 25:1'],
    [
      'a long hold, which does not keep the turn of its zone',
      { order: 'zone-by-zone' },
      holdFirst('2026-12-24T00:00:00Z'),
      '0:35 10:24 20:6',
    ],
    ["an autoscaler's mark without podHoldTimeout", {}, marked, '0:12 10:34 20:56'],
    ['a marked pod', { podHoldTimeout: '1h' }, marked, '0:23 10:45 20:6 80:1'],
    ['a marked pod that is ignored', { podHoldTimeout: '0s' }, marked, '0:12 10:34 20:56'],
    [
      'a budget of one',
      { order: 'oldest' },
      { pods: database, budgets: [budget(5)] },
      '0:1 10:2 20:3 30:4 40:5 50:6',
    ],
    [
      'an impossible budget',
      {},
      { pods: database.slice(0, 1), budgets: [budget(6)] },
      '0:23 10:45 20:6',
    ],
  ])('follows %s', (__, policy, more, expected) => {
    expect(schedule(simulate({ ...pool, ...more }, { maxUnavailable: 2, ...policy }))).toBe(
      expected,
    );
  });

  it('gives the end, the bands and the reason why a node is left', () => {
    const policy = {
      maxUnavailable: 2,
      soak: '1h',
      pauseBetweenWaves: '5m',
      window: { start: '13:00', end: '18:00' },
    };
    const { endsAt, bands, nodes, left } = simulate(
      { ...pool, ...holdFirst('2026-12-24T00:00:00Z') },
      policy,
    );
    expect([endsAt, left, nodes[0]?.reason]).toEqual([
      '2026-11-30T14:35:00Z',
      ['node-01'],
      expect.stringContaining('held until 2026-12-24'),
    ]);
    expect(
      bands.map(({ kind, from, to }) => `${kind} ${from.slice(11, 16)}-${to.slice(11, 16)}`),
    ).toEqual([
      'canary 13:00-13:10',
      'soak 13:10-14:10',
      'pause 14:20-14:25',
      'window 13:00-14:35',
    ]);
  });
});

describe('planRollout', () => {
  it('continues a rollout while a node restarts, at the pace measured so far', () => {
    const running = drive(poolBeforeUpdate({ nodes: 4 }));
    running.settle();
    running.pass(16);
    running.report('node-01', 'successful');
    running.settle();
    running.pass(4);
    running.patchNode('node-02', {
      status: {
        conditions: (running.world.snapshot().nodes[1]?.status?.conditions ?? []).filter(
          ({ type }) => type !== 'Ready',
        ),
      },
    });
    const forecast = planRollout(running.world.snapshot(), {}, { now: running.now() });
    expect([schedule(forecast), forecast.endsAt]).toEqual(['12:3 28:4', '2026-11-30T13:04:00Z']);
  });

  it('shows the window from the start of an update that is already running', () => {
    const running = drive(poolBeforeUpdate({ nodes: 1 }));
    running.settle();
    running.pass(4);
    const { bands } = planRollout(
      running.world.snapshot(),
      { window: { start: '11:00', end: '13:00' } },
      { now: running.now() },
    );
    expect(bands).toEqual([
      { kind: 'window', from: '2026-11-30T12:00:00Z', to: '2026-11-30T12:10:00Z' },
    ]);
  });

  it('counts minReadySeconds', () => {
    const running = drive(poolBeforeUpdate({ nodes: 3 }));
    running.patchDeployment({ spec: { minReadySeconds: 3600 } });
    expect(
      schedule(planRollout(running.world.snapshot(), { waitMinReadySeconds: true }, { now })),
    ).toBe('0:1 70:2 140:3');
  });

  // An empty key in YAML gives null, and `planRollout` does not validate this key.
  it.each([
    { limit: '1', expected: '0:1 10:2' },
    { limit: 'null', expected: '0:12' },
  ])('starts selected nodes as $expected if manualMaximumParallel is $limit', (row) => {
    const running = drive(poolBeforeUpdate({ nodes: 2, orchestrationType: 'Manual' }));
    for (const name of ['node-01', 'node-02']) {
      running.patchNode(name, { metadata: { labels: selected } });
    }
    const policy: PoolPolicy = JSON.parse(`{ "manualMaximumParallel": ${row.limit} }`);
    expect(schedule(planRollout(running.world.snapshot(), policy, { now }))).toBe(row.expected);
  });

  it('lets surge machines join', () => {
    const forecast = planRollout(
      poolBeforeUpdate({ nodes: 3, maxSurge: 1, maxUnavailable: 0 }),
      {},
      { now },
    );
    expect([schedule(forecast), forecast.isComplete]).toEqual(['10:1 20:2', true]);
  });
});
