import { setMaxListeners } from 'node:events';

/**
 * Calls back once when the signal aborts, at once if it already has. Call the returned function
 * when the work is over, to remove the listener. A whole program may share one signal, so Node's
 * warning about more than ten listeners is turned off for it.
 */
export const onAbort = (signal: AbortSignal | undefined, callback: () => void): (() => void) => {
  if (signal === undefined) return () => undefined;
  if (signal.aborted) {
    callback();
    return () => undefined;
  }
  setMaxListeners(Infinity, signal);
  signal.addEventListener('abort', callback, { once: true });
  return () => signal.removeEventListener('abort', callback);
};

/** Settles as the work does, or rejects as soon as the signal aborts. The work itself goes on. */
export const untilAborted = <T>(work: Promise<T>, signal: AbortSignal): Promise<T> =>
  new Promise((resolve, reject) => {
    const stopListening = onAbort(signal, () => reject(new Error('aborted')));
    work.then(resolve, reject).finally(stopListening);
  });
