// Computes the features that a kubelet declares, from its version, gates and container runtime.
import type { Feature, NodeConfiguration } from './feature.js';
import { isMechanismOn } from './registry/gates.js';
import { isPastMaxVersion, type Registry } from './registry/registry.js';
import { registryFor, releaseOf } from './registry/releases.js';
import { readVersion } from './version.js';

/**
 * Returns the features that a kubelet declares in `status.declaredFeatures`, in byte order. An
 * autoscaler can use it for the template of a node that doesn't exist yet.
 *
 * Only a feature's own gate and runtime flags are read. Prerequisite gates are checked elsewhere.
 * An explicit `NodeDeclaredFeatures: false` means nothing is declared, except from 1.37 on, where
 * it is ignored.
 *
 * ```ts
 * discover({
 *   kubeletVersion: '1.36.2',
 *   featureGates: { RestartAllContainersOnContainerExits: true },
 * });
 * // ['RestartAllContainersOnContainerExits']
 * ```
 * @param registry which features the kubelet knows; by default those of its version, and the latest
 *   without one
 * @source KEP-5328 "Discovery"
 */
export function discover(
  configuration: NodeConfiguration,
  registry: Registry = registryFor(configuration?.kubeletVersion),
): readonly string[] {
  const { featureGates, kubeletVersion } = configuration ?? {};
  // Unlike other gates, this one counts as on if it is not listed, whatever the release's default.
  const isGateOff =
    featureGates?.['NodeDeclaredFeatures'] === false &&
    !isMechanismOn(releaseOf(kubeletVersion), featureGates);
  if (isGateOff) return [];

  const version = typeof kubeletVersion === 'string' ? readVersion(kubeletVersion) : undefined;
  return registry.features
    .filter(
      (feature) =>
        isDeclaredBy(feature, configuration) && !(version && isPastMaxVersion(feature, version)),
    )
    .map(({ name }) => name);
}

/** Runs a feature's predicate. A feature whose predicate throws is not declared. */
const isDeclaredBy = (feature: Feature, configuration: NodeConfiguration): boolean => {
  try {
    return feature.isDeclaredBy(configuration);
  } catch {
    return false;
  }
};
