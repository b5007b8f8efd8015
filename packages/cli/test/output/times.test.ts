import { expect, it } from '@jest/globals';
import { table } from '../../src/output/block.js';
import { formatBlocks } from '../../src/output/text.js';

it.each([
  ['since 2026-11-30T12:00:00.123Z: it fails', 'since 2026-11-30T12:00:00Z: it fails'],
  ['2026-11-30T12:00:00.123456+01:00', '2026-11-30T12:00:00+01:00'],
  ['-f 2026-11-30T12:00:00.123Z.json', '-f 2026-11-30T12:00:00.123Z.json'],
])('shows %s as %s', (text, shown) => {
  expect(formatBlocks([[text], table(['TIME'], [[text]])])).toBe(`${shown}\n\nTIME\n${shown}\n`);
});
