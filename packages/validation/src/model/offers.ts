import { findImageVersion, type ImageVersion, type KubernetesOffer } from './cloud-profile.js';
import { createReader, memberAt } from './input.js';
import { byName, capabilitiesIn, machineTypesIn, type MachineTypes } from './machine-types.js';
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
  /** Set by a caller who has read them already. */
  readonly kubernetes?: readonly KubernetesOffer[] | undefined;
  readonly findImage: (name: string, version: string) => ImageVersion | undefined;
}

/** Reads a CloudProfile of any shape. */
export function offersIn(cloudProfile: unknown, region: string): Offers {
  const regions = byName(memberAt(cloudProfile, 'spec', 'regions'));
  // What is wrong in the profile is not this Shoot's fault.
  const read = createReader();
  const capabilities = capabilitiesIn(cloudProfile);
  const flavored = withProviderFlavors(cloudProfile);
  const images = new Map<string, Map<string, ImageVersion | undefined>>();
  return {
    cloudProfile,
    machineTypes: machineTypesIn(cloudProfile),
    regions,
    zones: byName(memberAt(regions.get(region), 'zones')),
    findImage: (name, version) => {
      const versions = images.get(name) ?? new Map<string, ImageVersion | undefined>();
      if (!versions.has(version)) {
        images.set(
          name,
          versions.set(version, findImageVersion(flavored, name, version, read, capabilities)),
        );
      }
      return versions.get(version);
    },
  };
}
