// Finds the CloudProfile of a Shoot among the files of a command, and merges a
// NamespacedCloudProfile with its parent.
import { isDeepStrictEqual } from 'node:util';
import type { CloudProfile, NamespacedCloudProfile, Shoot } from '@gardener-inplace/api';
import { groupBy, offeredProfile } from '@gardener-inplace/api/internal';
import {
  checkStructure,
  type FieldError,
  findCloudProfile,
  mergeCloudProfile,
  type ShootJudgement,
} from '@gardener-inplace/validation';
import { profileErrors } from '@gardener-inplace/validation/internal';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireObjectsOfKind, requireStructureAndWarn } from '../files/kinds.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import {
  type Identity,
  identityOf,
  identityKey,
  indexObjects,
  stringAt,
} from '../validation/identity.js';
import { readShootsAndProfiles } from './read-shoots.js';

/** Looks up profiles in the files of a call. A `Problem` names what is missing from them. */
export interface Profiles {
  /**
   * Returns the profile to pass to the judge, which refuses one that the Shoot does not name. That
   * is the named profile, or else the only one from `--cloudprofile`.
   */
  readonly ofShoot: (shoot: unknown) => CloudProfile | undefined;
  /** Does the same for the parent of a NamespacedCloudProfile. */
  readonly parentOf: (namespaced: unknown) => CloudProfile | undefined;
  /** Returns the profile that a Shoot names, for an answer that cannot do without it. */
  readonly requireFor: (shoot: unknown, where: string) => CloudProfile;
  /** Returns the profile of that name from `--cloudprofile`, or without a name the only one. */
  readonly choose: (name: string | undefined) => CloudProfile;
}

/** What a verdict has left out for lack of a profile. The fields are absent if it is complete. */
export interface Unchecked {
  readonly unresolved?: readonly string[];
  /** The same in words. */
  readonly warnings?: readonly string[];
}

/** The profiles in the files of a call. */
interface Catalog {
  readonly call: Call;
  /** The profiles from `--cloudprofile`. */
  readonly fromFlag: readonly FileObject[];
  /** Searches those from the flag, and then the well-formed profiles in the other files. */
  readonly find: (reference: Identity) => FileObject | undefined;
  /** The profiles that compete for one identity. The flag overrides the other files. */
  readonly copies: ReadonlyMap<string, readonly FileObject[]>;
  /** The profile from the flag, if there is only one apart from its parent. */
  readonly onlyProfile: FileObject | undefined;
  /** Each profile is checked once, so that its warnings are printed once. */
  readonly checked: Set<FileObject>;
  /** A merged profile is as large as its parent, so only the last one is kept. */
  lastMerged?: { readonly object: FileObject; readonly profile: CloudProfile | undefined };
}

const profileKinds = ['CloudProfile', 'NamespacedCloudProfile'] as const;

/**
 * Reads the profiles from `--cloudprofile`.
 *
 * @param otherObjects The other objects of the call. The folder or file of a Shoot often holds its
 *   profile too.
 */
export const readProfiles = async (
  call: Call,
  otherObjects: readonly FileObject[] = [],
): Promise<Profiles> => createProfiles(call, await readProfileFlag(call), otherObjects);

/** Call it only once, because the flag may name stdin. */
export async function readProfileFlag(call: Call): Promise<readonly FileObject[]> {
  const paths = call.flags.cloudprofile;
  if (paths === undefined) return [];
  return requireObjectsOfKind(await readShootsAndProfiles(call, paths), ...profileKinds);
}

/** @param changed The profiles that a pull request changes. A copy from the flag is out of date. */
export function createProfiles(
  call: Call,
  fromFlag: readonly FileObject[],
  otherObjects: readonly FileObject[],
  changed: readonly FileObject[] = [],
): Profiles {
  const all = [
    ...changed.filter(isWellFormedProfile),
    ...fromFlag,
    ...otherObjects.filter(isWellFormedProfile),
  ];
  const find = indexObjects(all);
  const catalog: Catalog = {
    call,
    fromFlag,
    find,
    copies: groupBy(fromFlag.length > 0 ? fromFlag : all, ({ value }) => identityKey(value)),
    onlyProfile: findOnlyProfile(fromFlag, find),
    checked: new Set(),
  };

  return {
    ofShoot: (shoot) => findProfileOfShoot(catalog, shoot),
    parentOf: (namespaced) =>
      lookUpProfile(catalog, parentReference(namespaced)) ?? resolveOnlyProfile(catalog),
    requireFor: (shoot, where) => requireNamedProfile(catalog, shoot, where),
    choose: (name) => chooseProfile(catalog, name),
  };
}

function findOnlyProfile(
  fromFlag: readonly FileObject[],
  find: Catalog['find'],
): FileObject | undefined {
  const parents = new Set(
    fromFlag.filter(isNamespaced).map(({ value }) => find(parentReference(value))),
  );
  const withoutParents = fromFlag.filter((profile) => !parents.has(profile));
  return withoutParents.length === 1 ? withoutParents[0] : undefined;
}

function findProfileOfShoot(catalog: Catalog, shoot: unknown): CloudProfile | undefined {
  // The lookup returns merged profiles only, so the result is never a NamespacedCloudProfile.
  const named = findCloudProfile(shoot as Shoot, (reference) => lookUpProfile(catalog, reference));
  return (named as CloudProfile | undefined) ?? resolveOnlyProfile(catalog);
}

function lookUpProfile(catalog: Catalog, reference: Identity): CloudProfile | undefined {
  const match = catalog.find(reference);
  if (match === undefined) return undefined;
  const isFlagGiven = catalog.fromFlag.length > 0;
  return isFlagGiven ? requireProfile(catalog, match) : resolveProfile(catalog, match);
}

const resolveOnlyProfile = (catalog: Catalog): CloudProfile | undefined =>
  catalog.onlyProfile && resolveProfile(catalog, catalog.onlyProfile);

function requireNamedProfile(catalog: Catalog, shoot: unknown, where: string): CloudProfile {
  const profile = findProfileOfShoot(catalog, shoot);
  const [error] = profileErrors(shoot, profile);
  if (profile !== undefined && error === undefined) return profile;
  throw new Problem('PROFILE_UNKNOWN', {
    where,
    detail: error?.detail ?? '',
    help: "pass the Shoot's profile with --cloudprofile",
  });
}

function warnOfDifferingCopy({ call, copies }: Catalog, { value }: FileObject): void {
  const copy = copies
    .get(identityKey(value))
    ?.find((each) => !isDeepStrictEqual(each.value, value));
  if (copy === undefined) return;
  const title = formatProfileTitle(identityOf(value));
  writeLine(call.stderr, `warning: ${copy.where()}: ignoring a second ${title}`);
}

function chooseProfile(catalog: Catalog, name: string | undefined): CloudProfile {
  const { fromFlag, onlyProfile } = catalog;
  const match =
    name === undefined
      ? onlyProfile
      : fromFlag.find(({ value }) => identityOf(value).name === name);
  if (match !== undefined) return requireProfile(catalog, match);

  const detail = name === undefined ? 'there are several profiles' : `there is no profile ${name}`;
  throw profileUnknown(catalog, detail, 'add the name of one to this command');
}

function requireProfile(catalog: Catalog, object: FileObject): CloudProfile {
  const profile = resolveProfile(catalog, object);
  if (profile !== undefined) return profile;
  throw new Problem('STRUCTURE', {
    where: object.where('spec.parent'),
    detail: 'the NamespacedCloudProfile has no status.cloudProfileSpec yet',
    help: `add its parent, ${formatProfileTitle(parentReference(object.value))}, with a second --cloudprofile`,
  });
}

/**
 * Returns the effective profile. It is undefined for a NamespacedCloudProfile that has neither a
 * parent in the files nor a status.
 */
function resolveProfile(catalog: Catalog, object: FileObject): CloudProfile | undefined {
  const { call, checked } = catalog;
  if (!checked.has(object)) {
    warnOfDifferingCopy(catalog, object);
    requireStructureAndWarn(
      call,
      object,
      isNamespaced(object) ? 'NamespacedCloudProfile' : 'CloudProfile',
    );
    checked.add(object);
  }
  if (!isNamespaced(object)) return object.value as CloudProfile;

  if (catalog.lastMerged?.object !== object) {
    catalog.lastMerged = {
      object,
      profile: merge(catalog, object.value as NamespacedCloudProfile),
    };
  }
  return catalog.lastMerged.profile;
}

function merge(catalog: Catalog, namespaced: NamespacedCloudProfile): CloudProfile | undefined {
  // The parent is preferred, because the status does not show edits that were not applied yet.
  const parent = catalog.find(parentReference(namespaced));
  if (parent !== undefined) return mergeCloudProfile(requireProfile(catalog, parent), namespaced);
  return readMergedProfile(namespaced);
}

function profileUnknown({ call, fromFlag }: Catalog, detail: string, help: string): Problem {
  const titles = fromFlag.map(({ value }) => formatProfileTitle(identityOf(value))).join(', ');
  return new Problem('PROFILE_UNKNOWN', {
    where: call.flags.cloudprofile?.join(', ') ?? '',
    detail: `${detail}; the files contain ${titles}`,
    help,
  });
}

/** Returns what a stored profile offers, or undefined if Gardener has not merged it yet. */
export function readMergedProfile(namespaced: NamespacedCloudProfile): CloudProfile | undefined {
  const offered = offeredProfile(namespaced);
  return identityOf(offered).kind === 'CloudProfile' ? (offered as CloudProfile) : undefined;
}

/** Adds the flags that help to the errors about a missing or wrong profile. */
export const withProfileHelp = (errors: readonly FieldError[]): readonly FieldError[] =>
  errors.map((error) => {
    if (!error.rule.startsWith('PROFILE-')) return error;
    const help = isProfileMissing(error)
      ? 'add --cloudprofile, or --allow-missing-profile to run only the other checks'
      : 'pass the right one with --cloudprofile';
    return { ...error, detail: `${error.detail}; ${help}` };
  });

/** The plugin has its own note for a warning without unresolved fields. */
export const findUnchecked = ({ unresolved, warnings }: ShootJudgement): Unchecked =>
  warnings === undefined || unresolved.length === 0 ? {} : { unresolved, warnings };

export const isProfileMissing = ({ rule, params }: FieldError): boolean =>
  rule.startsWith('PROFILE-') && params['problem'] === 'missing';

/** Returns the identity of the parent of a NamespacedCloudProfile. */
export const parentReference = (namespaced: unknown): Identity => ({
  kind: 'CloudProfile',
  name: stringAt(namespaced, 'spec', 'parent', 'name'),
  namespace: '',
});

export const isNamespaced = ({ value }: FileObject): boolean =>
  value['kind'] === 'NamespacedCloudProfile';

function isWellFormedProfile({ value }: FileObject): boolean {
  const kind = profileKinds.find((each) => each === value['kind']);
  if (kind === undefined) return false;
  return checkStructure(kind, value, { unknownFields: 'ignore' }).length === 0;
}

const formatProfileTitle = ({ kind, name }: Identity): string => `${kind} ${name}`.trim();
