import { expect, it } from '@jest/globals';
import { fieldPath } from '../../../src/rule.js';
import { checkRanges, type Ranges } from '../../../src/rules/shoot/value-ranges.js';

const ranges: Ranges = {
  percent: { min: 0, max: 100 },
  timeout: { min: '30s', max: '4h' },
  size: 'quantity',
};

it.each([
  { section: { percent: 0, timeout: '30s', size: '0' }, params: [] },
  { section: { percent: 100, timeout: '4h', size: ' 1Gi ' }, params: [] },
  { section: { percent: null, unlisted: -1 }, params: [] },
  { section: { percent: -1 }, params: [{ problem: 'low', min: 0 }] },
  { section: { percent: 101 }, params: [{ problem: 'high', max: 100 }] },
  { section: { timeout: '29s' }, params: [{ problem: 'low', min: '30s' }] },
  { section: { timeout: '4h1s' }, params: [{ problem: 'high', max: '4h' }] },
  { section: { timeout: 'soon' }, params: [{ problem: 'duration' }] },
  { section: { size: '-1Gi' }, params: [{ problem: 'quantity' }] },
])('checkRanges reports $params for $section', ({ section, params }) => {
  const findings = checkRanges(section, fieldPath('spec'), ranges);

  expect(findings.map((finding) => finding.params)).toEqual(params);
});
