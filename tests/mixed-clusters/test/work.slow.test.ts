// A queue of marked Jobs or of pods without a controller keeps every node busy. In two stories of
// three, a further pod stays for two days. No such pod may be evicted. Within those days, all other
// nodes have to be updated, and the pool has to name the pod. It has to finish once the pod is
// gone.
import { expect, test } from '@jest/globals';
import { playWork, workStoryOf } from '../src/jobs/play.js';

const { WORK_SEED: first, WORK_SEEDS: count } = process.env;
const usualCount = process.env['FULL_MATRIX'] ? 32 : 8;
const length = first === undefined ? Number(count ?? usualCount) : Number(count ?? 1);
const seeds = Array.from({ length }, (_, index) => Number(first ?? 1) + index);

function titleOf(seed: number): string {
  const { story, jobs, forgotten = 'nothing' } = workStoryOf(seed);
  return `${story.kind}, each ${jobs.type} takes ${jobs.last} minutes, forgotten: ${forgotten}`;
}

test.each(seeds.map((seed) => [seed, titleOf(seed)] as const))(
  'seed %i loses no work, and finishes: %s',
  (seed) => {
    expect(playWork(workStoryOf(seed)).breaches).toEqual([]);
  },
);
