import type { Shoot } from '@gardener-inplace/api';
import { listed } from '@gardener-inplace/api/helpers';
import type { Call } from '../command-line/command.js';
import { ofKind } from '../files/kinds.js';
import type { FileObject } from '../files/read-objects.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { findObject, identityOf, identityKey, stringAt } from '../validation/identity.js';

export const formatShootName = ({ value }: FileObject): string =>
  [identityOf(value).namespace, identityOf(value).name].filter(Boolean).join('/');

const formatShootNames = (shoots: readonly FileObject[]): string =>
  shoots.slice(0, 20).map(formatShootName).join(', ');

/**
 * The Shoot of that name, or the only one.
 *
 * @throws Problem `WRONG_KIND`, `SHOOT_UNKNOWN`, `SEVERAL_OBJECTS`.
 */
export function chooseShoot(
  { flags }: Call,
  objects: readonly FileObject[],
  name: string | undefined,
): FileObject {
  const shoots = ofKind(objects, 'Shoot');
  const [shoot, second] = shoots.filter(({ value }) => {
    const identity = identityOf(value);
    return (
      (name ?? identity.name) === identity.name &&
      ['', flags.namespace ?? identity.namespace].includes(identity.namespace)
    );
  });
  if (shoot !== undefined && second === undefined) return shoot;
  if (
    shoot !== undefined &&
    second !== undefined &&
    identityKey(shoot.value) === identityKey(second.value)
  ) {
    const detail = `the Shoot ${formatShootNames([shoot])} differs from its copy at ${shoot.where()}`;
    throw new Problem('SEVERAL_OBJECTS', {
      where: second.where(),
      detail,
      help: 'pass only one of the two',
    });
  }
  throw new Problem(shoot === undefined ? 'SHOOT_UNKNOWN' : 'SEVERAL_OBJECTS', {
    where: (second ?? shoots[0]).where(),
    detail: `${shoot === undefined ? 'no Shoot has that name and namespace' : 'there are several Shoots'}; the files contain ${formatShootNames(shoots)}`,
    help: 'add the name of one to this command, and its namespace with -n',
  });
}

/**
 * The earlier form of a Shoot: the one of the same name, or the only one.
 *
 * @throws Problem `WRONG_KIND`, `SHOOT_UNKNOWN`.
 */
export function earlierShoot(
  { flags, stderr }: Call,
  objects: readonly FileObject[],
  shoot: FileObject,
): FileObject {
  const shoots = ofKind(objects, 'Shoot');
  const wanted = identityOf(shoot.value);
  const match =
    shoots.length === 1
      ? shoots[0]
      : findObject(shoots, { ...wanted, namespace: flags.namespace ?? wanted.namespace });
  const twin =
    match &&
    shoots.find(
      (other) => other !== match && identityKey(other.value) === identityKey(match.value),
    );
  if (twin) {
    writeLine(
      stderr,
      `warning: ${twin.where()}: ignoring a second Shoot ${formatShootNames([twin])}`,
    );
  }
  if (match !== undefined) return match;
  throw new Problem('SHOOT_UNKNOWN', {
    where: shoots[0].where(),
    detail: `no single old Shoot matches ${formatShootNames([shoot])}; the file contains ${formatShootNames(shoots)}`,
    help: 'pass the stored Shoot with --old, or its namespace with -n',
  });
}

/** Says what a check without a CloudProfile cannot decide. */
export function withoutProfile(unresolved: readonly string[]): string {
  const fields = listed(unresolved, 3);
  const filled =
    unresolved.length === 0 ? '' : `the server completes ${fields} from the CloudProfile; `;
  return `${filled}add --cloudprofile to check that the versions, images and machine types are offered`;
}

/** The Kubernetes version of a Shoot, then the Kubernetes and image versions of each pool. */
export function listShootVersions(shoot: Shoot | undefined): readonly string[] {
  const version = stringAt(shoot, 'spec', 'kubernetes', 'version');
  const pools = [shoot?.spec?.provider?.workers ?? []].flat();
  return [
    version,
    ...pools.flatMap((pool) => [
      stringAt(pool, 'kubernetes', 'version') || version,
      stringAt(pool, 'machine', 'image', 'version'),
    ]),
  ];
}

/** A manifest that leaves versions to the server doesn't say what runs today. */
export function assumedVersions(
  manifest: Shoot | undefined,
  completed: readonly string[],
): string | undefined {
  const configured = listShootVersions(manifest);
  const assumed = new Set(completed.filter((version, index) => version !== configured[index]));
  if (assumed.size === 0) return undefined;
  return `assuming that the Shoot runs ${[...assumed].join(', ')} today, which its file does not specify; pass the stored Shoot to be sure`;
}
