import { expect, test } from '@jest/globals';
import { semanticallyEqual } from '../src/model/semantic-equality.js';
import { resolveSettings } from '../src/model/input.js';

const march = new Date('2026-03-01T00:00:00Z');

test.each<[unknown, unknown, boolean]>([
  [march, new Date(march), true],
  [march, new Date(0), false],
  [march, {}, false],
  [march, '2026-03-01T01:00:00+01:00', true],
  [
    { expirationDate: '2026-03-01T00:00:00Z' },
    { expirationDate: '2026-03-01T01:00:00+01:00' },
    true,
  ],
  [{ labels: { endDate: '2026-03-01' } }, { labels: { endDate: '2026-03-01T00:00:00Z' } }, false],
  [{ providerConfig: { until: march } }, { providerConfig: { until: new Date(0) } }, false],
])('%j and %j are semantically equal: %p', (left, right, expected) => {
  expect([semanticallyEqual(left, right), semanticallyEqual(right, left)]).toEqual([
    expected,
    expected,
  ]);
});

test('now may be a Date', () => {
  expect(resolveSettings({ now: march }).now).toBe(Date.UTC(2026, 2, 1));
});

test.each([[''], ['today'], [null], [1_772_323_200], [new Date(Number.NaN)]])(
  'a now of %p is a TypeError',
  (now) => {
    expect(() => resolveSettings({ now: now as never })).toThrow(TypeError);
  },
);
