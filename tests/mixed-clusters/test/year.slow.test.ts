import { expect, test } from '@jest/globals';
import { playYear } from '../src/year/play.js';

test('in the first weeks of a year, a preview stops the pool, and the nodes get a later kernel', () => {
  const { breaches, stops, events } = playYear(13, 6);
  expect(breaches).toEqual([]);
  expect(stops).toBeGreaterThan(0);
  expect(events.at(-1)).toContain('complete');
});

test('a bad kernel stops the pool, a user deletes the updated nodes, and the others get a later kernel', () => {
  const { breaches, tested, events } = playYear(2001, 3);
  expect(breaches).toEqual([]);
  expect(tested).toContain('a stop outlasts the loss of the canary');
  expect(events.at(-1)).toContain('complete');
});

test('jobs and a forgotten notebook lose no work, and every node gets its kernels', () => {
  const { breaches, events } = playYear(3014, 2);
  expect(breaches).toEqual([]);
  expect(events.join()).toContain('has no controller');
  expect(events.at(-1)).toContain('complete');
});
