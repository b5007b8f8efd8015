import type { Input } from '../input.js';
import { settingsOf, type Settings, type ValidationOptions } from '../options.js';
import { semanticallyEqual } from '../semantic-equality.js';
import { readImageCatalog, type KubernetesEntry } from './image-catalog.js';
import type { ImageVersion } from './image-version.js';

/** What rules about a profile's own versions look at. */
export interface ProfileState extends Input {
  readonly settings: Settings;
  readonly versions: readonly ImageVersion[];
}

/** A version that the parent has as well, and what this profile said about it before. */
export interface OverriddenVersion {
  readonly version: ImageVersion;
  readonly before: ImageVersion | undefined;
}

/** What rules about a NamespacedCloudProfile look at. */
export interface NamespacedProfileState extends ProfileState {
  readonly isUpdate: boolean;
  /** Versions of the parent that are given another expiration date here. */
  readonly overrides: readonly OverriddenVersion[];
  /** Versions that were made here before the parent got them. */
  readonly overtaken: readonly (OverriddenVersion & { readonly before: ImageVersion })[];
}

/** The Kubernetes versions of a NamespacedCloudProfile. */
export interface KubernetesOverrides {
  readonly kubernetes: readonly {
    readonly version: KubernetesEntry;
    readonly before: KubernetesEntry | undefined;
    readonly isInParent: boolean;
  }[];
}

/** Context for rules about a CloudProfile of any shape. */
export function profileState(profile: unknown, options: ValidationOptions): ProfileState {
  const settings = settingsOf(options);
  const { versions, defects, contradictions } = readImageCatalog(profile, settings);
  return { settings, versions, defects, contradictions };
}

export const withoutLifeCycle = ({ entry: { expirationDate: _date, lifecycle: _stages, ...entry } }: ImageVersion): object => entry;

/** An override has only a version and its life cycle. An entry with more defines a version of its own. */
const saysMore = (version: ImageVersion): boolean =>
  Object.entries(withoutLifeCycle(version)).some(([name, value]) => name !== 'version' && !semanticallyEqual(value, undefined));

const byVersion = (entries: readonly KubernetesEntry[]) => new Map(entries.map((entry) => [entry.version, entry]));

/** Context for rules about a NamespacedCloudProfile of any shape. */
export function namespacedProfileState(
  request: { readonly profile?: unknown; readonly old?: unknown; readonly parent?: unknown },
  options: ValidationOptions,
): NamespacedProfileState & KubernetesOverrides {
  const settings = settingsOf(options);
  const isUpdate = request.old !== undefined && request.old !== null;
  const { versions, kubernetes, defects, contradictions } = readImageCatalog(request.profile, settings);
  const parent = readImageCatalog(request.parent, settings);
  const old = readImageCatalog(request.old, settings);
  const [inherited, earlier] = [byVersion(parent.kubernetes), byVersion(old.kubernetes)];

  const shared = versions
    .filter(({ image, version }) => parent.find(image, version))
    .map((version) => ({ version, before: isUpdate ? old.find(version.image, version.version) : undefined }));
  const isOvertaken = (each: OverriddenVersion): each is OverriddenVersion & { readonly before: ImageVersion } =>
    each.before !== undefined && saysMore(each.before);
  return {
    settings,
    versions: versions.filter(({ image, version }) => !parent.find(image, version)),
    isUpdate,
    kubernetes: (inherited.size === 0 ? [] : kubernetes).map((each) => ({
      version: each,
      before: earlier.get(each.version),
      isInParent: inherited.has(each.version),
    })),
    overrides: shared.filter((each) => !isOvertaken(each)),
    overtaken: shared.filter(isOvertaken),
    defects,
    contradictions,
  };
}
