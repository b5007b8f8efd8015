// Decides how long a pool waits after the server has refused some of its writes.
import type { Refusal } from './perform.js';

/** The first retry is quick, because the watch soon delivers the change that caused a conflict. */
const shortestRetryMilliseconds = 20;
const longestRetryMilliseconds = 30_000;

export class RefusalBackoff {
  /** The number of consecutive reconciles in which a write was refused. */
  private refusedReconciles = 0;

  /**
   * Returns the milliseconds to wait after a reconcile with these refusals. The delay doubles each
   * time, and is never shorter than the server's Retry-After.
   */
  next(refusals: readonly Pick<Refusal, 'retryAfterSeconds'>[]): number {
    const exponentialDelay = shortestRetryMilliseconds * 2 ** this.refusedReconciles;
    const serverDelays = refusals.map(({ retryAfterSeconds = 0 }) => retryAfterSeconds * 1000);
    this.refusedReconciles += 1;
    return Math.max(Math.min(exponentialDelay, longestRetryMilliseconds), ...serverDelays);
  }

  reset(): void {
    this.refusedReconciles = 0;
  }
}
