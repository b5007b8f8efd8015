// A profile in Git may name the flavors of its images only in providerConfig. The admission webhook
// of the provider's extension copies them to spec.machineImages before Gardener validates. In the
// extensions: `mutateMachineImageCapabilityFlavors`.
import { groupBy } from '@gardener-inplace/api/helpers';
import { entriesOf, memberAt, membersOf, textOf } from './input.js';
import { byName, capabilitiesIn } from './machine-types.js';

/**
 * The older form names one architecture for each image. The images of a version are in its regions,
 * or the version is repeated.
 */
function olderFlavors(entries: readonly unknown[], type: unknown): readonly unknown[] {
  const images = entries.flatMap((entry) => {
    if (type === 'aws' || type === 'openstack') return entriesOf(memberAt(entry, 'regions'));
    return type === 'azure' || type === 'gcp' ? [entry] : [];
  });
  const flavors = images.map((image) => ({
    architecture: [textOf(memberAt(image, 'architecture')) ?? 'amd64'],
    ...(type === 'azure' &&
      !memberAt(image, 'acceleratedNetworking') && { 'azure-networking': ['basic'] }),
  }));
  return [...new Map(flavors.map((flavor) => [JSON.stringify(flavor), flavor])).values()];
}

const flavorsOf = (version: unknown): readonly unknown[] =>
  entriesOf(memberAt(version, 'capabilityFlavors'));

/** @param entries what providerConfig says about this version */
function withFlavors(version: unknown, entries: readonly unknown[], type: unknown): unknown {
  const named = entries.flatMap(flavorsOf).map((flavor) => memberAt(flavor, 'capabilities') ?? {});
  // The older form says less than flavors that are there already.
  const capabilityFlavors =
    named.length > 0 || flavorsOf(version).length > 0 ? named : olderFlavors(entries, type);
  return capabilityFlavors.length === 0 ? version : { ...membersOf(version), capabilityFlavors };
}

/**
 * A profile of any shape, with the flavors that the garden would store.
 *
 * @param parent of a NamespacedCloudProfile, which has no type and no capabilities of its own
 */
export function withProviderFlavors(profile: unknown, parent: unknown = profile): unknown {
  const spec = membersOf(memberAt(profile, 'spec'));
  const provided = byName(memberAt(spec, 'providerConfig', 'machineImages'));
  const images = entriesOf(memberAt(spec, 'machineImages'));
  if (provided.size === 0 || images.length === 0 || capabilitiesIn(parent).size === 0) {
    return profile;
  }
  const type = memberAt(parent, 'spec', 'type');
  // Gardener goes by the flavors that it has stored, whatever the extension did.
  const isStored = memberAt(profile, 'metadata', 'uid') !== undefined;
  const versionOf = (entry: unknown): string => textOf(memberAt(entry, 'version')) ?? '';
  const machineImages = images.map((image) => {
    const entries = groupBy(
      entriesOf(memberAt(provided.get(textOf(memberAt(image, 'name')) ?? ''), 'versions')),
      versionOf,
    );
    const versions = entriesOf(memberAt(image, 'versions')).map((version) =>
      isStored && flavorsOf(version).length > 0
        ? version
        : withFlavors(version, entries.get(versionOf(version)) ?? [], type),
    );
    return versions.length === 0 ? image : { ...membersOf(image), versions };
  });
  return { ...membersOf(profile), spec: { ...spec, machineImages } };
}
