// The check at the door: whether each argument can be an object of its kind at all.
import { kindProblem, offeredProfile } from '@gardener-inplace/api/helpers';
import { memberAt, textOf } from '../model/input.js';
import type { ShootView } from '../model/shoot.js';
import type { FieldError } from '../rule.js';
import { readProfileReference } from './shoot/placement.js';
import { kindError } from './structure.js';

/** An error for each argument that cannot be of this kind. Its field is the argument's name. */
export const kindErrors = (
  kind: string,
  given: Readonly<Record<string, unknown>>,
): readonly FieldError[] =>
  Object.entries(given).flatMap(([name, value]) => {
    const problem = kindProblem(value, kind);
    return problem === undefined ? [] : [kindError(name, problem)];
  });

const notMerged =
  'merged with its parent: pass the NamespacedCloudProfile once it has a status.cloudProfileSpec, or mergeCloudProfile(parent, namespaced)';

/** The profile that a Shoot is held against, or why the argument `cloudProfile` cannot be used. */
export function readProfile(given: unknown): {
  readonly cloudProfile: unknown;
  readonly errors: readonly FieldError[];
} {
  const cloudProfile = offeredProfile(given) ?? undefined;
  const isNamespaced = memberAt(cloudProfile, 'kind') === 'NamespacedCloudProfile';
  return {
    cloudProfile,
    errors: isNamespaced
      ? [kindError('cloudProfile', notMerged)]
      : kindErrors('CloudProfile', { cloudProfile }),
  };
}

/** {@link readProfile}, with the errors of the two Shoots too. */
export function readRequest({
  shoot,
  old,
  cloudProfile,
}: Partial<Record<'shoot' | 'old' | 'cloudProfile', unknown>>) {
  const profile = readProfile(cloudProfile);
  return {
    cloudProfile: profile.cloudProfile,
    errors: [...kindErrors('Shoot', { shoot, old }), ...profile.errors],
  };
}

/** Says so if the Shoot names another profile. Undefined if either has no name. */
export function otherProfile(shoot: ShootView, profile: unknown): string | undefined {
  const wanted = readProfileReference(shoot).name;
  const given = textOf(memberAt(profile, 'metadata', 'name'));
  return wanted && given && wanted !== given
    ? `the Shoot uses profile ${wanted}, not ${given}`
    : undefined;
}
