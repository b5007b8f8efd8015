import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { readiness } from '@gardener-inplace/node-state/agent';
import { explain, planPool } from '../../src/index.js';
import { rehearse } from '../../src/drivers/machines/rehearse.js';
import { resolvePolicy } from '../../src/policy.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';

const at = (seconds: number): string =>
  new Date(Date.parse('2026-11-30T12:00:00Z') + seconds * 1000).toISOString();

describe('transitionNode beside a planner', () => {
  it.each(['gep', 'shipped'] as const)(
    'is enough for an agent to answer planPool, in the %s vocabulary',
    (vocabulary) => {
      const world = rehearse(poolBeforeUpdate({ nodes: 2 }));
      for (let round = 0; round < 40; round += 1) {
        for (const { writes } of planPool(world.snapshot(), { vocabulary }, at(round))) {
          writes.every((each) => world.perform(each, at(round)));
        }
        for (const node of world.snapshot().nodes) {
          const next = transitionNode(
            node,
            decodeNode(node).phase === 'Ready' ? 'attempt-started' : 'update-succeeded',
            { now: at(round) },
          );
          for (const patch of next.ok ? next.patches : []) world.perform(patch, at(round));
        }
      }
      expect(explain(world.snapshot(), { vocabulary }, at(40))).toMatchObject({
        isComplete: true,
        updated: 2,
      });
    },
  );

  it('has the defaults of a policy, so that either can finish what the other began', () => {
    const candidate = { metadata: { name: 'n1', labels: { [marks.candidate]: 'true' } } };
    const draining = transitionNode(candidate, 'slot-granted', { now: at(0), target: 'v2' });
    const ready = draining.ok ? transitionNode(draining.node, 'drained', { now: at(1) }) : draining;
    if (!ready.ok) throw new Error(ready.error.detail);
    expect(resolvePolicy({})).toMatchObject({
      owner: decodeNode(ready.node).marks.cordonOwner,
      vocabulary: readiness(ready.node).vocabulary,
    });
  });
});
