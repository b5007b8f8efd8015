import { describe, expect, it } from '@jest/globals';
import { checkPolicy, type PoolPolicy } from '../../../src/index.js';
import { budget, member, planners, type Workloads } from './workloads.js';

const during = '2026-11-30T12:05:00Z';
const before = '2026-11-30T11:55:00Z';
const primary = member(0, 'node-01', {
  ownerReferences: [
    {
      apiVersion: 'postgresql.cnpg.io/v1',
      kind: 'Cluster',
      name: 'db',
      uid: 'db',
      controller: true,
    },
  ],
});
const twoBudgets = [budget({ most: 1 }), budget({ most: 1, name: 'second' })];

describe.each(planners)('%s, with drainDespiteImpossibleBudgets', (_, decide) => {
  it.each<[string, PoolPolicy['drainDespiteImpossibleBudgets'], Workloads['budgets'], boolean]>([
    ['false overrides nothing', false, [budget({ most: 0 })], false],
    ['an empty list overrides nothing', [], [budget({ most: 0 })], false],
    [
      'true overrides a budget that was closed before',
      true,
      [budget({ most: 0, closed: before })],
      true,
    ],
    [
      'true spares one that was created during the rollout',
      true,
      [budget({ most: 0, created: during })],
      false,
    ],
    [
      'true spares one that closed during the rollout',
      true,
      [budget({ most: 0, closed: during })],
      false,
    ],
    ['a name overrides its budget', ['db/store'], [budget({ most: 0 })], true],
    [
      'a name does so whenever the budget closed',
      ['db/store'],
      [budget({ most: 0, closed: during })],
      true,
    ],
    [
      'a name spares a budget with the same name in another namespace',
      ['shop/store'],
      [budget({ most: 0 })],
      false,
    ],
    ['of two budgets of a pod, one name is not enough', ['db/store'], twoBudgets, false],
    ['both names are', ['db/store', 'db/second'], twoBudgets, true],
  ])('%s', (__, chosen, budgets, starts) => {
    expect(
      decide({ pods: [member(0)], budgets }, { drainDespiteImpossibleBudgets: chosen! }).starts,
    ).toBe(starts);
  });

  it('says why true does not apply', () => {
    const { detail } = decide(
      { pods: [member(0)], budgets: [budget({ most: 0, closed: during })] },
      { drainDespiteImpossibleBudgets: true },
    );
    expect(detail).toContain(
      'it began to block during this rollout, so wait until it allows a disruption again, or list db/store in',
    );
  });

  it('overrides the budget of a CloudNativePG primary even if a switchover has renewed it', () => {
    expect(
      decide(
        { pods: [primary], budgets: [budget({ most: 0, created: during })] },
        { drainDespiteImpossibleBudgets: true },
      ).starts,
    ).toBe(true);
  });

  it.each<[PoolPolicy['drainDespiteImpossibleBudgets'], boolean]>([
    [true, true],
    [['db/store'], true],
    [['db/other'], false],
  ])('forecasts the end for %j: %s', (chosen, isForecast) => {
    expect(
      decide(
        { pods: [member(0)], budgets: [budget({ most: 0 })] },
        { drainDespiteImpossibleBudgets: chosen! },
      ).isForecast,
    ).toBe(isForecast);
  });
});

it.each([[['store']], [['db/store/x']], ['db/store'], [[7]]])(
  '%j is refused as a list of budgets',
  (drainDespiteImpossibleBudgets) => {
    expect(checkPolicy({ drainDespiteImpossibleBudgets })).toMatchObject({
      errors: [{ detail: expect.stringContaining('namespace/name') }],
    });
  },
);
