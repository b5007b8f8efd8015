// Guards the callbacks that a caller passes to `runNodeRollout`. An error of a callback that no
// code catches would end the process, and its running updates with it. The guard aborts a signal
// instead, which ends the rollout and lets those updates finish.
//
// Every callback that returns no result needs `catchRejections`. That is enough within the
// reconcile loop (`runNodePool`), which handles what a callback throws. A callback that is called
// from elsewhere, such as from a running update, needs `catchThrows` around that as well.

type Callback<A extends unknown[]> = (...args: A) => unknown;

export class CallbackGuard {
  private readonly failed = new AbortController();
  private isOver = false;
  /** Aborts with the first error of a callback. */
  readonly signal: AbortSignal = this.failed.signal;

  /**
   * Wraps a callback that may be async. Its promise is not awaited, but a rejection aborts the
   * signal. A synchronous error still reaches the code that calls the wrapper.
   */
  catchRejections<A extends unknown[]>(callback: Callback<A> | undefined): Callback<A> | undefined {
    if (!callback) return undefined;
    return (...args) => {
      void Promise.resolve(callback(...args)).catch((error: unknown) => this.fail(error));
    };
  }

  /**
   * Wraps a callback so that a synchronous error aborts the signal too. It ignores a returned
   * promise, so pass it a callback that `catchRejections` has wrapped already.
   */
  catchThrows<A extends unknown[]>(callback: Callback<A>): Callback<A> {
    return (...args) => {
      try {
        callback(...args);
      } catch (error) {
        this.fail(error);
      }
    };
  }

  /**
   * Turns the guard off when the rollout is over. After that, `catchThrows` rethrows an error, and
   * `catchRejections` leaves it as an unhandled rejection.
   */
  end(): void {
    this.isOver = true;
  }

  private fail(error: unknown): void {
    // There is no rollout left to end, and the error must not be lost.
    if (this.isOver) throw error;
    this.failed.abort(error);
  }
}

/**
 * Wraps `isFinal` so that it throws if it is async. A promise is truthy, so the first plan would
 * otherwise count as final.
 */
export function requireSynchronousIsFinal<PoolPlan>(
  isFinal: (plan: PoolPlan) => unknown,
): (plan: PoolPlan) => boolean {
  return (plan) => {
    const answer = isFinal(plan);
    if (answer instanceof Promise) {
      throw new TypeError('runNodeRollout: "isFinal" must not be async.');
    }
    return Boolean(answer);
  };
}
