// A process that times the plans of a large pool and a small one, with the effort in its argument.
import { poolOf } from '@gardener-inplace-tests/mixed-clusters/machine-pool';
import { decisionsOn, planRow } from '../libraries/pool-plan.js';
import { type Effort, timeAgainst } from '../measure.js';
import type { Ceiling } from '../row.js';

const effort = JSON.parse(process.argv[2] ?? '{}') as Effort;
const few = 1_000;
const many = 10_000;

const small = { name: `${few} nodes`, work: decisionsOn(poolOf(few)) };
const row: Ceiling = {
  name: planRow,
  input: `${many} nodes, with a young generation of 128 MiB`,
  ...timeAgainst(decisionsOn(poolOf(many)), small, effort),
  // Linear growth is 10, and quadratic growth is 100.
  limit: 20,
};
process.send?.(row, () => process.disconnect());
