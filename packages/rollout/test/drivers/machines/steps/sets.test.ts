import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { planMoves } from '../../../../src/drivers/machines/steps/move.js';
import { planSets } from '../../../../src/drivers/machines/steps/sets.js';
import { planUnfreezing } from '../../../../src/drivers/machines/steps/unfreeze.js';
import { since } from '../../../support/builders.js';
import { type PoolTraits, poolWith } from './builders.js';

describe('an empty old set', () => {
  it.each([
    { rule: 'is deleted', node: 'ready', deleted: ['MachineSet/old'] },
    {
      rule: 'stays while a node is claimed for its template',
      node: 'drainingForOldTemplate',
      deleted: [],
    },
  ] as const)('$rule', ({ node, deleted }) => {
    const decisions = planSets(poolWith({ machines: { a: { isUpdated: true, node } } }));

    const deletions = decisions.filter(({ kind }) => kind === 'delete-set');
    expect(deletions.map(({ subject }) => subject)).toEqual(deleted);
  });
});

describe('a frozen set with three machines', () => {
  it.each([
    { rule: 'is unfrozen if one of them is too many', replicas: 2, unfrozen: ['MachineSet/new'] },
    { rule: 'stays frozen if two are too many', replicas: 1, unfrozen: [] },
  ])('$rule', ({ replicas, unfrozen }) => {
    const updated = { isUpdated: true };
    const context = poolWith({
      machines: { a: updated, b: updated, c: updated },
      replicas,
      newSet: { status: { machineSetCondition: [{ type: 'Frozen', status: 'True' }] } },
    });

    expect(planUnfreezing(context).map(({ subject }) => subject)).toEqual(unfrozen);
  });
});

describe('a move to an empty set', () => {
  it.each<Pick<PoolTraits, 'newSet'> & { rule: string; written: readonly string[] }>([
    { rule: 'writes to that set first', written: ['new', 'a', 'old'] },
    {
      rule: 'does not repeat that write after a crash',
      newSet: { metadata: { annotations: { [marks.lastMove]: since } } },
      written: ['a', 'old'],
    },
  ])('$rule', ({ written, ...traits }) => {
    const [move] = planMoves(poolWith({ machines: { a: { node: 'succeeded' } }, ...traits }));

    expect(move?.writes.map(({ object }) => object.name)).toEqual(written);
  });
});
