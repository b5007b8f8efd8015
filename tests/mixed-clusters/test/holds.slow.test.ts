// Each workload has pods that must be kept, and a time within which its pool has to finish. So a
// planner can pass neither by waiting for every pod, nor by waiting for none.
import { describe, expect, test } from '@jest/globals';
import { holdStoryOf, playHolds } from '../src/holds/play.js';
import { holdWorkloads } from '../src/holds/workloads.js';

const { HOLD_SEED: first, HOLD_SEEDS: count } = process.env;
const usualCount = process.env['FULL_MATRIX'] ? 10 : 1;
const length = first === undefined ? Number(count ?? usualCount) : Number(count ?? 1);
const seeds = Array.from({ length }, (_, index) => Number(first ?? 1) + index);

describe.each(holdWorkloads.map((each) => [each.title, each] as const))('%s', (_, workload) => {
  test.each(seeds.map((seed) => [seed, holdStoryOf(workload, seed).kind] as const))(
    'seed %i loses no work, and finishes in time: %s',
    (seed) => {
      expect(playHolds(workload, seed).breaches).toEqual([]);
    },
  );
});
