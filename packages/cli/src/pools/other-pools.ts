import { listed } from '@gardener-inplace/api/helpers';
import type { Leader } from '@gardener-inplace/node-state';
import { poolNameOf } from '@gardener-inplace/rollout/machines';
import type { LoadedPools } from './find-pool.js';

/**
 * A pool with another strategy than `InPlaceUpdate`, which only machine-controller-manager looks
 * after.
 */
export interface OtherPool {
  readonly namespace: string;
  readonly pool: string;
  readonly strategy: string;
  /** Undefined if unknown. */
  readonly leader: Leader | undefined;
}

/** Leaves out the namespaces in which machine-controller-manager is known to run. */
export function otherPools({
  objects: { deployments, leaders },
}: LoadedPools): readonly OtherPool[] {
  const poolsByKey = new Map<string, OtherPool>();
  for (const deployment of deployments) {
    const { namespace = '', deletionTimestamp } = deployment.metadata ?? {};
    const pool = poolNameOf(deployment);
    const strategy = deployment.spec?.strategy?.type ?? 'RollingUpdate';
    const leader = leaders?.get(namespace);
    if (
      strategy !== 'InPlaceUpdate' &&
      !deletionTimestamp &&
      leader !== 'machine-controller-manager'
    ) {
      poolsByKey.set(`${namespace}/${pool}`, { namespace, pool, strategy, leader });
    }
  }
  return [...poolsByKey.keys()].sort().map((key) => poolsByKey.get(key)!);
}

export function otherPoolLines(pools: readonly OtherPool[]): readonly string[] {
  const names = (isKnown: boolean): readonly string[] =>
    pools
      .filter(({ leader }) => (leader !== undefined) === isKnown)
      .map(({ pool, strategy }) => `${pool} (${strategy})`);
  const unmanaged = names(true);
  const unknown = names(false);
  return [
    unmanaged.length > 0 &&
      `warning: nothing scales, repairs or updates ${listed(unmanaged, 10)}; remove such pools, or go back to machine-controller-manager`,
    unknown.length > 0 &&
      `note: only machine-controller-manager scales, repairs or updates ${listed(unknown, 10)}; check that it is running`,
  ].filter((line) => line !== false);
}
