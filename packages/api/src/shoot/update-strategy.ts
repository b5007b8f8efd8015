// Classifies the `updateStrategy` of a Shoot's worker pool.

/**
 * Whether a pool of this strategy is updated in place. An absent, rolling or unknown strategy is
 * not.
 *
 * @source Gardener, `IsUpdateStrategyInPlace`
 * @example
 * isInPlace('ManualInPlaceUpdate'); // true
 * isInPlace('AutoRollingUpdate'); // false
 */
export const isInPlace = (
  strategy: string | null | undefined,
): strategy is 'AutoInPlaceUpdate' | 'ManualInPlaceUpdate' =>
  strategy === 'AutoInPlaceUpdate' || strategy === 'ManualInPlaceUpdate';

/**
 * Whether users select the nodes to update under this strategy.
 *
 * @source Gardener, `IsUpdateStrategyManualInPlace`
 */
export const isManualInPlace = (
  strategy: string | null | undefined,
): strategy is 'ManualInPlaceUpdate' => strategy === 'ManualInPlaceUpdate';
