// `kubectl inplace impact` for a profile: it finds the profile that changes, and the Shoots to
// check against it.
import { sameContent } from '@gardener-inplace/api/internal';
import type { JudgeShootOptions, UncheckedPart } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireObjectsOfKind } from '../files/kinds.js';
import { withoutCopies } from '../files/read-objects.js';
import { print } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import { isNamespaced, readProfileFlag } from '../shoots/profiles.js';
import { readShootFiles } from '../shoots/read-shoots.js';
import { formatShootName, isInNamespace } from '../shoots/shoot-files.js';
import { uncheckedBlocks } from '../shoots/unchecked.js';
import { identityKey, identityOf, indexObjects } from '../validation/identity.js';
import { assessProfileChange, exitCodeOf, type ProfileAnswer } from './answer.js';
import { detailBlocks, verdictBlock } from './blocks.js';
import { calendarBlocks } from './calendar.js';

/** The files of a call. They are passed as objects, because stdin can be read only once. */
export interface ImpactFiles {
  /** From `-f` or `--new`. */
  readonly objects: readonly FileObject[];
  /** From `--old`. Undefined if the garden is to be asked. */
  readonly oldObjects: readonly FileObject[] | undefined;
  /** What the files have beyond these objects. */
  readonly unread: readonly UncheckedPart[];
}

/**
 * Lists the new profiles that differ from the old ones. If the old files have no profile at all,
 * those of the new files are only there to be looked up.
 */
export function listChangedProfiles(
  call: Call,
  { objects, oldObjects = [] }: ImpactFiles,
): readonly FileObject[] {
  if (!oldObjects.some(isProfile)) return [];
  const findOld = indexObjects(oldObjects);
  return objects
    .filter(isProfile)
    .filter((profile) => !isNamespaced(profile) || isInNamespace(call, profile))
    .filter((profile) => {
      const old = findOld(identityOf(profile.value));
      return old === undefined || !hasSameSpec(old, profile);
    });
}

/**
 * Whether the call is about a profile alone. That is so if the files have a profile and no Shoot,
 * or if a profile changes and the Shoots beside it do not.
 */
export function isAboutProfile(call: Call, { objects, oldObjects = [] }: ImpactFiles): boolean {
  const shoots = objects.filter(isShoot);
  const oldShoots = oldObjects.filter(isShoot);
  if (shoots.length === 0 && oldShoots.length === 0) return objects.some(isProfile);
  if (!listProfiles(call, objects).some(changesAgainst(oldObjects))) return false;

  // Shoots on one side only are there to be checked against the profile.
  if (shoots.length === 0 || oldShoots.length === 0) return true;
  const findOld = indexObjects(oldShoots);
  const isUnchanged = ({ value }: FileObject): boolean =>
    sameContent(findOld(identityOf(value))?.value, value);
  return shoots.length === oldShoots.length && shoots.every(isUnchanged);
}

/** Prints the impact of a changed profile, and returns the exit code. */
export async function answerForProfile(
  call: Call,
  { objects, oldObjects, unread }: ImpactFiles,
  options: JudgeShootOptions,
): Promise<number> {
  const found =
    oldObjects === undefined
      ? await compareWithGarden(call, objects, options)
      : await compareFiles(call, objects, oldObjects, options);
  const answer = { ...found, unchecked: [...unread, ...found.unchecked] };
  const blocks = (isWide: boolean) => [
    verdictBlock(answer),
    ...calendarBlocks(answer.pools, isWide),
    ...detailBlocks(answer, isWide),
    ...uncheckedBlocks(answer.unchecked),
  ];
  const exitCode = exitCodeOf(answer);
  const title = exitCode === 0 ? 'This change passes the check' : 'This change fails the check';
  print(call, {
    data: answer,
    blocks: ({ isWide }) => blocks(isWide),
    comment: () => ({ title, summary: blocks(false) }),
  });
  return exitCode;
}

async function compareWithGarden(
  call: Call,
  objects: readonly FileObject[],
  options: JudgeShootOptions,
): Promise<ProfileAnswer> {
  const file = requireOne(objects, listProfiles(call, objects));
  // This import is dynamic, so that a run on files does not load the Kubernetes client.
  const { assessProfileInGarden } = await import('./garden.js');
  return assessProfileInGarden(call, file, options);
}

async function compareFiles(
  call: Call,
  objects: readonly FileObject[],
  oldObjects: readonly FileObject[],
  options: JudgeShootOptions,
): Promise<ProfileAnswer> {
  const profiles = listProfiles(call, objects);
  const changing = profiles.filter(changesAgainst(oldObjects));
  const changed = requireOne(objects, changing.length > 0 ? changing : profiles);

  const old = indexObjects(oldObjects)(identityOf(changed.value));
  if (old === undefined) {
    throw new Problem('PROFILE_UNKNOWN', {
      where: call.flags.old ?? '',
      detail: `the old files contain no ${formatTitle(changed)}`,
      help: 'pass the stored profile with --old, or check a new profile with validate',
    });
  }

  const stored = await readStoredObjects(call);
  const others = joinSources([stored, objects, oldObjects, await readProfileFlag(call)]);
  return assessProfileChange(call, { old, changed, others }, options);
}

/** Reads `--shoots`. Call it only once, because the flag may name stdin. */
export async function readStoredObjects(call: Call): Promise<readonly FileObject[]> {
  const { shoots } = call.flags;
  if (shoots === undefined) return [];
  const stored = await readShootFiles(call, shoots, undefined);
  // A wrong file must not pass because the other files have a Shoot.
  requireObjectsOfKind(stored, 'Shoot');
  return stored;
}

/** Of an object that is in several sources, only the forms in the first of them count. */
export function joinSources(sources: readonly (readonly FileObject[])[]): readonly FileObject[] {
  const known = new Set<string>();
  return sources.flatMap((source) => {
    const added = source.filter(({ value }) => !known.has(identityKey(value)));
    for (const { value } of added) known.add(identityKey(value));
    return withoutCopies(added);
  });
}

/** Lists the profiles that fit the argument and `-n`. */
function listProfiles(call: Call, objects: readonly FileObject[]): readonly FileObject[] {
  const [name] = call.positionals;
  return objects
    .filter(isProfile)
    .filter(({ value }) => name === undefined || identityOf(value).name === name)
    .filter((profile) => !isNamespaced(profile) || isInNamespace(call, profile));
}

/** Returns a test for whether a profile has an old form, and another `spec` than that. */
function changesAgainst(oldObjects: readonly FileObject[]): (profile: FileObject) => boolean {
  const findOld = indexObjects(oldObjects.filter(isProfile));
  return (profile) => {
    const old = findOld(identityOf(profile.value));
    return old !== undefined && !hasSameSpec(old, profile);
  };
}

export const hasSameSpec = (a: FileObject, b: FileObject): boolean =>
  sameContent(a.value['spec'], b.value['spec']);

const maxListedProfiles = 20;

function requireOne(objects: readonly FileObject[], candidates: readonly FileObject[]): FileObject {
  const [profile, second] = candidates;
  if (profile !== undefined && second === undefined) return profile;

  const listed = second === undefined ? objects.filter(isProfile) : candidates;
  const titles = listed.slice(0, maxListedProfiles).map(formatTitle).join(', ');
  const help = 'add the name of one to this command, and its namespace with -n';
  if (second !== undefined) {
    const detail = `there are several profiles: ${titles}`;
    throw new Problem('SEVERAL_OBJECTS', { where: second.where(), detail, help });
  }
  const detail = `no profile has that name and namespace; the files contain ${titles}`;
  throw new Problem('PROFILE_UNKNOWN', { where: listed[0]?.where() ?? 'files', detail, help });
}

const formatTitle = (profile: FileObject): string =>
  `${identityOf(profile.value).kind} ${formatShootName(profile)}`;

const isShoot = ({ value }: FileObject): boolean => value['kind'] === 'Shoot';

const isProfile = (object: FileObject): boolean =>
  object.value['kind'] === 'CloudProfile' || isNamespaced(object);
