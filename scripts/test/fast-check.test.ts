import { afterEach, expect, it, jest } from '@jest/globals';
import fc from 'fast-check';

afterEach(() => {
  jest.useRealTimers();
});

/** Every run of the property takes 30 seconds. */
function slowly(holds: boolean) {
  jest.useFakeTimers();
  let runs = 0;
  const property = fc.property(fc.array(fc.nat(), { minLength: 20 }), () => {
    jest.advanceTimersByTime(30_000);
    runs += 1;
    return holds;
  });
  return { failed: fc.check(property, { numRuns: 10 }).failed, runs };
}

it('a slow property that holds tries all its inputs', () => {
  expect(slowly(true)).toEqual({ failed: false, runs: 10 });
});

it('a slow property that fails is not shrunk to the end', () => {
  expect(slowly(false)).toEqual({ failed: true, runs: 3 });
});
