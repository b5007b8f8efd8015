import type { Clock } from './clock.js';
import { onAbort } from './on-abort.js';

/**
 * Resolves after the delay, or early if the signal aborts. It never rejects, so check the signal
 * afterwards.
 */
export const sleep = (clock: Clock, milliseconds: number, signal?: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const timer = clock.startTimer(milliseconds, () => {
      stopListening();
      resolve();
    });
    const stopListening = onAbort(signal, () => {
      timer.cancel();
      resolve();
    });
  });
