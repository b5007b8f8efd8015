// Describes the Kubernetes component that a function acts as, and fills in its defaults.
import { usesDeclaredFeatures } from './registry/gates.js';
import type { Registry } from './registry/registry.js';
import { forVersion, readRelease, releaseOrLatest, type Release } from './registry/releases.js';
import { requireSettings, requireSwitches } from './settings.js';
import { requireVersion } from './version.js';

/**
 * The scheduler, API server or kubelet to act as. `{ version: '1.36.3' }` selects the defaults of
 * that release. Functions throw a TypeError for an unknown key, and for a gate whose name nearly
 * matches a known one.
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

/** A `Scheduler` and a `Kubelet` are components too, so their keys are allowed everywhere. */
const componentKeys = [
  'version',
  'release',
  'registry',
  'featureGates',
  'isInProfile',
  'declaredFeatures',
];

/**
 * Checks a component and fills in its defaults. An invalid version is left to the inference, which
 * returns an error for it.
 *
 * @internal
 */
export function resolveComponent(component: Component): ResolvedComponent {
  requireSettings(component, componentKeys, 'options');
  const { version, featureGates } = component;
  const release = findRelease(component);
  const registry = component.registry ?? forVersion(release);
  requireSwitches(component, registry);
  return { version, release, registry, isEnabled: usesDeclaredFeatures(release, featureGates) };
}

/** The newest minor is not a `Release` of its own, but behaves like `latest` everywhere. */
const findRelease = ({ version, release }: Component): Release =>
  release === undefined ? releaseOrLatest(version) : (readRelease(release) as Release);

/**
 * Throws a TypeError unless the component has a release or a valid version. It is for functions
 * that infer nothing.
 *
 * @internal
 */
export function requireRelease(component: Component): void {
  if (component?.release === undefined) requireVersion(component?.version);
}
