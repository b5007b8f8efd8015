import { isDeepStrictEqual } from 'node:util';
import type { CloudProfile, NamespacedCloudProfile } from '@gardener-inplace/api';
import { checkStructure, mergeCloudProfile } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { ofKind, typedWithWarning } from '../files/kinds.js';
import { type FileObject, readFiles } from '../files/read-objects.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import {
  findObject,
  type Identity,
  identityOf,
  identityKey,
  stringAt,
} from '../validation/identity.js';

/**
 * The CloudProfiles and NamespacedCloudProfiles in the files of a call. Each function throws a
 * `Problem` that names what is missing.
 */
export interface Profiles {
  /**
   * The profile that a Shoot names; undefined without `--cloudprofile`, unless it is beside the
   * Shoot.
   */
  readonly ofShoot: (shoot: unknown) => CloudProfile | undefined;
  readonly parentOf: (namespaced: unknown) => CloudProfile | undefined;
  /** The profile of that name, or the only one. */
  readonly choose: (name: string | undefined) => CloudProfile;
}

/** The profile that a Shoot refers to. */
export const profileReference = (shoot: unknown): Identity => ({
  kind: stringAt(shoot, 'spec', 'cloudProfile', 'kind') || 'CloudProfile',
  name:
    stringAt(shoot, 'spec', 'cloudProfile', 'name') || stringAt(shoot, 'spec', 'cloudProfileName'),
  namespace: identityOf(shoot).namespace,
});

const parentReference = (namespaced: unknown): Identity => ({
  kind: 'CloudProfile',
  name: stringAt(namespaced, 'spec', 'parent', 'name'),
  namespace: '',
});

const profileKinds = ['CloudProfile', 'NamespacedCloudProfile'] as const;
const isNamespaced = ({ value }: FileObject): boolean => value['kind'] === 'NamespacedCloudProfile';
const formatProfileTitle = ({ kind, name }: Identity): string => `${kind} ${name}`.trim();
const isSoundProfile = ({ value }: FileObject): boolean =>
  profileKinds.some(
    (kind) =>
      kind === value['kind'] &&
      checkStructure(kind, value, { unknownFields: 'ignore' }).length === 0,
  );

/** @param beside the other objects of the call: a folder or a file often holds the profile too */
export async function readProfiles(
  call: Call,
  beside: readonly FileObject[] = [],
): Promise<Profiles> {
  const paths = call.flags.cloudprofile;
  const given: readonly FileObject[] =
    paths === undefined ? [] : ofKind(await readFiles(call, paths), ...profileKinds);
  const all = [...given, ...beside.filter(isSoundProfile)];
  const parentIn = (namespaced: unknown): FileObject | undefined =>
    findObject(all, parentReference(namespaced));
  const parents = new Set(given.filter(isNamespaced).map(({ value }) => parentIn(value)));
  const leaves = given.filter((object) => !parents.has(object));
  const only = leaves.length === 1 ? leaves[0] : undefined;
  const read = new Map<FileObject, CloudProfile | undefined>();

  const buildEffectiveProfile = (object: FileObject): CloudProfile | undefined => {
    if (!isNamespaced(object)) return typedWithWarning(call, object, 'CloudProfile');
    const namespaced = typedWithWarning<NamespacedCloudProfile>(
      call,
      object,
      'NamespacedCloudProfile',
    );
    const parent = parentIn(namespaced);
    // The parent wins over the status, which doesn't show edits that were not applied yet.
    if (parent !== undefined) return mergeCloudProfile(resolve(parent), namespaced);
    const spec = namespaced.status?.cloudProfileSpec;
    return spec && { spec };
  };
  const tryResolve = (object: FileObject): CloudProfile | undefined => {
    if (!read.has(object)) read.set(object, buildEffectiveProfile(object));
    return read.get(object);
  };
  const resolve = (object: FileObject): CloudProfile => {
    const profile = tryResolve(object);
    if (profile !== undefined) return profile;
    throw new Problem('STRUCTURE', {
      where: object.where('spec.parent'),
      detail: 'the NamespacedCloudProfile has no status.cloudProfileSpec yet',
      help: `add its parent, ${formatProfileTitle(parentReference(object.value))}, with a second --cloudprofile`,
    });
  };
  const missing = (detail: string, help: string): Problem => {
    const givenTitles = given.map(({ value }) => formatProfileTitle(identityOf(value))).join(', ');
    return new Problem('PROFILE_UNKNOWN', {
      where: paths?.join(', ') ?? '',
      detail: `${detail}; the files contain ${givenTitles}`,
      help,
    });
  };
  const lookUp = (wanted: Identity): CloudProfile | undefined => {
    const match = findObject(all, wanted);
    const differs = ({ value }: FileObject): boolean =>
      identityKey(value) === identityKey(match?.value) && !isDeepStrictEqual(value, match?.value);
    const twin = (given.length > 0 ? given : all).find(differs);
    if (twin) {
      writeLine(
        call.stderr,
        `warning: ${twin.where()}: ignoring a second ${formatProfileTitle(wanted)}`,
      );
    }
    if (given.length === 0) return match && tryResolve(match);
    if (match !== undefined) return resolve(match);
    if (only === undefined) {
      throw missing(
        `${formatProfileTitle(wanted)} was not found`,
        'add it with --cloudprofile, or correct its name',
      );
    }
    if (wanted.name !== '') {
      const used = formatProfileTitle(identityOf(only.value));
      writeLine(
        call.stderr,
        `warning: ${formatProfileTitle(wanted)} is named, but ${used} was given and is used instead; add the right one with --cloudprofile`,
      );
    }
    return resolve(only);
  };

  return {
    ofShoot: (shoot) => lookUp(profileReference(shoot)),
    parentOf: (namespaced) => lookUp(parentReference(namespaced)),
    choose: (name) => {
      const match =
        name === undefined ? only : given.find(({ value }) => identityOf(value).name === name);
      if (match !== undefined) return resolve(match);
      const detail =
        name === undefined ? 'there are several profiles' : `there is no profile ${name}`;
      throw missing(detail, 'add the name of one to this command');
    },
  };
}
