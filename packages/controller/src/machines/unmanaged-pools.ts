import type { Clock, EventRecorder, Logger, Metrics } from '@gardener-inplace/kube-runtime';
import { type Caches, index } from './caches.js';

/** The API server drops an Event after an hour. */
const eventRepeatMilliseconds = 30 * 60_000;

interface Reporters {
  readonly log: Logger;
  readonly clock: Clock;
  readonly recorder?: EventRecorder | undefined;
  readonly metrics?: Metrics | undefined;
}

/**
 * Returns the function that reports a pool's deployments with another strategy than
 * `InPlaceUpdate`: machine-controller-manager is stopped, so nothing looks after them. That
 * function returns the milliseconds after which to call it again, if any.
 */
export function createUnmanagedReporter(
  caches: Caches,
  { log, clock, recorder, metrics }: Reporters,
): (pool: string) => number | undefined {
  const gauge = metrics?.gauge(
    'gardener_inplace_unmanaged_deployments',
    'MachineDeployments that nothing scales, repairs or updates, because their strategy is not InPlaceUpdate.',
    ['pool'],
  );
  const reported = new Map<string, { readonly uids: string; readonly at: number }>();
  return (pool) => {
    const deployments = caches.deployments
      .byIndex(index.pool, pool)
      .filter(({ isManaged }) => !isManaged);
    if (deployments.length > 0 || reported.has(pool)) gauge?.set(deployments.length, { pool });
    if (deployments.length === 0) {
      reported.delete(pool);
      return undefined;
    }
    const uids = deployments
      .map(({ metadata }) => metadata.uid ?? '')
      .sort()
      .join();
    const last = reported.get(pool);
    const left = last?.uids === uids ? last.at + eventRepeatMilliseconds - clock.monotonic() : 0;
    if (left > 0) return left;
    reported.set(pool, { uids, at: clock.monotonic() });
    for (const { metadata, poolName, value } of deployments) {
      const strategy = value?.spec.strategy?.type ?? 'RollingUpdate';
      const note = `pool ${poolName} has the strategy ${strategy}, so nothing scales, repairs or updates it; remove the pool, or go back to machine-controller-manager`;
      log.warn({ pool, deployment: metadata.name, strategy, why: note }, 'Pool is not managed');
      const regarding = {
        apiVersion: 'machine.sapcloud.io/v1alpha1',
        kind: 'MachineDeployment',
        metadata,
      };
      recorder?.record({
        regarding,
        type: 'Warning',
        reason: 'StrategyNotSupported',
        action: 'Reconciling',
        note,
      });
    }
    return eventRepeatMilliseconds;
  };
}
