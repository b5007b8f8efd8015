import { expect, it } from '@jest/globals';
import { every } from '../core/health/workloads.js';
import { isFullMatrix, sampledKinds } from './matrix.js';

it('a case runs for the InPlacePool and one other kind, or for all in the full matrix', () => {
  const kinds = sampledKinds(every, 'a canary soaks');
  expect([kinds.includes('InPlacePool'), kinds.length]).toEqual([true, isFullMatrix ? 7 : 2]);
});

it('six cases in a row run for every kind', () => {
  const rows = [0, 1, 2].flatMap((row) => sampledKinds(every, 'a table', row));
  const single = ['one', 'two', 'three'].flatMap((title) => sampledKinds(every, title));
  expect(new Set([...rows, ...single])).toEqual(new Set(every));
});
