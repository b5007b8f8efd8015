import { marks, type PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { planRollout } from '../../../src/drivers/machines/forecast.js';
import type { PoolPolicy, RolloutForecast } from '../../../src/index.js';
import { pod, poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';
import { replay } from './replay.js';

const outcomes = ({ nodes, now }: RolloutForecast): readonly string[] =>
  nodes
    .map(({ name, outcome, phases: [first] }) =>
      [name, outcome, ...(first ? [(Date.parse(first.from) - Date.parse(now)) / 60_000] : [])].join(
        ' ',
      ),
    )
    .sort();

const pool = { nodes: 2, maxUnavailable: 1, maxSurge: 0 };
const notReady = { status: { conditions: [{ type: 'Ready', status: 'False' }] } };
const starting = {
  spec: {
    taints: [{ key: 'node.gardener.cloud/critical-components-not-ready', effect: 'NoSchedule' }],
  },
};

function update(rollout: PoolDriver, node: string): void {
  rollout.report(node, 'successful');
  rollout.settle();
}

describe('a rollout whose first node is marked ready', () => {
  it.each<[string, PoolPolicy, (rollout: PoolDriver) => void, readonly string[]]>([
    [
      'follows a rollback that was requested',
      {},
      (rollout) => rollout.patchDeployment({ spec: { rollbackTo: { revision: 0 } } }),
      ['node-01 updated 10', 'node-02 done'],
    ],
    [
      'fails a node whose result is rejected once too often',
      { maximumRejectedResults: 1 },
      (rollout) => {
        rollout.report('node-01', 'successful', 'another');
        rollout.settle();
        rollout.report('node-01', 'successful', 'another');
      },
      ['node-01 failed', 'node-02 left'],
    ],
    [
      'is not complete while a node that it has updated is down',
      {},
      (rollout) => {
        update(rollout, 'node-01');
        rollout.patchNode('node-01', notReady);
      },
      ['node-01 failed', 'node-02 updated 0'],
    ],
    [
      'gives the next version to the node that the last one broke, without a free slot',
      {},
      (rollout) => {
        rollout.patchNode('node-01', starting);
        update(rollout, 'node-01');
        rollout.patchNode('node-01', {
          metadata: {
            annotations: { 'inplace.gardener.cloud/hold': '{"until":"2026-11-30T12:01:00Z"}' },
          },
        });
        rollout.useClass('metal-v3');
        rollout.settle();
        rollout.pass(1);
      },
      ['node-01 updated 0', 'node-02 left'],
    ],
  ])('%s', (_, policy, happen, expected) => {
    const rollout = drive(poolBeforeUpdate(pool), policy);
    rollout.settle();
    happen(rollout);
    const given = [
      rollout.world.snapshot(),
      policy,
      { now: rollout.now(), minutesPerNode: 10 },
    ] as const;
    expect([outcomes(planRollout(...given)), outcomes(replay(...given))]).toEqual([
      expected,
      expected,
    ]);
  });
});

it.each([
  ['Draining', 'once', '2026-11-30T12:20:00Z'],
  ['Ready', 'twice', '2026-11-30T12:30:00Z'],
])('a node in phase %s when its target is abandoned is updated %s', (phase, _, end) => {
  const rollout = drive(poolBeforeUpdate(pool));
  for (let round = 0; round < 20 && rollout.phases()['node-01'] !== phase; round += 1) {
    rollout.writeOnly(Infinity);
  }
  expect(rollout.phases()['node-01']).toBe(phase);
  rollout.useClass('metal-v3');
  const given = [rollout.world.snapshot(), {}, { now: rollout.now(), minutesPerNode: 10 }] as const;
  expect([planRollout(...given).endsAt, replay(...given).endsAt]).toEqual([end, end]);
});

it('a node that already runs the configuration takes no time', () => {
  const rollout = drive({ ...poolBeforeUpdate(pool), expected: { checksum: 'new' } });
  rollout.patchNode('node-02', { metadata: { annotations: { [marks.appliedChecksum]: 'new' } } });
  rollout.settle();
  rollout.pass(10);
  const given = [rollout.world.snapshot(), {}, { now: rollout.now(), minutesPerNode: 20 }] as const;
  const expected = ['node-01 updated -10', 'node-02 done'];
  expect([outcomes(planRollout(...given)), outcomes(replay(...given))]).toEqual([
    expected,
    expected,
  ]);
});

it('a node whose ready mark is in the other vocabulary is updated', () => {
  const rollout = drive(poolBeforeUpdate(pool), { vocabulary: 'shipped' });
  rollout.settle();
  const given = [rollout.world.snapshot(), { vocabulary: 'gep' }, { now: rollout.now() }] as const;
  const expected = ['node-01 updated 0', 'node-02 updated 10'];
  expect([outcomes(planRollout(...given)), outcomes(replay(...given))]).toEqual([
    expected,
    expected,
  ]);
});

it('a budget that never allows a drain is named, without advice to force it', () => {
  const budget: PodDisruptionBudget = {
    metadata: { name: 'db', namespace: 'default', generation: 1 },
    spec: { selector: { matchLabels: { app: 'db' } }, maxUnavailable: 0 },
    status: {
      observedGeneration: 1,
      expectedPods: 1,
      currentHealthy: 1,
      desiredHealthy: 1,
      disruptionsAllowed: 0,
    },
  };
  const pods = [
    pod('db', 'node-01', {
      metadata: { labels: { app: 'db' } },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    }),
  ];
  const { nodes } = planRollout(
    { ...poolBeforeUpdate(pool), pods, budgets: [budget] },
    {},
    { now: '2026-11-30T12:00:00Z' },
  );
  expect(nodes.find(({ name }) => name === 'node-01')?.reason).toMatch(
    /default\/db.*maxUnavailable to 1 and accept an outage$/,
  );
});
