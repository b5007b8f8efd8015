import type { Clock } from '@gardener-inplace/kube-runtime';

/**
 * Measures for how long another process has shown the same sign of life, by this process's own
 * clock. Call the result after each successful read. It returns milliseconds.
 *
 * The other process cannot write while the API server is down. So the time between two reads counts
 * for at most a quarter of the limit, and an outage never passes for a crash.
 */
export function measureSilence(
  clock: Pick<Clock, 'monotonic'>,
  limitMilliseconds: number,
): (sign: string) => number {
  let lastSign: string | undefined;
  let lastRead = 0;
  let silence = 0;
  return (sign) => {
    const now = clock.monotonic();
    silence = sign === lastSign ? silence + Math.min(now - lastRead, limitMilliseconds / 4) : 0;
    lastSign = sign;
    lastRead = now;
    return silence;
  };
}
