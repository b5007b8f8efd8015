import { readFileSync } from 'node:fs';
import { check } from '@gardener-inplace/api/check';
import { describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { type Fields, fieldsFile, mergeFields, type Scalar } from '../src/schemas/fields.js';
import type { Kind } from '../src/schemas/kinds.js';
import { mapValues } from '../src/schemas/schema.js';

const recorded = Object.entries(parse(readFileSync(fieldsFile, 'utf8')) as object) as [
  Kind,
  Fields,
][];

/** The string is a duration, because CRDs don't tell the two apart. */
const valid: Readonly<Record<Scalar, unknown>> = {
  any: {},
  string: '1h',
  boolean: true,
  number: 0.5,
  int32: 1,
  int64: 2 ** 40,
  'int-or-string': 1,
  time: '2026-01-02T03:04:05Z',
  duration: '1h0m0s',
  quantity: 2,
};

function filled(fields: Fields, scalar: (type: Scalar) => unknown, extra: object = {}): unknown {
  if (typeof fields === 'string') return scalar(fields);
  if (Array.isArray(fields)) return [filled(fields[0], scalar, extra)];
  return {
    ...mapValues(fields, (inner) => filled(inner, scalar, extra)),
    ...('*' in fields ? {} : extra),
  };
}

const occurrences = (text: string, object: unknown): number =>
  JSON.stringify(object).split(text).length - 1;

describe.each(recorded)('a %s with every field of Gardener', (kind, fields) => {
  const problemsIn = (object: unknown) =>
    check(kind, object).filter(({ problem }) => problem !== 'enum');

  it('passes', () => {
    expect(problemsIn(filled(fields, (type) => valid[type]))).toEqual([]);
  });

  it('is refused once for each value of the wrong type', () => {
    const object = filled(fields, (type) => (type === 'any' ? {} : ['wrong']));
    expect(problemsIn(object).map(({ problem }) => problem)).toEqual(
      Array(occurrences('wrong', object)).fill('type'),
    );
  });

  it('is refused once for each section with an unknown field', () => {
    const object = filled(fields, (type) => valid[type], { misspelt: 1 });
    expect(problemsIn(object).map(({ path }) => path.at(-1))).toEqual(
      Array(occurrences('misspelt', object)).fill('misspelt'),
    );
  });
});

it('merged releases keep removed fields and take the newer type', () => {
  expect(
    mergeFields({ pools: [{ gone: 'string', size: 'int32' }] }, { pools: [{ size: 'quantity' }] }),
  ).toEqual({
    pools: [{ gone: 'string', size: 'quantity' }],
  });
});
