import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { gatherDrainFacts } from '../../../src/drain/facts.js';
import { buildClusterModel } from '../../../src/drain/room/cluster-model.js';
import { buildScenarios, waitsForReplacements } from '../../../src/drain/room/moves.js';
import { node, pod, since } from '../../support/builders.js';

/** A budget for four pods of the namespace. By default, all are healthy and one may be evicted. */
const budgetWith = (status: PodDisruptionBudget['status'] = {}): PodDisruptionBudget => ({
  metadata: { namespace: 'shop', name: 'web', generation: 1 },
  spec: { selector: {} },
  status: {
    observedGeneration: 1,
    expectedPods: 4,
    currentHealthy: 4,
    desiredHealthy: 3,
    disruptionsAllowed: 1,
    ...status,
  },
});
const usedUp = budgetWith({ currentHealthy: 3, disruptionsAllowed: 0 });
const pending: Pod = { status: { phase: 'Pending' } };

interface Cluster {
  readonly pods: readonly Pod[];
  readonly budgets?: readonly PodDisruptionBudget[];
  readonly now?: string;
}

function scenarioOfNodeA({ pods, budgets = [budgetWith()], now }: Cluster) {
  const nodes = [node('a'), node('b')];
  const cluster = buildClusterModel({ nodes, pods, volumes: [], requiredFeatures: () => [] });
  const drains = new Map([['a', pods.filter(({ spec }) => spec?.nodeName === 'a')]]);
  return buildScenarios(cluster, drains, gatherDrainFacts({ nodes, pods, budgets }, { now }))[0]!;
}

describe('the moves of a drain', () => {
  const refusableMove = { isRefusable: true, hasBudget: true };
  const awaitedMove = { isRefusable: false, hasBudget: true };
  const freeMove = { isRefusable: false, hasBudget: false };

  it.each<Cluster & { rule: string; moves: readonly object[] }>([
    { rule: 'protect a ready pod by its budget', pods: [pod('a')], moves: [refusableMove] },
    {
      rule: 'let a Pending pod leave at once, and count its replacement for the budget',
      pods: [pod('a', pending)],
      moves: [awaitedMove],
    },
    { rule: 'let a pod without a budget leave', pods: [pod('a')], budgets: [], moves: [freeMove] },
    {
      rule: 'ignore the budgets of a pod that has two',
      pods: [pod('a')],
      budgets: [budgetWith(), budgetWith()],
      moves: [freeMove],
    },
    {
      rule: 'ignore a budget that never allows an eviction',
      pods: [pod('a')],
      budgets: [budgetWith({ desiredHealthy: 4, disruptionsAllowed: 0 })],
      moves: [freeMove],
    },
    {
      rule: 'ignore a budget whose status is stale',
      pods: [pod('a')],
      budgets: [budgetWith({ observedGeneration: 0 })],
      moves: [freeMove],
    },
    {
      rule: 'ignore the budget of a pod that can end by itself',
      pods: [pod('a', { spec: { restartPolicy: 'Never' } })],
      moves: [freeMove],
    },
    {
      rule: 'leave out a terminating pod',
      pods: [pod('a', { metadata: { deletionTimestamp: since } })],
      moves: [],
    },
    {
      rule: 'leave out a pod that tolerates the cordon',
      pods: [pod('a', { spec: { tolerations: [{ operator: 'Exists' }] } })],
      moves: [],
    },
    {
      rule: 'begin with a pod without a node that the budget waits for',
      pods: [pod('a'), pod('', pending), pod('b', pending)],
      budgets: [usedUp],
      moves: [awaitedMove, refusableMove],
    },
    {
      rule: 'leave out a pod without a node if the budget has all its healthy pods',
      pods: [pod('a'), pod('', pending)],
      moves: [refusableMove],
    },
  ])('$rule', ({ moves, ...cluster }) => {
    const summaries = scenarioOfNodeA(cluster).moves.map(({ isRefusable, budget }) => ({
      isRefusable,
      hasBudget: budget !== undefined,
    }));
    expect(summaries).toEqual(moves);
  });
});

describe('the evictions that a budget allows', () => {
  const crashing = {
    status: {
      conditions: [{ type: 'Ready', status: 'False' as const }],
      containerStatuses: [{ state: { waiting: { reason: 'CrashLoopBackOff' } } }],
    },
  };

  it.each([
    { rule: 'are those of its status', budget: budgetWith(), otherPods: [], allowed: 1 },
    { rule: 'are 0 if it is used up', budget: usedUp, otherPods: [], allowed: 0 },
    {
      rule: 'are negative if it lacks healthy pods',
      budget: budgetWith({ currentHealthy: 1, disruptionsAllowed: 0 }),
      otherPods: [],
      allowed: -2,
    },
    {
      rule: 'stay 0 if its status allows none despite enough healthy pods',
      budget: budgetWith({ disruptionsAllowed: 0 }),
      otherPods: [],
      allowed: 0,
    },
    {
      rule: 'add a starting pod to those of its status',
      budget: budgetWith({ currentHealthy: 3, desiredHealthy: 2 }),
      otherPods: [pod('b', pending)],
      allowed: 2,
    },
    {
      rule: 'include a pod that has been starting for 30 minutes',
      budget: usedUp,
      otherPods: [pod('b', pending)],
      now: '2026-12-01T12:30:00Z',
      allowed: 1,
    },
    {
      rule: 'do not include a pod that has been starting for longer',
      budget: usedUp,
      otherPods: [pod('b', pending)],
      now: '2026-12-01T12:30:01Z',
      allowed: 0,
    },
    {
      rule: 'do not include a pod that starts on the drained node',
      budget: usedUp,
      otherPods: [pod('a', pending)],
      allowed: 0,
    },
    {
      rule: 'do not include a pod without a node',
      budget: usedUp,
      otherPods: [pod('', pending)],
      allowed: 0,
    },
    {
      rule: 'do not include a pod that crashes',
      budget: usedUp,
      otherPods: [pod('b', crashing)],
      allowed: 0,
    },
  ])('$rule', ({ budget, otherPods, now, allowed }) => {
    const pods = [pod('a'), ...otherPods];
    const scenario = scenarioOfNodeA({ pods, budgets: [budget], ...(now && { now }) });
    expect(scenario.allowedEvictions.get(budget)).toBe(allowed);
  });
});

describe('a drain whose budget allows one eviction', () => {
  it.each([
    { rule: 'does not wait with one protected pod', pods: [pod('a')], waits: false },
    { rule: 'waits with two protected pods', pods: [pod('a'), pod('a')], waits: true },
    {
      rule: 'does not wait if the second pod is not protected',
      pods: [pod('a'), pod('a', pending)],
      waits: false,
    },
  ])('$rule', ({ pods, waits }) => {
    expect(waitsForReplacements(scenarioOfNodeA({ pods }))).toBe(waits);
  });
});
