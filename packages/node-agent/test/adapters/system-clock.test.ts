import { expect, it } from '@jest/globals';
import { systemClock } from '../../src/index.js';

it('counts from the boot in every process of the real clock', () => {
  const ticks = systemClock.monotonic?.() ?? 0;
  expect(ticks).toBeGreaterThan(0);
  expect(Math.abs(ticks - Number(process.hrtime.bigint() / 1_000_000n))).toBeLessThan(60_000);
});
