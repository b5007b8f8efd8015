// Prepares the contexts for the rules about one Shoot and about a Shoot update, and lists the
// changes of Kubernetes versions that an update makes.
import { comparisonResult } from '@gardener-inplace/api';
import { minorSkipResult } from '@gardener-inplace/api/internal';
import type { FieldPath } from '../rule.js';
import {
  contradictionAt,
  resolveSettings,
  type InputProblems,
  type Settings,
  type ValidationOptions,
} from './input.js';
import { readShoot, type Pool, type ShootView } from './shoot.js';

/** Context for rules about one Shoot. */
export interface ShootState extends InputProblems {
  readonly shoot: ShootView;
  readonly settings: Settings;
}

/** A pool and its state before the update, which is undefined for a new pool. */
export interface PoolPair {
  readonly pool: Pool;
  readonly before: Pool | undefined;
}

/** Context for rules about a Shoot update. */
export interface ShootUpdate extends ShootState {
  readonly old: ShootView;
  /** Pools of the new Shoot in order; matched by name, never by position. */
  readonly pairs: readonly PoolPair[];
}

/** A pool that was there before. */
export interface ExistingPair extends PoolPair {
  readonly before: Pool;
}

export const buildShootState = (shoot: ShootView, settings: Settings): ShootState => ({
  shoot,
  settings,
  defects: shoot.defects,
  contradictions: shoot.conflicts.map((conflict) =>
    contradictionAt(undefined, conflict, settings.vocabulary),
  ),
});

/** Builds the context for rules about one Shoot. Accepts malformed input. */
export function shootState(shoot: unknown, options: ValidationOptions): ShootState {
  const settings = resolveSettings(options);
  return buildShootState(readShoot(shoot, settings.vocabulary), settings);
}

/** Builds the context for rules about a Shoot update. Accepts malformed input. */
export function shootUpdate(old: unknown, shoot: unknown, options: ValidationOptions): ShootUpdate {
  const settings = resolveSettings(options);
  return buildShootUpdate(
    readShoot(old, settings.vocabulary),
    readShoot(shoot, settings.vocabulary),
    settings,
  );
}

/** Builds the context for rules about a Shoot update from Shoots that have been read already. */
export function buildShootUpdate(
  before: ShootView,
  after: ShootView,
  settings: Settings,
): ShootUpdate {
  const { defects, contradictions } = buildShootState(after, settings);
  return {
    shoot: after,
    settings,
    defects,
    contradictions,
    old: before,
    pairs: after.pools.map((pool) => ({ pool, before: before.poolsByName.get(pool.name) })),
  };
}

/** Pools that were there before the update. */
export const existingPairs = ({ pairs }: ShootUpdate): readonly ExistingPair[] =>
  pairs.filter((pair): pair is ExistingPair => pair.before !== undefined);

/** A Kubernetes version before and after an update. */
export interface VersionChange {
  readonly path: FieldPath;
  readonly from: string;
  readonly to: string;
  /** Name of the pool; undefined for the control plane. */
  readonly pool: string | undefined;
  /** Whether a minor may not be skipped: the control plane and pools that are updated in place. */
  readonly isStepwise: boolean;
}

export const controlPlaneChange = (
  { old, shoot }: ShootUpdate,
  path: FieldPath,
): VersionChange => ({
  path,
  from: old.version,
  to: shoot.version,
  pool: undefined,
  isStepwise: true,
});

/**
 * The change of each pool's version. A new pool is compared with itself or, if it inherits its
 * version, with the old control plane.
 */
export const poolChanges = (update: ShootUpdate): readonly VersionChange[] =>
  update.pairs.map((pair) => poolChange(update, pair));

/**
 * Lists the pools' version changes other than a step forward by at most one minor. Most pools take
 * the same step, so the result for one pool is reused for the next if their versions match.
 */
export function unusualPoolChanges(update: ShootUpdate): readonly VersionChange[] {
  const unusual: VersionChange[] = [];
  let lastCompared: VersionChange | undefined;
  let isUsual = false;
  for (const pair of update.pairs) {
    const isSameStep =
      lastCompared?.from === pair.before?.version && lastCompared?.to === pair.pool.version;
    if (!isSameStep) {
      lastCompared = poolChange(update, pair);
      isUsual = isUsualStep(lastCompared);
    }
    if (!isUsual) unusual.push(poolChange(update, pair));
  }
  return unusual;
}

function isUsualStep({ from, to }: VersionChange): boolean {
  const downgrade = comparisonResult(to, '<', from);
  const minorSkip = minorSkipResult(from, to);
  if (!downgrade.ok || !minorSkip.ok) return false;
  return !downgrade.value && !minorSkip.value;
}

const poolChange = ({ old }: ShootUpdate, { pool, before }: PoolPair): VersionChange => ({
  path: pool.path.child('kubernetes', 'version'),
  from: before ? before.version : (pool.pinnedVersion ?? old.version),
  to: pool.version,
  pool: pool.name,
  isStepwise: pool.isInPlace,
});

/** Whether the new version can be compared with the old one at all. */
export const isComparable = ({ from, to, isStepwise }: VersionChange): boolean =>
  to !== '' && comparisonResult(to, '<', from).ok && (!isStepwise || minorSkipResult(from, to).ok);

/** Whether a comparison of versions succeeded and is true. */
export const isTrueResult = (result: { readonly ok: boolean; readonly value?: boolean }): boolean =>
  result.ok && result.value === true;

export const isDowngrade = ({ from, to }: VersionChange): boolean =>
  to !== '' && isTrueResult(comparisonResult(to, '<', from));

export const isMinorSkip = ({ from, to }: VersionChange): boolean =>
  to !== '' && isTrueResult(minorSkipResult(from, to));

/** The parameters that describe a change in a finding. */
export const toMessageParams = ({ from, to, pool }: VersionChange) => ({
  from,
  to,
  ...(pool === undefined ? {} : { pool }),
});
