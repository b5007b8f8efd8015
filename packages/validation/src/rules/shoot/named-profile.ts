// Decides whether a profile can be used for a Shoot: it must be there, and be the one that the
// Shoot names.
import { mergedAnnotation } from '@gardener-inplace/api/internal';
import { entriesOf, memberAt, textOf } from '../../model/input.js';
import { fieldPath, invalid, required, type Rule } from '../../rule.js';

/** A Shoot, and the profile that was passed for it. Both may have any shape. */
interface ShootWithProfile {
  readonly shoot: unknown;
  readonly cloudProfile: unknown;
}

/** Which profile is meant. */
export interface ProfileReference {
  /** `CloudProfile` unless the Shoot names the other kind. */
  readonly kind: 'CloudProfile' | 'NamespacedCloudProfile';
  /** The profile's `metadata.name`. */
  readonly name: string;
  /** The Shoot's namespace. Empty for a CloudProfile, and if the Shoot has none. */
  readonly namespace: string;
}

/** Without its profile, any version, image and machine type would pass. */
export const namedProfile: Rule<ShootWithProfile> = {
  id: 'PROFILE-01',
  sentence: 'A Shoot is checked against the profile that it names.',
  condition:
    'Required at spec.cloudProfile if the profile is missing or lists neither Kubernetes versions nor images. Invalid if it has another name, kind or namespace.',
  exceptions:
    'An update that changes no version, image, machine, volume, runtime, reserved resource, zone, region or profile, and adds no pool; Shoots in deletion. With `allowMissingProfile`, a missing profile.',
  source: 'this project; an API server looks the profile up itself',
  messages: {
    'PROFILE-01/missing': '{named} was not found, and the Shoot cannot be checked without it',
    'PROFILE-01/empty': '{given} lists no versions, and the Shoot cannot be checked without them',
    'PROFILE-01/other': 'the Shoot uses {named}, so it cannot be checked against {given}',
  },
  check: ({ shoot, cloudProfile }) => {
    const path = fieldPath('spec', 'cloudProfile');
    const named = profileNamedBy(shoot);
    const given = identityOf(cloudProfile, named);
    const describe = (problem: string) => ({ problem, named: title(named), given: title(given) });

    if (cloudProfile === undefined) {
      return [required(path, undefined, { problem: 'missing', named: title(named) })];
    }
    if (!isSameProfile(named, given)) return [invalid(path, named.name, describe('other'))];
    return listsVersions(cloudProfile) ? [] : [required(path, undefined, describe('empty'))];
  },
};

/** A NamespacedCloudProfile holds only what differs from its parent. */
export const namedParent: Rule<{ readonly profile: unknown; readonly parent: unknown }> = {
  id: 'PROFILE-02',
  sentence: 'A NamespacedCloudProfile is checked against the parent that it names.',
  condition: 'Required at spec.parent if the parent is missing. Invalid if it has another name.',
  source: 'this project; an API server looks the parent up itself',
  messages: {
    'PROFILE-02/missing': '{named} was not found, and the profile cannot be checked without it',
    'PROFILE-02/other': 'the parent is {named}, not {given}',
  },
  check: ({ profile, parent }) => {
    const path = fieldPath('spec', 'parent');
    const named = parentNamedBy(profile);
    if (memberAt(parent, 'spec') === undefined) {
      return [required(path, undefined, { problem: 'missing', named: title(named) })];
    }
    const given = identityOf(parent, named);
    if (isSameProfile(named, given)) return [];
    return [
      invalid(path, named.name, { problem: 'other', named: title(named), given: title(given) }),
    ];
  },
};

/** Reads `spec.cloudProfile`, or else the older field `spec.cloudProfileName`. */
export function profileNamedBy(shoot: unknown): ProfileReference {
  const reference = memberAt(shoot, 'spec', 'cloudProfile');
  const name = textOf(memberAt(reference, 'name') ?? memberAt(shoot, 'spec', 'cloudProfileName'));
  if (memberAt(reference, 'kind') !== 'NamespacedCloudProfile') {
    return { kind: 'CloudProfile', name: name ?? '', namespace: '' };
  }
  const namespace = textOf(memberAt(shoot, 'metadata', 'namespace')) ?? '';
  return { kind: 'NamespacedCloudProfile', name: name ?? '', namespace };
}

export const parentNamedBy = (namespacedProfile: unknown): ProfileReference => ({
  kind: 'CloudProfile',
  name: textOf(memberAt(namespacedProfile, 'spec', 'parent', 'name')) ?? '',
  namespace: '',
});

/** A profile with a namespace but without our annotation may be either kind, so `named` decides. */
function identityOf(profile: unknown, named: ProfileReference): ProfileReference {
  const metadata = memberAt(profile, 'metadata');
  const name = textOf(memberAt(metadata, 'name')) ?? '';
  const namespace = textOf(memberAt(metadata, 'namespace')) ?? '';
  const isMerged = memberAt(metadata, 'annotations', mergedAnnotation) !== undefined;
  const mayBeMerged = namespace !== '' && named.kind === 'NamespacedCloudProfile';
  return isMerged || mayBeMerged
    ? { kind: 'NamespacedCloudProfile', name, namespace }
    : { kind: 'CloudProfile', name, namespace: '' };
}

/** An empty name or namespace is unknown, and matches any other. */
function isSameProfile(named: ProfileReference, given: ProfileReference): boolean {
  if (!named.name || !given.name) return true;
  if (named.name !== given.name || named.kind !== given.kind) return false;
  return !named.namespace || !given.namespace || named.namespace === given.namespace;
}

const listsVersions = (profile: unknown): boolean =>
  entriesOf(memberAt(profile, 'spec', 'machineImages')).length > 0 ||
  entriesOf(memberAt(profile, 'spec', 'kubernetes', 'versions')).length > 0;

function title({ kind, name, namespace }: ProfileReference): string {
  if (!name) return `the ${kind}`;
  return namespace ? `${kind} ${namespace}/${name}` : `${kind} ${name}`;
}
