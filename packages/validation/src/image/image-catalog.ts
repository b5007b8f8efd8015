import { fieldPath, type FieldPath } from '../field-path.js';
import { contradictionAt, type Input } from '../input.js';
import type { Settings } from '../options.js';
import { createReader, type Reader } from '../reader.js';
import { entriesOf, memberAt, membersOf, textOf } from '../unknown-value.js';
import { readImageVersion, type ImageVersion } from './image-version.js';
import { lifeCycleDefects, lifeCycleOf, type Expirable } from './life-cycle.js';
import { capabilitiesIn, type Capabilities } from './machine-types.js';

export interface Image {
  readonly name: string;
  readonly versions: readonly ImageVersion[];
}

/** A Kubernetes version on offer. */
export interface KubernetesOffer extends Expirable {
  readonly version: string;
}

export interface KubernetesEntry extends KubernetesOffer {
  readonly path: FieldPath;
}

/** What a CloudProfile offers, as the rules see it. */
export interface ImageCatalog extends Input {
  readonly images: readonly Image[];
  /** Every version of every image, in order. */
  readonly versions: readonly ImageVersion[];
  readonly kubernetes: readonly KubernetesEntry[];
  find(image: string, version: string): ImageVersion | undefined;
}

const readImage = (given: unknown, path: FieldPath, read: Reader, capabilities: Capabilities): Image => {
  const entry = read.object(given, path);
  const name = read.text(entry, path, 'name') ?? '';
  const versions = read
    .list(entry, path, 'versions')
    .map((version, index) => readImageVersion(version, name, path.child('versions').index(index), read, capabilities));
  return { name, versions };
};

/** The Kubernetes versions of a CloudProfile of any shape. */
export const kubernetesOffersIn = (profile: unknown): readonly KubernetesOffer[] =>
  entriesOf(memberAt(profile, 'spec', 'kubernetes', 'versions')).flatMap((entry) => ({
    version: textOf(memberAt(entry, 'version')) ?? '',
    ...lifeCycleOf(entry),
  }));

/** Reads a CloudProfile or NamespacedCloudProfile of any shape. */
export function readImageCatalog(profile: unknown, { vocabulary }: Pick<Settings, 'vocabulary'>): ImageCatalog {
  const read = createReader();
  const path = fieldPath('spec');
  const spec = read.object(memberAt(membersOf(profile), 'spec'), path);
  const capabilities = capabilitiesIn(profile);
  const images = read
    .list(spec, path, 'machineImages')
    .map((entry, index) => readImage(entry, path.child('machineImages').index(index), read, capabilities));
  const versions: ImageVersion[] = [];
  const byImage = new Map<string, Map<string, ImageVersion>>();
  for (const image of images) {
    const known = byImage.get(image.name) ?? new Map<string, ImageVersion>();
    for (const each of image.versions) {
      versions.push(each);
      if (!known.has(each.version)) known.set(each.version, each);
    }
    byImage.set(image.name, known);
  }
  const kubernetes = read.list(spec, path, 'kubernetes', 'versions').map((entry, index) => {
    const at = path.child('kubernetes', 'versions').index(index);
    return { entry, path: at, version: read.text(entry, at, 'version') ?? '', ...lifeCycleOf(entry) };
  });
  return {
    images,
    versions,
    kubernetes,
    find: (image, version) => byImage.get(image)?.get(version),
    defects: [...read.defects(), ...[...versions, ...kubernetes].flatMap((each) => lifeCycleDefects(each.entry, each.path))],
    contradictions: versions
      .filter(({ conflicts }) => conflicts.length > 0)
      .flatMap(({ conflicts, path: at }) => conflicts.map((conflict) => contradictionAt(at, conflict, vocabulary))),
  };
}
