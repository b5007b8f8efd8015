import { expect, it } from '@jest/globals';
import { readDuration } from '../../src/helpers.js';
import { durationText } from '../../src/values/typed-duration.js';
import { durationMilliseconds, parseDuration } from '../../src/index.js';
import { formatDuration } from '../../src/values/duration.js';

const second = 1000;
const minute = 60_000;
const hour = 3_600_000;
const day = 86_400_000;

it.each([
  ['0', 0],
  ['250ms', 250],
  ['1h30m0s', 90 * minute],
  ['2d', 2 * day],
  ['3d14h', 86 * hour],
  ['1.1d', 95_040_000],
  ['.5d', 12 * hour],
  ['1w1d', 8 * day],
  [' 1h 30m ', 90 * minute],
  ['600 s', 10 * minute],
  ['30 min', 30 * minute],
  ['1 day 2 hours 3 minutes 4 seconds', 26 * hour + 184 * second],
  ['2hrs', 2 * hour],
])('%j is %d ms', (text, milliseconds) => {
  expect(readDuration(text)).toBe(milliseconds);
});

it.each([
  '',
  '90',
  '1h30',
  '1 5m',
  '-1h',
  '-2d',
  'd',
  '1M',
  '1mo',
  '1 month',
  '1y',
  '1,5h',
  '1.2.3d',
  '1e3s',
  '1:30',
  '999999d',
  '1ds',
])('%j is not a duration', (text) => expect(readDuration(text)).toBeUndefined());

it('does not search a long text', () => {
  expect(readDuration('1'.repeat(1_000_000))).toBeUndefined();
});

it.each([
  [-5000, '0s'],
  [45_400, '45s'],
  [90 * second, '1m30s'],
  [10 * minute, '10m'],
  [2 * hour - second, '2h'],
  [36.25 * hour, '36h15m'],
  [2 * day, '2d'],
  [86 * hour + 10 * minute, '3d14h'],
])('%d ms are printed as %s', (milliseconds, text) => {
  expect(durationText(milliseconds)).toBe(text);
});

it('reads what it prints, within the rounding, and what Go prints', () => {
  for (
    let milliseconds = second;
    milliseconds < 5000 * day;
    milliseconds = Math.ceil(milliseconds * 0.001_07) * second
  ) {
    expect(Math.abs(readDuration(durationText(milliseconds))! / milliseconds - 1)).toBeLessThan(
      0.011,
    );
    expect(readDuration(formatDuration(BigInt(milliseconds) * 1_000_000n))).toBeCloseTo(
      milliseconds,
    );
  }
});

it.each(['2d', '1h 30m', '10min'])("%j stays invalid in an object's field, as in Go", (text) => {
  expect([parseDuration(text).ok, durationMilliseconds(text).ok]).toEqual([false, false]);
});
