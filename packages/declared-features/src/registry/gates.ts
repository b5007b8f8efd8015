// Knows the default feature gates of each release, and whether a component uses declared features.
import { type Minor, minors } from './minors.generated.js';
import { byRelease, releaseOf, type Release } from './releases.js';

type Gates = Readonly<Record<string, boolean>>;

const defaultsByRelease = byRelease<Gates>({}, (minor) =>
  Object.fromEntries(minors[minor].gatesOn.map((gate) => [gate, true])),
);

/**
 * A release's defaults for the kubelet gates of declared features. Gates that are not listed are
 * off. Spread your own settings over them.
 *
 * ```ts
 * discover({ featureGates: { ...defaultGates('1.36'), UserNamespacesHostNetworkSupport: true } });
 * ```
 */
export const defaultGates = (release: Release | Minor): Gates =>
  defaultsByRelease[Object.hasOwn(defaultsByRelease, release) ? release : releaseOf(release)];

/**
 * Whether declared features are enabled. They don't exist before 1.35. The gate is off by default
 * in 1.35 and on in 1.36. From 1.37 it is locked on, and a setting is silently ignored.
 *
 * @source KEP-5328 graduation
 */
export function isMechanismOn(release: Release | Minor, featureGates: Gates = {}): boolean {
  if (release === 'none') return false;
  if (release !== '1.35' && release !== '1.36') return true;

  const isOnByDefault = release === '1.36';
  const gate: unknown = featureGates?.['NodeDeclaredFeatures'];
  return typeof gate === 'boolean' ? gate : isOnByDefault;
}
