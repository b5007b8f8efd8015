import { expect, it } from '@jest/globals';
import { medianRound } from '../src/measure.js';

it('does not take a fast moment of the machine for a fast side', () => {
  const rounds = [
    { ours: 20, baseline: 5 },
    { ours: 20, baseline: 10 },
    { ours: 11, baseline: 10 },
  ];
  expect(medianRound(rounds)).toEqual({ ours: 20, baseline: 10 });
});
