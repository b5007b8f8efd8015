import type { Params } from '../field-error.js';
import type { KubernetesEntry } from '../image/image-catalog.js';
import type { ImageVersion } from '../image/image-version.js';
import { expiryOf, instantOf, whyInactive, type Expirable } from '../image/life-cycle.js';
import { definingFieldsOf } from '../image/merge-cloud-profile.js';
import { withoutLifeCycle, type KubernetesOverrides, type NamespacedProfileState } from '../image/profile-context.js';
import { sectionPath } from '../image/section-path.js';
import type { Settings } from '../options.js';
import { forbidden, invalid, notSupported, type Finding, type Rule } from '../rule.js';
import { semanticallyEqual } from '../semantic-equality.js';
import { memberAt } from '../unknown-value.js';

function forbiddenFields({ path, image, version, entry, inPlace }: ImageVersion, { vocabulary }: Settings): readonly Finding[] {
  const section = sectionPath(path, vocabulary);
  return [
    ...definingFieldsOf(entry).map((field) => forbidden(path.child(field), memberAt(entry, field), { image, version, field })),
    ...(inPlace ? [forbidden(section, undefined, { image, version, field: section.toString().split('.').at(-1) })] : []),
  ];
}

/** The operator of the landscape says what an image can do; a project only decides how long it is offered. */
export const overrideOnlyExpiration: Rule<NamespacedProfileState> = {
  id: 'V-NCP-01',
  sentence: 'A version of the parent is given another expiration date or life cycle and nothing else.',
  condition:
    'Forbidden for each of inPlaceUpdates (supported: false too), classification, cri, architectures, capabilityFlavors and kubeletVersionConstraint that the override carries.',
  exceptions: 'V-NCP-03: versions the parent does not have; V-NCP-04: versions made here before the parent got them.',
  source: 'validateNamespacedCloudProfileExtendedMachineImages',
  since: '1.124',
  messages: {
    'V-NCP-01':
      'cannot be set: version {version} of image {image} belongs to the parent, and only its expiration date or lifecycle may differ',
  },
  check: ({ overrides, settings }) => overrides.flatMap(({ version }) => forbiddenFields(version, settings)),
};

interface Override {
  readonly version: ImageVersion | KubernetesEntry;
  readonly before: Expirable | undefined;
}

function refusedExpiry(
  { version, before }: Override,
  { isUpdate, settings }: NamespacedProfileState,
  about: Params = {},
): readonly Finding[] {
  const hasStages = version.lifecycle.length > 0;
  const [field, expirationDate] = [version.path.child(hasStages ? 'lifecycle' : 'expirationDate'), expiryOf(version)];
  const params = { ...about, version: version.version };
  if (!hasStages && expirationDate === undefined) return [invalid(field, null, { ...params, problem: 'missing' })];
  if (!isUpdate || whyInactive(version, settings.now) !== 'expired') return [];
  const isUnchanged =
    before && whyInactive(before, settings.now) === 'expired' && Object.is(instantOf(expiryOf(before)), instantOf(expirationDate));
  return isUnchanged
    ? []
    : [invalid(field, expirationDate, { ...params, problem: 'past', expirationDate: expirationDate ?? 'the expiry' })];
}

/** An expiry that is moved into the past would take the version away at once. */
export const overrideExpiration: Rule<NamespacedProfileState> = {
  id: 'V-NCP-02',
  sentence: 'An override of an image version has an expiration date or a life cycle, and an update does not move the expiry into the past.',
  condition:
    'Invalid at expirationDate when both are missing; on update, at whichever is given when the expiry has passed and differs from before.',
  exceptions: 'V-NCP-03, V-NCP-04.',
  source: 'validateMachineImageOverrides',
  since: '1.124',
  messages: {
    'V-NCP-02/missing': 'must be set: an override of version {version} needs an expiration date or a lifecycle',
    'V-NCP-02/past': '{expirationDate} is in the past; choose a later time',
  },
  check: (state) => state.overrides.flatMap((each) => refusedExpiry(each, state, { image: each.version.image })),
};

/** A version that a project made before the landscape had it may stay as it was, because pools already use it. */
export const overtakenVersionUnchanged: Rule<NamespacedProfileState> = {
  id: 'V-NCP-04',
  sentence: 'A version made here before the parent got it stays as it is, except for its expiration date and life cycle.',
  condition: 'Forbidden at versions[j] on update when anything but expirationDate and lifecycle differs from the old profile.',
  source: 'validateMachineImageOverrides',
  since: '1.124',
  messages: { 'V-NCP-04': 'the parent now has version {version} of image {image}: only its expiration date or lifecycle may change' },
  check: ({ overtaken }) =>
    overtaken
      .filter(({ version, before }) => !semanticallyEqual(withoutLifeCycle(before), withoutLifeCycle(version)))
      .map(({ version: { path, image, version } }) => forbidden(path, undefined, { image, version })),
};

/** A project can add images, but no Kubernetes versions. */
export const kubernetesOverrides: Rule<NamespacedProfileState & KubernetesOverrides> = {
  id: 'V-NCP-05',
  sentence: "A Kubernetes version is one of the parent's, with another expiration date or life cycle.",
  condition: 'NotSupported at version when the parent does not have it; otherwise as V-NCP-02.',
  exceptions: 'A parent that lists no Kubernetes versions.',
  source: 'validateKubernetesVersionOverrides',
  messages: {
    'V-NCP-05/unknown': 'the parent does not have Kubernetes {version}, and a NamespacedCloudProfile cannot add it; remove this entry',
    'V-NCP-05/missing': 'must be set: an override of Kubernetes {version} needs an expiration date or a lifecycle',
    'V-NCP-05/past': '{expirationDate} is in the past; choose a later time',
  },
  check: (state) =>
    state.kubernetes.flatMap((each) => {
      const { path, version } = each.version;
      return each.isInParent ? refusedExpiry(each, state) : [notSupported(path.child('version'), version, { problem: 'unknown', version })];
    }),
};
