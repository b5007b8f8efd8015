// Explains why maintenance leaves an in-place pool on an old image. Maintenance skips the versions
// that do not fit a pool, so without this explanation the pool would seem to be up to date.
import { comparisonResult } from '@gardener-inplace/api';
import { withImage } from '../defaulting/chosen-shoot.js';
import {
  isOfferedFor,
  isReachableFrom,
  isUsableInPlace,
  type ImageVersion,
} from '../model/cloud-profile.js';
import { defaultArchitecture } from '../model/machine-types.js';
import { isTrueResult } from '../model/shoot-update.js';
import type { Pool } from '../model/shoot.js';
import { classifyVersion, compareVersionTexts } from '../model/versions.js';
import type { FieldError } from '../rule.js';
import { findRefusals, isAboutSpec, type MaintenanceInput } from './maintenance-run.js';
import { fitsPool } from './maintenance-versions.js';

/** A newer version of a pool's image, and the reasons why the API server refuses it. */
export interface UnreachableImage {
  readonly version: string;
  readonly reasons: readonly FieldError[];
}

/**
 * Finds the nearest newer version of a pool's image, if none of the newer versions fits the pool
 * and the API server refuses that one.
 */
export function findUnreachableImage(
  pool: Pool,
  input: MaintenanceInput,
): UnreachableImage | undefined {
  const newer = listNewerVersions(pool, input);
  const { machineTypes } = input.chooser.profile;
  if (newer.some((offer) => fitsPool(offer, pool, machineTypes))) return undefined;

  const nearest = pickNearestVersion(newer, pool);
  if (nearest === undefined) return undefined;

  const changed = withImage(input.shoot, pool, nearest.image, nearest.version);
  const reasons = findRefusals(changed.object, input).filter(isAboutSpec);
  return reasons.length === 0 ? undefined : { version: nearest.version, reasons };
}

/** Lists the released versions of a pool's image that are newer than its own, lowest first. */
function listNewerVersions(
  pool: Pool,
  { chooser, time }: MaintenanceInput,
): readonly ImageVersion[] {
  const { name = '', version: current = '' } = pool.image ?? {};
  // By this comparison, a version that differs only in its suffix is not newer.
  const isNewer = (offer: ImageVersion) =>
    isTrueResult(comparisonResult(offer.version, '>', current));

  return chooser.profile.catalog.versions
    .filter((offer) => offer.image === name && isNewer(offer))
    .filter((offer) => !['preview', 'unavailable'].includes(classifyVersion(offer, time)))
    .sort((a, b) => compareVersionTexts(a.version, b.version));
}

/**
 * Picks the lowest of the versions that come closest to fitting. Those are the ones that the pool
 * can reach in place, or else those that support in-place updates on its architecture, or else all.
 */
function pickNearestVersion(newer: readonly ImageVersion[], pool: Pool): ImageVersion | undefined {
  const architecture = pool.architecture ?? defaultArchitecture;
  const usable = newer.filter(
    (offer) => isUsableInPlace(offer) && isOfferedFor(offer, architecture),
  );
  if (usable.length === 0) return newer[0];

  const reachable = usable.find((offer) => isReachableFrom(offer, pool.image?.version ?? ''));
  return reachable ?? usable[0];
}
