import { describe, expect, it } from '@jest/globals';
import type { PodDisruptionBudget } from '@gardener-inplace/api';
import { explain, type PoolPolicy } from '../../../../src/index.js';
import { pod, poolBeforeUpdate } from '../../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../../support/pool-driver.js';

/** One storage daemon a node, pinned to it. */
const daemon = (node: string, app = 'osd') =>
  pod(`${app}-${node}`, node, {
    metadata: {
      name: `${app}-${node}`,
      namespace: 'default',
      uid: `uid-${app}-${node}`,
      labels: { app },
    },
  });

const budget = (status: object, app = 'osd'): PodDisruptionBudget => ({
  metadata: { name: app, namespace: 'default', generation: 1 },
  spec: { selector: { matchLabels: { app } } },
  status: {
    observedGeneration: 1,
    expectedPods: 3,
    currentHealthy: 3,
    desiredHealthy: 2,
    disruptionsAllowed: 1,
    ...status,
  },
});
const usedUp = { currentHealthy: 2, disruptionsAllowed: 0 };
const impossible = { desiredHealthy: 3, disruptionsAllowed: 0 };

const poolOf = (
  budgets: readonly PodDisruptionBudget[],
  policy: PoolPolicy = {},
  type: 'Auto' | 'Manual' = 'Auto',
): PoolDriver =>
  drive(
    {
      ...poolBeforeUpdate({ nodes: 3, maxUnavailable: 3, orchestrationType: type }),
      pods: ['node-01', 'node-02', 'node-03'].map((node) => daemon(node)),
      budgets,
    },
    policy,
  );

const waitsFor = (pool: PoolDriver, policy: PoolPolicy = {}) =>
  explain(pool.world.snapshot(), policy, pool.now()).nodes.map((node) => node.waitsFor);
const deleted = (pool: PoolDriver) =>
  pool.writes.filter(({ verb }) => verb === 'delete').map(({ object }) => object.name);

describe('a disruption budget that our own updates use up', () => {
  it('lets one node after the other be cordoned, however many may be unavailable', () => {
    const pool = poolOf([budget({})]);
    pool.writeOnly(100);
    pool.writeOnly(100);
    pool.writeOnly(3);
    expect(pool.cordoned()).toEqual(['node-01']);
    expect(waitsFor(pool).slice(1)).toEqual(['BUDGET_IN_USE', 'BUDGET_IN_USE']);
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[1]?.detail).toBe(
      'pod default/osd-node-02: its disruption budget default/osd allows no further disruption while these nodes are updated: node-01; no action needed',
    );
  });

  it('has a node wait while one of another pool is updated', () => {
    const start = {
      ...poolBeforeUpdate({ nodes: 1 }),
      pods: [daemon('node-01')],
      budgets: [budget(usedUp)],
    };
    const pool = drive({ ...start, awayElsewhere: ['storage-7'] });
    pool.settle();
    expect([pool.cordoned(), waitsFor(pool)]).toEqual([[], ['BUDGET_IN_USE']]);
  });

  it.each([
    ['told by its agent', (pool: PoolDriver) => pool.report('node-01', 'failed')],
    ['told by the deadline of its machine', (pool: PoolDriver) => pool.pass(600)],
  ])('has no node wait for one that failed, which needs manual action: %s', (_, fail) => {
    const start = {
      ...poolBeforeUpdate({ nodes: 2, maxUnavailable: 2 }),
      pods: [daemon('node-02')],
      budgets: [budget(usedUp)],
    };
    const pool = drive(start);
    pool.settle();
    expect([pool.phases()['node-01'], waitsFor(pool)[1]]).toEqual(['Ready', 'BUDGET_IN_USE']);
    fail(pool);
    pool.settle();
    expect(pool.cordoned()).toEqual(['node-01', 'node-02']);
  });

  it('lets nodes that a user chose together go one after the other too', () => {
    const pool = poolOf([budget({})], {}, 'Manual');
    pool.settle();
    const selected = {
      metadata: { labels: { 'node.machine.sapcloud.io/selected-for-update': 'true' } },
    };
    for (const name of ['node-01', 'node-02']) pool.patchNode(name, selected);
    pool.writeOnly(3);
    expect([pool.cordoned(), waitsFor(pool)[1]]).toEqual([['node-01'], 'BUDGET_IN_USE']);
  });
});

describe('a disruption budget that has not recovered when a node is given back', () => {
  const usedUpAt = (time: string) => ({
    ...usedUp,
    conditions: [
      { type: 'DisruptionAllowed', status: 'False', lastTransitionTime: `2026-11-30T${time}Z` },
    ],
  });
  /** The first node is updated from 12:00 to 12:10. */
  const afterFirst = (status: object): PoolDriver => {
    const begun = drive(poolBeforeUpdate({ nodes: 2 }));
    begun.settle();
    const pool = drive({
      ...begun.world.snapshot(),
      pods: [daemon('node-02')],
      budgets: [budget(status)],
    });
    pool.pass(10);
    pool.report('node-01', 'successful');
    pool.settle();
    return pool;
  };

  it.each<[string, object, readonly string[]]>([
    ['keeps the next node uncordoned if it ran out during that update', usedUpAt('12:00:01'), []],
    ['does so too if the clock of the server is a little behind', usedUpAt('11:59:58'), []],
    ['has the next node asked if it ran out before', usedUpAt('11:00:00'), ['node-02']],
    [
      'has the next node asked if all its pods are back',
      { ...usedUpAt('12:00:01'), ...impossible, currentHealthy: 3 },
      ['node-02'],
    ],
  ])('%s', (_, status, cordoned) => {
    expect(afterFirst(status).cordoned()).toEqual(cordoned);
  });

  it('is waited for half an hour, with the reason', () => {
    const pool = afterFirst(usedUpAt('12:00:01'));
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[1]).toMatchObject({
      waitsFor: 'BUDGET_IN_USE',
      detail:
        'pod default/osd-node-02: its disruption budget default/osd has not recovered from the update of node-01; disruption budget default/osd has 2 of 3 pods healthy, and lacks 1 pod that was not found; the node waits at most until 2026-11-30T12:40:00Z',
    });
    pool.pass(30);
    pool.settle();
    expect(pool.cordoned()).toEqual(['node-02']);
  });
});

describe('a disruption budget that allows nothing although no node was taken', () => {
  it.each([
    ['all its pods are healthy', [budget(impossible)]],
    ['pods of it are missing', [budget(usedUp)]],
    [
      'two cover a pod',
      [
        budget({}),
        { ...budget({}), metadata: { name: 'second', namespace: 'default', generation: 1 } },
      ],
    ],
  ])(
    'has one node cordoned and asked for two hours, then given back with the reason: %s',
    (_, budgets) => {
      const pool = poolOf(budgets);
      // Nothing is evicted that the server would refuse.
      const refusing = drive({
        ...pool.world.snapshot(),
        evictions: Object.fromEntries(
          pool.world.snapshot().pods!.map(({ metadata }) => [
            metadata!.uid!,
            {
              outcome: 'blocked' as const,
              retryAt: '2099-01-01T00:00:00Z',
              detail: 'disruption budget default/osd',
            },
          ]),
        ),
      });
      refusing.settle();
      expect(refusing.cordoned()).toEqual(['node-01']);
      refusing.pass(120);
      refusing.settle();
      expect(refusing.cordoned()).toEqual(['node-01']);
      expect(explain(refusing.world.snapshot(), {}, refusing.now()).nodes[0]?.detail).toMatch(
        /without progress, the drain is canceled at 2026-11-30T14:00:00Z; /,
      );
      refusing.pass(1);
      refusing.settle();
      // The others are behind the same budget.
      expect([refusing.phases()['node-01'], refusing.cordoned(), deleted(refusing)]).toEqual([
        'Candidate',
        [],
        [],
      ]);
      expect(
        refusing.world.snapshot().nodes[0]?.metadata?.annotations?.[
          'inplace.gardener.cloud/drain-refused'
        ],
      ).toMatch(/^2026-11-30T14:01:00.000Z pod default\/osd-node-01: .* \(default\/osd/);
    },
  );

  it('is told before the rollout begins', () => {
    const start = {
      ...poolBeforeUpdate({ nodes: 1 }),
      pods: [daemon('node-01')],
      budgets: [budget(impossible)],
    };
    const [node] = explain(start, {}, '2026-11-30T12:00:00Z').nodes;
    expect([node?.waitsFor, node?.detail]).toEqual([
      'START',
      expect.stringContaining('but will then wait: pod default/osd-node-01: '),
    ]);
  });

  it('has the pause before a node is asked again grow', () => {
    const pool = drive({
      ...poolBeforeUpdate({ nodes: 1 }),
      pods: [daemon('node-01')],
      budgets: [budget(impossible)],
    });
    const cordonedAt: number[] = [];
    for (let minute = 0; minute < 600; minute += 1) {
      if (minute === 130) {
        expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[0]?.detail).toContain(
          'the drain was canceled at 2026-11-30T14:01:00Z; the next try is when that has changed, or after 2026-11-30T14:31:00Z',
        );
      }
      const before = pool.cordoned().length;
      pool.settle();
      if (pool.cordoned().length > before) cordonedAt.push(minute);
      pool.pass(1);
    }
    expect(cordonedAt).toEqual([0, 151, 332, 573]);
  });

  it('gives way to a user who asks for force on one machine', () => {
    const pool = poolOf([budget(impossible)]);
    pool.world.change('machines', 'machine-02', {
      metadata: { labels: { 'force-drain': 'True' } },
    });
    pool.settle();
    expect([pool.phases()['node-02'], deleted(pool)]).toEqual(['Ready', ['osd-node-02']]);
  });
});

describe('at the drain deadline', () => {
  const blocked = {
    'uid-osd-node-01': {
      outcome: 'blocked' as const,
      retryAt: '2099-01-01T00:00:00Z',
      detail: 'no',
    },
  };
  const draining = (status: object, policy: PoolPolicy) => {
    const start = {
      ...poolBeforeUpdate({ nodes: 1 }),
      pods: [daemon('node-01')],
      budgets: [budget(status)],
      evictions: blocked,
    };
    const pool = drive(start, policy);
    pool.settle();
    pool.run(121);
    return pool;
  };
  it.each<[string, object, PoolPolicy, readonly string[]]>([
    ['nobody stated: no budget is overridden', usedUp, {}, []],
    ['that the policy states: no budget is overridden', usedUp, { drainTimeout: '2h' }, []],
    [
      'where the policy says so: one that never allows anything is',
      impossible,
      { drainDespiteImpossibleBudgets: true },
      ['osd-node-01'],
    ],
  ])('%s', (_, status, policy, expected) => {
    expect(deleted(draining(status, policy))).toEqual(expected);
  });
});
