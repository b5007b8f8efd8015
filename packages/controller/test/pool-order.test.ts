import { expect, it } from '@jest/globals';
import { orderAfterChange } from '../src/in-place-pools/enqueue.js';

it.each([
  { changed: 'a', order: ['a', 'b', 'c', 'd'] },
  { changed: 'c', order: ['c', 'd', 'a', 'b'] },
  { changed: 'd', order: ['d', 'a', 'b', 'c'] },
  { changed: 'deleted', order: ['deleted', 'a', 'b', 'c', 'd'] },
])(
  'after a change of pool $changed, all pools are planned, from there on',
  ({ changed, order }) => {
    expect(orderAfterChange(['a', 'b', 'c', 'd'], changed)).toEqual(order);
  },
);
