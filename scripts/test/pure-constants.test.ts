import { expect, it } from '@jest/globals';
import { transformSync } from 'esbuild';
import { pureConstants } from '../pure-constants.mjs';

const preamble = 'var make = (...values) => values, base = { a: 1 };\n';

const computed = [
  'make(1, "a")',
  'make(make(1))',
  'new Set(make(1))',
  'Object.keys(base)',
  'base.a',
  '{ ...base, b: 2 }',
  '{ [base.a]: 2 }',
  '[...make(1)]',
  '`µ😀 ${base.a}`',
  '2 * base.a',
  '(make(1), 2)',
  '{\n  list: make(1),\n}',
];

const load = async (code: string): Promise<unknown> =>
  (
    (await import(`data:text/javascript,${encodeURIComponent(`${code}\nexport { value };`)}`)) as {
      value: unknown;
    }
  ).value;

it.each(computed)('lets a bundler drop an unused %j', (value) => {
  const left = (code: string): string =>
    transformSync(code, { format: 'esm', treeShaking: true }).code;
  const code = `${preamble}var value = ${value};`;
  expect(left(code)).not.toBe('');
  expect(left(pureConstants(code))).toBe('');
});

it.each(computed)('keeps the value and the lines of %j', async (value) => {
  const code = `${preamble}var value = ${value};`;
  expect(await load(pureConstants(code))).toEqual(await load(code));
  expect(pureConstants(code).split('\n')).toHaveLength(code.split('\n').length);
});

it.each([
  'var named = () => make(1);',
  'var Named = class {};',
  'var table = { a: [1, -1, `b`], c: base };',
  'var set = /* @__PURE__ */ new Set([1]);',
  'var later;',
  'function inner() { var local = make(1); }',
  'make(1);',
])('leaves %j alone', (code) => {
  expect(pureConstants(code)).toBe(code);
});
