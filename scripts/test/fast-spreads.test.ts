import { expect, it } from '@jest/globals';
import { fastSpreads } from '../fast-spreads.mjs';

it.each([
  ['x = { ...a, b };', 'x = { ...null, ...a, b };'],
  [
    'x = {\n  ...a,\n  b: { ...c, ...d },\n};',
    'x = {\n  ...null, ...a,\n  b: { ...null, ...c, ...d },\n};',
  ],
  ['x = ["µ😀", { ...a, b }];', 'x = ["µ😀", { ...null, ...a, b }];'],
])('rewrites %j', (code, rewritten) => {
  expect(fastSpreads(code, 'js')).toBe(rewritten);
});

it.each([
  'x = { ...a };',
  'x = { b, ...a };',
  'const { ...rest } = a;',
  'x = "{ ...a, b }"; // { ...a, b }',
])('leaves %j alone', (code) => {
  expect(fastSpreads(code, 'js')).toBe(code);
});
