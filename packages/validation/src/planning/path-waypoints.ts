// Chooses the waypoints of an update path: the pair of Kubernetes and image versions that the
// pools run after each update. This file decides which versions the search may use, and which
// kind of path is preferred.
import type { ImageCatalog } from '../model/cloud-profile.js';
import { compareVersionTexts } from '../model/versions.js';
import { estimateCosts, type Candidates } from './path-costs.js';
import type { PathPools } from './path-pools.js';
import { isSameImage, type Image, type PathContext } from './path-rules.js';
import { findCheapestPath, weights, type Axis, type Costs } from './path-search.js';
import type { PoolVersions } from './path-types.js';

/** The versions that a search may use, and the costs of the steps between them. */
interface SearchSpace {
  readonly candidates: Candidates;
  readonly costs: Costs;
}

/**
 * Returns the waypoints of the best path, without the current versions. In order of preference:
 *
 * 1. A path that is allowed.
 * 2. A path that will be allowed once something else in the Shoot has changed.
 * 3. The path that breaks the fewest rules.
 *
 * If the request leaves a version out, the path keeps that version if it can. The version may
 * change to get a path of the first two kinds, but not for a path that breaks rules anyway.
 */
export function findWaypoints(
  requested: Partial<PoolVersions>,
  pools: PathPools,
  context: PathContext,
): readonly PoolVersions[] {
  const fixedSpace = buildSearchSpace(pools, context);
  const allowedPath = searchBelow(weights.obstacle, fixedSpace);
  if (allowedPath !== undefined) return allowedPath;

  // Estimating costs is slow, so the second space is built only when the first search has failed.
  const freeAxis = findFreeAxis(requested);
  const freeSpace = freeAxis === undefined ? undefined : buildSearchSpace(pools, context, freeAxis);
  const fallbacks = [
    { space: freeSpace, costLimit: weights.obstacle },
    { space: fixedSpace, costLimit: weights.violation },
    { space: freeSpace, costLimit: weights.violation },
    { space: fixedSpace, costLimit: Number.POSITIVE_INFINITY },
  ];
  for (const { space, costLimit } of fallbacks) {
    if (space === undefined) continue;
    const path = searchBelow(costLimit, space);
    if (path !== undefined) return path;
  }
  return [context.target];
}

/** Returns the waypoints of the best allowed path on which only the target's versions change. */
export const findAllowedWaypoints = (
  pools: PathPools,
  context: PathContext,
): readonly PoolVersions[] | undefined =>
  searchBelow(weights.obstacle, buildSearchSpace(pools, context));

/** Returns the axis for which the request names no target version, if there is one. */
function findFreeAxis(requested: Partial<PoolVersions>): Axis | undefined {
  if (requested.kubernetes === undefined) return 'kubernetes';
  return requested.image === undefined ? 'image' : undefined;
}

/** Returns the waypoints of the cheapest path, or undefined if that costs the limit or more. */
function searchBelow(
  costLimit: number,
  { candidates, costs }: SearchSpace,
): readonly PoolVersions[] | undefined {
  return findCheapestPath(costs, costLimit)?.map((position) => ({
    kubernetes: candidates.kubernetes[position.kubernetes]!,
    image: candidates.images[position.image]!,
  }));
}

function buildSearchSpace(pools: PathPools, context: PathContext, freeAxis?: Axis): SearchSpace {
  const candidates: Candidates = {
    kubernetes: listKubernetesCandidates(pools.current.kubernetes, context, freeAxis),
    images: listImageCandidates(pools.current.image, context, freeAxis),
    freeAxis,
  };
  return { candidates, costs: estimateCosts(candidates, pools, context) };
}

/**
 * Lists the Kubernetes versions that a path may use, with the current one first and the target
 * last. If the two are equal, other versions are listed only if the axis is free.
 */
function listKubernetesCandidates(
  current: string,
  { target, catalog }: PathContext,
  freeAxis: Axis | undefined,
): readonly string[] {
  const isAtTarget = current === target.kubernetes;
  if (isAtTarget && freeAxis !== 'kubernetes') return [current];

  const intermediates = sortVersionsExcept(catalog.kubernetes, [current, target.kubernetes]);
  return isAtTarget ? [current, ...intermediates] : [current, ...intermediates, target.kubernetes];
}

/**
 * Lists the images that a path may use, with the current one first and the target last. If the two
 * are equal, other versions are listed only if the axis is free. An image with a third name is
 * never listed, because changing the name twice breaks more rules than it can avoid.
 */
function listImageCandidates(
  current: Image,
  { target, catalog }: PathContext,
  freeAxis: Axis | undefined,
): readonly Image[] {
  const isAtTarget = isSameImage(current, target.image);
  if (isAtTarget && freeAxis !== 'image') return [current];

  const names = [...new Set([current.name, target.image.name])];
  const intermediates = names.flatMap((name) =>
    listImagesExcept(name, [current, target.image], catalog),
  );
  return isAtTarget ? [current, ...intermediates] : [current, ...intermediates, target.image];
}

function listImagesExcept(
  name: string,
  excluded: readonly Image[],
  catalog: ImageCatalog,
): readonly Image[] {
  const offers = catalog.versions.filter(({ image }) => image === name);
  const excludedVersions = excluded
    .filter((image) => image.name === name)
    .map(({ version }) => version);
  return sortVersionsExcept(offers, excludedVersions).map((version) => ({ name, version }));
}

/** Returns the distinct versions of the offers in ascending order, without the excluded ones. */
function sortVersionsExcept(
  offers: readonly { readonly version: string }[],
  excluded: readonly string[],
): readonly string[] {
  const versions = new Set(offers.map(({ version }) => version));
  return [...versions].filter((version) => !excluded.includes(version)).sort(compareVersionTexts);
}
