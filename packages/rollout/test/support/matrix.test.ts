import { expect, it } from '@jest/globals';
import { every } from '../core/health/workloads.js';
import { isFullMatrix, sampledKinds } from './matrix.js';

it('a case runs for the InPlacePool and one other kind, or for all in the full matrix', () => {
  const kinds = sampledKinds(every, 'a canary soaks');
  expect([kinds.includes('InPlacePool'), kinds.length]).toEqual([true, isFullMatrix ? 7 : 2]);
});

it('a table of six rows runs for every kind', () => {
  expect(new Set([0, 1, 2, 3, 4, 5].flatMap((row) => sampledKinds(every, 'a canary soaks', row)))).toEqual(new Set(every));
});
