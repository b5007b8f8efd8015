import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { DrainBlocker } from '../../src/drain/budgets.js';
import type { Eviction } from '../../src/drain/evictions.js';
import { blockerAfterOverride, overriddenBudgets } from '../../src/drain/override.js';

const rolloutStart = '2026-12-01T12:00:00Z';
const duringRollout = '2026-12-01T12:00:01Z';

const blocker = (code: DrainBlocker['code'], budgets = ['apps/web']): DrainBlocker => ({
  code,
  pod: 'apps/web-1',
  budgets,
  detail: 'refused',
  help: 'relax it',
});
const createdAt = (creationTimestamp: string): PodDisruptionBudget => ({
  metadata: { name: 'web', namespace: 'apps', creationTimestamp },
});

/** By default, a budget from before the rollout never allows the eviction. */
const eviction = (changes: Partial<Eviction>): Eviction => ({
  pod: {},
  budgets: [createdAt(rolloutStart)],
  blocker: blocker('IMPOSSIBLE_BUDGET'),
  deadlock: undefined,
  neededDisruptions: () => 1,
  ...changes,
});

describe('the budgets that a policy overrides', () => {
  it.each([
    { rule: 'are those that it lists', policy: {}, canGiveBack: true, expected: ['apps/web'] },
    {
      rule: 'are all with force',
      policy: { onDrainTimeout: 'force' },
      canGiveBack: true,
      expected: true,
    },
    {
      rule: 'are none with wait',
      policy: { onDrainTimeout: 'wait' },
      canGiveBack: true,
      expected: false,
    },
    {
      rule: 'are those that it lists if the drain cannot be canceled',
      policy: { onDrainTimeout: 'give-back' },
      canGiveBack: false,
      expected: ['apps/web'],
    },
  ] as const)('$rule', ({ policy, canGiveBack, expected }) => {
    const listing = { ...policy, drainDespiteImpossibleBudgets: ['apps/web'] };
    expect(overriddenBudgets(listing, canGiveBack)).toEqual(expected);
  });
});

describe('a blocker', () => {
  const several = { blocker: blocker('SEVERAL_BUDGETS', ['apps/web', 'apps/all']) };

  it.each([
    { rule: 'holds without an override', changes: {}, budgets: undefined, holds: true },
    {
      rule: 'does not hold if the budget is only used up',
      changes: { blocker: blocker('BUDGET_USED_UP') },
      budgets: undefined,
      holds: false,
    },
    {
      rule: 'holds for a deadlock',
      changes: { blocker: undefined, deadlock: blocker('IMPOSSIBLE_BUDGET') },
      budgets: undefined,
      holds: true,
    },
    {
      rule: 'does not hold if its budget is listed',
      changes: {},
      budgets: ['apps/web'],
      holds: false,
    },
    {
      rule: 'holds unless all its budgets are listed',
      changes: several,
      budgets: ['apps/web'],
      holds: true,
    },
  ])('$rule', ({ changes, budgets, holds }) => {
    expect(blockerAfterOverride(eviction(changes), { budgets }) !== undefined).toBe(holds);
  });
});

describe('an override of all budgets', () => {
  const override = { budgets: true, rolloutStart: Date.parse(rolloutStart) };
  const newBudget = { budgets: [createdAt(duringRollout)] };
  const newlyExhausted: PodDisruptionBudget = {
    status: {
      conditions: [
        { type: 'DisruptionAllowed', status: 'False', lastTransitionTime: duringRollout },
      ],
    },
  };
  const ownedBy = (apiVersion: string): Pod => ({
    metadata: {
      ownerReferences: [
        { apiVersion: 'v1', kind: 'ConfigMap', name: 'db', uid: 'settings' },
        { apiVersion, kind: 'Cluster', name: 'db', uid: 'db' },
      ],
    },
  });

  it.each([
    { rule: 'covers a budget that is as old as the rollout', changes: {}, isSpared: false },
    {
      rule: 'spares a budget that was created during the rollout',
      changes: newBudget,
      isSpared: true,
    },
    {
      rule: 'spares a budget that was exhausted during the rollout',
      changes: { budgets: [newlyExhausted] },
      isSpared: true,
    },
    {
      rule: 'covers a new budget that is only too small for the node',
      changes: {
        ...newBudget,
        blocker: blocker('BUDGET_USED_UP'),
        deadlock: blocker('IMPOSSIBLE_BUDGET'),
      },
      isSpared: false,
    },
    {
      rule: 'covers the new budget of a CloudNativePG pod',
      changes: { ...newBudget, pod: ownedBy('postgresql.cnpg.io/v1') },
      isSpared: false,
    },
    {
      rule: "spares the new budget of another operator's pod",
      changes: { ...newBudget, pod: ownedBy('example.org/v1') },
      isSpared: true,
    },
  ])('$rule', ({ changes, isSpared }) => {
    expect(blockerAfterOverride(eviction(changes), override) !== undefined).toBe(isSpared);
  });

  it('spares no budget if the start of the rollout is unknown', () => {
    expect(blockerAfterOverride(eviction(newBudget), { budgets: true })).toBeUndefined();
  });

  it('says how to override a budget that it spares', () => {
    expect(blockerAfterOverride(eviction(newBudget), override)?.help).toBe(
      'it began to block during this rollout, so wait until it allows a disruption again, or list apps/web in drainDespiteImpossibleBudgets',
    );
  });
});
