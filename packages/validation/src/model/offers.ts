// Looks up what a CloudProfile offers to a Shoot: machine types, zones and image versions.
import { findImageVersion, type ImageVersion, type KubernetesOffer } from './cloud-profile.js';
import { createReader, memberAt } from './input.js';
import {
  indexEntriesByName,
  capabilitiesIn,
  machineTypesIn,
  type MachineTypes,
} from './machine-types.js';
import { withProviderFlavors } from './provider-flavors.js';

/** The zones of a region by name. */
export type Zones = ReadonlyMap<string, unknown>;

/**
 * What a CloudProfile offers in one region. Each part is read once, however many pools and verdicts
 * ask for it.
 */
export interface Offers {
  readonly cloudProfile: unknown;
  readonly machineTypes: MachineTypes;
  readonly regions: ReadonlyMap<string, unknown>;
  /** The zones of the Shoot's region. */
  readonly zones: Zones;
  /** The profile's Kubernetes versions, if the caller has read them already. */
  readonly kubernetes?: readonly KubernetesOffer[] | undefined;
  /** Those of them that a new Shoot may choose, if the caller has listed them already. */
  readonly activeKubernetes?: readonly string[] | undefined;
  readonly findImage: (name: string, version: string) => ImageVersion | undefined;
}

/** Reads a CloudProfile of any shape. */
export function offersIn(cloudProfile: unknown, region: string): Offers {
  const regions = indexEntriesByName(memberAt(cloudProfile, 'spec', 'regions'));
  return {
    cloudProfile,
    machineTypes: machineTypesIn(cloudProfile),
    regions,
    zones: indexEntriesByName(memberAt(regions.get(region), 'zones')),
    findImage: createImageFinder(cloudProfile),
  };
}

/** Creates a lookup of image versions that caches its results, including the misses. */
function createImageFinder(cloudProfile: unknown): Offers['findImage'] {
  // The reader's defects are ignored, because a defect of the profile is not the Shoot's fault.
  const read = createReader();
  const capabilities = capabilitiesIn(cloudProfile);
  const profileWithFlavors = withProviderFlavors(cloudProfile);
  const cache = new Map<string, Map<string, ImageVersion | undefined>>();

  return (name, version) => {
    const versions = cache.get(name) ?? new Map<string, ImageVersion | undefined>();
    if (!versions.has(version)) {
      const offer = findImageVersion(profileWithFlavors, name, version, read, capabilities);
      versions.set(version, offer);
      cache.set(name, versions);
    }
    return versions.get(version);
  };
}
