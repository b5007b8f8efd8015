// Rules for the lists of Kubernetes and image versions in a CloudProfile or NamespacedCloudProfile.
// They follow cloudprofile.go and utils.go in Gardener's pkg/api/core/validation.
import { parseVersion } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import type { ImageCatalog, ImageVersion, KubernetesEntry } from '../model/cloud-profile.js';
import type { Settings } from '../model/input.js';
import type { VersionLists } from '../model/profile-state.js';
import { highestVersion, parseInstant, classifyVersion } from '../model/versions.js';
import {
  duplicate,
  fieldPath,
  type FieldPath,
  type Finding,
  forbidden,
  invalid,
  notSupported,
  required,
  type Rule,
} from '../rule.js';
import { collect, type Findings, repeated } from './field-checks.js';
import { isLabelValue } from './string-formats.js';

type VersionEntry = KubernetesEntry | ImageVersion;

const listVersions = ({ kubernetes, versions }: ImageCatalog): readonly VersionEntry[] => [
  ...kubernetes,
  ...versions,
];

/** Identifies a version across catalogs. A Kubernetes version has no image. */
const versionKey = (entry: VersionEntry): string =>
  JSON.stringify(['image' in entry ? entry.image : null, entry.version]);

const indexVersions = (catalog: ImageCatalog): ReadonlyMap<string, VersionEntry> =>
  new Map(listVersions(catalog).map((entry) => [versionKey(entry), entry]));

/** No Shoot could be created from a profile that offers nothing. */
export const versionsOffered: Rule<VersionLists> = {
  id: 'V-CP-04',
  sentence:
    'A profile offers a Kubernetes version and a machine image, and each image has a version.',
  condition: 'Required at the list that is empty.',
  exceptions:
    'An excerpt without spec.type may leave out the first two. A NamespacedCloudProfile may list an image of its parent without versions.',
  source: 'ValidateCloudProfileSpec',
  messages: { 'V-CP-04': 'must list at least one {what}' },
  check({ own: { kubernetes, images }, parent, isWhole }) {
    const findings: Finding[] = [];
    if (isWhole && kubernetes.length === 0) {
      const path = fieldPath('spec', 'kubernetes', 'versions');
      findings.push(required(path, undefined, { what: 'version' }));
    }
    if (isWhole && images.length === 0) {
      findings.push(required(fieldPath('spec', 'machineImages'), undefined, { what: 'image' }));
    }
    for (const { name, path, versions } of images) {
      if (versions.length > 0) continue;
      const isInParent = parent?.images.some((image) => image.name === name);
      if (!isInParent) {
        findings.push(required(path.child('versions'), undefined, { what: 'version' }));
      }
    }
    return findings;
  },
};

/** Shoots name their version exactly as the profile does, so a second entry would never be read. */
export const distinctVersions: Rule<VersionLists> = {
  id: 'V-CP-05',
  sentence: 'A Kubernetes version has three numbers, and no version or image is listed twice.',
  condition:
    'Invalid at a Kubernetes version with another form; Duplicate at each repetition; Required or Invalid at the name of an image.',
  source: 'validateKubernetesVersions, ValidateMachineImage',
  messages: {
    'V-CP-05/form': 'the version "{version}" must be three numbers, such as 1.35.4',
    'V-CP-05/twice': '{name} is listed twice; merge the entries',
    'V-CP-05/name': 'must be a name of up to 63 letters, digits, dashes, underscores and dots',
  },
  check: ({ own }) => [...checkVersionForms(own), ...findDuplicates(own), ...checkImageNames(own)],
};

const hasThreeNumbers = ({ version }: VersionEntry): boolean => /^\d+\.\d+\.\d+$/.test(version);

function checkVersionForms({ kubernetes }: ImageCatalog): Findings {
  return kubernetes
    .filter((entry) => !hasThreeNumbers(entry))
    .map(({ path, version }) => invalid(path, version, { problem: 'form', version }));
}

/** Reports repeated Kubernetes versions, images and image versions. */
function findDuplicates({ kubernetes, images, versions }: ImageCatalog): Findings {
  const listedTwice = (name: string, path: FieldPath) =>
    duplicate(path, name, { problem: 'twice', name });

  const wellFormed = kubernetes.filter(hasThreeNumbers);
  const kubernetesVersions = wellFormed.map(({ version }) => version);
  const imageNames = images.map(({ name }) => name);
  const imageVersions = versions.map(({ image, version }) => `${image}-${version}`);
  return [
    ...repeated(kubernetesVersions, (version, index) =>
      listedTwice(version, wellFormed[index]!.path.child('version')),
    ),
    ...repeated(imageNames, (name, index) => listedTwice(name, images[index]!.path)),
    ...repeated(imageVersions, (_, index) => {
      const { image, version, path } = versions[index]!;
      return listedTwice(`version ${version} of image ${image}`, path);
    }),
  ];
}

function checkImageNames({ images }: ImageCatalog): Findings {
  return collect(images, ({ name, path }) => {
    if (name === '') return [required(path.child('name'), name, { problem: 'name' })];
    return isLabelValue(name) ? [] : [invalid(path.child('name'), name, { problem: 'name' })];
  });
}

/** Maintenance moves a Shoot on when its version expires, so the last one has to stay. */
export const latestVersionStays: Rule<VersionLists> = {
  id: 'V-CP-06',
  sentence: 'The latest Kubernetes version does not expire.',
  condition: 'Invalid at its expirationDate, or at a lifecycle that ends with the stage expired.',
  source: 'validateCloudProfileKubernetesSettings',
  messages: {
    'V-CP-06':
      'the latest Kubernetes version, {version}, must not expire; add a later version, or remove the expiry',
  },
  check({ own: { kubernetes }, offered }) {
    // If a version cannot be parsed, it is unknown which version is the latest.
    if (!offered.kubernetes.every(({ version }) => parseVersion(version).ok)) return [];
    const version = highestVersion(offered.kubernetes);
    const latest = kubernetes.find((entry) => entry.version === version);
    if (latest === undefined) return [];

    const findings: Finding[] = [];
    if (latest.expirationDate !== undefined) {
      findings.push(invalid(latest.path.child('expirationDate'), undefined, { version }));
    }
    if (latest.lifecycle.at(-1)?.classification === 'expired') {
      findings.push(invalid(latest.path.child('lifecycle'), undefined, { version }));
    }
    return findings;
  },
};

/** The stage of a version has to be clear at any time. */
export const soundLifeCycle: Rule<VersionLists> = {
  id: 'V-CP-07',
  sentence:
    'A version has a classification and an expiration date, or a life cycle whose stages follow each other.',
  condition:
    'NotSupported for an unknown stage; Forbidden for the classification expired, and for both forms at once; Duplicate, Invalid or Required for stages out of order.',
  exceptions: 'The feature gate VersionClassificationLifecycle is taken to be on.',
  source: 'validateExpirableVersion',
  messages: {
    'V-CP-07/unknown': '"{stage}" is not a stage; use preview, supported, deprecated or expired',
    'V-CP-07/expired': 'cannot be expired; set expirationDate instead',
    'V-CP-07/mixed': 'has a lifecycle, so remove classification and expirationDate',
    'V-CP-07/order':
      'the stages must come once each, in the order preview, supported, deprecated, expired',
    'V-CP-07/start': 'every stage but the first needs a startTime that is not before the last one',
  },
  check: ({ own }) =>
    collect(listVersions(own), (entry) => [
      ...checkClassification(entry),
      ...findRepeatedStages(entry),
      ...checkStages(entry),
    ]),
};

/** The stages of a life cycle, in the order in which a version passes them. */
const stages = ['preview', 'supported', 'deprecated', 'expired'];

const unknownStage = (parent: FieldPath, stage: string): Finding =>
  notSupported(parent.child('classification'), stage, { problem: 'unknown', stage });

/** Checks `classification` and `expirationDate`, which are the alternative to a life cycle. */
function checkClassification(entry: VersionEntry): Findings {
  const { path, classification, expirationDate } = entry;
  const hasLifeCycle = entry.lifecycle.length > 0;

  const findings: Finding[] = [];
  if (classification !== undefined && !stages.includes(classification)) {
    findings.push(unknownStage(path, classification));
  }
  if (!hasLifeCycle && classification === 'expired') {
    findings.push(forbidden(path.child('classification'), 'expired', { problem: 'expired' }));
  }
  const hasAlternative = classification !== undefined || expirationDate !== undefined;
  if (hasLifeCycle && hasAlternative) {
    findings.push(forbidden(path, undefined, { problem: 'mixed' }));
  }
  return findings;
}

function findRepeatedStages({ path, lifecycle }: VersionEntry): Findings {
  const stageNames = lifecycle.map(({ classification }) => classification);
  return repeated(stageNames, (stage, index) =>
    duplicate(path.child('lifecycle').index(index).child('classification'), stage, {
      problem: 'order',
    }),
  );
}

/** Checks that each stage is known, and follows the previous stage in rank and in time. */
function checkStages({ path, lifecycle }: VersionEntry): Findings {
  const findings: Finding[] = [];
  let previousRank = -Infinity;
  let previousStart = -Infinity;

  for (const [index, { classification: stage, start }] of lifecycle.entries()) {
    const stagePath = path.child('lifecycle').index(index);
    if (!stages.includes(stage)) findings.push(unknownStage(stagePath, stage));

    const rank = stages.indexOf(stage);
    if (rank < previousRank) {
      findings.push(invalid(stagePath.child('classification'), stage, { problem: 'order' }));
    }
    previousRank = rank;

    if (start === undefined) {
      if (index > 0) findings.push(required(stagePath, undefined, { problem: 'start' }));
      continue;
    }
    const startTime = parseInstant(start);
    if (startTime < previousStart) findings.push(invalid(stagePath, start, { problem: 'start' }));
    previousStart = startTime;
  }
  return findings;
}

/** Automatic updates go to the supported version of a minor. */
export const oneSupportedPerMinor: Rule<VersionLists> = {
  id: 'V-CP-08',
  sentence: 'A minor has at most one version with the classification supported.',
  condition:
    'Forbidden at such a version, unless it has expired, if another of its minor has that classification or stage.',
  exceptions: 'Versions without a classification, and two that both have a life cycle.',
  source: 'validateSupportedVersionsConfiguration',
  messages: {
    'V-CP-08':
      '{version} and {other} are both supported; classify one of them as deprecated or preview',
  },
  check({ own, offered, parent, settings: { now } }) {
    const lists = [offered.kubernetes, ...offered.images.map(({ versions }) => versions)];
    const conflicts = lists
      .flatMap(groupSupportedByMinor)
      .flatMap((minor) => findConflicts(minor, now));

    const ownVersions = indexVersions(own);
    return collect(conflicts, ({ entry, other }) => {
      const params = { version: entry.version, other: other.version };
      if (parent === undefined) return [forbidden(entry.path, undefined, params)];

      // A NamespacedCloudProfile gets the error at whichever of the two versions it lists itself.
      const ownEntry = ownVersions.get(versionKey(entry)) ?? ownVersions.get(versionKey(other));
      return ownEntry === undefined ? [] : [forbidden(ownEntry.path, undefined, params)];
    });
  },
};

/** A version that is supported at some time. */
interface SupportedVersion {
  readonly entry: VersionEntry;
  /** The first two numbers, such as `1.34`. */
  readonly minor: string;
  /** The third number and the pre-release, which tell the versions of a minor apart. */
  readonly patch: string;
}

type VersionsOfMinor = readonly [SupportedVersion, ...SupportedVersion[]];

/** A version that is supported now, and another supported version of its minor. */
interface Conflict {
  readonly entry: VersionEntry;
  readonly other: VersionEntry;
}

/** Groups the versions that are ever supported. Returns no group if any of them is malformed. */
function groupSupportedByMinor(entries: readonly VersionEntry[]): readonly VersionsOfMinor[] {
  const supported: SupportedVersion[] = [];
  for (const entry of entries.filter(isEverSupported)) {
    const version = parseVersion(entry.version);
    if (!version.ok) return [];
    const { major, minor, patch, prerelease } = version.value;
    supported.push({ entry, minor: `${major}.${minor}`, patch: `${patch}-${prerelease}` });
  }
  return [...groupBy(supported, ({ minor }) => minor).values()];
}

/** Pairs each version that is supported now with the first version that has another patch. */
function findConflicts(versions: VersionsOfMinor, now: Settings['now']): readonly Conflict[] {
  const [first] = versions;
  const firstOfOtherPatch = versions.find(({ patch }) => patch !== first.patch);
  if (firstOfOtherPatch === undefined) return [];

  return versions
    .filter(({ entry }) => isSupportedNow(entry, now))
    .map(({ entry, patch }) => ({
      entry,
      other: patch === first.patch ? firstOfOtherPatch.entry : first.entry,
    }));
}

const isEverSupported = ({ classification, lifecycle }: VersionEntry): boolean =>
  classification === 'supported' || lifecycle.some((stage) => stage.classification === 'supported');

const isSupportedNow = (entry: VersionEntry, now: Settings['now']): boolean =>
  entry.classification === 'supported' && classifyVersion(entry, now) === 'supported';

/** Shoots may be using it already. */
export const staysAvailable: Rule<VersionLists> = {
  id: 'V-CP-09',
  sentence: 'A version that has become available stays so.',
  condition:
    'Forbidden on update at a version whose life cycle had begun, and now begins in the future.',
  exceptions: 'NamespacedCloudProfiles, where Gardener looks at the Shoots instead.',
  source: 'ValidateCloudProfileExpirableVersionsUpdate',
  messages: {
    'V-CP-09': '{version} is available already, so its first stage cannot move into the future',
  },
  check({ own, old, settings: { now } }) {
    if (old === undefined) return [];
    const oldVersions = indexVersions(old);
    const isAvailable = (entry: VersionEntry | undefined): boolean =>
      entry !== undefined && classifyVersion(entry, now) !== 'unavailable';

    // Versions are compared by key, so a version that is listed twice gets the error twice.
    const entries = listVersions(own);
    const withdrawnKeys = new Set(
      entries
        .filter((entry) => isAvailable(oldVersions.get(versionKey(entry))) && !isAvailable(entry))
        .map(versionKey),
    );
    return entries
      .filter((entry) => withdrawnKeys.has(versionKey(entry)))
      .map(({ path, version }) => forbidden(path, undefined, { version }));
  },
};
