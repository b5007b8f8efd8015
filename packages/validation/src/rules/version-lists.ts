// The lists of Kubernetes and image versions, in both kinds of profile. Gardener:
// pkg/api/core/validation, cloudprofile.go and utils.go.
import { parseVersion } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/helpers';
import type { ImageCatalog, ImageVersion, KubernetesEntry } from '../model/cloud-profile.js';
import type { VersionLists } from '../model/profile-state.js';
import { highestVersion, parseInstant, classifyVersion } from '../model/versions.js';
import {
  duplicate,
  fieldPath,
  forbidden,
  invalid,
  notSupported,
  required,
  type Rule,
} from '../rule.js';
import { type Findings, isLabelValue, repeated } from './field-checks.js';

type Entry = KubernetesEntry | ImageVersion;

/** Every list of versions, by the name of its image. Kubernetes has none. */
const listsOf = ({
  kubernetes,
  images,
}: ImageCatalog): readonly (readonly [string | undefined, readonly Entry[]])[] => [
  [undefined, kubernetes],
  ...images.map(({ name, versions }) => [name, versions] as const),
];

const versionKey = (entry: Entry): string =>
  JSON.stringify(['image' in entry ? entry.image : null, entry.version]);
const entriesIn = ({ kubernetes, versions }: ImageCatalog): readonly Entry[] => [
  ...kubernetes,
  ...versions,
];
const indexVersions = (catalog: ImageCatalog): ReadonlyMap<string, Entry> =>
  new Map(entriesIn(catalog).map((each) => [versionKey(each), each]));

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
  check: ({ own: { kubernetes, images }, parent, isWhole }) => [
    ...(isWhole && kubernetes.length === 0
      ? [required(fieldPath('spec', 'kubernetes', 'versions'), undefined, { what: 'version' })]
      : []),
    ...(isWhole && images.length === 0
      ? [required(fieldPath('spec', 'machineImages'), undefined, { what: 'image' })]
      : []),
    ...images
      .filter(
        ({ name, versions }) =>
          versions.length === 0 && !parent?.images.some((each) => each.name === name),
      )
      .map(({ path }) => required(path.child('versions'), undefined, { what: 'version' })),
  ],
};

const isComplete = ({ version }: Entry): boolean => /^\d+\.\d+\.\d+$/.test(version);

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
  check({ own: { kubernetes, images, versions } }) {
    const complete = kubernetes.filter(isComplete);
    const twice = (name: string, path: Entry['path']) =>
      duplicate(path, name, { problem: 'twice', name });
    return [
      ...kubernetes
        .filter((each) => !isComplete(each))
        .map(({ path, version }) => invalid(path, version, { problem: 'form', version })),
      ...repeated(
        complete.map(({ version }) => version),
        (name, index) => twice(name, complete[index]!.path.child('version')),
      ),
      ...repeated(
        images.map(({ name }) => name),
        (name, index) => twice(name, images[index]!.path),
      ),
      ...repeated(
        versions.map(({ image, version }) => `${image}-${version}`),
        (_, index) =>
          twice(
            `version ${versions[index]!.version} of image ${versions[index]!.image}`,
            versions[index]!.path,
          ),
      ),
      ...images
        .filter(({ name }) => name === '' || !isLabelValue(name))
        .map(({ name, path }) =>
          (name === '' ? required : invalid)(path.child('name'), name, { problem: 'name' }),
        ),
    ];
  },
};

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
    const version = offered.kubernetes.every(splitVersion)
      ? highestVersion(offered.kubernetes)
      : undefined;
    const {
      path,
      expirationDate,
      lifecycle = [],
    } = kubernetes.find((each) => each.version === version) ?? {};
    const fields = [
      ...(expirationDate === undefined ? [] : ['expirationDate']),
      ...(lifecycle.at(-1)?.classification === 'expired' ? ['lifecycle'] : []),
    ];
    return fields.map((field) => invalid(path!.child(field), undefined, { version }));
  },
};

const stages = ['preview', 'supported', 'deprecated', 'expired'];

function lifeCycleFindings({ path, classification, expirationDate, lifecycle }: Entry): Findings {
  const unknown = (at: Entry['path'], stage: string | undefined): Findings =>
    stage === undefined || stages.includes(stage)
      ? []
      : [notSupported(at.child('classification'), stage, { problem: 'unknown', stage })];
  const isMixed = lifecycle.length > 0 && (classification ?? expirationDate) !== undefined;
  let latest = -Infinity;
  return [
    ...unknown(path, classification),
    ...(lifecycle.length === 0 && classification === 'expired'
      ? [forbidden(path.child('classification'), 'expired', { problem: 'expired' })]
      : []),
    ...(isMixed ? [forbidden(path, undefined, { problem: 'mixed' })] : []),
    ...repeated(
      lifecycle.map((each) => each.classification),
      (stage, index) =>
        duplicate(path.child('lifecycle').index(index).child('classification'), stage, {
          problem: 'order',
        }),
    ),
    ...lifecycle.flatMap(({ classification: stage, start }, index) => {
      const at = path.child('lifecycle').index(index);
      const earlier = latest;
      const isEarly =
        stages.indexOf(stage) < stages.indexOf(lifecycle[index - 1]?.classification ?? '');
      if (start !== undefined) latest = parseInstant(start);
      return [
        ...unknown(at, stage),
        ...(isEarly ? [invalid(at.child('classification'), stage, { problem: 'order' })] : []),
        ...(start === undefined && index > 0
          ? [required(at, undefined, { problem: 'start' })]
          : []),
        ...(latest < earlier ? [invalid(at, start, { problem: 'start' })] : []),
      ];
    }),
  ];
}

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
  check: ({ own }) => entriesIn(own).flatMap(lifeCycleFindings),
};

function splitVersion({ version }: Entry): readonly [minor: string, rest: string] | undefined {
  const parsed = parseVersion(version);
  return parsed.ok
    ? [
        `${parsed.value.major}.${parsed.value.minor}`,
        `${parsed.value.patch}-${parsed.value.prerelease}`,
      ]
    : undefined;
}

/** Automatic updates go to the supported version of a minor. */
export const oneSupportedPerMinor: Rule<VersionLists> = {
  id: 'V-CP-08',
  sentence: 'A minor has at most one version with the classification supported.',
  condition:
    'Forbidden at such a version, unless it has expired, if another of its minor has that classification or stage.',
  exceptions:
    'Versions without a classification, and two that both have a life cycle. Without `now`, versions that have an expiration date.',
  source: 'validateSupportedVersionsConfiguration',
  messages: {
    'V-CP-08':
      '{version} and {other} are both supported; classify one of them as deprecated or preview',
  },
  check({ own, offered, parent, settings: { now } }) {
    const mine = indexVersions(own);
    const isEver = (entry: Entry): boolean =>
      [entry, ...entry.lifecycle].some(({ classification }) => classification === 'supported');
    const isNow = (entry: Entry): boolean =>
      entry.classification === 'supported' &&
      (now === undefined
        ? entry.expirationDate === undefined
        : classifyVersion(entry, now) === 'supported');
    const lists = listsOf(offered)
      .map(([, list]) => list.filter(isEver))
      .filter((list) => list.every(splitVersion));
    return lists
      .flatMap((list) => [...groupBy(list, (each) => splitVersion(each)![0]).values()])
      .flatMap((minor) => {
        const patches = [...groupBy(minor, (each) => splitVersion(each)![1]).values()];
        return minor.filter(isNow).flatMap((entry) => {
          const other = patches.find(
            ([first]) => splitVersion(first!)![1] !== splitVersion(entry)![1],
          )?.[0];
          if (other === undefined) return [];
          const { path } =
            parent === undefined
              ? entry
              : (mine.get(versionKey(entry)) ?? mine.get(versionKey(other)) ?? {});
          return path === undefined
            ? []
            : forbidden(path, undefined, { version: entry.version, other: other.version });
        });
      });
  },
};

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
    const before = old && indexVersions(old);
    const isAvailable = (entry: Entry | undefined): boolean =>
      entry !== undefined && classifyVersion(entry, now) !== 'unavailable';
    const withdrawn = new Set(
      entriesIn(own)
        .filter((each) => isAvailable(before?.get(versionKey(each))) && !isAvailable(each))
        .map(versionKey),
    );
    return entriesIn(own).flatMap((ownVersion) =>
      withdrawn.has(versionKey(ownVersion))
        ? forbidden(ownVersion.path, undefined, { version: ownVersion.version })
        : [],
    );
  },
};
