import type { Pod } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { keepReadyCountsOfCanaries } from '../../../src/core/forecast/pool.js';
import { templateKey } from '../../../src/core/observe/workload-names.js';
import { noProgress } from '../../../src/core/record/progress.js';

const podOn = (node: string): Pod => ({ metadata: { name: `on-${node}`, namespace: 'shop' } });
const wasReady = { [templateKey(podOn('a'))]: 3, [templateKey(podOn('b'))]: 5 };

it.each([
  { canaries: [], kept: [] },
  { canaries: ['b'], kept: [5] },
  { canaries: ['a', 'b'], kept: [3, 5] },
])('with the canaries $canaries, a simulation keeps the counts $kept', ({ canaries, kept }) => {
  const progress = keepReadyCountsOfCanaries(
    { ...noProgress, canaries, wasReady },
    { progress: undefined, podsOn: (node) => [podOn(node)] },
  );
  expect(Object.values(progress.wasReady ?? {})).toEqual(kept);
});
