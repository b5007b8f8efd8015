import { expect, it } from '@jest/globals';
import { createPoolTitleFormatter } from '../../src/output/pool-titles.js';

it.each([
  { namespaces: ['a', 'a'], titles: ['gpu', 'gpu'] },
  { namespaces: ['a', ''], titles: ['gpu', 'gpu'] },
  { namespaces: ['a', 'b', ''], titles: ['a/gpu', 'b/gpu', 'gpu'] },
])('names pools in the namespaces $namespaces as $titles', ({ namespaces, titles }) => {
  const pools = namespaces.map((namespace) => ({ namespace, pool: 'gpu' }));
  expect(pools.map(createPoolTitleFormatter(pools))).toEqual(titles);
});
