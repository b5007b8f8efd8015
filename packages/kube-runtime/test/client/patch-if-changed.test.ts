import { runInNewContext } from 'node:vm';
import { describe, expect, it } from '@jest/globals';
import { mergePatchOf } from '../../src/client/patch-if-changed.js';

describe('a merge patch takes nothing that an object inherits for a field', () => {
  it.each<[string, object, object, string]>([
    [
      'a label `constructor` goes',
      { labels: { constructor: 'x' } },
      { labels: {} },
      '{"labels":{"constructor":null}}',
    ],
    [
      'a label `toString` comes',
      { labels: {} },
      { labels: { toString: 'x' } },
      '{"labels":{"toString":"x"}}',
    ],
    [
      'a label `__proto__` comes',
      {},
      { labels: JSON.parse('{"__proto__":"x"}') as object },
      '{"labels":{"__proto__":"x"}}',
    ],
  ])('%s', (_, before, after, patch) => {
    expect(JSON.stringify(mergePatchOf(before, after))).toBe(patch);
  });
});

it.each<[string, object]>([
  ['an undefined member', { key: 'a', value: undefined }],
  ['no prototype', Object.assign(Object.create(null) as object, { key: 'a' })],
  ['the prototype of another realm', runInNewContext('({ key: "a" })') as object],
])('an item with %s is no change', (_, taint) => {
  expect(mergePatchOf({ taints: [{ key: 'a' }] }, { taints: [taint] })).toBeUndefined();
});
