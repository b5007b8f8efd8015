// Says why Gardener would refuse to add, change or delete a profile, while some of the other
// changes of a pull request are applied and some are not.
import type { FieldError, JudgeShootOptions } from '@gardener-inplace/validation';
import { profileChangeErrors, profileNamedBy } from '@gardener-inplace/validation/internal';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { nowOf } from '../run-options.js';
import { profileAfterApply } from '../shoots/apply.js';
import { isNamespaced, parentReference } from '../shoots/profiles.js';
import { checkObject } from '../validation/check-object.js';
import { findObject, type Identity, identityOf, stringAt } from '../validation/identity.js';
import { type Changes, listProfilesWhile, profilesWhile } from './landscape.js';
import type { Pair } from './pairs.js';

/** The garden at one moment. */
interface Moment {
  readonly changes: Changes;
  /** The profiles whose change is not applied yet. */
  readonly waiting: ReadonlySet<Pair>;
  /** An entry is undefined for a Shoot that does not exist. */
  readonly shoots: readonly unknown[];
}

export function listRefusals(
  call: Call,
  { object, old, isRemoved }: Pair,
  { changes, waiting, shoots }: Moment,
  options: JudgeShootOptions,
): readonly FieldError[] {
  if (old === undefined) {
    const profiles = profilesWhile(call, changes, waiting);
    return checkObject(object.value, undefined, profiles, options).errors;
  }

  const profiles = listProfilesWhile(changes, waiting);
  const children = profiles.filter(isNamespaced).map(({ value }) => value);
  const existing = shoots.filter((shoot) => shoot !== undefined);
  if (isRemoved) return listUsers(object, [...existing, ...children]).map(stillInUse);

  const parent = isNamespaced(object) && findObject(profiles, parentReference(object.value));
  const change = {
    old: old.value,
    cloudProfile: profileAfterApply(old.value, object.value),
    ...(parent ? { parent: parent.value } : { namespacedProfiles: children }),
    shoots: existing,
  };
  const { allowMissingProfile: _unused, ...ruleOptions } = options;
  return profileChangeErrors(change, { ...ruleOptions, now: options.now ?? nowOf(call) });
}

/** Finds the Shoots that name a profile, and the NamespacedCloudProfiles whose parent it is. */
export function listUsers(profile: FileObject, objects: readonly unknown[]): readonly unknown[] {
  const { kind, name, namespace } = identityOf(profile.value);
  return objects.filter((object) => {
    const isShoot = identityOf(object).kind === 'Shoot';
    const named = isShoot ? profileNamedBy(object) : parentReference(object);
    const namespaces = [namespace, named.namespace];
    const fitsNamespace = namespace === named.namespace || namespaces.includes('');
    return named.kind === kind && named.name === name && fitsNamespace;
  });
}

/** Gardener's finalizer keeps such a profile. */
function stillInUse(user: unknown): FieldError {
  const { kind, namespace, name } = identityOf(user);
  return {
    rule: 'PROFILE_IN_USE',
    type: 'Forbidden',
    field: '',
    detail: `the profile cannot be deleted while ${kind} ${namespace}/${name} uses it; if it only leaves the repository, pass it with --cloudprofile`,
    params: { namespace, [kind === 'Shoot' ? 'shoot' : 'profile']: name },
  };
}

/** The Shoot or NamespacedCloudProfile that an error names. The name is empty if there is none. */
export function userNamedBy({ params }: FieldError): Identity {
  const shoot = stringAt(params, 'shoot');
  return {
    kind: shoot === '' ? 'NamespacedCloudProfile' : 'Shoot',
    namespace: stringAt(params, 'namespace'),
    name: shoot || stringAt(params, 'profile'),
  };
}

/** Returns a test for whether one of the errors names an object. */
export function isNamedBy(errors: readonly FieldError[]): (object: unknown) => boolean {
  const keyOf = ({ kind, namespace, name }: Identity): string => `${kind}/${namespace}/${name}`;
  const keys = new Set(errors.map((error) => keyOf(userNamedBy(error))));
  return (object) => keys.has(keyOf(identityOf(object)));
}
