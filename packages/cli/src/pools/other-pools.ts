// Reports the pools of a Shoot that are not updated in place. Only machine-controller-manager
// handles such pools, so they are left unmanaged if another controller has replaced it.
import { listed } from '@gardener-inplace/api/internal';
import type { Leader } from '@gardener-inplace/node-state';
import { poolNameOf } from '@gardener-inplace/rollout/internal';
import type { LoadedPools } from './cluster-objects.js';

/** A pool with a strategy other than `InPlaceUpdate`. */
export interface OtherPool {
  readonly namespace: string;
  readonly pool: string;
  readonly strategy: string;
  /** The controller that runs in the namespace. Undefined if unknown. */
  readonly leader: Leader | undefined;
}

const maxListedPools = 10;

/** Lists those pools, except in namespaces where machine-controller-manager is known to run. */
export function findOtherPools({ objects }: LoadedPools): readonly OtherPool[] {
  // A pool has one MachineDeployment for each zone, but is listed once.
  const poolsByKey = new Map<string, OtherPool>();
  for (const deployment of objects.deployments) {
    const { namespace = '', deletionTimestamp } = deployment.metadata ?? {};
    const strategy = deployment.spec?.strategy?.type ?? 'RollingUpdate';
    if (strategy === 'InPlaceUpdate' || deletionTimestamp) continue;

    const leader = objects.leaders?.get(namespace);
    if (leader === 'machine-controller-manager') continue;

    const pool = poolNameOf(deployment);
    poolsByKey.set(`${namespace}/${pool}`, { namespace, pool, strategy, leader });
  }
  return [...poolsByKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, pool]) => pool);
}

/** Returns a warning about the pools that are unmanaged, and a note about those that may be. */
export function otherPoolLines(pools: readonly OtherPool[]): readonly string[] {
  const unmanaged = pools.filter(({ leader }) => leader !== undefined);
  const maybeUnmanaged = pools.filter(({ leader }) => leader === undefined);

  const lines: string[] = [];
  if (unmanaged.length > 0) {
    lines.push(
      `warning: nothing scales, repairs or updates ${formatPools(unmanaged)}; remove such pools, or go back to machine-controller-manager`,
    );
  }
  if (maybeUnmanaged.length > 0) {
    lines.push(
      `note: only machine-controller-manager scales, repairs or updates ${formatPools(maybeUnmanaged)}; check that it is running`,
    );
  }
  return lines;
}

function formatPools(pools: readonly OtherPool[]): string {
  const titles = pools.map(({ pool, strategy }) => `${pool} (${strategy})`);
  return listed(titles, maxListedPools);
}
