// Completes the target of an update path. A caller may leave out one of its two versions, or give
// only the beginning of a version, such as `1.35`.
import { completeVersion } from '../defaulting/kubernetes-versions.js';
import { isUsableInPlace, type ImageCatalog } from '../model/cloud-profile.js';
import {
  beginsWith,
  classifyVersion,
  compareVersionTexts,
  highestVersion,
} from '../model/versions.js';
import { fieldPath } from '../rule.js';
import type { PathPools } from './path-pools.js';
import { isSameImage, type Image } from './path-rules.js';
import type { PoolVersions } from './path-types.js';

/** Matches a major, or a major and a minor. Numbers of up to 15 digits are exact in JavaScript. */
const partialVersion = /^\d{1,15}(\.\d{1,15})?$/;

/** Completes both target versions. A version that was left out is the current one. */
export function completeTarget(
  requested: Partial<PoolVersions>,
  pools: PathPools,
  catalog: ImageCatalog,
  now: number | undefined,
): PoolVersions {
  const { kubernetes, image } = { ...pools.current, ...requested };
  return {
    kubernetes: completeKubernetes(kubernetes, pools, catalog, now),
    image: completeImage(image, pools, catalog, now),
  };
}

/** Completes a partial Kubernetes version as the API server does. */
function completeKubernetes(
  version: string,
  { current }: PathPools,
  { kubernetes: offers }: ImageCatalog,
  now: number | undefined,
): string {
  if (!partialVersion.test(version) || version === current.kubernetes) return version;
  if (offers.some((offer) => offer.version === version)) return version;

  const field = { path: fieldPath('target'), version, stored: undefined };
  return completeVersion(field, offers, now).value;
}

/**
 * Completes a partial image version. The API server's choice is used if it is newer than the
 * current version and fits the pools. But the server ignores the current version, so it may choose
 * an older one, or one that differs only in its suffix. In that case this function picks another
 * version with the same beginning.
 */
function completeImage(
  image: Image,
  pools: PathPools,
  catalog: ImageCatalog,
  now: number | undefined,
): Image {
  const current = pools.current.image;
  if (!partialVersion.test(image.version) || isSameImage(image, current)) return image;

  const offers = catalog.versions.filter((offer) => offer.image === image.name);
  if (offers.some(({ version }) => version === image.version)) return image;

  const isFittingUpgrade = (version: string): boolean =>
    compareVersionTexts(version, current.version) > 0 && !pools.refusesImage({ ...image, version });
  const withHighestOf = (candidates: readonly { readonly version: string }[]): Image => ({
    ...image,
    version: highestVersion(candidates) ?? image.version,
  });

  const serverChoice = pools.completeImage(image);
  if (serverChoice.ok && isFittingUpgrade(serverChoice.version)) {
    return { ...image, version: serverChoice.version };
  }

  const prefix = image.version.split('.').map(Number);
  const matching = offers.filter(({ version }) => beginsWith(version, prefix));
  const upgrades = matching.filter(
    (offer) => (!pools.isInPlace || isUsableInPlace(offer)) && isFittingUpgrade(offer.version),
  );
  const releasedUpgrades = upgrades.filter(
    (offer) => !['preview', 'unavailable'].includes(classifyVersion(offer, now)),
  );
  if (releasedUpgrades.length > 0) return withHighestOf(releasedUpgrades);

  // If the current version already matches, the pools keep it rather than take an unreleased one.
  const currentMatches = image.name === current.name && beginsWith(current.version, prefix);
  if (currentMatches) return withHighestOf([current]);
  if (upgrades.length > 0) return withHighestOf(upgrades);

  // No version is an upgrade that the pools can use. The path still gets a concrete target, so
  // that its reasons can say what is wrong with that version.
  return withHighestOf(serverChoice.ok ? [serverChoice] : matching);
}
