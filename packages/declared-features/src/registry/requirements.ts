// Looks up what a node needs in order to declare a feature.
import type { Result } from '@gardener-inplace/api';
import type { FeatureRequirements } from '../feature.js';
import type { Registry } from './registry.js';

/**
 * Returns the feature gates and runtime flags that a node needs to declare a feature. Error
 * `FEATURE_UNKNOWN` if it is not registered.
 *
 * ```ts
 * requirementsOf(forVersion('1.37'), 'VolumeBindMountOptions');
 * // {
 * //   ok: true,
 * //   value: { featureGates: ['VolumeBindMountOptions'], runtimeFeatures: { mountOptions: true } }
 * // }
 * ```
 * @since Kubernetes 1.36
 */
export function requirementsOf(registry: Registry, name: string): Result<FeatureRequirements> {
  const position = registry.positions.get(name);
  const feature = position === undefined ? undefined : registry.features[position];
  return feature
    ? { ok: true, value: feature.requirements }
    : {
        ok: false,
        error: { code: 'FEATURE_UNKNOWN', value: name, detail: `feature '${name}' not registered` },
      };
}
