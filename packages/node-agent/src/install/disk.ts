// Gives the installer file operations that survive being killed and losing power.
import { createReadStream } from 'node:fs';
import { link, lstat, readdir, readlink, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { belowRoot } from '../adapters/below-root.js';
import {
  createRootedFiles,
  makeDirectory,
  replaceFile,
  syncDirectory,
} from '../adapters/rooted-files.js';

/**
 * The installer's file operations, by paths on the node. Each change to a file is atomic, and on
 * disk when it resolves.
 */
export interface Disk {
  /** Converts a path on the node to the path under which this process finds the file. */
  readonly locate: (path: string) => Promise<string>;
  readonly has: (path: string) => Promise<boolean>;
  readonly text: (path: string) => Promise<string | undefined>;
  readonly list: (directory: string) => Promise<readonly string[]>;
  readonly linkTarget: (path: string) => Promise<string | undefined>;
  readonly write: (path: string, content: string, mode: number) => Promise<void>;
  /** Copies a program to the node. `source` is a path of this process, not a path on the node. */
  readonly copyExecutable: (source: string, path: string) => Promise<void>;
  /**
   * Gives a file a second name in the same directory. That needs no space, so a rollback works on a
   * full disk.
   */
  readonly hardLink: (existing: string, path: string) => Promise<void>;
  readonly symlink: (target: string, path: string) => Promise<void>;
  /** Removes a file or a directory, and what an interrupted write to it has left. */
  readonly remove: (path: string) => Promise<void>;
}

/**
 * Returns the path of a hidden temporary file next to `path`. The name is the same in every run, so
 * that the next run cleans up after an interrupted one.
 */
export const beside = (path: string, purpose: 'staged' | 'previous' | 'inplace-new'): string =>
  join(dirname(path), `.${basename(path)}.${purpose}`);

export function createDisk(root: string): Disk {
  const files = createRootedFiles(root);
  const locate = (path: string): Promise<string> => belowRoot(root, path, 'itself');
  return {
    locate,
    has: async (path) => (await lstat(await locate(path)).catch(ignoreMissingFile)) !== undefined,
    text: async (path) => {
      const bytes = await files.read(path);
      return bytes && new TextDecoder().decode(bytes);
    },
    list: async (directory) =>
      (await readdir(await belowRoot(root, directory, 'followed')).catch(ignoreMissingFile)) ?? [],
    linkTarget: async (path) => readlink(await locate(path)).catch(() => undefined),
    write: (path, content, mode) => files.write(path, content, mode),
    copyExecutable: async (source, path) =>
      replaceFile(await locate(path), 0o755, (file) => writeFile(file, createReadStream(source))),
    hardLink: async (existing, path) =>
      replaceLink(await locate(path), async (draft) => link(await locate(existing), draft)),
    symlink: async (target, path) =>
      replaceLink(await locate(path), (draft) => symlink(target, draft)),
    remove: async (path) => {
      await files.remove(beside(path, 'inplace-new'));
      await files.removeTree(path);
    },
  };
}

/** Replaces `path` atomically with the link that `create` makes under a temporary name. */
async function replaceLink(path: string, create: (draft: string) => Promise<void>): Promise<void> {
  const draft = beside(path, 'inplace-new');
  await makeDirectory(dirname(path));
  await rm(draft, { force: true });
  await create(draft);
  await rename(draft, path);
  // rename(2) leaves the draft in place if both names already belong to the same file.
  await rm(draft, { force: true });
  await syncDirectory(dirname(path));
}

function ignoreMissingFile(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
}
