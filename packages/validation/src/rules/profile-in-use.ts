// Rules that keep a change of a profile from taking away what Shoots or NamespacedCloudProfiles
// use. Gardener has them in its admission plugin ResourceReferenceManager.
import { parseVersion } from '@gardener-inplace/api';
import { readImageCatalog } from '../model/cloud-profile.js';
import { entriesOf, memberAt, membersOf, textsOf } from '../model/input.js';
import { isUnmanaged, type ShootView } from '../model/shoot.js';
import type { Withdrawal } from '../model/withdrawal.js';
import { fieldPath, forbidden, required, type Params, type Rule } from '../rule.js';
import { withinNodeLimit } from './shoot/placement.js';

/** A Shoot that uses the changed profile, directly or through a NamespacedCloudProfile. */
interface ShootInUse {
  readonly withdrawal: Withdrawal;
  readonly shoot: ShootView;
  readonly names: { readonly namespace: string; readonly shoot: string };
}

/** A NamespacedCloudProfile whose parent is changed. */
interface ChildProfile {
  readonly withdrawal: Withdrawal;
  readonly profile: unknown;
  readonly names: { readonly namespace: string; readonly profile: string };
}

const source = 'ResourceReferenceManager';
const kubernetesPath = fieldPath('spec', 'kubernetes', 'versions');
const imagesPath = fieldPath('spec', 'machineImages');

/** Let a version expire first. Maintenance then moves its Shoots, and it can be removed. */
const versionInUseStays: Rule<ShootInUse> = {
  id: 'V-CP-12',
  sentence: 'A version that a Shoot uses is not removed from its profile.',
  condition:
    'Forbidden at the list of versions, once for each control plane and each pool. For a NamespacedCloudProfile, only if the parent lacks the version or it has expired there.',
  exceptions:
    "Shoots in deletion; a pool's own Kubernetes version, which maintenance then forces to another.",
  source,
  messages: {
    'V-CP-12/kubernetes':
      'cannot remove Kubernetes {version}: Shoot {namespace}/{shoot} uses it; let it expire first',
    'V-CP-12/image':
      'cannot remove version {version} of image {image}: pool {pool} of Shoot {namespace}/{shoot} uses it; let it expire first',
  },
  check: ({ withdrawal, shoot, names }) => {
    const findings = [];
    if (withdrawal.kubernetes.has(shoot.version)) {
      const params = { problem: 'kubernetes', ...names, version: shoot.version };
      findings.push(forbidden(kubernetesPath, undefined, params));
    }
    for (const { name: pool, image } of shoot.pools) {
      if (!image || !withdrawal.imageVersions.get(image.name)?.has(image.version)) continue;
      const params = {
        problem: 'image',
        ...names,
        pool,
        image: image.name,
        version: image.version,
      };
      findings.push(forbidden(withdrawal.versionsPathOf(image.name), undefined, params));
    }
    return findings;
  },
};

/** Such a Shoot could no longer be changed at all (V-ADM-15). */
const limitFitsShoots: Rule<ShootInUse> = {
  id: 'V-CP-13',
  sentence: 'A new limit on nodes is not below the minimum size of a Shoot.',
  condition: 'Forbidden at limits.maxNodesTotal if the limits change, once for each such Shoot.',
  exceptions: 'Shoots in deletion.',
  source,
  messages: {
    'V-CP-13':
      'Shoot {namespace}/{shoot} needs at least {total} nodes, which is more than {limit}; raise the limit',
  },
  check: ({ withdrawal, shoot, names }) => {
    const path = fieldPath('spec', 'limits', 'maxNodesTotal');
    const cloudProfile = { spec: { limits: withdrawal.newLimits } };
    return withinNodeLimit
      .check({ shoot, cloudProfile })
      .map(({ params }) => forbidden(path, undefined, { ...names, ...params }));
  },
};

/** Gardener holds every Shoot in a readable form, and would know what this one uses. */
export const usersReadable: Rule<{ readonly withdrawal: Withdrawal; readonly user: string }> = {
  id: 'PROFILE-03',
  sentence: 'Versions are removed and limits changed only if all Shoots and profiles can be read.',
  condition: 'Required at spec for each object that cannot be read and may use the profile.',
  source: 'this project; an API server can read all its objects',
  messages: {
    'PROFILE-03': '{user} cannot be read, so it may use what this change removes; mend that object',
  },
  check: ({ withdrawal, user }) =>
    withdrawal.isEmpty ? [] : [required(fieldPath('spec'), undefined, { user })],
};

/** Every stored Shoot has its versions. Those of a manifest come from its profile, if any fits. */
export const versionsKnown: Rule<ShootView> = {
  id: 'PROFILE-04',
  sentence: 'A Shoot gets a forecast only if its versions are known.',
  condition: 'Required at each Kubernetes or image version that is missing or not a version.',
  exceptions: 'The images of a self-hosted Shoot on machines that Gardener does not manage.',
  source: 'this project; an API server stores no such Shoot',
  messages: { 'PROFILE-04': 'must be a version; pass the Shoot as the garden stores it' },
  check: (shoot) => {
    const needsImage = !isUnmanaged(shoot);
    const fields = shoot.pools.flatMap(({ path, pinnedVersion, image }) => [
      { path: path.child('kubernetes', 'version'), version: pinnedVersion },
      ...(needsImage
        ? [{ path: path.child('machine', 'image', 'version'), version: image?.version ?? '' }]
        : []),
    ]);
    return [{ path: fieldPath('spec', 'kubernetes', 'version'), version: shoot.version }, ...fields]
      .filter(({ version }) => version !== undefined && !parseVersion(version).ok)
      .map(({ path }) => required(path));
  },
};

/** A NamespacedCloudProfile holds only what differs from its parent, and needs the rest. */
const childProfilesStayValid: Rule<ChildProfile> = {
  id: 'V-CP-14',
  sentence: 'A CloudProfile keeps what its NamespacedCloudProfiles build on.',
  condition:
    'Forbidden for each removed version, image or value of a capability that a NamespacedCloudProfile lists, and for an added image that it already defines.',
  exceptions:
    'NamespacedCloudProfiles in deletion; capabilities, if none of them uses any but the architecture.',
  source,
  messages: {
    'V-CP-14/kubernetes':
      'cannot remove Kubernetes {version}: NamespacedCloudProfile {namespace}/{profile} lists it; remove it there first',
    'V-CP-14/version':
      'cannot remove version {version} of image {image}: NamespacedCloudProfile {namespace}/{profile} lists it; remove it there first',
    'V-CP-14/image':
      'cannot remove image {image}: NamespacedCloudProfile {namespace}/{profile} lists it; remove it there first',
    'V-CP-14/added':
      'cannot add image {image}: NamespacedCloudProfile {namespace}/{profile} already defines it; choose another name',
    'V-CP-14/capability':
      'cannot remove {value} from the capability {capability}: NamespacedCloudProfile {namespace}/{profile} uses it; remove it there first',
  },
  check: ({ withdrawal, profile, names }) => {
    const { kubernetes, images, versions } = readImageCatalog(profile, { vocabulary: 'shipped' });
    const report = (path: typeof imagesPath, params: Params) =>
      forbidden(path, undefined, { ...params, ...names });

    const lostKubernetes = kubernetes
      .filter(({ version }) => withdrawal.kubernetes.has(version))
      .map(({ version }) => report(kubernetesPath, { problem: 'kubernetes', version }));
    const lostVersions = versions
      .filter(({ image, version }) => withdrawal.imageVersions.get(image)?.has(version))
      .map(({ image, version }) =>
        report(withdrawal.versionsPathOf(image), { problem: 'version', image, version }),
      );
    const lostImages = images
      .filter(({ name }) => withdrawal.images.has(name))
      .map(({ name }) => report(imagesPath, { problem: 'image', image: name }));
    const takenNames = images
      .filter(({ name }) => withdrawal.addedImages.has(name))
      .map(({ name }) => report(imagesPath, { problem: 'added', image: name }));
    const lostValues = [...capabilitiesUsedBy(profile)].flatMap(([capability, values]) =>
      [...values]
        .filter((value) => withdrawal.capabilities.get(capability)?.has(value))
        .map((value) =>
          report(fieldPath('spec', 'machineCapabilities'), {
            problem: 'capability',
            capability,
            value,
          }),
        ),
    );
    return [...lostKubernetes, ...lostVersions, ...lostImages, ...takenNames, ...lostValues];
  },
};

/** The values of each capability that a profile's machine types and image flavors name. */
export function capabilitiesUsedBy(profile: unknown): ReadonlyMap<string, ReadonlySet<string>> {
  const flavors = entriesOf(memberAt(profile, 'spec', 'machineImages'))
    .flatMap((image) => entriesOf(memberAt(image, 'versions')))
    .flatMap((version) => entriesOf(memberAt(version, 'capabilityFlavors')));
  const machineTypes = entriesOf(memberAt(profile, 'spec', 'machineTypes'));
  const declarations = [...flavors, ...machineTypes.map((type) => memberAt(type, 'capabilities'))];

  const used = new Map<string, ReadonlySet<string>>();
  for (const [name, values] of declarations.flatMap((each) => Object.entries(membersOf(each)))) {
    used.set(name, new Set([...(used.get(name) ?? []), ...textsOf(values)]));
  }
  return used;
}

export const shootInUseRules = [versionInUseStays, limitFitsShoots];
export const childProfileRules = [childProfilesStayValid];
