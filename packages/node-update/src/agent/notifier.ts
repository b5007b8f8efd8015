import type { Clock } from '../ports.js';

/** Lets many callers wake one loop. If the loop is busy, its next wait returns at once. */
export interface Notifier {
  readonly notify: () => void;
  /** Resolves on a notification or after the timeout. Rejects with the signal's reason. */
  readonly wait: (clock: Clock, milliseconds: number, signal: AbortSignal) => Promise<void>;
}

export function createNotifier(): Notifier {
  let isPending = false;
  let wake: (() => void) | undefined;
  const notify = (): void => {
    isPending = true;
    wake?.();
  };
  const wait: Notifier['wait'] = async (clock, milliseconds, signal) => {
    const timer = new AbortController();
    const notified = new Promise<void>((resolve) => {
      wake = resolve;
      if (isPending) resolve();
    });
    const elapsed = clock
      .sleep(milliseconds, AbortSignal.any([signal, timer.signal]))
      .catch(() => undefined);
    await Promise.race([notified, elapsed]);
    wake = undefined;
    timer.abort();
    isPending = false;
    signal.throwIfAborted();
  };
  return { notify, wait };
}
