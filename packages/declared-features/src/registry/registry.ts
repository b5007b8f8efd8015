// Defines the registry, which holds the features that a component knows.
import { compareBytes } from '../byte-order.js';
import type { Feature } from '../feature.js';
import { isLater, readVersion, type ComponentVersion } from '../version.js';

/**
 * The features that a component knows, sorted by the bytes of their names. All returned lists use
 * this order.
 */
export interface Registry {
  /** Sorted by name. */
  readonly features: readonly Feature[];
  /** The names of `features`, in the same order. */
  readonly names: readonly string[];
  /** Position by name. */
  readonly positions: ReadonlyMap<string, number>;
}

/**
 * Creates a registry of built-in or custom features. If two have the same name, the later one wins,
 * so you can replace a built-in one.
 *
 * @example
 * const registry = createRegistry([...forVersion('1.36').features, gpuSharing]);
 */
export function createRegistry<P = unknown>(features: Iterable<Feature<P>>): Registry {
  const byName = new Map<string, Feature>();
  for (const feature of features) byName.set(feature.name, feature);
  const sorted = [...byName.values()].sort((a, b) => compareBytes(a.name, b.name));
  const names = sorted.map(({ name }) => name);
  return {
    features: sorted,
    names,
    positions: new Map(names.map((name, position) => [name, position])),
  };
}

/**
 * Whether a feature is retired in a version, because that version is later than the feature's
 * `maxVersion`. Patch numbers count, so 1.40.1 is past a `maxVersion` of 1.40.0.
 *
 * @internal
 */
export const isPastMaxVersion = (feature: Feature, version: ComponentVersion): boolean => {
  if (typeof feature.maxVersion !== 'string') return false;
  const bound = readVersion(feature.maxVersion);
  return bound !== undefined && isLater(version, bound);
};
