// Checks the arguments of `cloudProfileImpact`, and the changed profile by itself.
import type { CloudProfile, NamespacedCloudProfile } from '@gardener-inplace/api';
import { requireKnownKeys, requireOptions } from '@gardener-inplace/api/internal';
import { memberAt } from '../model/input.js';
import { runRules, type FieldError } from '../rule.js';
import { checkKinds, checkStoredObject, isNamespacedProfile } from '../rules/kinds.js';
import { namedParent } from '../rules/shoot/named-profile.js';
import { checkStructure, type StructureKind } from '../rules/structure.js';
import { validateCloudProfile, validateNamespacedCloudProfile } from '../validate.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import type { CloudProfileChange, UncheckedPart } from './impact-types.js';

/** @throws TypeError for a caller's mistake. */
export function requireValidChange(change: CloudProfileChange): void {
  requireOptions('cloudProfileImpact', change, [], ['old', 'cloudProfile', 'shoots']);
  const lists = ['namespacedProfiles', 'oldNamespacedProfiles', 'oldShoots'] as const;
  const keys = ['old', 'cloudProfile', 'parent', 'oldParent', 'shoots', ...lists];
  requireKnownKeys(change, keys, 'key');
  requireList('shoots', change.shoots);
  for (const name of lists) requireList(name, change[name] ?? []);
}

function requireList(name: string, value: unknown): void {
  const isIterable = typeof value === 'object' && value !== null && Symbol.iterator in value;
  if (isIterable && !(value instanceof Map)) return;
  throw new TypeError(
    `cloudProfileImpact: ${name} must be an array or an iterator. Pass the items of a list, or the values() of a Map.`,
  );
}

const kindOf = ({ cloudProfile }: CloudProfileChange): StructureKind =>
  isNamespacedProfile(cloudProfile) ? 'NamespacedCloudProfile' : 'CloudProfile';

/** Says why the profiles cannot be read. No answer about a pool could then be trusted. */
export function checkReadable(change: CloudProfileChange): readonly FieldError[] {
  const { old, cloudProfile, parent, oldParent = parent } = change;
  const kind = kindOf(change);
  const checks = [
    () => checkKinds(kind, { cloudProfile }),
    () => checkStructure(kind, cloudProfile, { unknownFields: 'ignore' }),
    () => checkStoredObject(kind, old, cloudProfile),
    () => checkArgument('old', kind, old),
  ];
  if (kind === 'NamespacedCloudProfile') {
    checks.push(
      () => runRules([namedParent], { profile: cloudProfile, parent }),
      () => checkArgument('parent', 'CloudProfile', parent),
      () => checkArgument('oldParent', 'CloudProfile', oldParent),
    );
  }

  for (const check of checks) {
    const errors = check();
    if (errors.length > 0) return errors;
  }
  return [];
}

/** The errors begin with the argument's name, so that they are not taken for the new profile's. */
const checkArgument = (name: string, kind: StructureKind, object: unknown): readonly FieldError[] =>
  checkStructure(kind, object, { unknownFields: 'ignore' }).map((error) => ({
    ...error,
    field: `${name}.${error.field}`,
  }));

/** Runs the checks that need no other object of the garden. */
export function validateChange(
  change: CloudProfileChange,
  options: JudgeShootOptions,
): readonly FieldError[] {
  const typos = options.unknownFields === 'ignore' ? [] : findNewUnknownFields(change);
  if (kindOf(change) === 'CloudProfile') {
    const old = change.old as CloudProfile;
    const profile = change.cloudProfile as CloudProfile;
    return [...typos, ...validateCloudProfile(profile, { ...options, old })];
  }

  const request = {
    old: change.old as NamespacedCloudProfile,
    profile: change.cloudProfile as NamespacedCloudProfile,
    parent: change.parent as CloudProfile,
  };
  return [...typos, ...validateNamespacedCloudProfile(request, options)];
}

/** Names the parts of the profile that `validateChange` leaves to others. */
export function listUnchecked({ old, cloudProfile }: CloudProfileChange): readonly UncheckedPart[] {
  const configs = [old, cloudProfile].map((each) => memberAt(each, 'spec', 'providerConfig'));
  if (configs.every((config) => config === undefined)) return [];
  const detail =
    "The profile's providerConfig. The provider's webhook refuses a version that has no image there.";
  return [{ code: 'providerConfig', detail }];
}

/** A field that the stored profile has too, in any entry, comes from a newer Gardener. */
function findNewUnknownFields(change: CloudProfileChange): readonly FieldError[] {
  const kind = kindOf(change);
  const keyOf = ({ field }: FieldError): string => field.replaceAll(/\[\d+\]/g, '');
  const stored = new Set(checkStructure(kind, change.old).map(keyOf));
  return checkStructure(kind, change.cloudProfile).filter((error) => !stored.has(keyOf(error)));
}
