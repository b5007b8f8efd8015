// Reads Shoots and their profiles for a command that needs all of them to be readable.
import { type FileObject, noObject } from '../files/file-object.js';
import { structureProblem } from '../files/kinds.js';
import type { FileSource } from '../files/list-files.js';
import { withoutCopies } from '../files/read-objects.js';
import {
  findShootKindError,
  readRepository,
  type Repository,
} from '../repository/read-repository.js';

type Objects = readonly [FileObject, ...FileObject[]];

/** Reads Shoots and profiles. The result also has the first object of each other kind. */
export const readShootsAndProfiles = async (
  source: FileSource,
  paths: readonly string[],
): Promise<Objects> => requireReadable(await readRepository(source, paths), paths);

/** Does the same, and checks the kinds as `requireShootFiles` does. */
export const readShootFiles = async (
  source: FileSource,
  paths: readonly string[],
  name: string | undefined,
): Promise<Objects> => requireShootFiles({ ...(await readRepository(source, paths)), paths }, name);

/** @throws Problem for a file that cannot be read and may hold one, or if there is no object. */
function requireReadable(
  { objects, others, unreadable }: Repository,
  paths: readonly string[],
): Objects {
  const problems = [...unreadable.values()];
  const lost = problems.find(({ mayHoldShoot }) => mayHoldShoot);
  if (lost !== undefined) throw lost.problem;

  const [first, ...rest] = [...withoutCopies(objects), ...others];
  if (first === undefined) throw problems[0]?.problem ?? noObject(paths.join(', '));
  return [first, ...rest];
}

/**
 * Unless the user names a Shoot, a Shoot with a missing or misspelt kind is an error, because its
 * change would otherwise pass unchecked.
 */
export function requireShootFiles(
  repository: Repository & { readonly paths: readonly string[] },
  name: string | undefined,
): Objects {
  const objects = requireReadable(repository, repository.paths);
  const hasShoot = objects.some(({ value }) => value['kind'] === 'Shoot');
  if (name !== undefined || !hasShoot) return objects;

  for (const object of objects) {
    const error = findShootKindError(object.value);
    if (error !== undefined) throw structureProblem(object, error);
  }
  return objects;
}
