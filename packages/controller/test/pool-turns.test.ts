import { expect, it } from '@jest/globals';
import { orderAfterChange } from '../src/in-place-pools/enqueue.js';

it.each([
  { changed: 'a', turns: ['a', 'b', 'c', 'd'] },
  { changed: 'c', turns: ['c', 'd', 'a', 'b'] },
  { changed: 'd', turns: ['d', 'a', 'b', 'c'] },
  { changed: 'deleted', turns: ['deleted', 'a', 'b', 'c', 'd'] },
])(
  'after a change of pool $changed, all pools are planned, from there on',
  ({ changed, turns }) => {
    expect(orderAfterChange(['a', 'b', 'c', 'd'], changed)).toEqual(turns);
  },
);
