// Picks the Shoot that a command is about from its files, and says what such a file leaves open.
import type { Shoot } from '@gardener-inplace/api';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireObjectsOfKind } from '../files/kinds.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import {
  findObject,
  identityKey,
  identityOf,
  indexObjects,
  stringAt,
} from '../validation/identity.js';

const maxListedShoots = 20;

/**
 * Returns the Shoot of that name. Without a name, it returns the only Shoot that fits `-n`.
 *
 * @throws Problem `WRONG_KIND`, `SHOOT_UNKNOWN` or `SEVERAL_OBJECTS`.
 */
export function chooseShoot(
  call: Call,
  objects: readonly FileObject[],
  name: string | undefined,
): FileObject {
  const shoots = requireObjectsOfKind(objects, 'Shoot');
  const [shoot, second] = shoots.filter((candidate) => {
    const fitsName = name === undefined || identityOf(candidate.value).name === name;
    return fitsName && isInNamespace(call, candidate);
  });

  const help = 'add the name of one to this command, and its namespace with -n';
  if (shoot === undefined) {
    throw new Problem('SHOOT_UNKNOWN', {
      where: shoots[0].where(),
      detail: `no Shoot has that name and namespace; the files contain ${formatShootNames(shoots)}`,
      help,
    });
  }
  if (second === undefined) return shoot;

  if (isSameShoot(shoot, second)) {
    throw new Problem('SEVERAL_OBJECTS', {
      where: second.where(),
      detail: `the Shoot ${formatShootName(shoot)} differs from its copy at ${shoot.where()}`,
      help: 'pass only one of the two',
    });
  }
  throw new Problem('SEVERAL_OBJECTS', {
    where: second.where(),
    detail: `there are several Shoots; the files contain ${formatShootNames(shoots)}`,
    help,
  });
}

/**
 * Finds the earlier form of a Shoot among the objects: the Shoot of the same name, or the only one.
 *
 * @throws Problem `WRONG_KIND` or `SHOOT_UNKNOWN`.
 */
export function findOldShoot(
  { flags, stderr }: Call,
  objects: readonly FileObject[],
  shoot: FileObject,
): FileObject {
  const oldShoots = requireObjectsOfKind(objects, 'Shoot');
  if (oldShoots.length === 1) return oldShoots[0];

  const identity = identityOf(shoot.value);
  const namespace = flags.namespace ?? identity.namespace;
  const match = findObject(oldShoots, { ...identity, namespace });
  if (match === undefined) {
    throw new Problem('SHOOT_UNKNOWN', {
      where: oldShoots[0].where(),
      detail: `no single old Shoot matches ${formatShootName(shoot)}; the file contains ${formatShootNames(oldShoots)}`,
      help: 'pass the stored Shoot with --old, or its namespace with -n',
    });
  }

  const copy = oldShoots.find((other) => other !== match && isSameShoot(other, match));
  if (copy !== undefined) {
    writeLine(stderr, `warning: ${copy.where()}: ignoring a second Shoot ${formatShootName(copy)}`);
  }
  return match;
}

/**
 * Returns a function that finds the stored form of a manifest among the objects from `--shoots`.
 * It says if they lack a Shoot, or if a manifest leaves it open which one it is.
 */
export function createStoredFinder(
  { flags, stderr }: Call,
  stored: readonly FileObject[],
): (manifest: FileObject, options?: { readonly isNew: boolean }) => FileObject | undefined {
  const find = indexObjects(stored);
  return (manifest, { isNew } = { isNew: false }) => {
    const identity = identityOf(manifest.value);
    const namespace = identity.namespace || (flags.namespace ?? '');
    const match = find({ ...identity, namespace });
    if (identity.kind !== 'Shoot' || stored.length === 0) return match;

    const name = formatShootName(manifest);
    if (match === undefined && !isNew) {
      writeLine(
        stderr,
        `warning: --shoots has no single Shoot ${name}, so its old manifest stands in`,
      );
    }
    if (match === undefined || identityOf(match.value).namespace === namespace) return match;

    // Only the name fits, which another project may use too.
    if (isNew) return undefined;
    writeLine(stderr, `note: assuming that the Shoot ${name} is ${formatShootName(match)}`);
    return match;
  };
}

const isSameShoot = (a: FileObject, b: FileObject): boolean =>
  identityKey(a.value) === identityKey(b.value);

/** Returns `namespace/name`, without a part that the Shoot leaves out. */
export function formatShootName({ value }: FileObject): string {
  const { namespace, name } = identityOf(value);
  return [namespace, name].filter((part) => part !== '').join('/');
}

const formatShootNames = (shoots: readonly FileObject[]): string =>
  shoots.slice(0, maxListedShoots).map(formatShootName).join(', ');

/** Lists the Kubernetes version of a Shoot, then the Kubernetes and image versions of each pool. */
export function listShootVersions(shoot: Shoot | undefined): readonly string[] {
  const version = stringAt(shoot, 'spec', 'kubernetes', 'version');
  // The Shoot may be unchecked, so `workers` need not be a list.
  const pools = [shoot?.spec?.provider?.workers ?? []].flat();
  return [
    version,
    ...pools.flatMap((pool) => [
      stringAt(pool, 'kubernetes', 'version') || version,
      stringAt(pool, 'machine', 'image', 'version'),
    ]),
  ];
}

/**
 * Returns a note if versions had to be assumed. A manifest that leaves versions to the server does
 * not say what runs today.
 *
 * @param completed The result of `listShootVersions` for the completed Shoot.
 */
export function describeAssumedVersions(
  manifest: Shoot | undefined,
  completed: readonly string[],
): string | undefined {
  const configured = listShootVersions(manifest);
  const assumed = new Set(completed.filter((version, index) => version !== configured[index]));
  if (assumed.size === 0) return undefined;
  return `assuming that the Shoot runs ${[...assumed].join(', ')} today, which its file does not specify; pass the stored Shoot to be sure`;
}

/** Whether an object fits `-n`. An object without a namespace fits any. */
export function isInNamespace({ flags }: Call, { value }: FileObject): boolean {
  if (flags.namespace === undefined) return true;
  const { namespace } = identityOf(value);
  return namespace === '' || namespace === flags.namespace;
}
