import { poolOf } from '@gardener-inplace-tests/mixed-clusters/machine-pool';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { planPool, type PoolSnapshot } from '@gardener-inplace/rollout';
import { type Effort, timeAgainst } from '../measure.js';
import type { Ceiling } from '../row.js';

const size = 1_000;

export const decisionsOn = (snapshot: PoolSnapshot) => (): unknown =>
  planPool(snapshot, {}, '2026-11-30T12:00:00Z');

export const planRow = 'next decisions of a pool';

/** The next decisions for a large pool whose nodes all become candidates. */
export function* poolPlan(effort: Effort): Generator<Ceiling> {
  const snapshot = poolOf(size);
  const json = JSON.stringify(snapshot);
  const ours = decisionsOn(snapshot);
  const parsing = { name: 'parsing its objects', work: () => JSON.parse(json) };
  const reading = { name: 'reading every mark', work: () => snapshot.nodes.map(readMarks) };
  const row = {
    name: planRow,
    input: `${size} nodes, ${Math.round(json.length / 1024)} KiB of JSON`,
  };
  yield { ...row, ...timeAgainst(ours, parsing, effort), limit: 5 };
  yield { ...row, ...timeAgainst(ours, reading, effort), limit: 20 };
}
