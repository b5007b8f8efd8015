// Objects from outside are checked once. What does not fit is left out with its reason, and the
// rest is kept.
import { marks, type Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { decodeNode } from '../src/index.js';
import * as internal from '../src/internal.js';
import {
  checkedAs,
  count,
  data,
  integer,
  list,
  map,
  nodeShape,
  object,
  objectOfData,
  readAs,
  type Shape,
  text,
} from '../src/internal.js';

const nested = (levels: number): unknown => (levels === 1 ? 0 : [nested(levels - 1)]);
const zeros = (length: number): readonly number[] => Array.from({ length }, () => 0);

describe('a single value', () => {
  const { amount, flag, limit, moment, time } = internal;
  const shapes = { text, integer, flag, limit, moment, amount, count, time };

  it.each([
    ['text', ['', 'a'], [1, null]],
    ['integer', [-1, 0], [1.5, '1', 2 ** 53]],
    ['flag', [true, false], ['true', 0]],
    ['limit', [3, '25%'], [1.5, true]],
    ['moment', ['2026-11-30T12:00:00Z'], ['noon', 2026]],
    ['amount', [0, 0.5, 1e13 - 1], [-1, 1e13, '1', Number.NaN]],
    ['count', [0, 50_000], [-1, 50_001, 1.5, '1']],
    ['time', ['noon', 1, null], [new Date(0)]],
  ] as const)('of the shape %s may be %j, but not %j', (name, good, bad) => {
    const { fits } = shapes[name];
    expect(good.filter((value) => !fits(value))).toEqual([]);
    expect(bad.filter(fits)).toEqual([]);
  });

  it.each<[string, Shape, unknown]>([
    ['expected a string, found a number', text, 1],
    ['expected a string, found a list', text, ['a']],
    ['expected a string, found an object', text, {}],
    ['expected at most 50000, found 50001', count, 50_001],
    ['expected an integer that is not negative, found a number', count, -1],
    ['expected an integer that is not negative, found a string', count, '60000'],
    ['expected a list, found a string', list(text), 'a'],
    ['expected an object, found a list', map(text), ['a']],
    ['expected an object, found a list', object({}), []],
    ['expected an object, found a number', objectOfData({}), Number.NaN],
  ])('is left out with the reason "%s"', (detail, shape, value) => {
    expect(readAs(value, shape)).toEqual({ value: undefined, problems: [{ path: '', detail }] });
  });

  it.each([undefined, null])('counts as absent if it is %s', (value) => {
    expect(readAs(value, text)).toEqual({ value: undefined, problems: [] });
  });
});

describe('JSON of a bounded size', () => {
  const cycle: Record<string, unknown> = {};
  cycle.self = cycle;

  it.each<[string, unknown]>([
    ['a number', 1.5],
    ['a string', 'a'],
    ['a boolean', false],
    ['null', null],
    ['a field that is undefined', { a: undefined }],
    ['100 levels', nested(100)],
    ['100,000 values, the list included', zeros(99_999)],
  ])('may have %s', (_, value) => {
    expect(data.fits(value)).toBe(true);
  });

  it.each<[string, unknown]>([
    ['NaN', { a: Number.NaN }],
    ['Infinity', [Infinity]],
    ['a bigint', 1n],
    ['a function', { a: () => 1 }],
    ['a Date', { a: new Date(0) }],
    ['a cycle', cycle],
    ['101 levels', nested(101)],
    ['100,001 values', zeros(100_000)],
  ])('may not have %s', (_, value) => {
    expect(data.fits(value)).toBe(false);
  });

  it('is not read beyond its 100,000th value', () => {
    const beyond = {
      get field(): never {
        throw new Error('read beyond the limit');
      },
    };
    expect(data.fits([zeros(99_998), beyond])).toBe(false);
  });
});

describe('a value with parts', () => {
  const person = object({ name: text, age: integer }, ['name']);
  const record = objectOfData({ name: text });

  it.each<[string, Shape, unknown]>([
    ['a list', list(text), ['a', 'b']],
    ['a map', map(text), { a: 'x' }],
    ['an object without an optional field', person, { name: 'a' }],
    [
      'an object with a field that the shape does not name',
      person,
      { name: 'a', other: Number.NaN },
    ],
    ['an object whose other fields are JSON', record, { name: 'a', other: [1] }],
  ])('is not copied if it fits: %s', (_, shape, value) => {
    const reading = readAs(value, shape);
    expect(reading.value).toBe(value);
    expect(reading.problems).toEqual([]);
  });

  it.each<[string, Shape, unknown, unknown, readonly string[]]>([
    [
      'a list loses a wrong entry',
      list(text),
      ['a', 1],
      ['a'],
      ['[1]: expected a string, found a number'],
    ],
    ['a list loses null', list(text), [null, 'a'], ['a'], ['[0]: expected an entry, found null']],
    [
      'a map loses a wrong value',
      map(text),
      { a: 'x', b: true },
      { a: 'x' },
      ['b: expected a string, found a boolean'],
    ],
    ['null in a map is absent', map(text), { a: 'x', b: null }, { a: 'x' }, []],
    [
      'null is absent even where JSON is expected',
      object({ a: data, b: text }),
      { a: null, b: null },
      {},
      [],
    ],
    [
      'a count beside an absent field is kept',
      object({ a: count, b: text }),
      { a: 50_000, b: null },
      { a: 50_000 },
      [],
    ],
    [
      'an object loses a wrong optional field, and keeps an unknown one',
      person,
      { name: 'a', age: 'old', other: 1 },
      { name: 'a', other: 1 },
      ['age: expected an integer, found a string'],
    ],
    [
      'an object without a required field is left out',
      person,
      { age: 1 },
      undefined,
      ['name: is required'],
    ],
    [
      'null does not fill a required field',
      person,
      { name: null },
      undefined,
      ['name: is required'],
    ],
    [
      'a wrong required field is reported once',
      person,
      { name: 1 },
      undefined,
      ['name: expected a string, found a number'],
    ],
    [
      'a path leads through all levels',
      map(list(person)),
      { team: [{}] },
      { team: [] },
      ['team[0].name: is required'],
    ],
    [
      'JSON loses a wrong named field',
      record,
      { name: 1, other: 2 },
      { other: 2 },
      ['name: expected a string, found a number'],
    ],
    [
      'an object that is not JSON is left out',
      record,
      { name: 'a', other: Infinity },
      undefined,
      [': expected JSON of a bounded size, found an object'],
    ],
    ['a Date becomes a string', map(text), { at: new Date(0) }, { at: '1970-01-01T00:00:00Z' }, []],
    [
      'a copy that fits keeps its null',
      map(data),
      { at: new Date(0), b: null },
      { at: '1970-01-01T00:00:00Z', b: null },
      [],
    ],
  ])('%s', (_, shape, given, kept, reasons) => {
    const { value, problems } = readAs(given, shape);
    expect(value).toStrictEqual(kept);
    expect(problems.map(({ path, detail }) => `${path}: ${detail}`)).toEqual(reasons);
  });
});

describe('a Node from outside', () => {
  const candidate: Node = { metadata: { labels: { [marks.candidate]: 'true' } } };

  it.each([undefined, null])('is reported in a list, and has no phase, if it is %s', (nothing) => {
    expect(internal.readingOf('Node', nodeShape, nothing).problems).toEqual([
      { path: '', detail: 'expected an object, found nothing' },
    ]);
    expect(() => decodeNode(nothing as never)).toThrow(TypeError);
  });

  it('loses a condition without a type and a volume without a name', () => {
    const status = {
      conditions: [{ status: 'True' }],
      volumesAttached: [{ devicePath: '/dev/sdb' }],
    };
    expect(internal.readableNode({ status } as never)).toEqual({
      status: { conditions: [], volumesAttached: [] },
    });
  });

  const checked = { [checkedAs]: 'Node', value: candidate, problems: [], metadata: {} };

  it('is not checked a second time', () => {
    expect(decodeNode(checked).phase).toBe('Candidate');
  });

  it('has no phase if it was read before and is unreadable', () => {
    const problems = [{ path: '', detail: 'expected a Node, not a promise' }];
    expect(() => decodeNode({ ...checked, value: undefined, problems })).toThrow(
      new TypeError('expected a Node, not a promise'),
    );
  });

  it('is refused if it was read as another kind', () => {
    const asPod = { ...checked, [checkedAs]: 'Pod' };
    expect(() => decodeNode(asPod)).toThrow(
      new TypeError('Expected a Node, but the object was read as a Pod'),
    );
  });
});
