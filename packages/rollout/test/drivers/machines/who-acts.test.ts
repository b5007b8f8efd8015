import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state';
import {
  doesGardenerSelect,
  drainPolicyForMachine,
  isDrainedByGardener,
} from '../../../src/internal.js';

const gardeners = 'machine-controller-manager';
const ours = 'gardener-inplace-controller';

describe('doesGardenerSelect', () => {
  it.each([
    { leader: gardeners, isAutomatic: true, expected: 'yes' },
    { leader: undefined, isAutomatic: true, expected: 'if-in-charge' },
    { leader: ours, isAutomatic: true, expected: undefined },
    { leader: 'nobody', isAutomatic: true, expected: undefined },
    { leader: gardeners, isAutomatic: false, expected: undefined },
    { leader: undefined, isAutomatic: false, expected: undefined },
  ] as const)('is $expected for the leader $leader, automatic: $isAutomatic', (row) => {
    const controllers = row.leader === undefined ? {} : { leader: row.leader };
    expect(doesGardenerSelect(controllers, row.isAutomatic)).toBe(row.expected);
  });
});

describe('isDrainedByGardener', () => {
  const marksOf = (...keys: readonly string[]) =>
    decodeNode({
      metadata: { name: 'n', labels: Object.fromEntries(keys.map((key) => [key, 'true'])) },
    }).marks;
  const nodes = {
    candidate: marksOf(marks.candidate),
    selected: marksOf(marks.candidate, marks.selected),
  };

  it.each([
    { leader: gardeners, runs: false, isAutomatic: true, node: 'candidate', expected: true },
    { leader: gardeners, runs: false, isAutomatic: false, node: 'candidate', expected: false },
    { leader: gardeners, runs: false, isAutomatic: false, node: 'selected', expected: true },
    { leader: ours, runs: true, isAutomatic: true, node: 'candidate', expected: false },
    { leader: ours, runs: true, isAutomatic: true, node: 'selected', expected: true },
    { leader: ours, runs: false, isAutomatic: true, node: 'selected', expected: false },
  ] as const)(
    'is $expected for a $node node under $leader, automatic: $isAutomatic, machine controller: $runs',
    ({ leader, runs, isAutomatic, node, expected }) => {
      const controllers = { leader, isMachineControllerRunning: runs };
      expect(isDrainedByGardener(controllers, isAutomatic, nodes[node])).toBe(expected);
    },
  );

  it('is unknown if the objects do not show whether a machine controller runs', () => {
    expect(isDrainedByGardener({}, true, nodes.selected)).toBeUndefined();
  });
});

describe('drainPolicyForMachine', () => {
  const policy = { drainTimeoutMilliseconds: 1000, onDrainTimeout: 'wait' } as const;

  it.each([
    { leader: ours, drainTimeout: undefined, changes: {} },
    { leader: ours, drainTimeout: 'soon', changes: {} },
    { leader: ours, drainTimeout: '2m', changes: { drainTimeoutMilliseconds: 120_000 } },
    { leader: gardeners, drainTimeout: undefined, changes: { onDrainTimeout: 'force' } },
  ] as const)(
    'changes $changes under $leader for the timeout $drainTimeout',
    ({ leader, drainTimeout, changes }) => {
      expect(drainPolicyForMachine({ leader }, { drainTimeout }, policy)).toEqual({
        ...policy,
        ...changes,
      });
    },
  );

  it.each([
    { machine: {}, limit: undefined },
    { machine: { drainTimeout: '2m' }, limit: 120_000 },
    { machine: { maxEvictRetries: 3 }, limit: 60_000 },
  ])('deletes pods after $limit ms for the Machine $machine', ({ machine, limit }) => {
    const applied = drainPolicyForMachine({ leader: ours }, machine, { drainTimeout: '1m' });
    expect(applied.machineLimitMilliseconds).toBe(limit);
  });
});
