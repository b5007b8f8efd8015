import type { Informer, KubeObject } from '@gardener-inplace/kube-runtime';

/** A watch that has not failed for this long is open. The first bookmark would show that only after a minute. */
const settledMilliseconds = 2000;

/**
 * Returns a function that gives the informer's last failure while its watch cannot be reopened. One broken watch is routine. Call the
 * function after each failure too, so that it can tell when the next attempt has begun.
 */
export function createWatchCheck(informer: Pick<Informer<KubeObject>, 'health'>): () => unknown {
  let last = { failures: 0, watches: 0, since: Infinity };
  return () => {
    const { consecutiveFailures, lastFailure, totals } = informer.health();
    const { failures, watches } = totals;
    if (failures !== last.failures) last = { failures, watches, since: Infinity };
    else if (watches > last.watches) last = { failures, watches, since: Math.min(last.since, performance.now()) };
    return consecutiveFailures > 1 && performance.now() - last.since < settledMilliseconds ? lastFailure : undefined;
  };
}
