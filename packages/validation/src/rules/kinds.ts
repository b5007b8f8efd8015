// Checks the arguments of this package's functions before any rule runs: a Shoot must be a Shoot,
// and a profile must be usable for that Shoot.
import { kindProblem, mergedAnnotation, offeredProfile } from '@gardener-inplace/api/internal';
import { memberAt, metadataOf } from '../model/input.js';
import { type FieldError, runRules } from '../rule.js';
import { namedProfile } from './shoot/named-profile.js';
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

/** Whether a profile is a project's own, merged with its parent or not. */
export function isNamespacedProfile(profile: unknown): boolean {
  const offered = offeredProfile(profile);
  const isMerged = memberAt(offered, 'metadata', 'annotations', mergedAnnotation) !== undefined;
  return isMerged || memberAt(offered, 'kind') === 'NamespacedCloudProfile';
}

/** Says why a profile cannot be used for this Shoot: it is missing, unreadable or another one. */
export function profileErrors(shoot: unknown, argument: unknown): readonly FieldError[] {
  const { cloudProfile, errors } = readProfile(argument);
  return errors.length > 0 ? errors : runRules([namedProfile], { shoot, cloudProfile });
}

/** Words an error of this file as a sentence. That of a wrong kind begins with its argument. */
export const describeArgumentError = ({ rule, field, detail }: FieldError): string =>
  rule === namedProfile.id ? detail : `${field} ${detail}`;

/** A request without `old` creates the Shoot. */
export const checkStoredShoot = (request: {
  readonly old?: unknown;
  readonly shoot: unknown;
}): readonly FieldError[] =>
  request.old === undefined ? [] : checkStoredObject('Shoot', request.old, request.shoot);

/** Checks that `old` is an earlier version of the same object. */
export function checkStoredObject(
  kind: string,
  old: unknown,
  object: unknown,
): readonly FieldError[] {
  const wrongKind = checkKinds(kind, { old });
  if (wrongKind.length > 0) return wrongKind;
  if (!memberAt(old, 'spec')) return [kindError('old', `the stored ${kind}, with its spec`)];

  return ['name', 'namespace'].flatMap((field) => {
    const stored = metadataOf(old, field);
    const sent = metadataOf(object, field);
    if (!stored || !sent || stored === sent) return [];
    return [kindError('old', `the same ${kind}, but its ${field} is ${stored}, not ${sent}`)];
  });
}
