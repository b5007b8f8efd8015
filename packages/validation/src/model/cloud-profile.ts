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
import { capabilitiesIn, imageArchitectures, type Capabilities } from './machine-types.js';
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

/** Only what has the right type: the reader of `api` trusts its input. */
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
  given: unknown,
  image: string,
  path: FieldPath,
  read: Reader,
  capabilities: Capabilities,
): ImageVersion {
  const entry = read.object(given, path);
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

export const isOfferedFor = ({ architectures }: ImageVersion, architecture: string): boolean =>
  architectures.includes(architecture) || architectures.includes('*');

const prerelease = /^[^+]*\d-\w/;

/** As on the server, a pre-release meets only a constraint that names a pre-release itself. */
export const runsKubelet = (
  { kubeletVersionConstraint: constraint }: ImageVersion,
  version: string,
): boolean =>
  !constraint ||
  (meetsConstraint(version, constraint) &&
    (!prerelease.test(version) || prerelease.test(constraint)));

/** The types in the `containerRuntimes` of a `cri` section. */
export const runtimeTypesOf = (cri: unknown): readonly string[] =>
  entriesOf(memberAt(cri, 'containerRuntimes')).map(
    (runtime) => textOf(memberAt(runtime, 'type')) ?? '',
  );

/**
 * The additional runtimes that a version has for a CRI; undefined if it lacks the CRI. A version
 * that lists none has plain containerd.
 */
export function findRuntimes({ entry }: ImageVersion, name: string): readonly string[] | undefined {
  const listed = entriesOf(memberAt(entry, 'cri'));
  const cri = (listed.length === 0 ? [{ name: 'containerd' }] : listed).find(
    (each) => memberAt(each, 'name') === name,
  );
  return cri === undefined ? undefined : runtimeTypesOf(cri);
}

/** Whether a new pool that is updated in place may start on this version. */
export const isUsableInPlace = ({ inPlace }: ImageVersion): boolean => inPlace?.supported === true;

/**
 * Whether an existing pool may move in place from `current` to this version. What can't be compared
 * is refused. The current version is the right side of the comparison, so a partial one (`1592.1`)
 * stands for every version it covers.
 */
export function isReachableFrom({ inPlace }: ImageVersion, current: string): boolean {
  if (inPlace?.supported !== true || inPlace.minimum === undefined) return false;
  const reached = comparisonResult(inPlace.minimum, '<=', current);
  return reached.ok && reached.value;
}

/** What keeps an update in place from a version for which `isReachableFrom` is false. */
export function whyUnreachable({ inPlace }: ImageVersion): string {
  if (!inPlace?.supported) return 'it does not support in-place updates';
  if (inPlace.minimum === undefined) {
    return 'no in-place update reaches it, because the CloudProfile gives it no minVersionForUpdate';
  }
  return `it needs ${inPlace.minimum} or later`;
}

export interface CatalogImage {
  readonly name: string;
  readonly versions: readonly ImageVersion[];
}

interface ImageEntry extends CatalogImage {
  readonly path: FieldPath;
  readonly updateStrategy: string | undefined;
}

/** A Kubernetes version on offer. */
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

const readImage = (
  given: unknown,
  path: FieldPath,
  read: Reader,
  capabilities: Capabilities,
): ImageEntry => {
  const entry = read.object(given, path);
  const name = read.text(entry, path, 'name') ?? '';
  const versions = read
    .list(entry, path, 'versions')
    .map((version, index) =>
      readImageVersion(version, name, path.child('versions').index(index), read, capabilities),
    );
  return { name, versions, path, updateStrategy: textOf(memberAt(entry, 'updateStrategy')) };
};

/** The Kubernetes versions of a CloudProfile of any shape. */
export const kubernetesOffersIn = (profile: unknown): readonly KubernetesOffer[] =>
  [...entriesOf(memberAt(profile, 'spec', 'kubernetes', 'versions'))].map((entry) => ({
    version: textOf(memberAt(entry, 'version')) ?? '',
    ...readLifeCycle(entry),
  }));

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
  const versions: ImageVersion[] = [];
  const byImage = new Map<string, Map<string, ImageVersion>>();
  for (const image of images) {
    const known = byImage.get(image.name) ?? new Map<string, ImageVersion>();
    for (const imageVersion of image.versions) {
      versions.push(imageVersion);
      if (!known.has(imageVersion.version)) known.set(imageVersion.version, imageVersion);
    }
    byImage.set(image.name, known);
  }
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

/** Whether the field equals the string. A field that is absent or not a string counts as empty. */
const says = (entry: unknown, name: string, text: string): boolean => {
  const value = isMembers(entry) && Object.hasOwn(entry, name) ? entry[name] : '';
  return value === text || (text === '' && typeof value !== 'string');
};

/**
 * The first entry of that name and version in a CloudProfile of any shape. Profiles list hundreds
 * of versions where a Shoot chooses a few: the others are not read.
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
    if (!says(imageEntry, 'name', image)) continue;
    const versions = entriesOf(memberAt(imageEntry, 'versions'));
    // A load by a literal name rules out nearly all entries, and is much faster than one by a
    // variable.
    const index = versions.findIndex(
      (entry) =>
        (version === '' || (entry as Members | null)?.['version'] === version) &&
        says(entry, 'version', version),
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
