// Reads one side of a pull request: the Shoots and profiles of its base, or of its head.
import { relative } from 'node:path';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import {
  readRepository,
  type Repository,
  type UnreadableFile,
} from '../repository/read-repository.js';
import { type Messages, recordMessages } from './messages.js';
import { placeOf } from './places.js';

export interface Revision extends Omit<Repository, 'unreadable'> {
  readonly paths: readonly string[];
  /** By their `pathInRevision`. */
  readonly unreadable: ReadonlyMap<string, UnreadableFile>;
  /** What was printed while the files were read. */
  readonly messages: Messages;
}

/** A mistake in one file of a folder does not keep the others unread. */
export async function readRevision(
  call: Call,
  paths: readonly string[],
  { mayBeEmpty }: { readonly mayBeEmpty: boolean },
): Promise<Revision> {
  const { call: recordedCall, messages } = recordMessages(call);
  // A pipeline may check out one branch inside the other.
  const exclude = [call.flags.old ?? [], call.flags.new ?? []].flat();
  const repository = await readRepository(recordedCall, paths, { exclude, mayBeEmpty });
  const unreadable = new Map(
    Array.from(repository.unreadable, ([file, each]) => [pathInRevision(paths, file), each]),
  );
  return { ...repository, paths, unreadable, messages };
}

/** Returns the path by which the other revision knows the same file. */
export const pathInRevision = ([root = '']: readonly string[], file: string): string =>
  relative(root, file);

/** Does the same for the file of an object. */
export const pathOf = ({ paths }: Revision, object: FileObject): string =>
  pathInRevision(paths, placeOf(object).file);
