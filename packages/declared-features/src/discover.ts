// Computes the features that a kubelet declares, from its version, gates and container runtime.
import type { Feature, NodeConfiguration } from './feature.js';
import { defaultGates, usesDeclaredFeatures } from './registry/gates.js';
import { isPastMaxVersion, type Registry } from './registry/registry.js';
import { registryOrLatest, releaseOrLatest } from './registry/releases.js';
import { requireSettings, requireSwitches } from './settings.js';
import { requireVersion } from './version.js';

const configurationKeys = ['featureGates', 'runtimeFeatures', 'cpuManagerPolicy', 'kubeletVersion'];

/**
 * Returns the features that a kubelet declares in `status.declaredFeatures`, in byte order. An
 * autoscaler can use it for the template of a node that doesn't exist yet.
 *
 * Only a feature's own gate and runtime flags are read. Prerequisite gates are checked elsewhere.
 * An explicit `NodeDeclaredFeatures: false` means nothing is declared, except from 1.37 on, where
 * it is ignored.
 *
 * @param registry which features the kubelet knows; by default those of its version, and the latest
 *   without one
 * @throws TypeError for a misspelt key, gate or runtime flag, and for an invalid version.
 * @source KEP-5328 "Discovery"
 * @example
 * discover({ kubeletVersion: '1.36.2', featureGates: { ExtendWebSocketsToKubelet: false } });
 * // the default features of 1.36, without 'ExtendWebSocketsToKubelet'
 */
export function discover(
  configuration: NodeConfiguration,
  registry: Registry = registryOrLatest(configuration?.kubeletVersion),
): readonly string[] {
  requireSettings(configuration, configurationKeys, 'configuration');
  requireSwitches(configuration, registry);
  const { featureGates, kubeletVersion } = configuration;
  const version =
    kubeletVersion === undefined ? undefined : requireVersion(kubeletVersion, 'kubeletVersion');
  const release = releaseOrLatest(kubeletVersion);

  // Unlike other gates, this one counts as on if it is not listed, whatever the release's default.
  const isGateOff =
    featureGates?.['NodeDeclaredFeatures'] === false &&
    !usesDeclaredFeatures(release, featureGates);
  if (isGateOff) return [];

  const defaults = version === undefined ? {} : defaultGates(release);
  const effective = { ...configuration, featureGates: { ...defaults, ...featureGates } };
  return registry.features
    .filter(
      (feature) =>
        isDeclaredBy(feature, effective) && !(version && isPastMaxVersion(feature, version)),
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
