// Checks the arguments of this package's functions before any rule runs: a Shoot must be a Shoot,
// and a profile must be usable for that Shoot.
import { kindProblem, offeredProfile } from '@gardener-inplace/api/internal';
import { memberAt, textOf } from '../model/input.js';
import type { ShootView } from '../model/shoot.js';
import { type FieldError, runRules } from '../rule.js';
import { namedProfile } from './shoot/named-profile.js';
import { readProfileReference } from './shoot/placement.js';
import { kindError } from './structure.js';

/** An error for each argument that cannot be of this kind. Its field is the argument's name. */
export const checkKinds = (
  kind: string,
  argumentsByName: Readonly<Record<string, unknown>>,
): readonly FieldError[] =>
  Object.entries(argumentsByName).flatMap(([name, value]) => {
    const problem = kindProblem(value, kind);
    return problem === undefined ? [] : [kindError(name, problem)];
  });

const expectedMergedProfile =
  'merged with its parent: pass the NamespacedCloudProfile once it has a status.cloudProfileSpec, or mergeCloudProfile(parent, namespaced)';

/** The profile that a request is checked against. It can be used only if there are no errors. */
interface ProfileReading {
  readonly cloudProfile: unknown;
  readonly errors: readonly FieldError[];
  /** Whether it is a NamespacedCloudProfile that lacks what its parent offers. */
  readonly isUnmerged?: boolean;
}

/** Reads the argument `cloudProfile`, which may also be a stored NamespacedCloudProfile. */
export function readProfile(argument: unknown): ProfileReading {
  const cloudProfile = offeredProfile(argument) ?? undefined;
  // `offeredProfile` keeps this kind only if Gardener has not merged the profile with its parent.
  const isUnmerged = memberAt(cloudProfile, 'kind') === 'NamespacedCloudProfile';
  return {
    cloudProfile,
    isUnmerged,
    errors: isUnmerged
      ? [kindError('cloudProfile', expectedMergedProfile)]
      : checkKinds('CloudProfile', { cloudProfile }),
  };
}

/** Says why a profile cannot be used for this Shoot: it is missing, unreadable or another one. */
export function profileErrors(shoot: unknown, argument: unknown): readonly FieldError[] {
  const { cloudProfile, errors } = readProfile(argument);
  return errors.length > 0 ? errors : runRules([namedProfile], { shoot, cloudProfile });
}

/** Reads the profile as {@link readProfile} does, and also checks the kinds of both Shoots. */
export function readRequest({
  shoot,
  old,
  cloudProfile,
}: Partial<Record<'shoot' | 'old' | 'cloudProfile', unknown>>): ProfileReading {
  const profile = readProfile(cloudProfile);
  return {
    cloudProfile: profile.cloudProfile,
    errors: [...checkKinds('Shoot', { shoot, old }), ...profile.errors],
  };
}

/** Returns a warning if the Shoot names another profile than the one that was passed. */
export function describeProfileMismatch(shoot: ShootView, profile: unknown): string | undefined {
  const referencedName = readProfileReference(shoot).name;
  const passedName = textOf(memberAt(profile, 'metadata', 'name'));
  if (!referencedName || !passedName) return undefined;
  if (referencedName === passedName) return undefined;
  return `the Shoot uses profile ${referencedName}, not ${passedName}`;
}
