// Warns of MachineDeployments whose strategy is not `InPlaceUpdate`. This controller ignores them,
// and machine-controller-manager is stopped, so nothing looks after them.
import type { Clock, EventRecorder, Logger, Metrics } from '@gardener-inplace/kube-runtime';
import { type CachedDeployment, type Caches, index } from './caches.js';

/** The Event is repeated, because the API server drops it after an hour. */
const eventRepeatMilliseconds = 30 * 60_000;

interface Reporters {
  readonly log: Logger;
  readonly clock: Clock;
  readonly recorder?: EventRecorder | undefined;
  readonly metrics?: Metrics | undefined;
}

interface LastReport {
  /** The UIDs of the reported deployments, sorted and joined. */
  readonly uids: string;
  /** The time of the report, by the monotonic clock. */
  readonly at: number;
}

/**
 * Returns the function that reports the unmanaged deployments of a pool. That function returns the
 * milliseconds after which to call it again, or undefined if there is nothing to report.
 */
export function createUnmanagedReporter(
  caches: Caches,
  reporters: Reporters,
): (pool: string) => number | undefined {
  const { clock, metrics } = reporters;
  const gauge = metrics?.gauge(
    'gardener_inplace_unmanaged_deployments',
    'MachineDeployments that nothing scales, repairs or updates, because their strategy is not InPlaceUpdate.',
    ['pool'],
  );
  const lastReports = new Map<string, LastReport>();

  return function reportUnmanaged(pool) {
    const deployments = caches.deployments
      .byIndex(index.pool, pool)
      .filter(({ isManaged }) => !isManaged);
    const lastReport = lastReports.get(pool);

    if (deployments.length === 0) {
      // A pool that never had such a deployment gets no series.
      if (lastReport !== undefined) gauge?.set(0, { pool });
      lastReports.delete(pool);
      return undefined;
    }
    gauge?.set(deployments.length, { pool });

    const uids = deployments
      .map(({ metadata }) => metadata.uid ?? '')
      .sort()
      .join();
    if (lastReport?.uids === uids) {
      const wait = lastReport.at + eventRepeatMilliseconds - clock.monotonic();
      if (wait > 0) return wait;
    }

    lastReports.set(pool, { uids, at: clock.monotonic() });
    for (const deployment of deployments) reportDeployment(pool, deployment, reporters);
    return eventRepeatMilliseconds;
  };
}

function reportDeployment(
  pool: string,
  { metadata, poolName, value }: CachedDeployment,
  { log, recorder }: Reporters,
): void {
  const strategy = value?.spec.strategy?.type ?? 'RollingUpdate';
  const note = `pool ${poolName} has the strategy ${strategy}, so nothing scales, repairs or updates it; remove the pool, or go back to machine-controller-manager`;

  log.warn({ pool, deployment: metadata.name, strategy, why: note }, 'Pool is not managed');
  recorder?.record({
    regarding: { apiVersion: 'machine.sapcloud.io/v1alpha1', kind: 'MachineDeployment', metadata },
    type: 'Warning',
    reason: 'StrategyNotSupported',
    action: 'Reconciling',
    note,
  });
}
