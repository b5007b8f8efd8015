import { expect, test } from '@jest/globals';
import { playYear } from '../src/year/play.js';

test('in the first weeks of a year, a preview stops the pool, and the nodes get a later kernel', () => {
  const { breaches, stops, events } = playYear(13, 6);
  expect(breaches).toEqual([]);
  expect(stops).toBeGreaterThan(0);
  expect(events.at(-1)).toContain('complete');
});
