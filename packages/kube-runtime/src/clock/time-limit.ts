import type { Clock, Timer } from './clock.js';
import { onAbort } from './on-abort.js';

type Cause = 'timeout' | 'caller';

/** The time limit of one call. Its signal aborts when time runs out or the caller aborts. */
export interface TimeLimit {
  readonly signal: AbortSignal;
  /** Why the signal aborted. Undefined until it has. */
  readonly cause: () => Cause | undefined;
  /** Milliseconds until time runs out. */
  left(): number;
  /** Replaces the deadline with one that is this far from now. */
  restart(milliseconds: number): void;
  /**
   * Stops the timer, as while a user logs in. The returned function sets a new deadline, as far
   * away as the one that `startTimeLimit` set: time that was used before does not count.
   */
  hold(): () => void;
  /** Must be called once the work is over: cancels the timer and removes the listener. */
  release(): void;
}

/**
 * Starts a limit. It listens to the caller's signal instead of using `AbortSignal.any`, which leaks
 * on Node.js 20: a program's long-lived signal would keep the signal of every call in memory.
 */
export const startTimeLimit = (
  clock: Clock,
  milliseconds: number,
  caller?: AbortSignal,
): TimeLimit => {
  const countdown = new Countdown(clock, milliseconds, caller);
  return {
    signal: countdown.controller.signal,
    cause: () => countdown.cause,
    left: () => countdown.left(),
    restart: (next) => countdown.restart(next),
    hold: () => countdown.hold(),
    release: () => countdown.release(),
  };
};

class Countdown {
  readonly controller = new AbortController();
  cause: Cause | undefined;
  /** In monotonic time. */
  private endsAt = 0;
  private timer: Timer | undefined;
  private readonly stopListening: () => void;
  private isReleased = false;

  constructor(
    private readonly clock: Clock,
    private readonly originalMilliseconds: number,
    caller: AbortSignal | undefined,
  ) {
    this.restart(originalMilliseconds);
    this.stopListening = onAbort(caller, () => this.abort('caller'));
  }

  left(): number {
    return this.endsAt - this.clock.monotonic();
  }

  restart(milliseconds: number): void {
    this.timer?.cancel();
    this.endsAt = this.clock.monotonic() + milliseconds;
    this.timer = this.clock.startTimer(milliseconds, () => this.abort('timeout'));
  }

  hold(): () => void {
    this.timer?.cancel();
    return () => {
      if (!this.isReleased) this.restart(this.originalMilliseconds);
    };
  }

  release(): void {
    this.isReleased = true;
    this.timer?.cancel();
    this.stopListening();
  }

  private abort(cause: Cause): void {
    this.cause ??= cause;
    this.controller.abort();
  }
}
