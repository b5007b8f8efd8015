import type { LabelSelector } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { budgetName, indexBudgets } from '../../src/drain/budgets.js';
import { covers, isImpossible } from '../../src/drain.js';

const counts = {
  expectedPods: 3,
  currentHealthy: 3,
  desiredHealthy: 3,
  disruptionsAllowed: 0,
  observedGeneration: 1,
};

describe('whether a disruption budget can never allow an eviction', () => {
  it.each([
    ['all pods healthy and none may go', counts, true],
    ['one may go', { ...counts, disruptionsAllowed: 1 }, false],
    ['a pod is not healthy: it may become so', { ...counts, currentHealthy: 2 }, false],
    [
      'a pod is being disrupted: it may come back',
      { ...counts, disruptedPods: { web: '2026-11-30T12:00:00Z' } },
      false,
    ],
    ['it counts no pods', { ...counts, expectedPods: 0 }, false],
    ['it was not looked at since it changed', { ...counts, observedGeneration: 0 }, false],
    [
      'it could not be computed',
      {
        ...counts,
        conditions: [{ type: 'DisruptionAllowed', status: 'False' as const, reason: 'SyncFailed' }],
      },
      false,
    ],
  ])('%s', (_, status, expected) => {
    expect(isImpossible({ metadata: { generation: 1 }, status })).toBe(expected);
  });
});

describe('whether a disruption budget covers a pod', () => {
  const pod = { metadata: { name: 'web', namespace: 'default', labels: { app: 'web' } } };
  it.each([
    ['Exists', 'app', true],
    ['DoesNotExist', 'app', false],
    ['Exists', 'constructor', false],
    ['DoesNotExist', 'constructor', true],
  ] as const)('%s %s: only labels that the pod bears count', (operator, key, expected) => {
    const budget = {
      metadata: { name: 'all', namespace: 'default' },
      spec: { selector: { matchExpressions: [{ key, operator }] } },
    };
    expect(covers(budget, pod)).toBe(expected);
  });
});

it('the index of disruption budgets finds those that cover a pod, in their order', () => {
  const selectors: Record<string, LabelSelector | undefined> = {
    tier: { matchLabels: { tier: 'front', app: 'web' } },
    all: {},
    none: undefined,
    'other tier': { matchLabels: { app: 'web', tier: 'back' } },
    app: { matchLabels: { app: 'web' } },
    expression: { matchExpressions: [{ key: 'app', operator: 'Exists' }] },
  };
  const budgets = ['default', 'other'].flatMap((namespace) =>
    Object.entries(selectors).map(([name, selector]) => ({
      metadata: { name, namespace },
      spec: { ...(selector && { selector }) },
    })),
  );
  const matching = indexBudgets(budgets)({
    metadata: { namespace: 'default', labels: { app: 'web', tier: 'front' } },
  });
  expect(matching.map(budgetName)).toEqual([
    'default/tier',
    'default/all',
    'default/app',
    'default/expression',
  ]);
});
