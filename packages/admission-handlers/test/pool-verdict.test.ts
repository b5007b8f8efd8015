import { expect, it } from '@jest/globals';
import { judgeInPlacePool } from '../src/index.js';

const pool = (spec: object) => ({
  metadata: { name: 'all' },
  spec: { nodeSelector: {}, upToDate: ['ask'], reboot: 'Always', ...spec },
});

/** Its error hides those of other rules. */
const malformed = { interval: 5 };
const idle = { reboot: 'Never' };

it.each<[string, object, object, readonly string[]]>([
  ['keeps an error', idle, { ...idle, paused: true }, []],
  ['mends an error, and reveals the one that it hid', { ...malformed, ...idle }, idle, []],
  ['also pauses the pool', { ...malformed, ...idle }, { ...idle, paused: true }, []],
  ['mends an error, and makes another', malformed, idle, ['spec.apply']],
  [
    'replaces a bad value with another',
    { policy: { canary: 101 } },
    { policy: { canary: 102 } },
    ['spec.policy.canary'],
  ],
])('the new errors of a write that %s', (_, old, spec, fields) => {
  const { errors, newErrors } = judgeInPlacePool(pool(spec), { old: pool(old) });
  expect(errors).toHaveLength(1);
  expect(newErrors.map(({ field }) => field)).toEqual(fields);
});
