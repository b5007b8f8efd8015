// Detects watches that cannot be reopened. Their caches go stale, so no plan may be made from them.
import type { Informer, InformerHealth, KubeObject } from '@gardener-inplace/kube-runtime';

/**
 * A watch that has not failed for this long counts as open. Its first bookmark would prove that
 * only after a minute.
 */
const openAfterMilliseconds = 2000;

export class WatchCheck {
  /** The informer's totals when they were last seen to change. */
  private lastTotals = { failures: 0, watches: 0 };
  /** When the first watch after the last failure was seen to start. Infinity until then. */
  private reopenedAt = Infinity;

  constructor(private readonly informer: Pick<Informer<KubeObject>, 'health'>) {}

  /**
   * Notes the informer's latest attempts, and returns the last failure if the watch cannot be
   * reopened. Call it after each failure too, so that it can tell when the next attempt has begun.
   */
  poll(): unknown {
    const { consecutiveFailures, lastFailure, totals } = this.informer.health();
    this.noteAttempts(totals);

    // A single failure is routine.
    if (consecutiveFailures <= 1) return undefined;
    const isOpenAgain = performance.now() - this.reopenedAt >= openAfterMilliseconds;
    return isOpenAgain ? undefined : lastFailure;
  }

  private noteAttempts({ failures, watches }: InformerHealth['totals']): void {
    if (failures !== this.lastTotals.failures) {
      this.lastTotals = { failures, watches };
      this.reopenedAt = Infinity;
    } else if (watches > this.lastTotals.watches) {
      this.lastTotals = { failures, watches };
      this.reopenedAt = Math.min(this.reopenedAt, performance.now());
    }
  }
}
