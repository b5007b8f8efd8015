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
 * Returns the function that reports the unmanaged deployments of a pool. That function takes the
 * pool's key in the work queue, `NAMESPACE/POOL`. It returns the milliseconds after which to call
 * it again, or undefined if there is nothing to report.
 */
export function createUnmanagedReporter(
  caches: Caches,
  reporters: Reporters,
): (poolKey: string) => number | undefined {
  const { clock, metrics } = reporters;
  const gauge = metrics?.gauge(
    'gardener_inplace_unmanaged_deployments',
    'MachineDeployments that nothing scales, repairs or updates, because their strategy is not InPlaceUpdate.',
    ['pool'],
  );
  const lastReports = new Map<string, LastReport>();

  return function reportUnmanaged(poolKey) {
    const deployments = caches.deployments
      .byIndex(index.pool, poolKey)
      .filter(({ isManaged }) => !isManaged);
    const lastReport = lastReports.get(poolKey);

    if (deployments.length === 0) {
      // A pool that never had such a deployment gets no series.
      if (lastReport !== undefined) gauge?.set(0, { pool: poolKey });
      lastReports.delete(poolKey);
      return undefined;
    }
    gauge?.set(deployments.length, { pool: poolKey });

    const uids = deployments
      .map(({ metadata }) => metadata.uid ?? '')
      .sort()
      .join();
    if (lastReport?.uids === uids) {
      const untilRepeat = lastReport.at + eventRepeatMilliseconds - clock.monotonic();
      if (untilRepeat > 0) return untilRepeat;
    }

    lastReports.set(poolKey, { uids, at: clock.monotonic() });
    for (const deployment of deployments) reportDeployment(poolKey, deployment, reporters);
    return eventRepeatMilliseconds;
  };
}

/** Logs a warning about one deployment, and records an Event on it. */
function reportDeployment(
  poolKey: string,
  { metadata, poolName, value: deployment }: CachedDeployment,
  { log, recorder }: Reporters,
): void {
  const strategy = deployment?.spec.strategy?.type ?? 'RollingUpdate';
  const message = `pool ${poolName} has the strategy ${strategy}, so nothing scales, repairs or updates it; remove the pool, or go back to machine-controller-manager`;

  log.warn(
    { pool: poolKey, deployment: metadata.name, strategy, why: message },
    'Pool is not managed',
  );
  recorder?.record({
    regarding: { apiVersion: 'machine.sapcloud.io/v1alpha1', kind: 'MachineDeployment', metadata },
    type: 'Warning',
    reason: 'StrategyNotSupported',
    action: 'Reconciling',
    note: message,
  });
}
