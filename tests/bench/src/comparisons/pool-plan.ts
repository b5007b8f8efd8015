import { poolOf } from '@gardener-inplace-tests/mixed-clusters/machine-pool';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { planPool, type PoolSnapshot } from '@gardener-inplace/rollout';
import type { Comparison } from '../row.js';

const size = 1_000;

export const decisionsOn = (snapshot: PoolSnapshot) => (): unknown =>
  planPool(snapshot, {}, '2026-11-30T12:00:00Z');

export const planRow = 'next decisions of a pool';

/**
 * The next decisions for a large pool whose nodes all become candidates: against parsing the
 * objects that they are made from, and against a pass that only reads every mark. How they grow is
 * measured apart.
 */
export function* poolPlan(): Generator<Comparison> {
  const snapshot = poolOf(size);
  const json = JSON.stringify(snapshot);
  const ours = decisionsOn(snapshot);
  yield {
    name: planRow,
    input: `${size} nodes, ${Math.round(json.length / 1024)} KiB of JSON`,
    goal: 5,
    ours,
    floor: () => JSON.parse(json),
  };
  yield {
    name: planRow,
    input: `${size} nodes, against reading every mark`,
    goal: 20,
    ours,
    floor: () => snapshot.nodes.map(readMarks),
  };
}
