import { expect, it } from '@jest/globals';
import { isRecord } from '../../src/values/record.js';

it('isRecord accepts objects, with or without a prototype', () => {
  expect([{}, Object.create(null)].map(isRecord)).toEqual([true, true]);
});

it('isRecord rejects arrays, null and primitives', () => {
  expect([[], null, undefined, 'a', 1].filter(isRecord)).toEqual([]);
});
