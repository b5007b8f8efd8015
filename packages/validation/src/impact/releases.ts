// The released versions of an image, as they look to in-place pools with one kind of machine.
import { comparisonResult } from '@gardener-inplace/api';
import { isReachableFrom, isUsableInPlace, type ImageVersion } from '../model/cloud-profile.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import { isTrueResult } from '../model/shoot-update.js';
import type { Pool } from '../model/shoot.js';
import { classifyVersion } from '../model/versions.js';
import { isHigherVersion } from '../planning/maintenance-choice.js';
import { fitsMachine } from '../planning/pool-keys.js';

export interface Releases {
  /** The versions that do not fit the machines. */
  readonly refusedVersions: ReadonlySet<string>;
  /** The newest version that is neither expired nor a preview. */
  readonly newest: string | undefined;
  /** The versions up to that one which fit the machines and can be updated to, lowest first. */
  readonly updateTargets: readonly ImageVersion[];
}

export function listReleases(pool: Pool, profile: IndexedProfile, time: number): Releases {
  const offers = profile.catalog.versions.filter(({ image }) => image === pool.image?.name);
  const refused = offers.filter((offer) => !fitsMachine(offer, pool, profile.machineTypes));
  const refusedVersions = new Set(refused.map(({ version }) => version));
  const canRun = (offer: ImageVersion): boolean =>
    isUsableInPlace(offer) && !refusedVersions.has(offer.version);

  const released = offers
    .filter((offer) => !['preview', 'unavailable'].includes(classifyVersion(offer, time)))
    .sort((a, b) => (isHigherVersion(a.version, b.version) ? 1 : -1));
  const unexpired = released.filter((offer) => classifyVersion(offer, time) !== 'expired');
  const newest = pickNewest(unexpired, canRun);
  const updateTargets = released
    .slice(0, newest ? released.indexOf(newest) + 1 : 0)
    .filter((offer) => canRun(offer) && offer.inPlace?.minimum !== undefined);

  return {
    newest: newest?.version,
    updateTargets,
    refusedVersions,
  };
}

/**
 * A release may have several builds, such as `1877.2.0` and `1877.2.0-inplace`. A pool's is the
 * highest of those that it can run.
 */
function pickNewest(
  ascending: readonly ImageVersion[],
  canRun: (offer: ImageVersion) => boolean,
): ImageVersion | undefined {
  const highest = ascending.at(-1);
  if (highest === undefined) return undefined;
  const builds = ascending.filter(({ version }) =>
    isTrueResult(comparisonResult(version, '=', highest.version)),
  );
  return builds.findLast(canRun) ?? highest;
}

/**
 * Finds the first step that a pool cannot take on its way up. That the newest version needs one
 * which is out of reach too would not tell the operator what to mend.
 */
export function findGap(
  { updateTargets, newest }: Releases,
  current: string,
): { readonly from: string; readonly to: string } | undefined {
  if (newest === undefined || !isHigherVersion(newest, current)) return undefined;

  let from = current;
  for (const offer of updateTargets) {
    if (isHigherVersion(offer.version, from) && isReachableFrom(offer, from)) from = offer.version;
  }
  if (from === newest) return undefined;
  const next = updateTargets.find(({ version }) => isHigherVersion(version, from));
  return { from, to: next?.version ?? newest };
}
