import type { ClosableKubeClient } from '@gardener-inplace/kube-runtime';
import { jest } from '@jest/globals';

/** The server's deadlines then pass only with `jest.advanceTimersByTime`. Sockets go on working. */
export const holdDeadlines = (): void => {
  jest.useFakeTimers({
    doNotFake: [
      'nextTick',
      'queueMicrotask',
      'setImmediate',
      'clearImmediate',
      'setInterval',
      'clearInterval',
    ],
  });
};

/**
 * The webhook gives a read a few real seconds, which a busy machine may use up. These lists end
 * only with `stop`.
 */
export const withoutReadLimits = (
  client: ClosableKubeClient,
  stop?: AbortSignal,
): ClosableKubeClient => ({
  ...client,
  list: (resource, options) =>
    client.list(resource, { ...options, signal: stop, timeoutMilliseconds: 600_000 }),
});
