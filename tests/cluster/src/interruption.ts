import { constants } from 'node:os';

const signals = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const;

/**
 * Resolves with the exit code that a shell expects, 128+n, once a signal arrives or the reader of
 * the output leaves.
 */
export const interruption = (): Promise<number> =>
  new Promise((resolve) => {
    for (const signal of signals) {
      process.on(signal, () => resolve(128 + constants.signals[signal]));
    }
    process.stdout.on('error', () => resolve(128 + constants.signals.SIGPIPE));
  });
