import { describe, expect, it } from '@jest/globals';
import { createNodesRollout } from '../../../src/drivers/nodes/driver.js';
import { forecastConductor } from '../../../src/drivers/conductor/forecast.js';
import { type Gate, planConductor } from '../../../src/index.js';
import { resolvePolicy } from '../../../src/policy.js';
import { forecastInput } from '../../../src/core/forecast/input.js';
import { simulate } from '../../../src/core/forecast/simulate.js';
import { at, candidate, ManualPool, type NodeFacts } from '../../support/manual-pool.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';

describe('a node that the forecast leaves', () => {
  it.each<[string, NodeFacts]>([
    ['cordoned', { cordoned: true }],
    ['not ready', { notReady: true }],
    ['waiting for its critical components', { tainted: true }],
    ['held', { held: true }],
  ])("has the conductor's own blocker if it is %s", (_, facts) => {
    const snapshot = new ManualPool({ a: { ...candidate, ...facts }, b: candidate }).snapshot();
    const { nodes, left } = forecastConductor(snapshot, { maxUnavailable: 2 }, { now: at(0) });
    expect([left, nodes[0]?.blocker]).toEqual([
      ['a'],
      planConductor(snapshot, { maxUnavailable: 2 }, at(0)).nodes[0]?.blocker,
    ]);
  });

  it('keeps the others from starting if it takes the only slot', () => {
    const snapshot = new ManualPool({
      a: { ...candidate, tainted: true },
      b: candidate,
    }).snapshot();
    expect([
      forecastConductor(snapshot, {}, { now: at(0) }).left,
      planConductor(snapshot, {}, at(0)).record?.slots,
    ]).toEqual([['a', 'b'], []]);
  });

  it("has the blocker of the caller's gate in a pool without Machines", () => {
    const backup: Gate = ({ metadata }) =>
      metadata?.name === 'node-02' ? { code: 'BACKUP', cause: 'a backup is running' } : undefined;
    const snapshot = {
      nodes: poolBeforeUpdate({ nodes: 4 }).nodes,
      pods: [],
      budgets: [],
      target: 'v2',
      record: undefined,
    };
    const { rollout } = createNodesRollout(snapshot, resolvePolicy({ maxUnavailable: 2 }), at(0), {
      gates: [backup],
    });
    const { waves, nodes } = simulate('forecast', forecastInput(rollout), { now: at(0) });
    expect(waves.map((wave) => wave.nodes)).toEqual([['node-01', 'node-03'], ['node-04']]);
    expect(nodes[1]).toMatchObject({ outcome: 'left', blocker: { code: 'BACKUP' } });
  });
});
