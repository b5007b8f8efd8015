import type { LabelSelector } from '@gardener-inplace/api';
import { matches } from '@gardener-inplace/api/internal';
import { expect, it } from '@jest/globals';
import fc from 'fast-check';
import { createLabelMatcher } from '../../src/drain/matcher.js';

const key = fc.constantFrom('app', 'tier', 'toString');
const value = fc.constantFrom('a', 'b', '');
const labels = fc.dictionary(key, value);
const operator = fc.constantFrom('In', 'NotIn', 'Exists', 'DoesNotExist');
const expression = fc.record(
  { key, operator, values: fc.array(value, { maxLength: 3 }) },
  { requiredKeys: ['key', 'operator'] },
);
const selector = fc.record(
  { matchLabels: labels, matchExpressions: fc.array(expression, { maxLength: 3 }) },
  { requiredKeys: [] },
);

it('a matcher selects exactly what `matches` selects', () => {
  const agree = fc.property(selector, labels, (given, pod) =>
    expect(createLabelMatcher(given)(pod)).toBe(matches(given, pod)),
  );
  fc.assert(agree, { numRuns: 1000, seed: 1 });
});

it('an unknown operator selects nothing', () => {
  const selects = createLabelMatcher(
    JSON.parse(
      '{ "matchExpressions": [{ "key": "app", "operator": "Like", "values": ["a"] }] }',
    ) as LabelSelector,
  );
  expect([selects({}), selects({ app: 'a' })]).toEqual([false, false]);
});
