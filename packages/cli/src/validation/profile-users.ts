// Checks for `validate` that the change of a profile takes nothing away that is in use.
import { sameContent } from '@gardener-inplace/api/internal';
import {
  cloudProfileImpact,
  type FieldError,
  type ValidationOptions,
} from '@gardener-inplace/validation';
import type { UncheckedObject } from '../files/kinds.js';
import { isInTheWay } from '../profile-impact/findings.js';
import { profileAfterApply } from '../shoots/apply.js';
import type { Unchecked } from '../shoots/profiles.js';

interface ProfileUpdate {
  readonly old: UncheckedObject;
  /** It has passed its own rules. */
  readonly profile: UncheckedObject;
  readonly parent: unknown;
}

export type UsersCheck = (
  update: ProfileUpdate,
  options: ValidationOptions,
) => { readonly errors: readonly FieldError[]; readonly unchecked?: Unchecked };

/** @param others The Shoots and profiles in the files. */
export function checkProfileUsers(
  others: readonly UncheckedObject[],
  { old, profile, parent }: ProfileUpdate,
  options: ValidationOptions,
): ReturnType<UsersCheck> {
  if (sameContent(old['spec'], profile['spec'])) return { errors: [] };

  const shoots = others.filter(({ kind }) => kind === 'Shoot');
  const namespacedProfiles = others.filter(({ kind }) => kind === 'NamespacedCloudProfile');
  const { errors, pools, unanswered } = cloudProfileImpact(
    { old, cloudProfile: profileAfterApply(old, profile), parent, namespacedProfiles, shoots },
    { ...options, now: options.now ?? new Date() },
  );

  const hasCheckedShoots = pools.length > 0 && unanswered.length === 0;
  const unchecked = hasCheckedShoots
    ? {}
    : {
        unresolved: ['spec'],
        warnings: ['not checked against the Shoots that use it; run impact'],
      };
  return { errors: errors.filter(isInTheWay), unchecked };
}
