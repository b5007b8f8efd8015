import type { Clock } from '../clock/clock.js';

/** How long a key waits after a failure: a backoff for each key, and a rate limit for all keys. */
export interface FailureDelayOptions {
  /** Delay after a key's first failure. It doubles with each further failure. Default: 5. */
  readonly baseMilliseconds?: number | undefined;
  /** Limit of that doubling. Default: 1,000,000. */
  readonly maximumMilliseconds?: number | undefined;
  /** Maximum retries per second, across all keys. Default: 10. */
  readonly perSecond?: number | undefined;
  /** Retries allowed in a burst. Default: 100. */
  readonly burst?: number | undefined;
}

/** An exponential backoff for each key, and a token bucket for the retries of all keys together. */
export class RateLimiter {
  private readonly baseMilliseconds: number;
  private readonly maximumMilliseconds: number;
  private readonly bucket: TokenBucket;
  private readonly failuresInARow = new Map<string, number>();

  constructor(clock: Clock, options: FailureDelayOptions) {
    const { baseMilliseconds = 5, maximumMilliseconds = 1_000_000 } = options;
    const { perSecond = 10, burst = 100 } = options;
    this.baseMilliseconds = baseMilliseconds;
    this.maximumMilliseconds = maximumMilliseconds;
    this.bucket = new TokenBucket(clock, perSecond, burst);
  }

  /** Returns the milliseconds until the key may be retried. */
  recordFailure(key: string): number {
    const earlier = this.failures(key);
    this.failuresInARow.set(key, earlier + 1);
    const backoff = Math.min(this.baseMilliseconds * 2 ** earlier, this.maximumMilliseconds);
    return Math.max(backoff, this.bucket.reserve());
  }

  failures(key: string): number {
    return this.failuresInARow.get(key) ?? 0;
  }

  forget(key: string): void {
    this.failuresInARow.delete(key);
  }
}

class TokenBucket {
  /** Negative while future tokens are reserved. */
  private tokens: number;
  private refilledAt: number;

  constructor(
    private readonly clock: Clock,
    private readonly perSecond: number,
    private readonly burst: number,
  ) {
    this.tokens = burst;
    this.refilledAt = clock.monotonic();
  }

  /** Takes a token, and returns the milliseconds until it may be used. */
  reserve(): number {
    const now = this.clock.monotonic();
    const refill = ((now - this.refilledAt) / 1000) * this.perSecond;
    this.tokens = Math.min(this.burst, this.tokens + refill) - 1;
    this.refilledAt = now;
    return this.tokens >= 0 ? 0 : (-this.tokens / this.perSecond) * 1000;
  }
}
