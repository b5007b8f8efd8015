// An error of a callback outside the loop would end the process, and its running updates with it.
// It ends the rollout instead.

type Callback<A extends unknown[]> = ((...args: A) => unknown) | undefined;

interface CallbackGuard {
  /** Aborts with the first error. */
  readonly signal: AbortSignal;
  fail(error: unknown): void;
  /** Notes that the rollout is over. */
  end(): void;
  /** Nothing waits for an async callback, but its rejection counts as an error. */
  withRejections<A extends unknown[]>(callback: Callback<A>): Callback<A>;
}

export function createCallbackGuard(): CallbackGuard {
  const broken = new AbortController();
  let isOver = false;

  function fail(error: unknown): void {
    // There is no rollout left to end, and the error must not be lost.
    if (isOver) throw error;
    broken.abort(error);
  }

  return {
    signal: broken.signal,
    fail,
    end: () => {
      isOver = true;
    },
    withRejections: (callback) =>
      callback
        ? (...args) => {
            void Promise.resolve(callback(...args)).catch(fail);
          }
        : undefined,
  };
}

/** A promise is truthy, so the first plan would pass for the last. */
export function refusingPromises<P>(isFinal: (plan: P) => unknown): (plan: P) => boolean {
  return (plan) => {
    const answer = isFinal(plan);
    if (answer instanceof Promise) {
      throw new TypeError('runNodeRollout: "isFinal" must not be async.');
    }
    return Boolean(answer);
  };
}
