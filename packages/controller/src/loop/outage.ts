import {
  type Clock,
  type Informer,
  isKubeError,
  type KubeError,
  type KubeObject,
  retryFor,
} from '@gardener-inplace/kube-runtime';

/** Enough for a restart of the control plane, or for renewing a kubeconfig. */
export const outageMilliseconds = 10 * 60_000;

/**
 * Longer than any backoff. Failures that are further apart are separate outages, as during a slow
 * first list.
 */
const separateMilliseconds = 2 * 60_000;

/**
 * Whether a request may succeed later. A starting API server answers 403 until it has loaded the
 * roles, a proxy in front of it may answer 404, and credentials are renewed. Only an invalid
 * request or a closed client fails for good.
 */
export const mayPass = (error: unknown): error is KubeError =>
  isKubeError(error) &&
  !['ClientRequest', 'ClientClosed'].includes(error.reason) &&
  (error.code === 404 || retryFor(error).kind !== 'never');

/** Measures how long requests have been failing. */
export interface Outage {
  /** Notes a failure. Returns the milliseconds since the outage began. */
  failed(): number;
  end(): void;
}

export function createOutage(clock: Pick<Clock, 'monotonic'>): Outage {
  let first = 0;
  let last = -Infinity;
  return {
    failed() {
      const now = clock.monotonic();
      if (now - last > separateMilliseconds) first = now;
      last = now;
      return now - first;
    },
    end: () => {
      last = -Infinity;
    },
  };
}

/**
 * Whether every first list has ended or has lately got a page further. Failures in between are then
 * no outage.
 */
export const isListing = (informers: readonly Pick<Informer<KubeObject>, 'health'>[]): boolean =>
  informers
    .map((informer) => informer.health())
    .every(
      ({ hasSynced, stalledMilliseconds = Infinity }) =>
        hasSynced || stalledMilliseconds < separateMilliseconds,
    );
