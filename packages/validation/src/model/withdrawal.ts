// Finds what a change of a profile takes away from its users.
import { groupBy } from '@gardener-inplace/api/internal';
import { fieldPath, type FieldPath } from '../rule.js';
import { readImageCatalog, type ImageCatalog } from './cloud-profile.js';
import { memberAt } from './input.js';
import { capabilitiesIn } from './machine-types.js';
import { semanticallyEqual } from './semantic-equality.js';
import { classifyVersion, type Expirable } from './versions.js';

type Names = ReadonlySet<string>;

/** What the old profile has and the new one lacks. */
export interface Withdrawal {
  readonly kubernetes: Names;
  /** By the name of the image. */
  readonly imageVersions: ReadonlyMap<string, Names>;
  readonly images: Names;
  /** A new image takes its name away from the NamespacedCloudProfiles. */
  readonly addedImages: Names;
  /** The values, by the name of the capability. */
  readonly capabilities: ReadonlyMap<string, Names>;
  /** Undefined if the limits stay as they are. */
  readonly newLimits: unknown;
  /** Whether no Shoot can be in the way of the change. */
  readonly isEmpty: boolean;
  /** Where the new profile lists the versions of an image. */
  readonly versionsPathOf: (image: string) => FieldPath;
}

interface ProfileVersions {
  readonly old: unknown;
  readonly cloudProfile: unknown;
  /** A version that a NamespacedCloudProfile drops is still on offer if its parent offers it. */
  readonly parent: unknown;
}

/** Compares two versions of a CloudProfile or NamespacedCloudProfile of any shape. */
export function findWithdrawal(profiles: ProfileVersions, now: number): Withdrawal {
  const old = readCatalog(profiles.old);
  const changed = readCatalog(profiles.cloudProfile);
  const parent = readCatalog(profiles.parent);
  const isUnexpired = (offer: Expirable | undefined): boolean =>
    offer !== undefined && classifyVersion(offer, now) !== 'expired';

  const keptKubernetes = [...changed.kubernetes, ...parent.kubernetes.filter(isUnexpired)];
  const kubernetes = difference(versionsOf(old.kubernetes), versionsOf(keptKubernetes));
  const lostVersions = old.versions.filter(
    ({ image, version }) =>
      !changed.find(image, version) && !isUnexpired(parent.find(image, version)),
  );
  const lostByImage = [...groupBy(lostVersions, ({ image }) => image)];
  const newLimits = findNewLimits(profiles);

  return {
    kubernetes,
    imageVersions: new Map(lostByImage.map(([image, lost]) => [image, new Set(versionsOf(lost))])),
    images: difference(imageNamesOf(old), imageNamesOf(changed)),
    addedImages: difference(imageNamesOf(changed), imageNamesOf(old)),
    capabilities: findLostCapabilities(profiles),
    newLimits,
    isEmpty: kubernetes.size === 0 && lostVersions.length === 0 && newLimits === undefined,
    versionsPathOf: (image) =>
      changed.images.find(({ name }) => name === image)?.path.child('versions') ??
      fieldPath('spec', 'machineImages'),
  };
}

function findNewLimits({ old, cloudProfile }: ProfileVersions): unknown {
  const limits = memberAt(cloudProfile, 'spec', 'limits');
  return semanticallyEqual(memberAt(old, 'spec', 'limits'), limits) ? undefined : limits;
}

function findLostCapabilities({ old, cloudProfile }: ProfileVersions): Withdrawal['capabilities'] {
  const kept = capabilitiesIn(cloudProfile);
  const lost = new Map<string, Names>();
  for (const [name, values] of capabilitiesIn(old)) {
    lost.set(name, difference(values, kept.get(name) ?? []));
  }
  return lost;
}

const readCatalog = (profile: unknown): ImageCatalog =>
  readImageCatalog(profile, { vocabulary: 'shipped' });

const versionsOf = (offers: readonly { readonly version: string }[]): readonly string[] =>
  offers.map(({ version }) => version);

const imageNamesOf = ({ images }: ImageCatalog): readonly string[] =>
  images.map(({ name }) => name);

function difference(names: readonly string[], kept: readonly string[]): Names {
  const remaining = new Set(names);
  for (const name of kept) remaining.delete(name);
  return remaining;
}
