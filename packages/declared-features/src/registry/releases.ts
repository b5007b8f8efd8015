// Builds the registry of each Kubernetes release, and finds the release that a version belongs to.
// For 1.38, the features follow Kubernetes' library in 1.38.0. What the API server, the scheduler
// and the kubelet do with that library follows 1.38.0-rc.0.
import type { Feature } from '../feature.js';
import {
  draExtraNodeAllocatableResources,
  draNodeAllocatableResources,
} from '../features/dra-node-allocatable-resources.js';
import { draOptionalNodeOperations } from '../features/dra-optional-node-operations.js';
import { dynamicContainers, dynamicVolumes } from '../features/dynamic-pods.js';
import { extendWebSocketsToKubelet } from '../features/extend-websockets-to-kubelet.js';
import { gatedFeature } from '../features/gated.js';
import { guaranteedCpuResize } from '../features/guaranteed-cpu-resize.js';
import { initContainersResize } from '../features/init-containers-resize.js';
import {
  cgroupNamespaces,
  cgroupOptions,
  networkIsolatedPods,
  perPodPidLimit,
  securityProfileOci,
} from '../features/isolation.js';
import {
  memoryBackedVolumesResize,
  memoryBackedVolumesResize137,
} from '../features/memory-backed-volumes-resize.js';
import { podCertificateMldsa } from '../features/pod-certificate-mldsa.js';
import {
  podLevelResourcesResize,
  podLevelResourcesResize135,
} from '../features/pod-level-resources-resize.js';
import { restartAllContainers } from '../features/restart-all-containers.js';
import { userNamespacesHostNetwork } from '../features/user-namespaces-host-network.js';
import { volumeBindMountOptions } from '../features/volume-bind-mount-options.js';
import { type ComponentVersion, readVersion, requireVersion } from '../version.js';
import { type Minor, minors, type NewestMinor } from './minors.generated.js';
import { createRegistry, type Registry } from './registry.js';

/**
 * A Kubernetes minor with declared features. `none` is every release before 1.35. `latest` is the
 * newest known one and all later ones.
 */
export type Release = 'none' | Exclude<Minor, NewestMinor> | 'latest';

/**
 * Each feature as it behaves in the newest minor that has it. `npm run upkeep -- kubernetes`
 * records which minors those are.
 */
const implementations: readonly Feature[] = [
  cgroupNamespaces,
  cgroupOptions,
  draExtraNodeAllocatableResources,
  draNodeAllocatableResources,
  draOptionalNodeOperations,
  dynamicContainers,
  dynamicVolumes,
  extendWebSocketsToKubelet,
  guaranteedCpuResize,
  initContainersResize,
  memoryBackedVolumesResize,
  networkIsolatedPods,
  perPodPidLimit,
  podCertificateMldsa,
  podLevelResourcesResize,
  restartAllContainers,
  securityProfileOci,
  userNamespacesHostNetwork,
  volumeBindMountOptions,
];

/** Features that behaved differently in an older minor. */
const variants: Readonly<Partial<Record<Minor, readonly Feature[]>>> = {
  '1.35': [podLevelResourcesResize135],
  '1.37': [memoryBackedVolumesResize137],
};

/** Builds the registry of a minor from the generated list of its features. */
const buildReleaseRegistry = (minor: Minor): Registry =>
  createRegistry(
    minors[minor].features.map(({ name, gates, runtimeFlags, maxVersion }) => {
      // A minor's variant comes first, so that it wins over the newest implementation.
      const candidates = [...(variants[minor] ?? []), ...implementations];
      // A feature that no pod ever needs requires no implementation: its gates and flags define it.
      const feature =
        candidates.find((each) => each.name === name) ??
        gatedFeature(name, { gates, runtimeFlags });
      return maxVersion === undefined ? feature : { ...feature, maxVersion };
    }),
  );

/** The minors that have declared features, oldest first. @internal */
const knownMinors = Object.keys(minors) as readonly Minor[];

/** The newest minor that this package knows. @internal */
export const newestMinor = knownMinors.at(-1)!;

/** The minor number of `knownMinors[0]`: declared features began with Kubernetes 1.35. */
const firstMinorNumber = 35;

/** The minors that are a `Release` of their own. The newest one is `latest`. */
const olderMinors = knownMinors.slice(0, -1) as readonly Release[];

/** Whether a release is this minor or a later one. @internal */
export const isSince = (release: Release | Minor, minor: Minor): boolean =>
  release === 'latest' ||
  (release !== 'none' && knownMinors.indexOf(release) >= knownMinors.indexOf(minor));

/**
 * Builds a table with a value for each release. `latest` has the value of the newest minor.
 *
 * @internal
 */
export function byRelease<T>(
  valueForNone: T,
  valueOf: (minor: Minor) => T,
): Readonly<Record<Release | Minor, T>> {
  const values = Object.fromEntries(knownMinors.map((minor) => [minor, valueOf(minor)])) as Record<
    Minor,
    T
  >;
  return { none: valueForNone, ...values, latest: values[newestMinor] };
}

const registries = byRelease(createRegistry([]), buildReleaseRegistry);

/**
 * The features of a Kubernetes minor. Any other string is parsed as a version, as in `releaseOf`.
 * For a component's version, use `registryFor`.
 *
 * ```ts
 * forVersion('1.35').names;
 * // ['GuaranteedQoSPodCPUResize', 'InPlacePodLevelResourcesVerticalScaling', …]
 * ```
 */
export const forVersion = (minor: Release | Minor): Registry => registries[readRelease(minor)];

/** Returns a release or a minor as it is, and reads any other string as a version. @internal */
export const readRelease = (text: string): Release | Minor =>
  typeof text === 'string' && Object.hasOwn(registries, text)
    ? (text as Release | Minor)
    : releaseOf(text);

/**
 * The release that a version belongs to. Returns `latest` for the newest known minor, a newer
 * version and a development build (`0.0.0-…`).
 *
 * @throws TypeError if the version is missing or invalid.
 */
export function releaseOf(version: string | null | undefined): Release {
  requireVersion(version);
  return releaseOrLatest(version);
}

/**
 * Like {@link releaseOf}, but returns `latest` for a missing or invalid version. It is for what a
 * node reports, and for functions that return the invalid version as an error.
 *
 * @internal
 */
export function releaseOrLatest(version: string | null | undefined): Release {
  const parsedVersion = typeof version === 'string' ? readVersion(version) : undefined;
  if (parsedVersion === undefined) return 'latest';
  const cached = releaseCache.get(parsedVersion);
  if (cached !== undefined) return cached;
  const release = computeRelease(parsedVersion);
  releaseCache.set(parsedVersion, release);
  return release;
}

/** Inference asks for the release once per pod, and arithmetic on BigInts is slow. */
const releaseCache = new WeakMap<ComponentVersion, Release>();

function computeRelease({ numbers: [major, minor] }: ComponentVersion): Release {
  if (major === undefined || minor === undefined) return 'latest';

  const isDevelopmentBuild = major === 0n && minor === 0n;
  if (isDevelopmentBuild || major > 1n) return 'latest';
  if (major < 1n || minor < firstMinorNumber) return 'none';
  return olderMinors[Number(minor) - firstMinorNumber] ?? 'latest';
}

/**
 * The features that a component of this version knows.
 *
 * @throws TypeError if the version is missing or invalid.
 * @example
 * registryFor('v1.36.3+k3s1') === forVersion('1.36'); // true
 */
export const registryFor = (version: string | null | undefined): Registry =>
  forVersion(releaseOf(version));

/** Like {@link registryFor}, with the fallback of {@link releaseOrLatest}. @internal */
export const registryOrLatest = (version: string | null | undefined): Registry =>
  registries[releaseOrLatest(version)];

/** The registries of all Kubernetes releases. @internal */
export const builtInRegistries = Object.values(registries);

/** Whether a registry is that of a Kubernetes release. */
export const isBuiltIn = (registry: Registry): boolean => builtInRegistries.includes(registry);
