// Reads one side of a pull request: the Shoots and profiles of its base, or of its head.
import { relative } from 'node:path';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireObjectsOfKind } from '../files/kinds.js';
import { hasFolder } from '../files/list-files.js';
import { collectObjects } from '../files/read-objects.js';
import type { Problem } from '../problem/problem.js';
import { mayBeShootOrProfile, readShootFiles } from '../shoots/each-shoot.js';
import { type Messages, recordMessages } from './messages.js';

export interface Revision {
  readonly paths: readonly string[];
  /** The Shoots and profiles, including those with a missing or misspelt kind. */
  readonly objects: readonly FileObject[];
  /** Why files could not be read, by their `pathInRevision`. */
  readonly unreadable: ReadonlyMap<string, Problem>;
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

  const unreadable = new Map<string, Problem>();
  const objects = await collectObjects(recordedCall, paths, mayBeShootOrProfile, {
    mayBeEmpty: true,
    mayHaveNoFiles: true,
    onUnreadable: (file, problem) => unreadable.set(pathInRevision(paths, file), problem),
  });
  const wanted = objects.filter(({ value }) => mayBeShootOrProfile(value));
  return { paths, objects: wanted, unreadable, messages };
}

/**
 * Takes files that have been read already for a revision.
 *
 * @throws Problem `WRONG_KIND` if they have neither a Shoot nor a profile, as a wrong file has.
 */
export const revisionOf = (paths: readonly string[], objects: readonly FileObject[]): Revision => ({
  paths,
  objects: requireObjectsOfKind(objects, 'Shoot', 'CloudProfile', 'NamespacedCloudProfile'),
  unreadable: new Map(),
  messages: { warnings: [], notes: [] },
});

/** Returns the path by which the other revision knows the same file. */
export const pathInRevision = ([root = '']: readonly string[], file: string): string =>
  relative(root, file);
