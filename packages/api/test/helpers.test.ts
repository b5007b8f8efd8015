import { describe, expect, it } from '@jest/globals';
import { findCondition, isReady, mergePatch, nameOf } from '../src/helpers.js';
import { own, parseJson, sameContent } from '../src/helpers/json.js';
import { groupBy, listed } from '../src/helpers/lists.js';
import { controllerOf } from '../src/helpers/objects.js';
import { editDistance } from '../src/input/near-misses.js';

const ready = (...statuses: readonly string[]) => ({
  status: {
    conditions: [
      { type: 'DiskPressure', status: 'True' },
      ...statuses.map((status) => ({ type: 'Ready', status })),
    ],
  },
});

describe('an object', () => {
  it('has an empty name if it states none', () => {
    expect([{ metadata: { name: 'a' } }, { metadata: {} }, {}].map(nameOf)).toEqual(['a', '', '']);
  });

  it('is controlled only by the owner that says so', () => {
    const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: '1' };
    const controller = { ...owner, uid: '2', controller: true };
    expect(controllerOf({ metadata: { ownerReferences: [owner, controller] } })).toBe(controller);
    expect(
      controllerOf({ metadata: { ownerReferences: [owner, { ...owner, controller: false }] } }),
    ).toBeUndefined();
  });

  it.each([
    [ready('True'), true],
    [ready('False'), false],
    [ready('Unknown'), false],
    [ready('False', 'True'), false],
    [ready(), false],
    [{}, false],
    [undefined, false],
  ])('%j is ready: %s', (object, expected) => {
    expect(isReady(object)).toBe(expected);
  });

  it('gives the first condition of a type', () => {
    expect(findCondition(ready('Unknown', 'True'), 'Ready')).toEqual({
      type: 'Ready',
      status: 'Unknown',
    });
  });
});

describe('a list', () => {
  it('is grouped in order; an empty key is a key, an undefined one is not', () => {
    const groups = groupBy(['b1', '', 'a1', 'none', 'b2'], (item) =>
      item === 'none' ? undefined : item.slice(0, 1),
    );
    expect([...groups.keys()]).toEqual(['b', '', 'a']);
    expect([...groups.values()]).toEqual([['b1', 'b2'], [''], ['a1']]);
  });

  it.each([
    ['', ''],
    ['abcde', 'a, b, c, d, e'],
    ['abcdefg', 'a, b, c, d, e and 2 more'],
  ])('of the names in "%s" reads "%s"', (names, expected) => {
    expect(listed(names.split(''))).toBe(expected);
  });
});

describe('JSON', () => {
  it('has no inherited keys', () => {
    expect([own({ a: 1 }, 'a'), own({}, 'constructor'), own(undefined, 'a')]).toEqual([
      1,
      undefined,
      undefined,
    ]);
  });

  it('is undefined if it is missing or malformed', () => {
    expect(['{"a":1}', 'null', '{', '', undefined].map(parseJson)).toEqual([
      { a: 1 },
      null,
      undefined,
      undefined,
      undefined,
    ]);
  });

  it.each([
    ['{"a":{"b":1,"c":2}}', '{"a":{"b":null,"d":3}}', '{"a":{"c":2,"d":3}}'],
    ['{"a":[1,2]}', '{"a":[null]}', '{"a":[null]}'],
    ['{"a":1}', '{"a":{"b":null}}', '{"a":{}}'],
    ['[1]', '{"a":1}', '{"a":1}'],
    ['{"a":1}', '2', '2'],
    ['{}', '{"__proto__":{"a":1}}', '{"__proto__":{"a":1}}'],
  ])('%s patched with %s is %s, and neither changes', (target, patch, expected) => {
    const given = [target, patch].map(parseJson);
    expect(JSON.stringify(mergePatch(given[0], given[1]))).toBe(expected);
    expect(given.map((each) => JSON.stringify(each))).toEqual([target, patch]);
  });

  it('has another content if a list is longer, even by null', () => {
    expect([sameContent([null], []), sameContent([], [null])]).toEqual([false, false]);
  });

  it('is compared with what the caller counts as absent', () => {
    expect(sameContent({ a: '' }, {}, (value) => !value)).toBe(true);
  });

  it('is compared although it is cyclic', () => {
    const cyclic = (leaf: number): object => {
      const value: Record<string, unknown> = { leaf };
      return Object.assign(value, { self: [value] });
    };
    expect([sameContent(cyclic(1), cyclic(1)), sameContent(cyclic(1), cyclic(2))]).toEqual([
      true,
      false,
    ]);
  });
});

it.each([
  ['shoot', 0],
  ['shot', 1],
  ['shoots', 1],
  ['sheet', 2],
  ['hsoot', 1],
  ['', 5],
])('"%s" is %d edits away from "shoot"', (typed, edits) => {
  expect(editDistance(typed, 'shoot')).toBe(edits);
});
