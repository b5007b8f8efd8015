import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { WatchCheck } from '../src/loop/watch-check.js';

beforeEach(() => {
  jest.useFakeTimers();
});

afterEach(() => {
  jest.useRealTimers();
});

it.each([
  { watch: 'has failed once', failures: 1, isReopened: false, after: 5000, isBroken: false },
  { watch: 'has failed twice', failures: 2, isReopened: false, after: 5000, isBroken: true },
  { watch: 'has just reopened', failures: 2, isReopened: true, after: 1999, isBroken: true },
  { watch: 'has stayed open', failures: 2, isReopened: true, after: 2000, isBroken: false },
])('a watch that $watch is broken: $isBroken', ({ failures, isReopened, after, isBroken }) => {
  const lastFailure = new Error('connection refused');
  const totals = { failures, watches: failures };
  const health = { consecutiveFailures: failures, lastFailure, totals };
  const watch = new WatchCheck({ health: () => health as never });
  watch.poll();

  if (isReopened) totals.watches += 1;
  watch.poll();
  jest.advanceTimersByTime(after);

  expect(watch.poll()).toBe(isBroken ? lastFailure : undefined);
});
