// Knows the default feature gates of each release, and whether a component uses declared features.
import { requireSwitches } from '../settings.js';
import { type Minor, minors } from './minors.generated.js';
import { byRelease, forVersion, readRelease, type Release } from './releases.js';

type Gates = Readonly<Record<string, boolean>>;

const defaultsByRelease = byRelease<Gates>({}, (minor) =>
  Object.fromEntries(minors[minor].gatesOn.map((gate) => [gate, true])),
);

/**
 * A release's defaults for the kubelet gates of declared features. Gates that are not listed are
 * off.
 *
 * In 1.38, `DRANodeAllocatableResources` and `PodCertificateMLDSA` are on only in a component that
 * runs with `--min-compatibility-version=1.38`. For such a component, list both in `featureGates`.
 *
 * ```ts
 * defaultGates('1.36')['RestartAllContainersOnContainerExits']; // true
 * ```
 */
export const defaultGates = (release: Release | Minor): Gates =>
  defaultsByRelease[readRelease(release)];

/**
 * Whether declared features are enabled. They don't exist before 1.35. The gate is off by default
 * in 1.35 and on in 1.36. From 1.37 it is locked on, and a setting is silently ignored.
 *
 * @throws TypeError if a gate is misspelt.
 * @source KEP-5328 graduation
 */
export function isMechanismOn(release: Release | Minor, featureGates: Gates = {}): boolean {
  requireSwitches({ featureGates }, forVersion(release));
  return usesDeclaredFeatures(readRelease(release), featureGates);
}

/** Does what {@link isMechanismOn} does, for arguments that have been checked. @internal */
export function usesDeclaredFeatures(release: Release | Minor, featureGates?: Gates): boolean {
  if (release === 'none') return false;
  if (release !== '1.35' && release !== '1.36') return true;

  const isOnByDefault = release === '1.36';
  const gate: unknown = featureGates?.['NodeDeclaredFeatures'];
  return typeof gate === 'boolean' ? gate : isOnByDefault;
}
