// Represents a set of features by their positions in a registry, as Kubernetes' own bit sets do.
import type { Result } from '@gardener-inplace/api';
import type { Registry } from './registry/registry.js';

/**
 * A set of positions in a registry of a certain size. Sets over registries of different sizes can't
 * be compared.
 */
export interface FeatureSet {
  readonly size: number;
  readonly positions: ReadonlySet<number>;
}

/** Creates a set from positions. Positions outside the registry are ignored. */
export const featureSet = (size: number, positions: Iterable<number>): FeatureSet => ({
  size,
  positions: new Set(
    [...positions].filter(
      (position) => Number.isInteger(position) && position >= 0 && position < size,
    ),
  ),
});

/** Creates a set from names. Unregistered names are ignored. */
export const featureSetOf = (registry: Registry, names: Iterable<string>): FeatureSet =>
  featureSet(
    registry.names.length,
    [...names].flatMap((name) => registry.positions.get(name) ?? []),
  );

/**
 * Returns the positions that are only in the first set, ascending. Error `SIZE_MISMATCH` for sets
 * from different registries.
 */
export function difference(a: FeatureSet, b: FeatureSet): Result<readonly number[]> {
  if (a.size !== b.size) {
    return {
      ok: false,
      error: {
        code: 'SIZE_MISMATCH',
        value: [a.size, b.size],
        detail: `size mismatch: ${a.size} and ${b.size}`,
      },
    };
  }
  return {
    ok: true,
    value: [...a.positions].filter((position) => !b.positions.has(position)).sort((x, y) => x - y),
  };
}

/**
 * One digit per registered feature in the order of names, `1` for those in the set.
 *
 * ```ts
 * formatFeatureSet(featureSet(3, [1])); // '010'
 * ```
 */
export const formatFeatureSet = ({ size, positions }: FeatureSet): string =>
  Array.from({ length: size }, (_, position) => (positions.has(position) ? '1' : '0')).join('');
