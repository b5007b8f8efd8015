// Implements the agent's clock with the real time.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Clock } from '@gardener-inplace/node-update';
import { longestTimer } from '@gardener-inplace/node-update/internal';

/**
 * The system clock. A sleep is capped at the longest timer delay, so check the time again when
 * waiting for a deadline.
 */
export const systemClock: Clock = {
  now: () => Date.now(),
  // `hrtime` counts from the boot, so a restarted agent can compare it with values that were stored
  // during the same boot. `performance.now` would begin again with each process.
  monotonic: () => Number(process.hrtime.bigint() / 1_000_000n),
  sleep: async (milliseconds, signal) => {
    try {
      await sleep(Math.min(milliseconds, longestTimer), undefined, { signal });
    } catch {
      signal.throwIfAborted();
    }
  },
};
