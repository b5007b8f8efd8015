import { describe, expect, test } from '@jest/globals';
import { playOverlap } from '../src/overlap/play.js';
import { faults, overlapStoryOf, overlapTitleOf } from '../src/overlap/story.js';
import type { Outcome } from '../src/stories/chronicle.js';

const { OVERLAP_SEED: first, OVERLAP_SEEDS: count } = process.env;

const range = (from: number, length: number): number[] =>
  Array.from({ length }, (_, index) => from + index);

const fixedSeeds = [
  1, // Both have a limit of 2. A pool's own slot must not withdraw the fix of its degraded node.
  6, // Failed updates.
  10, // Nodes that are not Ready.
  39, // Three pools.
  54, // One pool's slot must not change what the other knows of the node.
  58, // Two degraded nodes must not use up a limit of 1, and only one of two slots is withdrawn.
  68, // A fix stays within the limits of the other pools.
  70, // Only one pool has a canary.
  131, // A canary on which an application fails takes the other pool's fix.
];

function seedsToPlay(): readonly number[] {
  if (first !== undefined || count !== undefined) {
    return range(Number(first ?? 1), Number(count ?? 1));
  }
  return process.env['FULL_MATRIX'] === '1'
    ? [...new Set([...fixedSeeds, ...range(1, 70)])]
    : fixedSeeds;
}

const outcomes = new Map<number, Outcome>();

function outcomeOf(seed: number): Outcome {
  if (!outcomes.has(seed)) outcomes.set(seed, playOverlap(overlapStoryOf(seed)));
  return outcomes.get(seed)!;
}

test.each(seedsToPlay().map((seed) => [seed, overlapTitleOf(overlapStoryOf(seed))] as const))(
  'seed %i keeps every promise: %s',
  (seed) => {
    const { breaches, events } = outcomeOf(seed);
    expect(breaches.length === 0 ? '' : [...breaches, '', ...events].join('\n')).toBe('');
  },
);

describe('between them, the fixed seeds', () => {
  const stories = fixedSeeds.map(overlapStoryOf);

  test.each<[string, readonly unknown[], readonly unknown[]]>([
    ['fault', stories.map(({ fault }) => fault), faults],
    ['limit', stories.flatMap(({ pools }) => pools.map(({ limit }) => limit)), [1, 2, 3]],
    ['number of pools', stories.map(({ pools }) => pools.length), [2, 3]],
    ['order of plans', stories.map(({ arePlansConcurrent }) => arePlansConcurrent), [true, false]],
  ])('have every %s', (_, found, all) => expect(new Set(found)).toEqual(new Set(all)));

  test('put every promise to the test', () => {
    expect([...new Set(fixedSeeds.flatMap((seed) => outcomeOf(seed).tested))].sort()).toEqual([
      'a pool that cannot go on says so',
      'all pools finish once all have a fix',
      'no pod is deleted',
      'no writes go round in a circle',
      'the limit of each pool holds',
    ]);
  });
});
