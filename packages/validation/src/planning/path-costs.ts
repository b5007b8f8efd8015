// Estimates what each update costs, for the search of an update path. There are too many pairs of
// versions to run the rules on all of them. So the rules run once for each version, and this file
// repeats their checks of the distance between two versions. The estimate only guides the search:
// the rules judge every step of the path that it finds.
import { comparisonResult } from '@gardener-inplace/api';
import { minorSkipResult, normalizeVersion } from '@gardener-inplace/api/internal';
import { isReachableFrom } from '../model/cloud-profile.js';
import { isTrueResult } from '../model/shoot-update.js';
import type { PathPools } from './path-pools.js';
import {
  classifyImage,
  classifyKubernetes,
  findImageViolations,
  findKubeletViolations,
  findKubernetesViolations,
  type Image,
  type PathContext,
} from './path-rules.js';
import { weights, type Axis, type Costs, type Range, type RangeCost } from './path-search.js';

/** The versions that a path may use. */
export interface Candidates {
  readonly kubernetes: readonly string[];
  readonly images: readonly Image[];
  /** The axis without a target. The caller asked for no change on it, so a change costs extra. */
  readonly freeAxis: Axis | undefined;
}

/** Estimates all costs, with the same indexes as the lists of candidates. */
export function estimateCosts(
  candidates: Candidates,
  pools: PathPools,
  context: PathContext,
): Costs {
  const { kubernetes, images, freeAxis } = candidates;
  const runs = findAscendingRuns(images);
  return {
    freeAxis,
    kubernetes: kubernetes.map((to) => estimateKubernetesCosts(to, candidates, pools, context)),
    image: images.map((_, to) => estimateImageCosts(to, runs, candidates, pools, context)),
    combination: estimateCombinationCosts(candidates, pools, context),
  };
}

/** Estimates the cost of changing to one Kubernetes version from each candidate. */
function estimateKubernetesCosts(
  to: string,
  candidates: Candidates,
  pools: PathPools,
  context: PathContext,
): readonly RangeCost[] {
  let baseCost = findKubernetesViolations(to, context).length * weights.violation;
  if (classifyKubernetes(to, context) === 'expired') baseCost += weights.expired;
  if (candidates.freeAxis === 'kubernetes') baseCost += weights.update;

  const everyIndex = [...candidates.kubernetes.keys(), candidates.kubernetes.length];
  return listRangeCosts(everyIndex, (index) => {
    const from = candidates.kubernetes[index]!;
    if (from === to) return 0;
    const isRefused = mayBeDowngrade(from, to) || skipsMinor(from, to, pools);
    return isRefused ? baseCost + weights.violation : baseCost;
  });
}

/** Whether an update skips a minor. A rolled pool may do so, but its control plane may not. */
function skipsMinor(from: string, to: string, pools: PathPools): boolean {
  if (pools.isInPlace) return isTrueResult(minorSkipResult(from, to));
  return isTrueResult(minorSkipResult(pools.controlPlaneAt(from), pools.controlPlaneAt(to)));
}

/**
 * Estimates the cost of changing to one image from each candidate. A profile may have hundreds of
 * images, so this does not look at each of them. Along an ascending run, the cost changes only
 * where the images become new enough to reach this one, and where they become newer than it.
 */
function estimateImageCosts(
  toIndex: number,
  runs: readonly Range[],
  { images, freeAxis }: Candidates,
  { isInPlace }: PathPools,
  context: PathContext,
): readonly RangeCost[] {
  const to = images[toIndex]!;
  const offer = context.catalog.find(to.name, to.version);
  const classification = classifyImage(to, context);

  let baseCost = findImageViolations(to, context).length * weights.violation;
  if (classification === 'expired') baseCost += weights.expired;
  if (freeAxis === 'image') baseCost += weights.update;

  function isOfferedFrom(version: string): boolean {
    if (offer === undefined || classification === 'unavailable') return false;
    if (isInPlace && !isReachableFrom(offer, version)) return false;
    // An existing pool may move up to an expired version, but not down to one.
    return (
      classification !== 'expired' || !isTrueResult(comparisonResult(to.version, '<', version))
    );
  }

  const isNewEnough = (index: number): boolean =>
    offer !== undefined && isReachableFrom(offer, images[index]!.version);
  const isNewer = (index: number): boolean => mayBeDowngrade(images[index]!.version, to.version);
  const boundaries = [0, toIndex, toIndex + 1];
  for (const run of runs) {
    boundaries.push(findFirst(run, isNewEnough), findFirst(run, isNewer), run.end);
  }

  return listRangeCosts(boundaries, (index) => {
    const from = images[index]!;
    if (from === to) return 0;

    let cost = baseCost;
    if (isInPlace && from.name !== to.name) cost += weights.violation;
    if (isInPlace && mayBeDowngrade(from.version, to.version)) cost += weights.violation;
    if (!isOfferedFrom(from.version)) cost += weights.violation;
    return cost;
  });
}

/** Splits the images into ranges that have one name and ascending versions. There are few. */
function findAscendingRuns(images: readonly Image[]): readonly Range[] {
  const runs: Range[] = [];
  let start = 0;
  for (const [index, image] of images.entries()) {
    const next = images[index + 1];
    if (next !== undefined && continuesRun(image, next)) continue;
    runs.push({ start, end: index + 1 });
    start = index + 1;
  }
  return runs;
}

/** `1592.1.2` does not continue after `1592.1`, which Gardener compares as all of its patches. */
function continuesRun(image: Image, next: Image): boolean {
  if (next.name !== image.name) return false;
  if (normalizeVersion(next.version) === normalizeVersion(image.version)) return true;
  const isNotAbove = comparisonResult(next.version, '<=', image.version);
  return isNotAbove.ok && !isNotAbove.value;
}

/** Finds by bisection the index from which on a test holds. Returns the end if it never does. */
function findFirst({ start, end }: Range, holdsAt: (index: number) => boolean): number {
  let low = start;
  let high = end;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (holdsAt(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * Lists the ranges of equal cost.
 *
 * @param boundaries 0, the length of the axis, and every index at which the cost may change
 */
function listRangeCosts(
  boundaries: readonly number[],
  costAt: (index: number) => number,
): readonly RangeCost[] {
  const ends = [...new Set(boundaries)].sort((a, b) => a - b).slice(1);
  const ranges: RangeCost[] = [];
  let start = 0;
  for (const end of ends) {
    const cost = costAt(start);
    const previous = ranges.at(-1)?.cost === cost ? ranges.pop() : undefined;
    ranges.push({ start: previous?.start ?? start, end, cost });
    start = end;
  }
  return ranges;
}

/** Estimates the cost of running each Kubernetes version on each image. */
function estimateCombinationCosts(
  candidates: Candidates,
  pools: PathPools,
  context: PathContext,
): Costs['combination'] {
  const refusedImages = new Set(candidates.images.filter(pools.refusesImage));

  return candidates.kubernetes.map((kubernetes) => {
    const baseCost = pools.refusesKubernetes(kubernetes) ? weights.obstacle : 0;
    return Float64Array.from(candidates.images, (image) => {
      let violationCount = findKubeletViolations({ kubernetes, image }, context).length;
      if (refusedImages.has(image)) violationCount += 1;
      return baseCost + violationCount * weights.violation;
    });
  });
}

/** Whether a change is a downgrade, or is between versions that cannot be compared. */
function mayBeDowngrade(from: string, to: string): boolean {
  const isLower = comparisonResult(to, '<', from);
  return !isLower.ok || isLower.value;
}
