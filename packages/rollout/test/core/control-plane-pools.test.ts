import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { expect, it } from '@jest/globals';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { planInPlacePool } from '../../src/nodes.js';
import { rehearse } from '../../src/drivers/machines/rehearse.js';
import { controlPlane, since as now } from '../support/builders.js';

/**
 * Two InPlacePools, each with the control plane node of its name, that always plan from the same
 * objects.
 */
function inLockstep() {
  let pools = ['a', 'b'].map((name): InPlacePool => ({
    apiVersion: 'inplace.gardener.cloud/v1alpha1',
    kind: 'InPlacePool',
    metadata: { name, generation: 1 },
    spec: { nodeSelector: { matchLabels: { pool: name } }, upToDate: ['false'], reboot: 'Always' },
  }));
  const outdated = (name: string): Node => {
    const metadata = { name, uid: name, labels: { pool: name, ...controlPlane } };
    const report = JSON.stringify({
      revision: assignmentOf({ metadata }, pools).revision,
      state: 'outdated',
      at: now,
    });
    return {
      metadata: { ...metadata, annotations: { [marks.hostReport]: report } },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    };
  };
  const server = rehearse({
    deployments: [],
    machineSets: [],
    machines: [],
    nodes: ['a', 'b'].map(outdated),
  });

  return function run(gone?: string) {
    const nodes = () => server.snapshot().nodes.filter((node) => nameOf(node) !== gone);
    const plan = (pool: InPlacePool) =>
      planInPlacePool(
        {
          pool,
          pools,
          nodes: nodes(),
          pods: [],
          budgets: [],
          review: { errors: [], refusals: {} },
        },
        now,
      );
    for (let round = 0; round < 12; round += 1) {
      const plans = pools.map(plan);
      pools = pools.map((pool, index) => ({ ...pool, status: plans[index]!.status }));
      for (const { writes } of plans.flatMap(({ decisions }) => decisions)) {
        writes.every((write) => server.perform(write, now));
      }
    }
    return [
      nodes().flatMap((node) => (node.spec?.unschedulable ? nameOf(node) : [])),
      plan(pools[1]!).blocker?.cause,
    ];
  };
}

it('of two InPlacePools that store a slot at the same moment, one goes on', () => {
  expect(inLockstep()()).toEqual([['a'], 'control plane node a is being updated']);
});

it('an InPlacePool waits for a control plane node that another has lost', () => {
  const run = inLockstep();
  run();
  expect(run('a')).toEqual([[], 'control plane node a was lost in an update']);
});
