// Finds the profile that a Shoot names.
import type { CloudProfile, Input, NamespacedCloudProfile, Shoot } from '@gardener-inplace/api';
import { kindProblem, requireKind } from '@gardener-inplace/api/internal';
import { metadataOf } from './model/input.js';
import { applyOverrides } from './model/profile-overrides.js';
import { isNamespacedProfile, readProfile } from './rules/kinds.js';
import {
  parentNamedBy,
  profileNamedBy,
  type ProfileReference,
} from './rules/shoot/named-profile.js';

type Profile = Input<CloudProfile> | Input<NamespacedCloudProfile>;

type Lookup = (reference: ProfileReference) => Profile | undefined;

/**
 * Finds the profile that a Shoot names, in the form that `judgeShoot` takes. Returns undefined if
 * it is not there. As in Gardener, a stored NamespacedCloudProfile counts by its status. One
 * without a status is merged with its parent, if that is there too.
 *
 * @param profiles CloudProfiles and NamespacedCloudProfiles, or a function that looks one up
 * @throws TypeError if `shoot` is not a Shoot, or `profiles` is neither a list nor a function.
 * @example
 * judgeShoot({ shoot, cloudProfile: findCloudProfile(shoot, profiles) }, { now });
 */
export function findCloudProfile(
  shoot: Input<Shoot>,
  profiles: readonly Profile[] | Lookup,
): Profile | undefined {
  requireKind(shoot, 'Shoot');
  const lookUp = toLookup(profiles);
  const reference = profileNamedBy(shoot);
  if (reference.name === '') return undefined;

  const profile = lookUp(reference);
  if (!readProfile(profile).isUnmerged) return profile;
  const parent = lookUp(parentNamedBy(profile));
  return parent ? applyOverrides(parent, profile) : profile;
}

function toLookup(profiles: readonly Profile[] | Lookup): Lookup {
  if (typeof profiles === 'function') return profiles;
  if (Array.isArray(profiles)) return (reference) => searchList(profiles, reference);
  throw new TypeError(
    'findCloudProfile: profiles must be an array or a function. Pass the items of a list, or [...map.values()].',
  );
}

/**
 * Manifests often leave the namespace to `kubectl -n`. So without an exact match, a missing
 * namespace on either side matches, as long as only one profile fits.
 */
export function searchList<Found>(
  profiles: readonly Found[],
  { kind, name, namespace }: ProfileReference,
): Found | undefined {
  const isNamespaced = kind === 'NamespacedCloudProfile';
  const sameNamed = profiles.filter(
    (each) => metadataOf(each, 'name') === name && isNamespacedProfile(each) === isNamespaced,
  );
  if (!isNamespaced) return sameNamed.find((each) => kindProblem(each, kind) === undefined);

  const exactMatch = sameNamed.find((each) => metadataOf(each, 'namespace') === namespace);
  if (exactMatch !== undefined) return exactMatch;
  const fitting = sameNamed.filter((each) => !namespace || !metadataOf(each, 'namespace'));
  return fitting.length === 1 ? fitting[0] : undefined;
}
