import { expect, it } from '@jest/globals';
import fc from 'fast-check';
import { comparisonResult, orderVersions, parseVersion } from '../../src/index.js';
import { minorSkipResult } from '../../src/values/version-comparison.js';

/**
 * A version with the numbers that it was made of. Small numbers make ties common, large ones
 * overflow the cache.
 */
const version = fc
  .tuple(
    fc.array(
      fc.oneof({ arbitrary: fc.nat(2), weight: 4 }, { arbitrary: fc.nat(9_990), weight: 1 }),
      { minLength: 1, maxLength: 3 },
    ),
    fc.constantFrom('', 'v'),
    fc.constantFrom('', '', '0'),
    fc.constantFrom('', '-rc.1', '-dev', '+build'),
  )
  .map(([numbers, prefix, zero, suffix]) => ({
    numbers,
    text: prefix + numbers.map((number) => zero + number).join('.') + suffix,
  }));

/** Gardener's order as plain arithmetic. */
const rank = (numbers: readonly number[], missing = 0): number =>
  [0, 1, 2].reduce((sum, at) => sum * 10_000 + (numbers[at] ?? missing), 0);

const numRuns = 100_000;

it(`${numRuns} pairs of versions compare by their numbers, with a range on the right`, () => {
  const wrong = fc.sample(fc.tuple(version, version), { numRuns, seed: 13 }).filter(([a, b]) => {
    const left = rank(a.numbers);
    const lowest = rank(b.numbers);
    const highest = rank(b.numbers, 9_999);
    const answers = [
      [comparisonResult(a.text, '<', b.text), left < lowest],
      [comparisonResult(a.text, '<=', b.text), left <= highest],
      [comparisonResult(a.text, '=', b.text), left >= lowest && left <= highest],
      [comparisonResult(a.text, '>=', b.text), left >= lowest],
      [comparisonResult(a.text, '>', b.text), left > highest],
      [orderVersions(a.text, b.text), Math.sign(left - lowest)],
      [minorSkipResult(a.text, b.text), lowest >= rank(a.numbers.slice(0, 2)) + rank([0, 2])],
    ] as const;
    return answers.some(([result, expected]) => !result.ok || result.value !== expected);
  });
  expect(wrong.slice(0, 5)).toEqual([]);
});

it('a caller who changes a parsed version does not change the next answer', () => {
  const first = parseVersion('1.31.4');
  if (first.ok) Object.assign(first.value, { minor: 99 });
  expect(parseVersion('1.31.4')).toMatchObject({ value: { minor: 31 } });
});
