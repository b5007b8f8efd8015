// Copies the flavors of machine images from a profile's providerConfig to its spec.machineImages.
//
// A profile in Git may name the flavors of its images only in providerConfig. The admission webhook
// of the provider's extension copies them to spec.machineImages before Gardener validates. In the
// extensions: `mutateMachineImageCapabilityFlavors`.
import { groupBy } from '@gardener-inplace/api/internal';
import { entriesOf, memberAt, membersOf, textOf } from './input.js';
import { indexEntriesByName, capabilitiesIn, defaultArchitecture } from './machine-types.js';

/**
 * Returns the profile with the flavors that the garden would store. Accepts malformed input.
 *
 * @param parent the parent of a NamespacedCloudProfile, which has no type or capabilities itself
 */
export function withProviderFlavors(profile: unknown, parent: unknown = profile): unknown {
  const spec = membersOf(memberAt(profile, 'spec'));
  const providerImages = indexEntriesByName(memberAt(spec, 'providerConfig', 'machineImages'));
  const images = entriesOf(memberAt(spec, 'machineImages'));
  if (providerImages.size === 0 || images.length === 0) return profile;
  if (capabilitiesIn(parent).size === 0) return profile;

  const providerType = memberAt(parent, 'spec', 'type');
  const isStored = memberAt(profile, 'metadata', 'uid') !== undefined;
  const machineImages = images.map((image) => {
    const providerImage = providerImages.get(textOf(memberAt(image, 'name')) ?? '');
    const providerVersions = groupBy(entriesOf(memberAt(providerImage, 'versions')), versionOf);
    const versions = entriesOf(memberAt(image, 'versions')).map((version) => {
      // Gardener goes by the flavors that it has stored, whatever providerConfig says.
      if (isStored && flavorsOf(version).length > 0) return version;
      return withFlavors(version, providerVersions.get(versionOf(version)) ?? [], providerType);
    });
    return versions.length === 0 ? image : { ...membersOf(image), versions };
  });
  return { ...membersOf(profile), spec: { ...spec, machineImages } };
}

/** Gives one image version the flavors of its entries in providerConfig. */
function withFlavors(
  version: unknown,
  providerEntries: readonly unknown[],
  providerType: unknown,
): unknown {
  const declaredFlavors = providerEntries
    .flatMap(flavorsOf)
    .map((flavor) => memberAt(flavor, 'capabilities') ?? {});
  if (declaredFlavors.length > 0) {
    return { ...membersOf(version), capabilityFlavors: declaredFlavors };
  }

  // Derived flavors have less detail than those that the version already has.
  if (flavorsOf(version).length > 0) return version;
  const capabilityFlavors = deriveFlavors(providerEntries, providerType);
  return capabilityFlavors.length === 0 ? version : { ...membersOf(version), capabilityFlavors };
}

/** Derives distinct flavors from the older providerConfig, which has an architecture per image. */
function deriveFlavors(providerEntries: readonly unknown[], providerType: unknown): unknown[] {
  const flavors = listCloudImages(providerEntries, providerType).map((image) => {
    const architecture = [textOf(memberAt(image, 'architecture')) ?? defaultArchitecture];
    if (providerType === 'azure' && !memberAt(image, 'acceleratedNetworking')) {
      return { architecture, 'azure-networking': ['basic'] };
    }
    return { architecture };
  });
  const distinctFlavors = new Map(flavors.map((flavor) => [JSON.stringify(flavor), flavor]));
  return [...distinctFlavors.values()];
}

/** AWS and OpenStack list a version's images by region. Azure and GCP repeat the version. */
function listCloudImages(
  providerEntries: readonly unknown[],
  providerType: unknown,
): readonly unknown[] {
  if (providerType === 'aws' || providerType === 'openstack') {
    return providerEntries.flatMap((entry) => entriesOf(memberAt(entry, 'regions')));
  }
  return providerType === 'azure' || providerType === 'gcp' ? providerEntries : [];
}

const versionOf = (entry: unknown): string => textOf(memberAt(entry, 'version')) ?? '';

const flavorsOf = (version: unknown): readonly unknown[] =>
  entriesOf(memberAt(version, 'capabilityFlavors'));
