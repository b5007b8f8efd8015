// A CloudProfile that is read once, for a call that judges many updates against it.
import type { CloudProfile } from '@gardener-inplace/api';
import { readImageCatalog, type ImageCatalog } from './cloud-profile.js';
import { machineTypesIn, type MachineTypes } from './machine-types.js';
import { offersIn, type Offers } from './offers.js';
import { remember } from './remember.js';

/** It must not outlive the call that made it, because the caller may then change the profile. */
export interface IndexedProfile {
  readonly cloudProfile: CloudProfile;
  /** The Kubernetes and image versions on offer. */
  readonly catalog: ImageCatalog;
  readonly machineTypes: MachineTypes;
  readonly offersIn: (region: string) => Offers;
}

/** Reads a CloudProfile of any shape. */
export function indexProfile(cloudProfile: CloudProfile): IndexedProfile {
  const catalog = readImageCatalog(cloudProfile, { vocabulary: 'shipped' });
  const machineTypes = machineTypesIn(cloudProfile);
  const offersByRegion = new Map<string, Offers>();
  const readOffers = (region: string): Offers => ({
    ...offersIn(cloudProfile, region),
    machineTypes,
    findImage: catalog.find,
    kubernetes: catalog.kubernetes,
  });

  return {
    cloudProfile,
    catalog,
    machineTypes,
    offersIn: (region) => remember(offersByRegion, region, () => readOffers(region)),
  };
}
