// The latest result of one check or hook, and the time at which it is made next.
import type { Call, CallAnswer } from '@gardener-inplace/rollout';

/** Checks are repeated at this interval. The backoff of a failed hook starts with it too. */
const repeatMilliseconds = 10_000;
const maxHookBackoffMilliseconds = 5 * 60_000;

/** A call that a plan has listed. It is due at once, and again some time after each result. */
export class ScheduledCall {
  /** The latest result. It stays while the call is repeated. */
  answer: CallAnswer | undefined;
  /**
   * When to make the call next, by the monotonic clock. Infinity while it is being made, and after
   * a hook has succeeded.
   */
  dueAt = -Infinity;
  private consecutiveFailures = 0;

  /** @param call is replaced by each plan that lists it, because its variables may change. */
  constructor(public call: Call) {}

  /** Keeps the call from being started again before it has a result. */
  markStarted(): void {
    this.dueAt = Infinity;
  }

  /** Stores a result, and schedules the next attempt. */
  finish(answer: CallAnswer, now: number): void {
    this.answer = answer;
    this.dueAt = now + this.delayUntilRepeat(answer);
    this.consecutiveFailures = answer.isOk ? 0 : this.consecutiveFailures + 1;
  }

  /** False for a check that has the same result as before, or that passes from the start. */
  isWorthReporting({ isOk, detail }: CallAnswer): boolean {
    if (this.call.kind === 'hook') return true;
    if (isOk) return this.answer?.isOk === false;
    return this.answer?.detail !== detail;
  }

  /** A check is repeated as long as plans list it. A hook is repeated only until it succeeds. */
  private delayUntilRepeat({ isOk }: CallAnswer): number {
    if (this.call.kind === 'check') return repeatMilliseconds;
    if (isOk) return Infinity;
    return Math.min(maxHookBackoffMilliseconds, repeatMilliseconds * 2 ** this.consecutiveFailures);
  }
}
