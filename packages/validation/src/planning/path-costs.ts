// Estimates what each update costs, for the search of an update path. There are too many pairs of
// versions to run the rules on all of them. So the rules run once for each version, and this file
// repeats their checks of the distance between two versions. The estimate only guides the search:
// the rules judge every step of the path that it finds.
import { comparisonResult } from '@gardener-inplace/api';
import { minorSkipResult } from '@gardener-inplace/api/internal';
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
import { weights, type Axis, type Costs } from './path-search.js';

/** The versions that a path may use. */
export interface Candidates {
  readonly kubernetes: readonly string[];
  readonly images: readonly Image[];
  /** The axis without a target. The caller asked for no change on it, so a change costs extra. */
  readonly freeAxis: Axis | undefined;
}

/** Builds the tables of costs, with the same indexes as the lists of candidates. */
export function estimateCosts(
  candidates: Candidates,
  pools: PathPools,
  context: PathContext,
): Costs {
  const { kubernetes, images, freeAxis } = candidates;
  return {
    freeAxis,
    kubernetes: kubernetes.map((to) => estimateKubernetesCosts(to, candidates, pools, context)),
    image: images.map((to) => estimateImageCosts(to, candidates, pools, context)),
    combination: estimateCombinationCosts(candidates, pools, context),
  };
}

/** Estimates the cost of changing to one Kubernetes version from each candidate. */
function estimateKubernetesCosts(
  to: string,
  candidates: Candidates,
  pools: PathPools,
  context: PathContext,
): Float64Array {
  let baseCost = findKubernetesViolations(to, context).length * weights.violation;
  if (classifyKubernetes(to, context) === 'expired') baseCost += weights.expired;
  if (candidates.freeAxis === 'kubernetes') baseCost += weights.update;

  return Float64Array.from(candidates.kubernetes, (from) => {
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

/** Estimates the cost of changing to one image from each candidate. */
function estimateImageCosts(
  to: Image,
  candidates: Candidates,
  { isInPlace }: PathPools,
  context: PathContext,
): Float64Array {
  const offer = context.catalog.find(to.name, to.version);
  const classification = classifyImage(to, context);

  let baseCost = findImageViolations(to, context).length * weights.violation;
  if (classification === 'expired') baseCost += weights.expired;
  if (candidates.freeAxis === 'image') baseCost += weights.update;

  function isOfferedFrom(version: string): boolean {
    if (offer === undefined || classification === 'unavailable') return false;
    if (isInPlace && !isReachableFrom(offer, version)) return false;
    // An existing pool may move up to an expired version, but not down to one.
    return (
      classification !== 'expired' || !isTrueResult(comparisonResult(to.version, '<', version))
    );
  }

  return Float64Array.from(candidates.images, (from) => {
    if (from === to) return 0;

    let cost = baseCost;
    if (isInPlace && from.name !== to.name) cost += weights.violation;
    if (isInPlace && mayBeDowngrade(from.version, to.version)) cost += weights.violation;
    if (!isOfferedFrom(from.version)) cost += weights.violation;
    return cost;
  });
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
