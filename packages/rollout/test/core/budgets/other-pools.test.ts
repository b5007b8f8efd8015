import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { planConductor, poolSnapshots } from '../../../src/index.js';
import {
  candidate,
  draining,
  failed,
  ManualPool,
  type NodeFacts,
  selections,
} from '../../support/manual-pool.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive } from '../../support/pool-driver.js';
import { begun, budget, member } from './workloads.js';

/** The node `other` is in another pool, and its member of the store has not been evicted yet. */
const workloads = (most: number) => ({
  pods: [member(0), member(1, 'other')],
  budgets: [budget({ most })],
});

describe('a node of another pool that shares a budget', () => {
  it.each<[string, NodeFacts, number, readonly string[]]>([
    ['holds the conductor back once it is selected', { ...candidate, selected: true }, 1, []],
    ['holds the conductor back while it is drained', draining, 1, []],
    ['does not if the budget has room for both', draining, 2, ['node-01']],
    ['does not while it only waits', candidate, 1, ['node-01']],
    ['does not once it has failed', failed, 1, ['node-01']],
  ])('%s', (_, other, most, selected) => {
    const snapshot = new ManualPool({ 'node-01': candidate, other }).snapshot();
    const [own, { metadata, ...rest } = {}] = snapshot.nodes;
    const nodes = [
      own!,
      { ...rest, metadata: { ...metadata, labels: { ...metadata?.labels, [marks.pool]: 'cpu' } } },
    ];
    expect(
      selections(planConductor({ ...snapshot, nodes, ...workloads(most) }, {}, begun)),
    ).toEqual(selected);
  });

  it.each<[string, Readonly<Record<string, string>>, number, readonly string[]]>([
    ['holds the controller back once it is claimed', { [marks.target]: 'v2' }, 1, []],
    ['does not if the budget has room for both', { [marks.target]: 'v2' }, 2, ['node-01']],
    ['does not while it only waits', {}, 1, ['node-01']],
  ])('%s', (_, annotations, most, cordoned) => {
    const start = poolBeforeUpdate({ nodes: 1 });
    const nodes = [...start.nodes, { metadata: { name: 'other', annotations } }];
    const pool = drive(poolSnapshots({ ...start, nodes, ...workloads(most) })[0]!.snapshot);
    pool.settle();
    expect(pool.cordoned()).toEqual(cordoned);
  });
});
