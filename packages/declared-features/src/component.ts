import { isMechanismOn } from './registry/gates.js';
import type { Registry } from './registry/registry.js';
import { forVersion, releaseOf, type Release } from './registry/releases.js';
import { warnOfMisspeltGate } from './slips.js';

/**
 * The scheduler, API server or kubelet to act as. `{ version: '1.36.3' }` selects the defaults of
 * that release.
 */
export interface Component {
  /** Its own version; inference needs it. */
  readonly version?: string | null;
  /** The release whose behavior to follow. Default: that of `version`. */
  readonly release?: Release;
  /** The features that it knows. Default: those of its release. */
  readonly registry?: Registry;
  /** Its gates; those not listed have the default of the release. */
  readonly featureGates?: Readonly<Record<string, boolean>>;
}

/** A component with all defaults filled in. @internal */
export interface Settled {
  readonly version: string | null | undefined;
  readonly release: Release;
  readonly registry: Registry;
  readonly isOn: boolean;
}

/** @internal */
export function settle({
  version,
  release = releaseOf(version),
  registry = forVersion(release),
  featureGates,
}: Component): Settled {
  warnOfMisspeltGate(featureGates);
  return { version, release, registry, isOn: isMechanismOn(release, featureGates) };
}
