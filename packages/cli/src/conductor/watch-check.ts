import type { Informer, KubeObject } from '@gardener-inplace/kube-runtime';

/** A watch that has not failed for this long is open. The first bookmark would show that only after a minute. */
const settledMilliseconds = 2000;

/**
 * Returns a function that throws the informer's last failure while its watch cannot be reopened: the cache would hide a canary whose pods
 * crash. One broken watch is routine.
 */
export function createWatchCheck(informer: Pick<Informer<KubeObject>, 'health'>, now = () => performance.now()): () => void {
  let last = { failures: -1, watches: 0, since: Infinity };
  return () => {
    const { consecutiveFailures, lastFailure, totals } = informer.health();
    const { failures, watches } = totals;
    if (failures !== last.failures) last = { failures, watches, since: Infinity };
    else if (watches > last.watches) last = { failures, watches, since: Math.min(last.since, now()) };
    if (consecutiveFailures > 1 && now() - last.since < settledMilliseconds) throw lastFailure;
  };
}
