import { describe, expect, test } from '@jest/globals';
import { kinds, loop } from '../src/world/drivers.js';
import { rollOut } from '../src/world/roll-out.js';
import { randomWorld } from '../src/world/random-world.js';

const day = 1440;
const { DRAIN_SEED: first, DRAIN_SEEDS: count } = process.env;
const isShort = first === undefined && count === undefined;

const seeds = (from: number, length: number): number[] =>
  Array.from({ length }, (_, index) => from + index);
const loopFinishes = (seed: number): boolean => rollOut(randomWorld(seed).world, loop, day) <= day;

test('the loop finishes in most clusters, but not in all', () => {
  const { length } = seeds(1, 48).filter(loopFinishes);
  expect(length).toBeGreaterThanOrEqual(32);
  expect(length).toBeLessThan(48);
});

/** Between them, these have every behaviour. In the last, two drains need each other's room. */
const fixedSeeds = [4, 8, 11, 14, 15, 17, 18, 19, 21, 24, 25, 46, 5044];

/**
 * The short form alternates between the limits. Without FULL_MATRIX=1, a seed gets only the
 * InPlacePool and one other kind.
 */
function casesOf(seed: number): (readonly [kind: string, limit: number])[] {
  if (!isShort) {
    return Object.keys(kinds).flatMap((kind) => [1, 2].map((limit) => [kind, limit] as const));
  }
  const others = Object.keys(kinds).filter((kind) => kind !== 'InPlacePool');
  const sample = ['InPlacePool', others[seed % others.length]];
  const cases = Object.keys(kinds).map((kind, index) => [kind, 1 + ((seed + index) % 2)] as const);
  return cases.filter(([kind]) => process.env['FULL_MATRIX'] === '1' || sample.includes(kind));
}

for (const seed of isShort
  ? fixedSeeds
  : seeds(Number(first ?? 1), Number(count ?? 1)).filter(loopFinishes)) {
  describe(`seed ${seed}: ${randomWorld(seed).recipe.join('; ')}`, () => {
    test('the loop finishes', () => expect(loopFinishes(seed)).toBe(true));

    test.each(casesOf(seed))(
      '%s finishes too and deletes no pod, with maxUnavailable %i',
      (kind, limit) => {
        const { world } = randomWorld(seed);
        const isFinished = Number.isFinite(rollOut(world, kinds[kind]!, 3 * day, limit));
        expect({ isFinished, killed: world.killed }).toEqual({ isFinished: true, killed: [] });
      },
    );
  });
}
