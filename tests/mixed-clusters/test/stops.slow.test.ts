import { describe, expect, test } from '@jest/globals';
import { happenings } from '../src/stops/happenings.js';
import type { Outcome } from '../src/stories/chronicle.js';
import { playStop } from '../src/stories/play-stop.js';
import { stopKinds } from '../src/stories/stop-pools.js';
import { firstSeedWithStop, plots, stopStoryOf, stopTitleOf } from '../src/stories/stop-story.js';

const { STOP_SEED: first, STOP_SEEDS: count } = process.env;
const isShort = first === undefined && count === undefined;

const fixedSeeds = [
  2005, // An outage must not erase the stop.
  2014, // An outage that is over must not keep the workload from blocking the version.
  // An overload must not erase the stop, and a failure on updated nodes alone must not lapse.
  2017,
  2024, // The autoscaler takes the canary.
  2036, // A workload trial must not take the last ready pod.
  2044, // The way back must not delete ready pods, and those must not end the stop.
  2055, // A second pool must not spread the version.
  2058, // A deleted canary must not stop all later versions.
  2067, // The stop lapses after a week of failure on old nodes.
];
const seeds = isShort
  ? fixedSeeds
  : Array.from(
      { length: Number(count ?? 1) },
      (_, index) => Number(first ?? firstSeedWithStop) + index,
    );

const outcomes = new Map<number, Outcome>();

function outcomeOf(seed: number): Outcome {
  if (!outcomes.has(seed)) outcomes.set(seed, playStop(stopStoryOf(seed)));
  return outcomes.get(seed)!;
}

test.each(seeds.map((seed) => [seed, stopTitleOf(stopStoryOf(seed))] as const))(
  'seed %i keeps every promise: %s',
  (seed) => {
    const { breaches, events } = outcomeOf(seed);
    expect(breaches.length === 0 ? '' : [...breaches, '', ...events].join('\n')).toBe('');
  },
);

describe('between them, the fixed seeds', () => {
  const stories = fixedSeeds.map(stopStoryOf);
  // The test of a year has a workload that is gone for good.
  const plotsForCi = plots.filter((plot) => plot !== 'shop is scaled to zero for good');

  test.each<[string, readonly unknown[], readonly unknown[]]>([
    ['kind of pool', stories.map(({ kind }) => kind), Object.keys(stopKinds)],
    ['plot', stories.map(({ plot }) => plot), plotsForCi],
    ['happening', stories.flatMap((story) => story.happenings), Object.keys(happenings)],
  ])('have every %s', (_, found, all) => expect(new Set(found)).toEqual(new Set(all)));

  test('each end with a rollout that has to finish', () => {
    expect(
      fixedSeeds.filter(
        (seed) => !outcomeOf(seed).tested.some((promise) => promise.includes('finishes')),
      ),
    ).toEqual([]);
  });

  test('put every promise to the test', () => {
    expect([...new Set(fixedSeeds.flatMap((seed) => outcomeOf(seed).tested))].sort()).toEqual([
      'a fix finishes although no host with the bad version is left',
      'a later version finishes once the stop has lapsed',
      'a stop outlasts a rescue that is undone',
      'a stop outlasts an outage',
      'a stop outlasts an overload of the survivors',
      'a stop outlasts the loss of the canary',
      'a stop outlasts the removal of an old node',
      'a stop outlasts the removal of the updated nodes',
      'a stop outlasts the requests of a second pool',
      'a stop outlasts two weeks of a bad fix',
      'a stopped pool is not complete',
      'a stopped pool keeps asking for manual action',
      'a workload trial spares the last ready pods',
      'an outage that is over excuses nothing',
      'no node is updated after a stop',
      'no pod is deleted',
      'no writes go round in a circle',
      'the rollout finishes after a fix',
      'the way back deletes no pod that works',
    ]);
  });
});
