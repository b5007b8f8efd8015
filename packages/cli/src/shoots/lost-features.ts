// Adds the declared features that each pool loses to the impact of a change to a Shoot.
import type { FieldError } from '@gardener-inplace/validation';
import type { PoolImpact, ShootImpact, ShootReview } from '@gardener-inplace/worker-pool';
import { type LostFeature, lostFeaturesOf } from '@gardener-inplace/worker-pool/features';
import { type Block, section } from '../output/block.js';
import type { Unchecked } from './profiles.js';

export interface PoolChange extends PoolImpact {
  /** The declared features that the nodes lose. Absent if there are none. */
  readonly lostFeatures?: readonly LostFeature[];
}

export interface ShootChange extends ShootImpact, Unchecked {
  readonly pools: readonly PoolChange[];
  /** Says what had to be guessed about the Shoot as it runs today. Absent if nothing was. */
  readonly assumed?: string;
}

/**
 * Returns the impact of a reviewed change, with the features that each pool loses.
 *
 * @param errors The errors from an API server, which replace those of the review.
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

/** Formats the warning about lost features. The result is empty if no pool loses any. */
export const lostFeatureBlocks = (pools: readonly PoolChange[]): readonly Block[] =>
  section(
    'Warning: the nodes lose these declared features. Check first that no pods need them:',
    pools.flatMap(({ pool, lostFeatures = [] }) =>
      lostFeatures.map(({ name, detail }) => `  pool ${pool}: ${name}: ${detail}`),
    ),
  );
