// Rules for the image versions of a CloudProfile, and for the versions that a
// NamespacedCloudProfile overrides in its parent. The end of the file lists all rules of both
// kinds.
import { orderVersions, parseVersion, type Vocabulary } from '@gardener-inplace/api';
import type { ImageVersion, KubernetesEntry } from '../model/cloud-profile.js';
import { memberAt, type Settings } from '../model/input.js';
import { listDefiningFields } from '../model/profile-overrides.js';
import {
  type KubernetesOverrides,
  type NamespacedProfileState,
  type ProfileState,
  type VersionLists,
  withoutLifeCycle,
} from '../model/profile-state.js';
import { semanticallyEqual } from '../model/semantic-equality.js';
import { expiryOf, parseInstant, whyInactive, type Expirable } from '../model/versions.js';
import {
  forbidden,
  invalid,
  notSupported,
  required,
  type Block,
  type FieldPath,
  type Finding,
  type Params,
  type Rule,
} from '../rule.js';
import { additionsComplete, knownFlavors, knownImageSettings } from './image-contents.js';
import { oneVocabulary, readable } from './structure.js';
import {
  distinctVersions,
  latestVersionStays,
  oneSupportedPerMinor,
  soundLifeCycle,
  staysAvailable,
  versionsOffered,
} from './version-lists.js';

/** Returns the path of an image version's section about in-place updates. */
const sectionPath = (version: FieldPath, vocabulary: Vocabulary): FieldPath =>
  version.child(vocabulary === 'gep' ? 'inPlaceUpdateConfig' : 'inPlaceUpdates');

/**
 * Returns the path of the minimum, which is the lowest version from which a node can be updated in
 * place. Gardener's errors leave the section out of that path, and use another name than the field
 * has. Ours do the same.
 */
const minimumPath = (version: FieldPath, vocabulary: Vocabulary): FieldPath =>
  vocabulary === 'gep'
    ? sectionPath(version, vocabulary).child('minVersionForUpdate')
    : version.child('minVersionForInPlaceUpdate');

const invalidMinimum = (
  { path, image, version, inPlace }: ImageVersion,
  { vocabulary }: Settings,
): Finding =>
  invalid(minimumPath(path, vocabulary), inPlace?.minimum, {
    image,
    version,
    minimum: inPlace?.minimum,
  });

/** No pool could ever meet a minimum that is not a version. */
const readableMinimum: Rule<ProfileState> = {
  id: 'V-CP-01',
  sentence: 'The minimum of an image version is a valid version number.',
  condition:
    'Invalid when minVersionForUpdate is present and cannot be parsed; an empty string counts as present.',
  exceptions:
    'Gardener accepts a minimum above the version, a minimum without support, and support without a minimum.',
  source: 'ValidateMachineImageVersion',
  since: '1.113',
  messages: { 'V-CP-01': '"{minimum}" is not a version' },
  check: ({ versions, settings }) =>
    versions
      .filter(({ inPlace }) => inPlace?.minimum !== undefined && !parseVersion(inPlace.minimum).ok)
      .map((each) => invalidMinimum(each, settings)),
};

/** Defaulting, admission and maintenance all compare versions. */
const readableVersion: Rule<ProfileState> = {
  id: 'V-CP-02',
  sentence: 'An image version is a valid version number.',
  condition: 'Required and Invalid when version is empty; Invalid when it cannot be parsed.',
  source: 'ValidateMachineImageVersion',
  messages: {
    'V-CP-02/empty': 'must be set',
    'V-CP-02/unparsable': '"{version}" is not a version',
  },
  check: ({ versions }) =>
    versions.flatMap(({ path, image, version }) => {
      const field = path.child('version');
      if (parseVersion(version).ok) return [];

      const unparsable = invalid(field, version, { problem: 'unparsable', image, version });
      if (version !== '') return [unparsable];
      // Gardener reports an empty version twice: as missing, and as unparsable.
      return [required(field, undefined, { problem: 'empty', image }), unparsable];
    }),
};

/** A version below its own minimum can only be reached by a downgrade, which V-SHOOT-15 refuses. */
const minimumWithinReach: Rule<ProfileState> = {
  id: 'STRICT-05',
  sentence: 'The minimum of an image version is not above the version.',
  condition: 'Invalid at the minimum when it is higher than the version.',
  source: 'this project',
  strict: true,
  messages: {
    'STRICT-05':
      'must not be above the version itself, {version}: it could only be reached by going back',
  },
  check: ({ versions, settings }) =>
    versions
      .filter(({ version, inPlace }) => {
        const order = orderVersions(inPlace?.minimum ?? '', version);
        return order.ok && order.value > 0;
      })
      .map((each) => invalidMinimum(each, settings)),
};

/** Reports each field of an override that only the parent may set. */
function findForbiddenFields(
  { path, image, version, entry, inPlace }: ImageVersion,
  { vocabulary }: Settings,
): readonly Finding[] {
  const findings = listDefiningFields(entry).map((field) =>
    forbidden(path.child(field), memberAt(entry, field), { image, version, field }),
  );
  if (inPlace) {
    const section = sectionPath(path, vocabulary);
    const field = section.toString().split('.').at(-1);
    findings.push(forbidden(section, undefined, { image, version, field }));
  }
  return findings;
}

/**
 * The landscape's operator defines what an image supports; a project only decides how long it is
 * offered.
 */
const overrideOnlyExpiration: Rule<NamespacedProfileState> = {
  id: 'V-NCP-01',
  sentence:
    'A version of the parent is given another expiration date or life cycle and nothing else.',
  condition:
    'Forbidden for each of inPlaceUpdates (supported: false too), classification, cri, architectures, capabilityFlavors and kubeletVersionConstraint that the override carries.',
  exceptions:
    'Versions the parent does not have; V-NCP-04: versions made here before the parent got them.',
  source: 'validateNamespacedCloudProfileExtendedMachineImages',
  since: '1.124',
  messages: {
    'V-NCP-01':
      'cannot be set: version {version} of image {image} belongs to the parent, and only its expiration date or lifecycle may differ',
  },
  check: ({ overrides, settings }) =>
    overrides.flatMap(({ version }) => findForbiddenFields(version, settings)),
};

/** A version of the parent that a NamespacedCloudProfile lists with another expiry. */
interface Override {
  readonly version: ImageVersion | KubernetesEntry;
  /** The version's entry in the NamespacedCloudProfile before this update. */
  readonly before: Expirable | undefined;
  /** What Shoots were offered before this update, by this profile or its parent. */
  readonly offered?: Expirable | undefined;
}

/** Checks that an override has an expiry, and that an update does not move it into the past. */
function checkExpiry(
  { version, before, offered = before }: Override,
  { isUpdate, settings }: NamespacedProfileState,
  imageParams: Params = {},
): readonly Finding[] {
  const hasStages = version.lifecycle.length > 0;
  const field = version.path.child(hasStages ? 'lifecycle' : 'expirationDate');
  const expirationDate = expiryOf(version);
  const params = { ...imageParams, version: version.version };

  if (!hasStages && expirationDate === undefined) {
    // Only an image version that the profile listed before may do without an expiry.
    const isStoredImageVersion = before !== undefined && 'image' in version;
    return isStoredImageVersion ? [] : [invalid(field, null, { ...params, problem: 'missing' })];
  }

  const hasExpired = (entry: Expirable): boolean => whyInactive(entry, settings.now) === 'expired';
  if (!isUpdate || !hasExpired(version)) return [];

  // An expiry that has passed may stay. `Object.is` also takes two unreadable dates (NaN) as equal.
  const isUnchanged =
    offered &&
    hasExpired(offered) &&
    Object.is(parseInstant(expiryOf(offered)), parseInstant(expirationDate));
  if (isUnchanged) return [];

  return [
    invalid(field, expirationDate, {
      ...params,
      problem: 'past',
      expirationDate: expirationDate ?? 'the expiry',
    }),
  ];
}

/** An expiry that is moved into the past would withdraw the version at once. */
const overrideExpiration: Rule<NamespacedProfileState> = {
  id: 'V-NCP-02',
  sentence:
    'An override of an image version has an expiration date or a life cycle, and an update does not move the expiry into the past.',
  condition:
    'Invalid at expirationDate when both are missing from a new override; on update, at whichever is given when the expiry has passed and differs from before.',
  exceptions: 'Versions that the parent does not have.',
  source: 'validateMachineImageOverrides',
  since: '1.124',
  messages: {
    'V-NCP-02/missing':
      'must be set: an override of version {version} needs an expiration date or a lifecycle',
    'V-NCP-02/past': '{expirationDate} is in the past; choose a later time',
  },
  check: (state) =>
    [...state.overrides, ...state.definedBeforeParent].flatMap((each) =>
      checkExpiry(each, state, { image: each.version.image }),
    ),
};

/**
 * A version that a project added before its parent did may stay unchanged, because pools already
 * use it.
 */
const earlierDefinitionUnchanged: Rule<NamespacedProfileState> = {
  id: 'V-NCP-04',
  sentence:
    'A version made here before the parent got it stays as it is, except for its expiration date and life cycle.',
  condition:
    'Forbidden at versions[j] on update when anything but expirationDate and lifecycle differs from the old profile.',
  source: 'validateMachineImageOverrides',
  since: '1.124',
  messages: {
    'V-NCP-04':
      'the parent now has version {version} of image {image}: only its expiration date or lifecycle may change',
  },
  check: ({ definedBeforeParent }) =>
    definedBeforeParent
      .filter(
        ({ version, before }) =>
          !semanticallyEqual(withoutLifeCycle(before), withoutLifeCycle(version)),
      )
      .map(({ version: { path, image, version } }) =>
        forbidden(path, undefined, { image, version }),
      ),
};

/**
 * The operator decides which Kubernetes versions Gardener runs. A project only decides how long
 * they are offered.
 */
const kubernetesOverrides: Rule<NamespacedProfileState & KubernetesOverrides> = {
  id: 'V-NCP-05',
  sentence:
    "A Kubernetes version is one of the parent's, with another expiration date or life cycle.",
  condition: 'NotSupported at version when the parent does not have it; otherwise as V-NCP-02.',
  exceptions: 'A parent that lists no Kubernetes versions.',
  source: 'validateKubernetesVersionOverrides',
  messages: {
    'V-NCP-05/unknown':
      'the parent does not have Kubernetes {version}, and a NamespacedCloudProfile cannot add it; remove this entry',
    'V-NCP-05/missing':
      'must be set: an override of Kubernetes {version} needs an expiration date or a lifecycle',
    'V-NCP-05/past': '{expirationDate} is in the past; choose a later time',
  },
  check: (state) =>
    state.kubernetes.flatMap((override) => {
      const { path, version } = override.version;
      return override.isInParent
        ? checkExpiry(override, state)
        : [notSupported(path.child('version'), version, { problem: 'unknown', version })];
    }),
};

const versionListRules = [
  versionsOffered,
  distinctVersions,
  latestVersionStays,
  soundLifeCycle,
  oneSupportedPerMinor,
  knownImageSettings,
  knownFlavors,
];

export const cloudProfileRules: readonly Block<ProfileState & VersionLists>[] = [
  [readable, oneVocabulary],
  [readableVersion, readableMinimum, minimumWithinReach, staysAvailable],
  versionListRules,
];

/**
 * The rules for a NamespacedCloudProfile. The versions that it adds are checked as in a
 * CloudProfile.
 */
export const namespacedCloudProfileRules: readonly Block<
  NamespacedProfileState & KubernetesOverrides & VersionLists
>[] = [
  [readable, oneVocabulary],
  [
    kubernetesOverrides,
    overrideOnlyExpiration,
    overrideExpiration,
    earlierDefinitionUnchanged,
    readableVersion,
    readableMinimum,
    minimumWithinReach,
    additionsComplete,
  ],
  versionListRules,
];
