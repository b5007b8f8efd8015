// Recognizes an outage of the API server, and measures how long it has lasted.
import {
  type Clock,
  type Informer,
  isKubeError,
  type KubeError,
  type KubeObject,
  retryFor,
} from '@gardener-inplace/kube-runtime';

/** Measures how long requests have been failing. */
export interface Outage {
  /** Notes a failure, and returns the milliseconds since the outage began. */
  noteFailure(): number;
  /** Notes a success, so that the next failure begins a new outage. */
  end(): void;
}

/** How long an outage is tolerated. It is enough to restart a control plane or renew a login. */
export const outageMilliseconds = 10 * 60_000;

/**
 * Failures that are further apart than this belong to separate outages, as during a slow first
 * list. It is longer than any backoff.
 */
const outageGapMilliseconds = 2 * 60_000;

export function createOutage(clock: Pick<Clock, 'monotonic'>): Outage {
  let firstFailureAt = 0;
  let lastFailureAt = -Infinity;
  return {
    noteFailure() {
      const now = clock.monotonic();
      if (now - lastFailureAt > outageGapMilliseconds) firstFailureAt = now;
      lastFailureAt = now;
      return now - firstFailureAt;
    },
    end() {
      lastFailureAt = -Infinity;
    },
  };
}

/**
 * Returns whether a failed request may succeed later. A starting API server answers 403 until it
 * has loaded its roles, a proxy in front of it may answer 404, and credentials are renewed. Only an
 * invalid request or a closed client fails for good.
 */
export function isRetriable(error: unknown): error is KubeError {
  if (!isKubeError(error)) return false;
  if (error.reason === 'ClientRequest' || error.reason === 'ClientClosed') return false;
  return error.code === 404 || retryFor(error).kind !== 'never';
}

/**
 * Returns whether every informer has finished its first list, or has recently received another page
 * of it. Failures between the pages then do not count as an outage.
 */
export function isListing(informers: readonly Pick<Informer<KubeObject>, 'health'>[]): boolean {
  return informers
    .map((informer) => informer.health())
    .every(
      ({ hasSynced, stalledMilliseconds = Infinity }) =>
        hasSynced || stalledMilliseconds < outageGapMilliseconds,
    );
}
