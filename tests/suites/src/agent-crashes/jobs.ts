import type { Ending } from './crash-points.js';
import type { Outcome } from './verdict.js';

/** What a run is measured against. */
export interface Baseline {
  readonly uninterrupted: Outcome;
  /** Jobs that set up a bare machine. */
  readonly setupJobs: readonly string[];
  /** Another config arrives during the crash, so the rest of the first one is never applied. */
  readonly isConfigReplaced: boolean;
}

/**
 * systemd gets the jobs of the uninterrupted run. Each further job needs a reason: its step was
 * interrupted, the update was ordered again, or the machine booted, after which the agent may
 * restore the old config and write the new one again.
 */
export function jobDifferences(
  { uninterrupted, setupJobs, isConfigReplaced }: Baseline,
  actual: Outcome,
  ending: Ending,
): readonly string[] {
  const orders = Math.max(0, actual.orders - uninterrupted.orders);
  return [...new Set([...uninterrupted.jobs, ...actual.jobs])].flatMap((job) => {
    const count = (jobs: readonly string[]): number => jobs.filter((other) => other === job).length;
    const wanted = count(uninterrupted.jobs);
    const runs = count(actual.jobs);
    const afterBoot = ending.startsWith('boot') ? 2 * Math.min(1, wanted + count(setupJobs)) : 0;
    const most = wanted + count(actual.interruptedJobs) + afterBoot + orders * wanted;
    // A fresh /etc leaves no old unit to stop.
    const least = isConfigReplaced || ending === 'boot-new' ? 0 : wanted;
    return runs >= least && runs <= most
      ? []
      : [`job "${job}" ran ${runs} times instead of ${least} to ${most}`];
  });
}
