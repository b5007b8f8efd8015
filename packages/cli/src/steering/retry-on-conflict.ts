// Repeats a conditional write when the object has changed since it was read, as
// `retry.RetryOnConflict` of client-go does.
import { setTimeout as sleep } from 'node:timers/promises';
import { isKubeError } from '@gardener-inplace/kube-runtime';

/** Conflicts are normal, because kubelets write to their nodes every few seconds. */
const maxAttempts = 5;
/** The pause after a conflict lets the other writer finish. It grows with each attempt. */
const pauseMilliseconds = 20;

interface ConditionalWrite<State, Result> {
  /** What the command has already read. The first attempt uses it. */
  readonly initial: State;
  /** Decides on the state and sends the request. */
  readonly write: (state: State) => Promise<Result>;
  /** Reads the state again after a conflict. */
  readonly reread: () => Promise<State>;
}

/**
 * Calls `write` until it ends without a conflict, and resolves to its result.
 *
 * @throws the conflict of the last attempt, and any other error at once.
 */
export async function retryOnConflict<State, Result>({
  initial,
  write,
  reread,
}: ConditionalWrite<State, Result>): Promise<Result> {
  let state = initial;
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await write(state);
    } catch (error) {
      if (!isKubeError(error, 'Conflict') || attempt === maxAttempts) throw error;
      await sleep(attempt * pauseMilliseconds);
      state = await reread();
    }
  }
}
