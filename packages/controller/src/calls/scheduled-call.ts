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

  constructor(public call: Call) {}

  /** Takes the call from a later plan that lists it too, because its variables may have changed. */
  updateCall(call: Call): void {
    this.call = call;
  }

  /** Keeps the call from being started again before it has a result. */
  markStarted(): void {
    this.dueAt = Infinity;
  }

  /** Stores a result, schedules the next attempt, and says whether to report the result. */
  finish(answer: CallAnswer, now: number): { readonly isWorthReporting: boolean } {
    const isWorthReporting = shouldReport(this.call, answer, this.answer);
    this.answer = answer;
    this.dueAt = now + this.delayUntilRepeat(answer);
    this.consecutiveFailures = answer.isOk ? 0 : this.consecutiveFailures + 1;
    return { isWorthReporting };
  }

  /** A check is repeated as long as plans list it. A hook is repeated only until it succeeds. */
  private delayUntilRepeat({ isOk }: CallAnswer): number {
    if (this.call.kind === 'check') return repeatMilliseconds;
    if (isOk) return Infinity;
    return Math.min(maxHookBackoffMilliseconds, repeatMilliseconds * 2 ** this.consecutiveFailures);
  }
}

/** False for a check that has the same result as before, or that passes from the start. */
function shouldReport(
  { kind }: Call,
  answer: CallAnswer,
  previous: CallAnswer | undefined,
): boolean {
  if (kind === 'hook') return true;
  if (answer.isOk) return previous?.isOk === false;
  return previous?.detail !== answer.detail;
}
