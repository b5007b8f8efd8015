// Reads the machine images and Kubernetes versions of a CloudProfile, and answers what an image
// version supports. The profile may be malformed: a value of the wrong type reads as absent.
import {
  comparisonResult,
  inPlaceConfigOf,
  type MachineImageVersion,
  type VocabularyConflict,
} from '@gardener-inplace/api';
import { fieldPath, type FieldPath } from '../rule.js';
import {
  contradictionAt,
  createReader,
  entriesOf,
  isMembers,
  memberAt,
  membersOf,
  textOf,
  type InputProblems,
  type Members,
  type Reader,
  type Settings,
} from './input.js';
import {
  anyArchitecture,
  capabilitiesIn,
  imageArchitectures,
  type Capabilities,
} from './machine-types.js';
import { withProviderFlavors } from './provider-flavors.js';
import { lifeCycleDefects, readLifeCycle, meetsConstraint, type Expirable } from './versions.js';

/** Whether, and from where, an image version can be reached in place. */
interface InPlaceSupport {
  readonly supported: boolean;
  /**
   * Lowest current version from which an update may start; undefined: only new pools may choose
   * this version.
   */
  readonly minimum: string | undefined;
}

/** One version of a machine image as the rules see it. */
export interface ImageVersion {
  readonly path: FieldPath;
  readonly image: string;
  readonly version: string;
  /** The entry as it was given. */
  readonly entry: Members;
  readonly inPlace: InPlaceSupport | undefined;
  readonly architectures: readonly string[];
  /** RFC 3339. */
  readonly expirationDate: string | undefined;
  readonly classification: string | undefined;
  readonly lifecycle: readonly {
    readonly classification: string;
    readonly start: string | undefined;
  }[];
  readonly kubeletVersionConstraint: string | undefined;
  readonly conflicts: readonly VocabularyConflict[];
}

export interface CatalogImage {
  readonly name: string;
  readonly versions: readonly ImageVersion[];
}

interface ImageEntry extends CatalogImage {
  readonly path: FieldPath;
  readonly updateStrategy: string | undefined;
}

export interface KubernetesOffer extends Expirable {
  readonly version: string;
}

export interface KubernetesEntry extends KubernetesOffer {
  readonly path: FieldPath;
}

/** What a CloudProfile offers, as the rules see it. */
export interface ImageCatalog extends InputProblems {
  readonly images: readonly ImageEntry[];
  /** Every version of every image, in order. */
  readonly versions: readonly ImageVersion[];
  readonly kubernetes: readonly KubernetesEntry[];
  find(image: string, version: string): ImageVersion | undefined;
}

// Reading a profile

/** Reads a CloudProfile or NamespacedCloudProfile of any shape. */
export function readImageCatalog(
  profile: unknown,
  { vocabulary }: Pick<Settings, 'vocabulary'>,
): ImageCatalog {
  const read = createReader();
  const path = fieldPath('spec');
  const spec = read.object(memberAt(withProviderFlavors(profile), 'spec'), path);
  const capabilities = capabilitiesIn(profile);
  const images = read
    .list(spec, path, 'machineImages')
    .map((entry, index) =>
      readImage(entry, path.child('machineImages').index(index), read, capabilities),
    );
  const versions = images.flatMap((image) => image.versions);
  const byImage = indexVersions(images);
  const kubernetes = read.list(spec, path, 'kubernetes', 'versions').map((entry, index) => {
    const at = path.child('kubernetes', 'versions').index(index);
    return {
      entry,
      path: at,
      version: read.text(entry, at, 'version') ?? '',
      ...readLifeCycle(entry),
    };
  });
  return {
    images,
    versions,
    kubernetes,
    find: (image, version) => byImage.get(image)?.get(version),
    defects: [
      ...read.defects(),
      ...[...versions, ...kubernetes].flatMap((each) => lifeCycleDefects(each.entry, each.path)),
    ],
    contradictions: versions
      .filter(({ conflicts }) => conflicts.length > 0)
      .flatMap(({ conflicts, path: at }) =>
        conflicts.map((conflict) => contradictionAt(at, conflict, vocabulary)),
      ),
  };
}

const readImage = (
  value: unknown,
  path: FieldPath,
  read: Reader,
  capabilities: Capabilities,
): ImageEntry => {
  const entry = read.object(value, path);
  const name = read.text(entry, path, 'name') ?? '';
  const versions = read
    .list(entry, path, 'versions')
    .map((version, index) =>
      readImageVersion(version, name, path.child('versions').index(index), read, capabilities),
    );
  return { name, versions, path, updateStrategy: textOf(memberAt(entry, 'updateStrategy')) };
};

/** Copies the fields that have the right type, because `inPlaceConfigOf` trusts its input. */
function readInPlaceSection(
  entry: unknown,
  parent: FieldPath,
  name: string,
  read: Reader,
): object | undefined {
  const fields = read.members(entry, parent, name);
  if (fields === undefined) return undefined;
  const path = parent.child(name);
  return {
    supported: read.flag(fields, path, 'supported') ?? false,
    minVersionForUpdate: read.text(fields, path, 'minVersionForUpdate'),
    minVersionForInPlaceUpdate: read.text(fields, path, 'minVersionForInPlaceUpdate'),
  };
}

/** Reads one entry of an image's `versions`. */
function readImageVersion(
  value: unknown,
  image: string,
  path: FieldPath,
  read: Reader,
  capabilities: Capabilities,
): ImageVersion {
  const entry = read.object(value, path);
  const version = read.text(entry, path, 'version') ?? '';
  const { expirationDate, classification, lifecycle } = readLifeCycle(entry);
  const config = inPlaceConfigOf({
    version,
    inPlaceUpdates: readInPlaceSection(entry, path, 'inPlaceUpdates', read),
    inPlaceUpdateConfig: readInPlaceSection(entry, path, 'inPlaceUpdateConfig', read),
  } as MachineImageVersion);
  return {
    path,
    image,
    version,
    entry: membersOf(entry),
    inPlace: config.value && {
      supported: config.value.supported,
      minimum: config.value.minVersionForUpdate,
    },
    architectures: imageArchitectures(entry, capabilities),
    expirationDate,
    classification,
    lifecycle,
    kubeletVersionConstraint: read.text(entry, path, 'kubeletVersionConstraint'),
    conflicts: config.conflicts,
  };
}

/** Indexes versions by image name and version. Of repeated versions, the first counts. */
function indexVersions(images: readonly CatalogImage[]): Map<string, Map<string, ImageVersion>> {
  const byImage = new Map<string, Map<string, ImageVersion>>();
  for (const image of images) {
    const byVersion = byImage.get(image.name) ?? new Map<string, ImageVersion>();
    for (const entry of image.versions) {
      if (!byVersion.has(entry.version)) byVersion.set(entry.version, entry);
    }
    byImage.set(image.name, byVersion);
  }
  return byImage;
}

/** Whether the field equals the string. A field that is absent or not a string counts as empty. */
const hasText = (entry: unknown, name: string, text: string): boolean => {
  const value = isMembers(entry) && Object.hasOwn(entry, name) ? entry[name] : '';
  return value === text || (text === '' && typeof value !== 'string');
};

/**
 * Reads only the first entry with this image name and version. A profile lists hundreds of versions
 * and a Shoot uses a few, so this is much cheaper than `readImageCatalog`.
 */
export function findImageVersion(
  profile: unknown,
  image: string,
  version: string,
  read: Reader,
  capabilities: Capabilities,
): ImageVersion | undefined {
  const images = entriesOf(memberAt(profile, 'spec', 'machineImages'));
  for (let imageIndex = 0; imageIndex < images.length; imageIndex += 1) {
    const imageEntry = images[imageIndex];
    if (!hasText(imageEntry, 'name', image)) continue;
    const versions = entriesOf(memberAt(imageEntry, 'versions'));
    // The first condition is only for speed. It rules out nearly all entries, and reading a field
    // by a literal name is much faster than reading it by a variable, as `hasText` does.
    const index = versions.findIndex(
      (entry) =>
        (version === '' || (entry as Members | null)?.['version'] === version) &&
        hasText(entry, 'version', version),
    );
    if (index < 0) continue;
    const path = fieldPath('spec')
      .child('machineImages')
      .index(imageIndex)
      .child('versions')
      .index(index);
    return readImageVersion(versions[index], image, path, read, capabilities);
  }
  return undefined;
}

/** The Kubernetes versions of a CloudProfile of any shape. */
export const kubernetesOffersIn = (profile: unknown): readonly KubernetesOffer[] =>
  [...entriesOf(memberAt(profile, 'spec', 'kubernetes', 'versions'))].map((entry) => ({
    version: textOf(memberAt(entry, 'version')) ?? '',
    ...readLifeCycle(entry),
  }));

// What an image version supports

export const isOfferedFor = ({ architectures }: ImageVersion, architecture: string): boolean =>
  architectures.includes(architecture) || architectures.includes(anyArchitecture);

/** Matches a pre-release such as `1.34.0-rc.1`, but not a hyphen in the build part after `+`. */
const prereleasePattern = /^[^+]*\d-\w/;

/** Whether a kubelet version meets the `kubeletVersionConstraint` of an image version. */
export function runsKubelet(
  { kubeletVersionConstraint: constraint }: ImageVersion,
  version: string,
): boolean {
  if (!constraint) return true;
  if (!meetsConstraint(version, constraint)) return false;
  // As on the server, a pre-release meets only a constraint that names a pre-release itself.
  return !prereleasePattern.test(version) || prereleasePattern.test(constraint);
}

/** The types in the `containerRuntimes` of a `cri` section. */
export const runtimeTypesOf = (cri: unknown): readonly string[] =>
  entriesOf(memberAt(cri, 'containerRuntimes')).map(
    (runtime) => textOf(memberAt(runtime, 'type')) ?? '',
  );

/**
 * Lists the additional runtimes that an image version has for a CRI; undefined if it lacks that
 * CRI. A version that lists no CRI has containerd without additional runtimes.
 */
export function findRuntimes({ entry }: ImageVersion, name: string): readonly string[] | undefined {
  const listed = entriesOf(memberAt(entry, 'cri'));
  if (listed.length === 0) return name === 'containerd' ? [] : undefined;
  const cri = listed.find((each) => memberAt(each, 'name') === name);
  return cri === undefined ? undefined : runtimeTypesOf(cri);
}

/** Whether a new pool that is updated in place may start on this version. */
export const isUsableInPlace = ({ inPlace }: ImageVersion): boolean => inPlace?.supported === true;

/**
 * Whether an existing pool may move in place from `current` to this version; false if the versions
 * can't be compared. `current` is the right side of the comparison, where a partial version such as
 * `1592.1` matches every version that begins with it.
 */
export function isReachableFrom({ inPlace }: ImageVersion, current: string): boolean {
  if (inPlace?.supported !== true || inPlace.minimum === undefined) return false;
  const comparison = comparisonResult(inPlace.minimum, '<=', current);
  return comparison.ok && comparison.value;
}

/** Explains, for a message, why `isReachableFrom` is false for an image version. */
export function whyUnreachable({ inPlace }: ImageVersion): string {
  if (!inPlace?.supported) return 'it does not support in-place updates';
  if (inPlace.minimum === undefined) {
    return 'no in-place update reaches it, because the CloudProfile gives it no minVersionForUpdate';
  }
  return `it needs ${inPlace.minimum} or later`;
}
