import { describe, expect, it } from '@jest/globals';
import { nearestName, nearestNames, nearMisses } from '../../src/input/near-misses.js';

const known = ['now', 'strict', 'rules', 'featureGates'];

describe('nearMisses', () => {
  it.each([
    ['stict', 'strict'],
    ['stirct', 'strict'],
    ['Strict', 'strict'],
    ['rule', 'rules'],
    ['nwo', 'now'],
    ['NOW', 'now'],
    ['feature_gates', 'featureGates'],
    ['featurGate', 'featureGates'],
  ])('takes %s for %s', (given, meant) => {
    expect(nearMisses({ [given]: 1 }, known, 'option')).toEqual([
      `unknown option "${given}": did you mean "${meant}"?`,
    ]);
  });

  it.each(
    [
      'strict',
      'new',
      'row',
      'own',
      'string',
      'script',
      'files',
      'logger',
      '',
      'x'.repeat(10_000),
    ].map((key) => [key.slice(0, 10), key]),
  )('leaves "%s" alone', (_, key) => {
    expect(nearMisses({ [key]: 1 }, known, 'option')).toEqual([]);
  });

  it.each([undefined, null, 1, 'stict', []])('finds nothing in %j', (value) => {
    expect(nearMisses(value, known, 'option')).toEqual([]);
  });
});

describe('nearestName', () => {
  it.each([
    ['string', 'strict'],
    ['new', 'now'],
    ['logger', undefined],
    ['know', 'now'],
    ['snob', undefined],
  ])('suggests for %s: %s', (given, meant) => {
    expect(nearestName(given, known)).toBe(meant);
  });
});

it.each([
  ['metal-3', ['metal-1', 'metal-2']],
  ['Metal_1', ['metal-1']],
  ['gpu', []],
])('nearestNames finds for %s: %j', (given, meant) => {
  expect(nearestNames(given, ['metal-1', 'metal-2', 'metal-10'])).toEqual(meant);
});
