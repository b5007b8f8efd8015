import type { LabelSelector, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { budgetName, covers, indexBudgets } from '../../src/drain/budget-coverage.js';
import { relaxBudgetHelp } from '../../src/drain/budget-help.js';
import {
  allowedDisruptions,
  allowsEvictionsSince,
  exhaustedSince,
  withEstimatedStatuses,
} from '../../src/drain/budget-status.js';
import {
  describePermanentRefusal,
  drainBlockers,
  evictionBlocker,
} from '../../src/drain/budgets.js';
import { readNodeObjects } from '../../src/drain/cluster.js';
import { isImpossible } from '../../src/public/drains.js';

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

type Status = NonNullable<PodDisruptionBudget['status']>;

/** By default, the budget needs all its three pods, and they are healthy. */
const webBudget = (status: Status = {}, spec: object = {}): PodDisruptionBudget => ({
  metadata: { name: 'web', namespace: 'apps', generation: 1 },
  spec: { selector: {}, ...spec },
  status: { ...counts, ...status },
});
const open = { desiredHealthy: 2, disruptionsAllowed: 1 };
const usedUp = { desiredHealthy: 2, currentHealthy: 2 };
const syncFailed: Status = {
  conditions: [
    { type: 'DisruptionAllowed', status: 'False', reason: 'SyncFailed', message: 'no scale' },
  ],
};
const uncounted = { expectedPods: 0, desiredHealthy: 0 };

const readyPod: Pod = {
  metadata: { name: 'web-1', namespace: 'apps' },
  status: {
    phase: 'Running',
    conditions: [
      { type: 'Initialized', status: 'False' },
      { type: 'Ready', status: 'True' },
    ],
  },
};
const unreadyPod: Pod = {
  ...readyPod,
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }] },
};
const inPhase = (phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed'): Pod => ({
  ...readyPod,
  status: { phase },
});
const terminatingPod: Pod = {
  ...readyPod,
  metadata: { ...readyPod.metadata, deletionTimestamp: '2026-12-01T12:00:00Z' },
};

describe('an eviction', () => {
  it.each([
    { rule: 'passes without a budget', budgets: [], code: undefined },
    { rule: 'passes if its budget allows one', budgets: [webBudget(open)], code: undefined },
    {
      rule: 'waits for a budget that is used up',
      budgets: [webBudget(usedUp)],
      code: 'BUDGET_USED_UP',
    },
    {
      rule: 'is impossible if all pods are needed',
      budgets: [webBudget()],
      code: 'IMPOSSIBLE_BUDGET',
    },
    {
      rule: 'is not judged by a stale status',
      budgets: [webBudget({ observedGeneration: 0 })],
      code: undefined,
    },
    {
      rule: 'fails under two budgets, even if both allow it',
      budgets: [webBudget(open), webBudget(open)],
      code: 'SEVERAL_BUDGETS',
    },
  ])('$rule', ({ budgets, code }) => {
    expect(evictionBlocker(readyPod, budgets)?.code).toBe(code);
  });

  it.each([
    { rule: 'a running pod is refused', pod: inPhase('Running'), isRefused: true },
    { rule: 'a pending pod passes', pod: inPhase('Pending'), isRefused: false },
    { rule: 'a finished pod passes', pod: inPhase('Succeeded'), isRefused: false },
    { rule: 'a terminating pod passes', pod: terminatingPod, isRefused: false },
  ])('under a budget that needs all pods: $rule', ({ pod, isRefused }) => {
    expect(evictionBlocker(pod, [webBudget()]) !== undefined).toBe(isRefused);
  });

  it.each([
    { rule: 'passes while enough pods are healthy', budget: webBudget(usedUp), isRefused: false },
    {
      rule: 'is refused if too few pods are healthy',
      budget: webBudget({ currentHealthy: 2 }),
      isRefused: true,
    },
    {
      rule: 'is refused if the budget desires no healthy pod',
      budget: webBudget(uncounted),
      isRefused: true,
    },
    {
      rule: 'always passes under AlwaysAllow',
      budget: webBudget({ currentHealthy: 2 }, { unhealthyPodEvictionPolicy: 'AlwaysAllow' }),
      isRefused: false,
    },
  ])('of an unready pod $rule', ({ budget, isRefused }) => {
    expect(evictionBlocker(unreadyPod, [budget]) !== undefined).toBe(isRefused);
  });

  it.each([
    { rule: 'blocks a drain if it is impossible', status: {}, pods: ['apps/web-1'] },
    { rule: 'does not block a drain if its budget can recover', status: usedUp, pods: [] },
    { rule: 'does not block a drain if it is allowed', status: open, pods: [] },
  ])('$rule', ({ status, pods }) => {
    expect(drainBlockers([readyPod], [webBudget(status)]).map(({ pod }) => pod)).toEqual(pods);
  });
});

describe('a refusal', () => {
  it.each([
    { rule: 'ends when the missing pod is back', status: usedUp, reason: undefined },
    {
      rule: 'is permanent if all pods are needed, even while one is missing',
      status: { currentHealthy: 2 },
      reason: 'even with all pods healthy',
    },
    {
      rule: 'is permanent if all pods are healthy',
      status: { desiredHealthy: 2 },
      reason: 'even with all pods healthy',
    },
    {
      rule: 'is permanent if the status cannot be computed',
      status: syncFailed,
      reason: 'because Kubernetes cannot compute it (no scale)',
    },
    {
      rule: 'is permanent if healthy pods are not counted',
      status: uncounted,
      reason: 'because its limit needs a number of replicas, and no controller states one',
    },
    {
      rule: 'is not permanent if there are no pods',
      status: { ...uncounted, currentHealthy: 0 },
      reason: undefined,
    },
    {
      rule: 'is not read from stale counts of zero',
      status: { ...uncounted, observedGeneration: 0 },
      reason: undefined,
    },
  ])('$rule', ({ status, reason }) => {
    expect(describePermanentRefusal(webBudget(status))).toBe(reason);
  });

  const repair =
    "the pod itself is not ready, so repair it or set the PodDisruptionBudget's unhealthyPodEvictionPolicy to AlwaysAllow";
  const relax =
    "unless an operator manages the PodDisruptionBudget and opens it during the drain, lower the PodDisruptionBudget's minAvailable to 2";
  const countPods = 'use minAvailable with a whole number that is less than the number of its pods';

  it.each([
    {
      advice: 'repair the other pods',
      pod: readyPod,
      status: usedUp,
      help: 'get the other pods of the PodDisruptionBudget ready again',
    },
    {
      advice: 'repair the pod itself',
      pod: unreadyPod,
      status: { ...usedUp, currentHealthy: 1 },
      help: repair,
    },
    { advice: 'relax the budget', pod: readyPod, status: {}, help: relax },
    {
      advice: 'relax the budget and repair the other pods',
      pod: readyPod,
      status: { currentHealthy: 2 },
      help: `${relax}; also get its other pods ready again`,
    },
    {
      advice: 'repair the pod and then relax the budget',
      pod: unreadyPod,
      status: { currentHealthy: 2 },
      help: `${repair}; once it is ready, ${relax}`,
    },
    {
      advice: 'use a number if the sync fails',
      pod: readyPod,
      status: syncFailed,
      help: countPods,
    },
    {
      advice: 'use a number if the pods are not counted',
      pod: readyPod,
      status: uncounted,
      help: countPods,
    },
  ])('comes with the advice to $advice', ({ pod, status, help }) => {
    expect(evictionBlocker(pod, [webBudget(status)])?.help).toBe(help);
  });
});

describe('the advice for a budget that needs all its pods', () => {
  const replica: Pod = {
    metadata: {
      ownerReferences: [
        { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'web', controller: true },
      ],
    },
  };
  const lower = "lower the PodDisruptionBudget's minAvailable to 2";

  it.each([
    {
      rule: 'raises maxUnavailable',
      budget: webBudget({}, { maxUnavailable: '0%' }),
      help: "raise the PodDisruptionBudget's maxUnavailable to 1",
    },
    {
      rule: 'warns of an outage for a single pod',
      budget: webBudget({ expectedPods: 1 }, { maxUnavailable: 0 }),
      help: "raise the PodDisruptionBudget's maxUnavailable to 1 and accept an outage",
    },
    {
      rule: 'adds one replica to minAvailable',
      budget: webBudget({}, { minAvailable: 5 }),
      help: `run at least 6 replicas, or ${lower}`,
    },
    {
      rule: 'adds enough replicas for a percentage',
      budget: webBudget({}, { minAvailable: '85%' }),
      help: `run at least 7 replicas, or ${lower}`,
    },
    {
      rule: 'adds no replica for 100%',
      budget: webBudget({}, { minAvailable: '100%' }),
      help: lower,
    },
    {
      rule: 'uses the status if the spec has no limit',
      budget: webBudget(),
      help: `run at least 4 replicas, or ${lower}`,
    },
  ])('$rule', ({ budget, help }) => {
    expect(relaxBudgetHelp(replica, budget)).toBe(help);
  });
});

describe('the status of a budget', () => {
  it.each([
    { rule: 'counts if it is current', status: open, allowed: 1 },
    {
      rule: 'does not count if it is stale',
      status: { ...open, observedGeneration: 0 },
      allowed: undefined,
    },
    {
      rule: 'allows nothing after a failed sync, although it is stale',
      status: { ...open, ...syncFailed, observedGeneration: 0 },
      allowed: 0,
    },
  ])('$rule', ({ status, allowed }) => {
    expect(allowedDisruptions(webBudget(status))).toBe(allowed);
  });

  it('does not count without any generation', () => {
    expect(allowedDisruptions({ status: { disruptionsAllowed: 1 } })).toBeUndefined();
  });

  const time = '2026-12-01T12:00:00Z';
  it.each([
    { type: 'DisruptionAllowed', status: 'False', since: { exhausted: time } },
    { type: 'DisruptionAllowed', status: 'True', since: { allowing: time } },
    { type: 'Other', status: 'True', since: {} },
  ] as const)(
    'gives the times $since for the condition $type=$status',
    ({ type, status, since }) => {
      const budget = webBudget({ conditions: [{ type, status, lastTransitionTime: time }] });
      expect({ exhausted: exhaustedSince(budget), allowing: allowsEvictionsSince(budget) }).toEqual(
        since,
      );
    },
  );
});

describe('the estimated status of a budget from a manifest', () => {
  const manifest = (limit: object): PodDisruptionBudget => ({
    metadata: { name: 'web', namespace: 'apps' },
    spec: { selector: {}, ...limit },
  });

  it.each([
    {
      rule: 'keeps minAvailable pods',
      limit: { minAvailable: 1 },
      desiredHealthy: 1,
      disruptionsAllowed: 2,
    },
    {
      rule: 'spares maxUnavailable pods',
      limit: { maxUnavailable: 1 },
      desiredHealthy: 2,
      disruptionsAllowed: 1,
    },
    {
      rule: 'rounds a percentage up',
      limit: { minAvailable: '50%' },
      desiredHealthy: 2,
      disruptionsAllowed: 1,
    },
    {
      rule: 'never desires fewer than 0 pods',
      limit: { maxUnavailable: 5 },
      desiredHealthy: 0,
      disruptionsAllowed: 3,
    },
    {
      rule: 'never allows fewer than 0 evictions',
      limit: { minAvailable: 5 },
      desiredHealthy: 5,
      disruptionsAllowed: 0,
    },
  ])('$rule', ({ limit, desiredHealthy, disruptionsAllowed }) => {
    const budget = withEstimatedStatuses([manifest(limit)], [readyPod, readyPod, readyPod])[0]!;
    expect({
      desiredHealthy: budget.status?.desiredHealthy,
      disruptionsAllowed: allowedDisruptions(budget),
    }).toEqual({ desiredHealthy, disruptionsAllowed });
  });

  it.each([
    {
      kind: 'without a status',
      pod: { metadata: { namespace: 'apps' } },
      expectedPods: 1,
      currentHealthy: 1,
    },
    { kind: 'that is unready', pod: unreadyPod, expectedPods: 1, currentHealthy: 0 },
    { kind: 'that is pending', pod: inPhase('Pending'), expectedPods: 1, currentHealthy: 0 },
    { kind: 'that has succeeded', pod: inPhase('Succeeded'), expectedPods: 0, currentHealthy: 0 },
    { kind: 'that has failed', pod: inPhase('Failed'), expectedPods: 0, currentHealthy: 0 },
    { kind: 'that is terminating', pod: terminatingPod, expectedPods: 0, currentHealthy: 0 },
    {
      kind: 'of another namespace',
      pod: { metadata: { namespace: 'db' } },
      expectedPods: 0,
      currentHealthy: 0,
    },
  ])(
    'counts a pod $kind as $expectedPods expected, $currentHealthy healthy',
    ({ pod, expectedPods, currentHealthy }) => {
      expect(
        withEstimatedStatuses([manifest({ minAvailable: 1 })], [pod])[0]?.status,
      ).toMatchObject({
        expectedPods,
        currentHealthy,
      });
    },
  );

  it.each([
    { rule: 'has a current status', budget: webBudget(open, { minAvailable: 1 }) },
    { rule: 'has no limit', budget: manifest({}) },
    { rule: 'has an invalid limit', budget: manifest({ minAvailable: 'half' }) },
  ])('is left out if the budget $rule', ({ budget }) => {
    expect(withEstimatedStatuses([budget], [readyPod])[0]).toBe(budget);
  });

  it.each([
    {
      rule: 'a pod that is listed twice once, by its last copy',
      pods: [readyPod, unreadyPod],
      expectedPods: 1,
      currentHealthy: 0,
    },
    {
      rule: 'a pod whose name is also used in another namespace',
      pods: [readyPod, { metadata: { name: 'web-1', namespace: 'db' } }],
      expectedPods: 1,
      currentHealthy: 1,
    },
    {
      rule: 'each pod without a name',
      pods: [{ metadata: { namespace: 'apps' } }, { metadata: { namespace: 'apps' } }],
      expectedPods: 2,
      currentHealthy: 2,
    },
  ])("counts, among a caller's objects, $rule", ({ pods, expectedPods, currentHealthy }) => {
    const { budgets } = readNodeObjects('checkDrain', {
      nodes: [],
      pods,
      budgets: [manifest({ minAvailable: 1 })],
    });
    expect(budgets[0]?.status).toMatchObject({ expectedPods, currentHealthy });
  });
});
