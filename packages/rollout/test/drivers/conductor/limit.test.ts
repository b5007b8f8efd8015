import { describe, expect, it } from '@jest/globals';
import { type ConductorSnapshot, planConductor } from '../../../src/index.js';
import { forecastConductor } from '../../../src/drivers/conductor/forecast.js';
import { resolvePolicy } from '../../../src/policy.js';
import { ownedBy } from '../../support/builders.js';
import {
  at,
  candidate,
  draining,
  failed,
  ManualPool,
  type NodeFacts,
  selections,
  updated,
} from '../../support/manual-pool.js';

const three = { a: candidate, b: candidate, c: candidate };

describe('the limit', () => {
  it('advises a retry if a failed node is among those that reach it', () => {
    const { blocker } = planConductor(
      new ManualPool({ a: failed, b: { cordoned: true }, c: candidate }).snapshot(),
      { maxUnavailable: 2 },
      at(0),
    );
    expect(blocker).toMatchObject({ code: 'NO_FREE_SLOT', action: { type: 'retry', node: 'a' } });
  });

  it.each([
    [{}, ['a']],
    [{ maxUnavailable: 2 }, ['a', 'b']],
    [{ maxUnavailable: '70%' }, ['a', 'b']],
    [{ maxUnavailable: '10%' }, ['a']],
    [{ maxUnavailable: 0 }, []],
  ])('of the policy %j selects %j', (policy, names) => {
    expect(selections(new ManualPool(three, policy).run())).toEqual(names);
  });

  it.each<[string, NodeFacts]>([
    ['selected by hand', { ...candidate, selected: true }],
    ['drained although its label was removed', { candidate: true, reason: 'SelectedForUpdate' }],
    ['updated without any label', { reason: 'ReadyForUpdate' }],
    ['failed', failed],
    ['cordoned', { ...candidate, cordoned: true }],
    ['not Ready', { notReady: true }],
    ['waiting for critical components', { ...updated, tainted: true }],
  ])('counts a node that is %s', (_, a) => {
    expect(selections(new ManualPool({ ...three, a }, { maxUnavailable: 2 }).run())).toEqual(['b']);
  });

  it('does not count a held node, and names it once it is the last', () => {
    const pool = new ManualPool({ a: { ...candidate, held: true }, b: candidate });
    expect(selections(pool.run())).toEqual(['b']);
    expect(pool.set('b', updated).run()).toMatchObject({
      state: 'held',
      blocker: { detail: expect.stringMatching(/a \(held.*exam/) },
    });
  });
});

describe('a slot', () => {
  it('is stored before its node is selected, and nothing is written twice', () => {
    const pool = new ManualPool(three);
    expect(pool.run().writes.map(({ purpose }) => purpose)).toEqual(['record', 'select']);
    expect(pool.after(1).set('a', draining).run().writes).toEqual([]);
  });

  it('goes to only one of two conductors that chose different nodes', () => {
    const pool = new ManualPool({ ...three, a: { ...candidate, held: true } });
    const plans = [pool.plan(), pool.set('a', candidate).plan()];
    expect(plans.map(selections)).toEqual([['b'], ['a']]);
    expect(plans.map(({ writes }) => pool.apply(writes))).toEqual([true, false]);
  });

  it('of a dead conductor stays with its node for as long as the patch can arrive', () => {
    const pool = new ManualPool({ ...three, a: { ...candidate, held: true } });
    const { writes } = pool.plan();
    pool.apply(writes.slice(0, 1));
    expect(selections(pool.after(600).set('a', candidate).plan())).toEqual(['b']);
    expect(selections(pool.set('b', candidate).run())).toEqual(['a']);
    expect(pool.apply(writes.slice(1))).toBe(false);
  });

  it('of a dead conductor is not used once the window has closed', () => {
    const pool = new ManualPool(three, { window: { start: '00:00', end: '01:00' } });
    pool.apply(pool.plan().writes.slice(0, 1));
    const plan = pool.after(60).run();
    expect([selections(plan), plan.blocker?.code, plan.requeueAt]).toEqual([
      [],
      'WINDOW_CLOSED',
      '2026-01-02T00:00:00Z',
    ]);
  });

  it('stays taken when its node is deleted', () => {
    const pool = new ManualPool(three);
    pool.run();
    pool.nodes.delete('a');
    expect(selections(pool.run())).toEqual([]);
  });
});

describe('disruption budgets', () => {
  const workloads = (
    disruptionsAllowed: number,
    currentHealthy: number,
  ): ManualPool['workloads'] => ({
    pods: ['a', 'b'].map((nodeName) => ({
      metadata: { namespace: 'shop', name: `db-${nodeName}`, ...ownedBy('StatefulSet', 'db') },
      spec: { nodeName },
      status: { phase: 'Running' },
    })),
    budgets: [
      {
        metadata: { namespace: 'shop', name: 'db', generation: 1 },
        spec: { selector: {} },
        status: { observedGeneration: 1, expectedPods: 2, currentHealthy, disruptionsAllowed },
      },
    ],
  });

  it.each([
    ['have room for both nodes', workloads(2, 2), {}, ['a', 'b', 'c'], undefined],
    ['have room for one', workloads(1, 2), {}, ['a', 'c'], 'BUDGET_IN_USE'],
    ['are used up', workloads(0, 1), {}, ['c'], 'BUDGET_IN_USE'],
    ['never allow an eviction', workloads(0, 2), {}, ['c'], 'DRAIN_IMPOSSIBLE'],
    [
      'never allow one, and are overruled',
      workloads(0, 2),
      { drainDespiteImpossibleBudgets: true },
      ['a', 'c'],
      'BUDGET_IN_USE',
    ],
  ])('that %s', (_, given, policy, names, code) => {
    const pool = new ManualPool(three, { maxUnavailable: 3, ...policy });
    pool.workloads = given;
    expect(selections(pool.run())).toEqual(names);
    expect(pool.run().nodes[1]?.blocker?.code).toBe(code);
  });

  it("that never allow an eviction are named before a pod's mark, because removing the mark would not help", () => {
    const pool = new ManualPool(three);
    const { pods, budgets } = workloads(0, 2);
    const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' };
    pool.workloads = {
      budgets,
      pods: pods.map((pod) => ({ ...pod, metadata: { ...pod.metadata, annotations } })),
    };
    expect(pool.run().nodes[0]?.blocker?.code).toBe('DRAIN_IMPOSSIBLE');
  });

  it.each([false, true])(
    'that cannot be computed stop the plan and the forecast alike (overruled: %j)',
    (drainDespiteImpossibleBudgets) => {
      const pool = new ManualPool(three, { maxUnavailable: 3, drainDespiteImpossibleBudgets });
      const status = {
        conditions: [{ type: 'DisruptionAllowed', status: 'False', reason: 'SyncFailed' }],
      } as const;
      const { pods, budgets } = workloads(0, 2);
      pool.workloads = { pods, budgets: budgets.map((budget) => ({ ...budget, status })) };
      expect(selections(pool.plan())).toEqual(['c']);
      expect(pool.plan().nodes[0]?.blocker?.detail).toContain(
        'use minAvailable with a whole number',
      );
      expect(forecastConductor(pool.snapshot(), pool.policy, { now: at(0) }).left).toEqual([
        'a',
        'b',
      ]);
    },
  );
});

it.each(['pool', 'lease', 'nodes', 'pods', 'budgets'])('refuses a snapshot without %s', (field) => {
  const snapshot: unknown = Object.fromEntries(
    Object.entries(new ManualPool(three).snapshot()).filter(([key]) => key !== field),
  );
  expect(() => planConductor(snapshot as ConductorSnapshot, {}, at(0))).toThrow(
    `"${field}" is required`,
  );
});

describe.each([
  [
    'planConductor',
    (policy: object) => planConductor(new ManualPool(three).snapshot(), policy, at(0)).nodes,
  ],
  [
    'forecastConductor',
    (policy: object) =>
      forecastConductor(new ManualPool(three).snapshot(), policy, { now: at(0) }).nodes,
  ],
])('%s', (name, nodesUnder) => {
  it.each([
    [
      { windows: [{ start: '22:00', end: '04:00' }] },
      'policy.windows is not a known key; did you mean window?',
    ],
    [{ order: 'zone-after-zone' }, 'policy.order must be one of'],
    [{ failureBudget: 'one' }, 'policy.failureBudget must be'],
  ])('refuses the policy %j', (policy, message) => {
    expect(() => nodesUnder(policy)).toThrow(`${name}: ${message}`);
  });

  it.each([{ order: () => 0 }, { window: undefined }, resolvePolicy({ drainTimeout: '1h' })])(
    'accepts what only code can write',
    (policy) => {
      expect(nodesUnder(policy)).toHaveLength(3);
    },
  );
});
