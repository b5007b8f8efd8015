// Prepares the contexts for the rules about a CloudProfile and about a NamespacedCloudProfile,
// which adds to or overrides the versions of its parent CloudProfile.
import {
  type ImageCatalog,
  type ImageVersion,
  type KubernetesEntry,
  readImageCatalog,
} from './cloud-profile.js';
import {
  type InputProblems,
  memberAt,
  type Settings,
  resolveSettings,
  type ValidationOptions,
} from './input.js';
import { type Capabilities, capabilitiesIn } from './machine-types.js';
import { applyOverrides, listDefiningFields } from './profile-overrides.js';
import { withProviderFlavors } from './provider-flavors.js';
import { semanticallyEqual } from './semantic-equality.js';
import type { Expirable } from './versions.js';

/** What rules about a profile's own versions look at. */
export interface ProfileState extends InputProblems {
  readonly settings: Settings;
  readonly versions: readonly ImageVersion[];
}

/** A version that the parent has as well, and what this profile said about it before. */
interface OverriddenVersion {
  readonly version: ImageVersion;
  readonly before: ImageVersion | undefined;
  /** What Shoots were offered before, by this profile or its parent. */
  readonly offered?: Expirable | undefined;
}

/** What rules about a NamespacedCloudProfile look at. */
export interface NamespacedProfileState extends ProfileState {
  readonly isUpdate: boolean;
  /** Versions of the parent that are given another expiration date here. */
  readonly overrides: readonly OverriddenVersion[];
  /** Image versions that this profile defined first, and that its parent has added since. */
  readonly definedBeforeParent: readonly (OverriddenVersion & { readonly before: ImageVersion })[];
}

/** The Kubernetes versions of a NamespacedCloudProfile. */
export interface KubernetesOverrides {
  readonly kubernetes: readonly {
    readonly version: KubernetesEntry;
    readonly before: KubernetesEntry | undefined;
    readonly offered?: Expirable | undefined;
    readonly isInParent: boolean;
  }[];
}

/** What rules about the lists of versions look at, in both kinds of profile. */
export interface VersionLists {
  readonly settings: Settings;
  /** What the object itself lists, and what it listed before an update. */
  readonly own: ImageCatalog;
  readonly old: ImageCatalog | undefined;
  /** Undefined for a CloudProfile. */
  readonly parent: ImageCatalog | undefined;
  /** What Shoots are offered: with a parent, the two merged. */
  readonly offered: ImageCatalog;
  readonly capabilities: Capabilities;
  /**
   * The update adds the first capabilities or removes the last. The server then derives the
   * flavors, or drops them.
   */
  readonly isMigration: boolean;
  /** Whether the profile has a `spec.type`. Without one it is an excerpt, and may omit lists. */
  readonly isWhole: boolean;
}

const isPresent = (object: unknown): boolean => object !== undefined && object !== null;

/** Context for rules about a CloudProfile of any shape. */
export function profileState(
  profile: unknown,
  options: ValidationOptions & { readonly old?: unknown },
): ProfileState & VersionLists {
  const settings = resolveSettings(options);
  const own = readImageCatalog(profile, settings);
  const capabilities = capabilitiesIn(profile);
  const old = isPresent(options?.old) ? readImageCatalog(options.old, settings) : undefined;
  const hasCapabilities = capabilities.size > 0;
  const hadCapabilities = capabilitiesIn(options?.old).size > 0;
  const isMigration = old !== undefined && hadCapabilities !== hasCapabilities;
  const isWhole = memberAt(profile, 'spec', 'type') !== undefined;
  const { versions, defects, contradictions } = own;
  return {
    settings,
    versions,
    defects,
    contradictions,
    own,
    old,
    parent: undefined,
    offered: own,
    capabilities,
    isMigration,
    isWhole,
  };
}

/** Context for rules about a NamespacedCloudProfile of any shape. */
export function namespacedProfileState(
  request: { readonly profile?: unknown; readonly old?: unknown; readonly parent?: unknown },
  options: ValidationOptions,
): NamespacedProfileState & KubernetesOverrides & VersionLists {
  const settings = resolveSettings(options);
  const isUpdate = isPresent(request.old);
  const own = readImageCatalog(withProviderFlavors(request.profile, request.parent), settings);
  const { versions, kubernetes, defects, contradictions } = own;
  const merged = applyOverrides(request.parent, request.profile);
  const parent = readImageCatalog(request.parent, settings);
  const old = readImageCatalog(withProviderFlavors(request.old, request.parent), settings);
  const oldMergedProfile = isUpdate ? applyOverrides(request.parent, request.old) : undefined;
  const oldMerged = readImageCatalog(oldMergedProfile, settings);

  const versionsAlsoInParent: readonly OverriddenVersion[] = versions
    .filter(({ image, version }) => parent.find(image, version))
    .map((version) => ({
      version,
      before: isUpdate ? old.find(version.image, version.version) : undefined,
      offered: oldMerged.find(version.image, version.version),
    }));
  const wasDefinedBeforeParent = (
    override: OverriddenVersion,
  ): override is OverriddenVersion & { readonly before: ImageVersion } =>
    override.before !== undefined && hasMoreThanLifeCycle(override.before);
  return {
    settings,
    own,
    parent,
    old: isUpdate ? old : undefined,
    offered: readImageCatalog(merged, settings),
    capabilities: capabilitiesIn(request.parent),
    isMigration: false,
    isWhole: false,
    versions: versions.filter((each) => isDefinedHere(each, { parent, old })),
    isUpdate,
    kubernetes: listKubernetesOverrides(kubernetes, { parent, old, oldMerged }),
    overrides: versionsAlsoInParent.filter((each) => !wasDefinedBeforeParent(each)),
    definedBeforeParent: versionsAlsoInParent.filter(wasDefinedBeforeParent),
    defects,
    contradictions,
  };
}

/** Pairs each Kubernetes version of a NamespacedCloudProfile with its state before the update. */
function listKubernetesOverrides(
  versions: readonly KubernetesEntry[],
  catalogs: Readonly<Record<'parent' | 'old' | 'oldMerged', ImageCatalog>>,
): KubernetesOverrides['kubernetes'] {
  const parentVersions = byVersion(catalogs.parent.kubernetes);
  // An excerpt of the parent may list no Kubernetes versions, which leaves nothing to compare with.
  if (parentVersions.size === 0) return [];

  const oldVersions = byVersion(catalogs.old.kubernetes);
  const offeredVersions = byVersion(catalogs.oldMerged.kubernetes);
  return versions.map((entry) => ({
    version: entry,
    before: oldVersions.get(entry.version),
    offered: offeredVersions.get(entry.version),
    isInParent: parentVersions.has(entry.version),
  }));
}

const byVersion = (entries: readonly KubernetesEntry[]) =>
  new Map(entries.map((entry) => [entry.version, entry]));

export const withoutLifeCycle = ({
  entry: { expirationDate: _date, lifecycle: _stages, ...entry },
}: ImageVersion): object => entry;

/**
 * Whether an entry has fields besides its version and life cycle. Such an entry defines an image
 * version, instead of overriding the parent's.
 */
const hasMoreThanLifeCycle = (version: ImageVersion): boolean =>
  Object.entries(withoutLifeCycle(version)).some(
    ([name, value]) => name !== 'version' && !semanticallyEqual(value, undefined),
  );

/**
 * Whether the NamespacedCloudProfile defines this image version, instead of overriding the
 * parent's. A version that it defined earlier stays its own when the parent adds the same version.
 */
export const isDefinedHere = (
  { image, version, entry }: ImageVersion,
  { parent, old }: Pick<VersionLists, 'parent' | 'old'>,
): boolean =>
  parent?.find(image, version) === undefined ||
  [entry, old?.find(image, version)?.entry].every((each) => listDefiningFields(each).length > 0);
