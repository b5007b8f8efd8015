import { expect, it } from '@jest/globals';
import { chunked } from '../../src/output/summarize.js';

it.each([
  { items: [], chunks: [] },
  { items: [1, 2], chunks: [[1, 2]] },
  { items: [1, 2, 3], chunks: [[1, 2], [3]] },
])('splits $items into chunks of at most two', ({ items, chunks }) => {
  expect(chunked(items, 2)).toEqual(chunks);
});
