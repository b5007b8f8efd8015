import { poolOf } from '@gardener-inplace-tests/mixed-clusters/machine-pool';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { planPool, type PoolSnapshot } from '@gardener-inplace/rollout';
import { type Effort, timeAgainst } from '../measure.js';
import type { Ceiling, Comparison } from '../row.js';

const size = 1_000;

export const decisionsOn = (snapshot: PoolSnapshot) => (): unknown =>
  planPool(snapshot, {}, '2026-11-30T12:00:00Z');

export const planRow = 'next decisions of a pool';

/** The next decisions for a large pool whose nodes all become candidates. */
export function planAgainstParsing(effort: Effort): Comparison {
  const snapshot = poolOf(size);
  const json = JSON.stringify(snapshot);
  const parsing = { name: 'parsing its objects', work: () => JSON.parse(json) };
  return {
    name: planRow,
    input: `${size} nodes, ${Math.round(json.length / 1024)} KiB of JSON`,
    ...timeAgainst(decisionsOn(snapshot), parsing, effort),
    limit: 5,
  };
}

export function planAgainstMarks(effort: Effort): Ceiling {
  const snapshot = poolOf(size);
  const reading = { name: 'reading every mark', work: () => snapshot.nodes.map(readMarks) };
  return {
    name: planRow,
    input: `${size} nodes`,
    ...timeAgainst(decisionsOn(snapshot), reading, effort),
    limit: 20,
  };
}
