// What the search expects each step to cost. There are too many pairs of versions to judge them
// all, so the validator is asked once about each version, and the distance between two is measured
// as its rules measure it. Only its verdict allows a step.
import { comparisonResult, minorSkipResult } from '@gardener-inplace/api';
import { isReachableFrom } from '../model/cloud-profile.js';
import { holds } from '../model/shoot-update.js';
import type { PathPools } from './path-pools.js';
import {
  imageBroken,
  imageStage,
  kubernetesBroken,
  kubernetesStage,
  togetherBroken,
  type Image,
  type PathContext,
} from './path-rules.js';
import { weights, type Costs } from './path-search.js';

/**
 * The versions that a path may use. A change on the open axis was not asked for, so it costs extra.
 */
export interface Axes {
  readonly kubernetes: readonly string[];
  readonly images: readonly Image[];
  readonly open: Costs['open'];
}

/** What cannot be compared counts too. */
const isBack = (from: string, to: string): boolean => {
  const lower = comparisonResult(to, '<', from);
  return !lower.ok || lower.value;
};

const arrivalCost = (rules: number, stage: string | undefined, isOpen: boolean): number =>
  rules * weights.rule +
  (stage === 'expired' ? weights.expired : 0) +
  (isOpen ? weights.update : 0);

function kubernetesCosts(
  to: string,
  { kubernetes, open }: Axes,
  pools: PathPools,
  context: PathContext,
): Float64Array {
  const arrival = arrivalCost(
    kubernetesBroken(to, context).length,
    kubernetesStage(to, context),
    open === 'kubernetes',
  );
  const stepwise = pools.isInPlace ? (version: string) => version : pools.controlPlaneAt;
  return Float64Array.from(kubernetes, (from) => {
    if (from === to) return 0;
    const isTooFar = isBack(from, to) || holds(minorSkipResult(stepwise(from), stepwise(to)));
    return arrival + Number(isTooFar) * weights.rule;
  });
}

function imageCosts(
  to: Image,
  { images, open }: Axes,
  { isInPlace }: PathPools,
  context: PathContext,
): Float64Array {
  const offer = context.catalog.find(to.name, to.version);
  const stage = imageStage(to, context);
  const arrival = arrivalCost(imageBroken(to, context).length, stage, open === 'image');
  return Float64Array.from(images, (from) => {
    if (from === to) return 0;
    const goesBack = isBack(from.version, to.version);
    const isOutOfReach =
      offer === undefined || (isInPlace && !isReachableFrom(offer, from.version));
    const isWithheld =
      stage === 'unavailable' ||
      (stage === 'expired' && holds(comparisonResult(to.version, '<', from.version)));
    const againstKeepingTheMachine = isInPlace
      ? Number(from.name !== to.name) + Number(goesBack)
      : 0;
    return arrival + (againstKeepingTheMachine + Number(isOutOfReach || isWithheld)) * weights.rule;
  });
}

export function estimateCosts(axes: Axes, pools: PathPools, context: PathContext): Costs {
  const misfits = axes.images.map(pools.refusesImage);
  return {
    open: axes.open,
    kubernetes: axes.kubernetes.map((to) => kubernetesCosts(to, axes, pools, context)),
    image: axes.images.map((to) => imageCosts(to, axes, pools, context)),
    together: axes.kubernetes.map((kubernetes) => {
      const obstacle = pools.refusesKubernetes(kubernetes) ? weights.obstacle : 0;
      const rulesAgainst = (image: Image, index: number): number =>
        togetherBroken({ kubernetes, image }, context).length + Number(misfits[index]);
      return Float64Array.from(
        axes.images,
        (image, index) => obstacle + rulesAgainst(image, index) * weights.rule,
      );
    }),
  };
}
