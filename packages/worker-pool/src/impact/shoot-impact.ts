import { type Shoot, type ShootWorker, toPlain } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import type { FieldError, ShootRequest } from '@gardener-inplace/validation';
import { readProfile } from '../profile.js';
import { isAbsent } from '../values.js';
import { hasWorker } from '../gardenlet/pending-pools.js';
import { credentialsOfPools } from '../hash/credentials-of-pools.js';
import { sharedChanges } from './changed-fields.js';
import type { PlacedPool } from './hash-triggers.js';
import { createOperationEffects } from './operation-triggers.js';
import {
  addedPool,
  changedPool,
  removedPool,
  type PoolEffect,
  type ProviderData,
} from './pool-effect.js';
import { findTiming, type ImpactTiming } from './timing.js';

/** What a Shoot change does to one pool, and the errors that block it. */
export interface PoolImpact extends PoolEffect {
  readonly pool: string;
  /** Path of the pool in the new Shoot; of a removed pool, in the old one. */
  readonly path: string;
  /** The errors that concern this pool. */
  readonly blockedBy: readonly FieldError[];
}

/** What a Shoot change does to each pool, and whether it is allowed. */
export interface ShootImpact extends ImpactTiming {
  /** In the order of the new Shoot, then removed pools. */
  readonly pools: readonly PoolImpact[];
  /** Whether an API server would accept the change. */
  readonly allowed: boolean;
  /** All errors, including those that are not about a pool. */
  readonly errors: readonly FieldError[];
}

/** What becomes of each pool, given the verdict. Without `old`, every pool is added. @internal */
export function assessImpact(
  old: Shoot | undefined,
  shoot: Shoot,
  errors: readonly FieldError[],
  request: ShootRequest,
  providerData?: ProviderData,
): ShootImpact {
  const before = old === undefined ? [] : placed(old);
  const beforeByName = new Map(before.toReversed().map((each) => [each.pool.name, each]));
  const errorsByPool = byPool(errors);
  const sent = toPlain(request.shoot);
  const timing = findTiming(old, shoot, sent);
  const operationEffectsFor = createOperationEffects(old ?? shoot, shoot, sent, timing);
  const profile = readProfile(shoot, request.cloudProfile);
  const context = {
    ...timing,
    providerData,
    cloudProfile: profile.ok ? profile.value : undefined,
    shared: sharedChanges(old ?? shoot, shoot),
    isManaged: hasWorker(shoot),
  };
  const pools = placed(shoot).map((after): PoolImpact => {
    const was = beforeByName.get(after.pool.name);
    const effect = was
      ? changedPool(was, after, operationEffectsFor(after.pool), context)
      : addedPool;
    const blockedBy = errorsByPool.get(after.path) ?? [];
    return {
      pool: after.pool.name,
      path: after.path,
      ...withoutRefused(effect, blockedBy),
      blockedBy,
    };
  });
  const kept = new Set(pools.map(({ pool }) => pool));
  const removed = before
    .filter(({ pool }) => !kept.has(pool.name))
    .map(({ pool, path }): PoolImpact => ({
      pool: pool.name,
      path,
      ...removedPool(pool, path, { ...timing, isManaged: hasWorker(old ?? shoot) }),
      blockedBy: [],
    }));
  return { pools: [...pools, ...removed], allowed: errors.length === 0, errors, ...timing };
}

/** A change that is refused is not left to the provider, and deletes no machines. */
function withoutRefused(
  { providerDecides, shrinks, ...effect }: PoolEffect,
  errors: readonly FieldError[],
): PoolEffect {
  const refused = errors.filter(({ rule }) => rule.startsWith('V-PROV-')).map(({ field }) => field);
  const [open = [], shrinking = []] = [providerDecides, shrinks].map((paths) =>
    paths?.filter((path) => !refused.includes(path)),
  );
  return {
    ...effect,
    ...(shrinking.length > 0 && { shrinks: shrinking }),
    ...(open.length > 0 && { providerDecides: open }),
  };
}

/** Errors by the path of the pool that they are about, or that something in is. */
const byPool = (errors: readonly FieldError[]): ReadonlyMap<string, readonly FieldError[]> =>
  groupBy(errors, ({ field }) => /^spec\.provider\.workers\[\d+\](?=\.|$)/.exec(field)?.[0]);

/** Entries that are not there have no pool, but still a place. */
const placed = (shoot: Shoot): readonly PlacedPool[] => {
  const workers: unknown = shoot?.spec?.provider?.workers;
  const pools: readonly (ShootWorker | null | undefined)[] = Array.isArray(workers) ? workers : [];
  const credentialsOf = credentialsOfPools(shoot?.status?.credentials);
  return pools.flatMap((pool, index) =>
    isAbsent(pool)
      ? []
      : [
          {
            shoot,
            pool,
            credentials: credentialsOf(pool.name),
            path: `spec.provider.workers[${index}]`,
          },
        ],
  );
};
