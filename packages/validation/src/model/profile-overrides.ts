import { toPlain, type CloudProfile, type Input, type NamespacedCloudProfile } from '@gardener-inplace/api';
import { readImageCatalog, type ImageVersion, type KubernetesEntry } from './cloud-profile.js';
import {
  entriesOf,
  memberAt,
  membersOf,
  settingsOf,
  textOf,
  textsOf,
  type InputProblems,
  type Members,
  type Settings,
  type ValidationOptions,
} from './input.js';
import { semanticallyEqual } from './semantic-equality.js';
import { instantOf } from './versions.js';

/** The parent's entries in their order, then the new ones. */
function mergeLists(
  inherited: unknown,
  own: unknown,
  key: string,
  merge?: (inherited: Members, own: Members) => Members,
): readonly unknown[] {
  const merged = new Map(Array.from(entriesOf(inherited), (entry) => [memberAt(entry, key), entry]));
  for (const entry of entriesOf(own)) {
    const name = memberAt(entry, key);
    merged.set(name, merge && merged.has(name) ? merge(membersOf(merged.get(name)), membersOf(entry)) : entry);
  }
  return [...merged.values()];
}

/** A life cycle replaces the parent's. An expiration date moves only its end. */
function mergeLifeCycle(inherited: Members, own: Members): Members {
  const [lifecycle, expirationDate] = [entriesOf(memberAt(own, 'lifecycle')), memberAt(own, 'expirationDate')];
  if (lifecycle.length > 0) {
    const { classification: _classification, expirationDate: _expirationDate, ...rest } = inherited;
    return { ...rest, lifecycle };
  }
  if (expirationDate === undefined) return inherited;
  const stages = entriesOf(memberAt(inherited, 'lifecycle'));
  if (stages.length === 0) return { ...inherited, expirationDate };
  const isCutOff = (stage: unknown): boolean =>
    memberAt(stage, 'classification') === 'expired' || instantOf(memberAt(stage, 'startTime')) >= instantOf(expirationDate);
  return {
    ...inherited,
    lifecycle: [...stages.filter((stage) => !isCutOff(stage)), { classification: 'expired', startTime: expirationDate }],
  };
}

/** The fields of an entry that define an image version, rather than override the life cycle of the parent's. */
export const definingFieldsOf = (entry: unknown): readonly string[] =>
  ['classification', 'cri', 'architectures', 'capabilityFlavors', 'kubeletVersionConstraint'].filter((field) => {
    const value = memberAt(entry, field);
    return Array.isArray(value) ? value.length > 0 : value !== undefined && value !== '';
  });

/** A version that the project defined before the parent had it stays the project's. */
const mergeImageVersion = (inherited: Members, own: Members): Members =>
  definingFieldsOf(own).length > 0 ? own : mergeLifeCycle(inherited, own);

const mergeImage = (inherited: Members, own: Members): Members => ({
  ...inherited,
  ...(memberAt(own, 'updateStrategy') ? { updateStrategy: own['updateStrategy'] } : {}),
  versions: mergeLists(memberAt(inherited, 'versions'), memberAt(own, 'versions'), 'version', mergeImageVersion),
});

/** A project can't add Kubernetes versions. */
function mergeKubernetes(inherited: unknown, own: unknown): Members {
  const known = new Set(entriesOf(memberAt(inherited, 'versions')).map((entry) => memberAt(entry, 'version')));
  const overrides = entriesOf(memberAt(own, 'versions')).filter((entry) => known.has(memberAt(entry, 'version')));
  return { ...membersOf(inherited), versions: mergeLists(memberAt(inherited, 'versions'), overrides, 'version', mergeLifeCycle) };
}

/** A parent without capabilities reads only the `architecture` field. */
function withArchitecture(type: unknown): unknown {
  const [architecture] = textsOf(memberAt(type, 'capabilities', 'architecture'));
  return architecture === undefined ? type : { architecture, ...membersOf(type) };
}

const mergers: Readonly<Record<string, (inherited: unknown, own: unknown) => unknown>> = {
  kubernetes: mergeKubernetes,
  machineImages: (inherited, own) => mergeLists(inherited, own, 'name', mergeImage),
  machineTypes: (inherited, own) => mergeLists(inherited, entriesOf(own).map(withArchitecture), 'name'),
  volumeTypes: (inherited, own) => mergeLists(inherited, own, 'name'),
  caBundle: (inherited, own) => `${textOf(inherited) ?? ''}${textOf(own) ?? ''}`,
  limits: (inherited, own) => {
    const maxNodesTotal = memberAt(own, 'maxNodesTotal');
    return { ...membersOf(inherited), ...(typeof maxNodesTotal === 'number' && maxNodesTotal > 0 && { maxNodesTotal }) };
  },
};

/**
 * Merges a NamespacedCloudProfile into its parent: expiration dates, life cycles, images, machine types, volume types and limits. The
 * result has the metadata of the NamespacedCloudProfile. `providerConfig`, which provider extensions merge, is the parent's.
 *
 * ```ts
 * admitShoot({ operation: 'create', shoot, cloudProfile: mergeCloudProfile(parent, namespaced) }, { now });
 * ```
 * @source gardener-controller-manager, `MergeCloudProfiles`
 */
export function mergeCloudProfile(parent: Input<CloudProfile>, namespaced: Input<NamespacedCloudProfile>): CloudProfile {
  const inherited = membersOf(memberAt(parent, 'spec'));
  const merged = Object.entries(mergers).flatMap(([name, merge]) => {
    const own = memberAt(namespaced, 'spec', name);
    return own === undefined ? [] : [[name, merge(memberAt(inherited, name), own)] as const];
  });
  return toPlain<CloudProfile>({
    apiVersion: 'core.gardener.cloud/v1beta1',
    kind: 'CloudProfile',
    metadata: { ...membersOf(memberAt(namespaced, 'metadata')) },
    spec: { ...inherited, ...Object.fromEntries(merged) },
  });
}

/** What rules about a profile's own versions look at. */
export interface ProfileState extends InputProblems {
  readonly settings: Settings;
  readonly versions: readonly ImageVersion[];
}

/** A version that the parent has as well, and what this profile said about it before. */
interface OverriddenVersion {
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
