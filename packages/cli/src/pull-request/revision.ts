// Reads one side of a pull request: the Shoots and profiles of its base, or of its head.
import { relative } from 'node:path';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireObjectsOfKind } from '../files/kinds.js';
import { hasFolder } from '../files/list-files.js';
import {
  readRepository,
  type Repository,
  type UnreadableFile,
} from '../repository/read-repository.js';
import { readShootFiles } from '../shoots/read-shoots.js';
import { type Messages, recordMessages } from './messages.js';
import { placeOf } from './places.js';

export interface Revision extends Pick<Repository, 'objects' | 'wrappers' | 'renderers'> {
  readonly paths: readonly string[];
  /** By their `pathInRevision`. */
  readonly unreadable: ReadonlyMap<string, UnreadableFile>;
  /** What was printed while the files were read. */
  readonly messages: Messages;
}

/** A folder may be empty, and a mistake in one of its files does not keep the others unread. */
export async function readRevision(call: Call, paths: readonly string[]): Promise<Revision> {
  const { call: recordedCall, messages } = recordMessages(call);
  if (!(await hasFolder(paths))) {
    const objects = await readShootFiles(recordedCall, paths, undefined);
    return { ...revisionOf(paths, objects), messages };
  }

  // A pipeline may check out one branch inside the other, and save the stored Shoots there.
  const { old = [], new: changed = [], shoots = [] } = call.flags;
  const exclude = [old, changed, shoots].flat();
  const repository = await readRepository(recordedCall, paths, { exclude, mayBeEmpty: true });
  const unreadable = new Map(
    Array.from(repository.unreadable, ([file, each]) => [pathInRevision(paths, file), each]),
  );
  return { ...repository, paths, unreadable, messages };
}

/**
 * Takes files that have been read already for a revision.
 *
 * @throws Problem `WRONG_KIND` if they have neither a Shoot nor a profile, as a wrong file has.
 */
export const revisionOf = (paths: readonly string[], objects: readonly FileObject[]): Revision => ({
  paths,
  objects: requireObjectsOfKind(objects, 'Shoot', 'CloudProfile', 'NamespacedCloudProfile'),
  wrappers: [],
  renderers: { remoteSources: new Set(), includedFiles: new Map() },
  unreadable: new Map(),
  messages: { warnings: [], notes: [] },
});

/** Returns the path by which the other revision knows the same file. */
export const pathInRevision = ([root = '']: readonly string[], file: string): string =>
  relative(root, file);

/** Does the same for the file of an object. */
export const pathOf = ({ paths }: Revision, object: FileObject): string =>
  pathInRevision(paths, placeOf(object).file);
