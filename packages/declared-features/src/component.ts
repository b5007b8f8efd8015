// Describes the Kubernetes component that a function acts as, and fills in its defaults.
import { isMechanismOn } from './registry/gates.js';
import type { Registry } from './registry/registry.js';
import { forVersion, releaseOf, type Release } from './registry/releases.js';
import { warnOfMisspeltGate } from './warnings.js';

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
export interface ResolvedComponent {
  readonly version: string | null | undefined;
  readonly release: Release;
  readonly registry: Registry;
  /** Whether the component uses declared features at all. */
  readonly isEnabled: boolean;
}

/** Fills in a component's defaults, and warns of a misspelt gate. @internal */
export function resolveComponent({
  version,
  release = releaseOf(version),
  registry = forVersion(release),
  featureGates,
}: Component): ResolvedComponent {
  warnOfMisspeltGate(featureGates);
  return { version, release, registry, isEnabled: isMechanismOn(release, featureGates) };
}
