// The impact of a change to a Shoot, with the declared features that its pools lose.
import type { FieldError } from '@gardener-inplace/validation';
import type { PoolImpact, ShootImpact, ShootReview } from '@gardener-inplace/worker-pool';
import { type LostFeature, lostFeaturesOf } from '@gardener-inplace/worker-pool/features';
import { type Block, section } from '../output/block.js';

export interface PoolChange extends PoolImpact {
  /** Absent if there are none. */
  readonly lostFeatures?: readonly LostFeature[];
}

export interface ShootChange extends ShootImpact {
  readonly pools: readonly PoolChange[];
}

/**
 * The review's impact, with the features that each pool loses. `errors` are those of an API server,
 * and replace the review's own.
 */
export function assessShootChange(
  review: ShootReview,
  errors?: readonly FieldError[],
): ShootChange {
  const impact = review.impact(errors);
  const pools = impact.pools.map((pool): PoolChange => {
    const lostFeatures = lostFeaturesOf(review, pool);
    return lostFeatures.length === 0 ? pool : { ...pool, lostFeatures };
  });
  return { ...impact, pools };
}

export const lostFeatureBlocks = (pools: readonly PoolChange[]): readonly Block[] =>
  section(
    'Warning: the nodes lose these declared features. Check first that no pods need them:',
    pools.flatMap(({ pool, lostFeatures = [] }) =>
      lostFeatures.map(({ name, detail }) => `  pool ${pool}: ${name}: ${detail}`),
    ),
  );
