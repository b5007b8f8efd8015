import { type Clock, systemClock } from './clock.js';

/** How fast the delays of `createBackoff` grow, and when they start again. */
export interface BackoffOptions {
  /** Upper bound of the first delay. Default: 800. */
  readonly initialMilliseconds?: number;
  /** The upper bound grows no further than this. Default: 30,000. */
  readonly maximumMilliseconds?: number;
  /** Growth of the delay with each failure. Default: 2. */
  readonly factor?: number;
  /** The delay is reset after this long without a failure. Default: 120,000. */
  readonly resetAfterMilliseconds?: number;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock;
  /** Source of jitter, uniform in [0, 1). Default: `Math.random`. */
  readonly random?: () => number;
}

/** Delays that grow with each failure. */
export interface Backoff {
  /**
   * How long to wait after one more failure: uniform between zero and the current ceiling (full
   * jitter), so that many clients spread out.
   */
  next(): number;
  reset(): void;
}

/** Creates an exponential backoff with jitter. */
export const createBackoff = (options: BackoffOptions = {}): Backoff => {
  const {
    initialMilliseconds = 800,
    maximumMilliseconds = 30_000,
    factor = 2,
    resetAfterMilliseconds = 120_000,
  } = options ?? {};
  const { clock = systemClock, random = Math.random } = options ?? {};
  let ceiling = initialMilliseconds;
  let lastFailure = -Infinity;
  return {
    next: () => {
      const now = clock.monotonic();
      if (now - lastFailure >= resetAfterMilliseconds) ceiling = initialMilliseconds;
      const wait = random() * ceiling;
      ceiling = Math.min(ceiling * factor, maximumMilliseconds);
      lastFailure = now + wait;
      return wait;
    },
    reset: () => {
      ceiling = initialMilliseconds;
    },
  };
};
