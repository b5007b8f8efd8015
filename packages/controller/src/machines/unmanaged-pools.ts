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

export class UnmanagedReporter {
  private readonly gauge: ReturnType<Metrics['gauge']> | undefined;
  /** By the key of the pool. */
  private readonly lastReports = new Map<string, LastReport>();

  constructor(
    private readonly caches: Caches,
    private readonly reporters: Reporters,
  ) {
    this.gauge = reporters.metrics?.gauge(
      'gardener_inplace_unmanaged_deployments',
      'MachineDeployments that nothing scales, repairs or updates, because their strategy is not InPlaceUpdate.',
      ['pool'],
    );
  }

  /**
   * Reports the unmanaged deployments of a pool. Returns the milliseconds after which to call it
   * again, or undefined if there is nothing to report.
   *
   * @param poolKey the pool's key in the work queue, `NAMESPACE/POOL`.
   */
  report(poolKey: string): number | undefined {
    const { clock } = this.reporters;
    const deployments = this.caches.deployments
      .byIndex(index.pool, poolKey)
      .filter(({ isManaged }) => !isManaged);
    const lastReport = this.lastReports.get(poolKey);

    if (deployments.length === 0) {
      // A pool that never had such a deployment gets no series.
      if (lastReport !== undefined) this.gauge?.set(0, { pool: poolKey });
      this.lastReports.delete(poolKey);
      return undefined;
    }
    this.gauge?.set(deployments.length, { pool: poolKey });

    const uids = deployments
      .map(({ metadata }) => metadata.uid ?? '')
      .sort()
      .join();
    if (lastReport?.uids === uids) {
      const untilRepeat = lastReport.at + eventRepeatMilliseconds - clock.monotonic();
      if (untilRepeat > 0) return untilRepeat;
    }

    this.lastReports.set(poolKey, { uids, at: clock.monotonic() });
    for (const deployment of deployments) reportDeployment(poolKey, deployment, this.reporters);
    return eventRepeatMilliseconds;
  }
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
