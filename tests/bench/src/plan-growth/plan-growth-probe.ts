import { poolOf } from '@gardener-inplace-tests/mixed-clusters/machine-pool';
import { decisionsOn, planRow } from '../comparisons/pool-plan.js';
import { measure } from '../measure.js';
import type { PlanGrowthQuestion } from './plan-growth.js';

const { effort, goal, setting } = JSON.parse(process.argv[2] ?? '{}') as PlanGrowthQuestion;
const few = 1_000;
const many = 10_000;

const row = measure(
  {
    name: planRow,
    input: `${many} nodes, against ${few}, ${setting}`,
    ...(goal === undefined ? {} : { goal }),
    ours: decisionsOn(poolOf(many)),
    floor: decisionsOn(poolOf(few)),
  },
  effort,
);
process.send?.(row, () => process.disconnect());
