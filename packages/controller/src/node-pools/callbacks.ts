// Guards the callbacks that a caller passes to `runNodeRollout`. An error of a callback outside the
// loop would end the process, and its running updates with it. The guard ends the rollout instead.

type Callback<A extends unknown[]> = (...args: A) => unknown;

interface CallbackGuard {
  /** Aborts with the first error of a callback. */
  readonly signal: AbortSignal;
  /** Wraps a callback that may be async. It is not awaited, but its rejection aborts the signal. */
  withRejections<A extends unknown[]>(callback: Callback<A> | undefined): Callback<A> | undefined;
  /** Wraps a callback for use outside the loop. An error that it throws aborts the signal. */
  withoutThrowing<A extends unknown[]>(callback: Callback<A>): Callback<A>;
  /** Notes that the rollout is over. Later errors are thrown. */
  end(): void;
}

export function createCallbackGuard(): CallbackGuard {
  const failed = new AbortController();
  let isOver = false;

  function fail(error: unknown): void {
    // There is no rollout left to end, and the error must not be lost.
    if (isOver) throw error;
    failed.abort(error);
  }

  return {
    signal: failed.signal,
    withRejections(callback) {
      if (!callback) return undefined;
      return (...args) => {
        void Promise.resolve(callback(...args)).catch(fail);
      };
    },
    withoutThrowing(callback) {
      return (...args) => {
        try {
          callback(...args);
        } catch (error) {
          fail(error);
        }
      };
    },
    end() {
      isOver = true;
    },
  };
}

/**
 * Wraps `isFinal` so that it throws if it is async. A promise is truthy, so the first plan would
 * otherwise count as final.
 */
export function refusingPromises<PoolPlan>(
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
