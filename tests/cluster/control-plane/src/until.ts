import { setTimeout as sleep } from 'node:timers/promises';

/** How long and how often `until` asks. */
export interface Patience {
  /** Default: 300, which is meant to end a hang, and which a busy machine does not reach. */
  readonly seconds?: number;
  /** Default: 50. */
  readonly pauseMilliseconds?: number;
  /** An error of the condition means "not yet", as when it asks a server that restarts. */
  readonly mayThrow?: boolean;
  /**
   * Called for each pause, which ends early when the result resolves. For states that last less
   * than a pause.
   */
  readonly wakeUp?: () => Promise<unknown>;
  readonly signal?: AbortSignal;
}

/**
 * What `until` throws when the time is over. Its cause is the last error of the condition, if there
 * was one.
 */
export class TimedOut extends Error {
  override readonly name = 'TimedOut';
}

/**
 * Asks again and again until the condition holds. Every tool that waits for a state does it with
 * this function.
 * @throws TimedOut naming `what`
 */
export async function until(
  what: string,
  holds: () => boolean | Promise<boolean>,
  options: Patience = {},
): Promise<void> {
  const { seconds = 300, pauseMilliseconds = 50, mayThrow = false, wakeUp, signal } = options;
  const end = performance.now() + seconds * 1_000;
  for (;;) {
    let failure: ErrorOptions = {};
    try {
      if (await holds()) return;
    } catch (cause) {
      if (!mayThrow) throw cause;
      failure = { cause };
    }
    if (performance.now() > end) {
      throw new TimedOut(`waited ${seconds} s in vain: ${what}`, failure);
    }
    const pause = sleep(pauseMilliseconds, undefined, { signal });
    await (wakeUp ? Promise.race([pause, wakeUp()]) : pause);
  }
}

/**
 * For `until(…).then(() => true, falseIfLate)`, where the caller has more to say about a wait in
 * vain.
 */
export function falseIfLate(error: unknown): false {
  if (error instanceof TimedOut) return false;
  throw error;
}
