// Detects watches that cannot be reopened. Their caches go stale, so no plan may be made from them.
import type { Informer, KubeObject } from '@gardener-inplace/kube-runtime';

/**
 * Returns the last failure of a watch that cannot be reopened, or undefined if there is none. Call
 * it after each failure too, so that it can tell when the next attempt has begun.
 */
type WatchCheck = () => unknown;

type WatchedInformer = Pick<Informer<KubeObject>, 'health'>;

/**
 * A watch that has not failed for this long counts as open. Its first bookmark would prove that
 * only after a minute.
 */
const openAfterMilliseconds = 2000;

/** Creates one check for several informers. It reports the first whose watch is broken. */
export function createWatchCheck(informers: readonly WatchedInformer[]): WatchCheck {
  const checks = informers.map(createInformerCheck);
  return () => {
    // Every check has to run, because each keeps track of its informer's attempts.
    const failures = checks.map((check) => check());
    return failures.find((failure) => failure !== undefined);
  };
}

function createInformerCheck(informer: WatchedInformer): WatchCheck {
  let previous = { failures: 0, watches: 0 };
  /** When the first watch after the last failure was seen to start. Infinity until then. */
  let reopenedAt = Infinity;

  return () => {
    const { consecutiveFailures, lastFailure, totals } = informer.health();
    const { failures, watches } = totals;
    if (failures !== previous.failures) {
      previous = { failures, watches };
      reopenedAt = Infinity;
    } else if (watches > previous.watches) {
      previous = { failures, watches };
      reopenedAt = Math.min(reopenedAt, performance.now());
    }

    // A single failure is routine.
    if (consecutiveFailures <= 1) return undefined;
    const isOpenAgain = performance.now() - reopenedAt >= openAfterMilliseconds;
    return isOpenAgain ? undefined : lastFailure;
  };
}
