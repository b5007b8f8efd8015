import { expect, it } from '@jest/globals';
import { annotationsOf, fnv32a } from '../src/helpers.js';
import { isMoment } from '../src/input/time.js';

it.each([
  [{ metadata: { annotations: { a: 'b' } } }, { a: 'b' }],
  [{ metadata: {} }, {}],
  [{}, {}],
])('reads the annotations of %j', (object, annotations) => {
  expect(annotationsOf(object)).toEqual(annotations);
});

// Revisions on nodes contain this hash, so it must never change.
it.each([
  ['', 0x811c9dc5],
  ['a', 0xe40c292c],
  ['foobar', 0xbf9cf968],
  ['µ€😀', 0x6de7ac3d],
])('hashes %j as FNV-1a over UTF-8', (text, hash) => {
  expect(fnv32a(text)).toBe(hash);
});

it.each([
  ['2026-11-30T12:00:00Z', true],
  ['2026-11-30T12:00:00.123456789+01:00', true],
  [`2026-11-30T12:00:00.${'0'.repeat(19)}Z`, true],
  [`2026-11-30T12:00:00.${'0'.repeat(20)}Z`, false],
  ['noon', false],
  ['', false],
])('takes %j for a time: %s', (text, isTime) => {
  expect(isMoment(text)).toBe(isTime);
});
