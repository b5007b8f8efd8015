// Reads and writes the node's files so that a kill or a power cut never leaves a partial file. A
// write goes to a temporary file, which is synced and renamed, and then the directory is synced.
import { constants } from 'node:fs';
import {
  type FileHandle,
  mkdir,
  open,
  readdir,
  readFile,
  rename,
  rm,
  rmdir,
  stat,
  statfs,
  writeFile,
} from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import type { FileSystem } from '@gardener-inplace/node-update';
import { belowRoot } from './below-root.js';

/**
 * The node's files, all below one directory, wherever symbolic links point. Every change is on disk
 * when its call resolves.
 */
export const createRootedFiles = (root: string): FileSystem => {
  const paths = new SyncedPaths(root);
  return {
    read: async (path) => readFile(await paths.follow(path)).catch(ignoreAbsence),
    exists: async (path) => (await readMode(await paths.follow(path))) !== undefined,
    modeOf: async (path) => readMode(await paths.follow(path)),
    list: async (path) =>
      (await readdir(await belowRoot(root, path, 'followed')).catch(ignoreAbsence)) ?? [],
    locate: (path) => belowRoot(root, path, 'itself'),
    makeDirectory: async (path) => makeDirectory(await paths.follow(path)),
    write: async (path, content, mode) =>
      replaceFile(await paths.locateEntry(path), mode, (file) => file.writeFile(content)),
    copy: async (from, to, mode) => {
      const source = await belowRoot(root, from, 'itself');
      await replaceFile(await paths.locateEntry(to), mode, (file) => copyInto(file, source));
    },
    space: async (path) => {
      const usage = await statfs(await belowRoot(root, path, 'followed')).catch(ignoreAbsence);
      return usage && { free: usage.bavail * usage.bsize, total: usage.blocks * usage.bsize };
    },
    remove: async (path) => removeAndSync(await paths.locateEntry(path), removeFile),
    removeTree: async (path) => removeAndSync(await paths.locateEntry(path), removeTree),
    removeEmptyDirectory: async (path) =>
      removeAndSync(await paths.locateEntry(path), removeEmptyDirectory),
  };
};

/**
 * Converts paths on the node to those of this process, and syncs the directories above them, each
 * only once. A killed agent may have left changes that are visible but not yet on disk. They must
 * be on disk before this process relies on them.
 */
class SyncedPaths {
  private readonly syncedDirectories = new Set<string>();

  constructor(private readonly root: string) {}

  /** For reading: if the path is a link, returns what it points to. */
  async follow(path: string): Promise<string> {
    const localPath = await belowRoot(this.root, path, 'followed');
    await this.syncParentsOnce(localPath);
    return localPath;
  }

  /** For replacing or removing: if the path is a link, returns the link. Refuses the root. */
  async locateEntry(path: string): Promise<string> {
    const localPath = await belowRoot(this.root, path, 'itself');
    if (localPath === join(this.root)) throw new Error(`${JSON.stringify(path)} names no file`);
    await this.syncParentsOnce(localPath);
    return localPath;
  }

  private async syncParentsOnce(localPath: string): Promise<void> {
    const parents = directoriesAbove(localPath, this.root);
    for (const directory of parents.filter((name) => !this.syncedDirectories.has(name))) {
      // The directory may be absent or read-only. The operation that follows reports any real
      // problem.
      await syncDirectory(directory).catch(() => undefined);
      this.syncedDirectories.add(directory);
    }
  }
}

async function readMode(path: string): Promise<number | undefined> {
  const stats = await stat(path).catch(ignoreAbsence);
  // The mask drops the file type, and keeps the permission bits.
  return stats && stats.mode & 0o7777;
}

async function removeAndSync(
  localPath: string,
  remove: (localPath: string) => Promise<void>,
): Promise<void> {
  await remove(localPath);
  // EINVAL comes from a read-only file system that cannot sync. Nothing was removed there.
  await syncDirectory(dirname(localPath)).catch(unlessCode('ENOENT', 'ENOTDIR', 'EINVAL'));
}

/** Also removes what a killed write to the file has left. A directory stays. */
async function removeFile(path: string): Promise<void> {
  await rm(temporaryPathFor(path), { force: true }).catch(unlessCode('ENAMETOOLONG', 'ENOTDIR'));
  await rm(path, { force: true }).catch(unlessCode('ENAMETOOLONG', 'ENOTDIR', 'ERR_FS_EISDIR'));
}

const removeTree = (path: string): Promise<void> => rm(path, { force: true, recursive: true });

const removeEmptyDirectory = (path: string): Promise<void> =>
  rmdir(path).catch(unlessCode('ENOENT', 'ENOTDIR', 'ENOTEMPTY', 'EEXIST'));

/**
 * Like `createRootedFiles`, for the agent that holds the lock. The first read of a file also
 * removes the temporary file of a killed write, because the agent may find the file up to date and
 * never write it again.
 */
export function createAgentFiles(root: string): FileSystem {
  const files = createRootedFiles(root);
  const cleanups = new Map<string, Promise<void>>();
  const removeTemporaryFile = async (path: string): Promise<void> => {
    if ((await files.exists?.(temporaryPathFor(path))) === true) {
      await files.remove(temporaryPathFor(path));
    }
  };

  // Writes also wait for the cleanup, so that it never removes a temporary file that is in use.
  const cleanOnce = (path: string): Promise<void> => {
    const cleanup = cleanups.get(path) ?? removeTemporaryFile(path).catch(() => undefined);
    cleanups.set(path, cleanup);
    return cleanup;
  };
  return {
    ...files,
    read: (path) => cleanOnce(path).then(() => files.read(path)),
    copy: (from, to, mode) => cleanOnce(to).then(() => files.copy!(from, to, mode)),
    write: (path, content, mode) => cleanOnce(path).then(() => files.write(path, content, mode)),
  };
}

export const temporarySuffix = '.inplace-new';

/** The name is fixed, so the next write or removal of the file finds what a killed process left. */
const temporaryPathFor = (path: string): string =>
  join(dirname(path), `.${basename(path)}${temporarySuffix}`);

/** The directories that lead to `path`, from its parent up to `top`. */
export function directoriesAbove(path: string, top: string): readonly string[] {
  const parent = dirname(resolve(path));
  return resolve(path) === resolve(top) || parent === path
    ? []
    : [parent, ...directoriesAbove(parent, top)];
}

/** Creates a directory and its missing parents so that they survive a power failure. */
export async function makeDirectory(path: string): Promise<void> {
  const firstCreated = await mkdir(path, { recursive: true, mode: 0o755 });
  if (firstCreated === undefined) return;
  for (const parent of directoriesAbove(path, dirname(firstCreated))) await syncDirectory(parent);
}

/**
 * Replaces a file atomically with what `fill` writes. After a power failure, the file is either the
 * old one or the new one.
 */
export async function replaceFile(
  path: string,
  mode: number,
  fill: (file: FileHandle) => Promise<void>,
): Promise<void> {
  const directory = dirname(path);
  await makeDirectory(directory);
  const temporary = temporaryPathFor(path);
  // Removed rather than truncated, in case it is a symbolic link.
  await rm(temporary, { force: true });
  try {
    await writeAndSync(temporary, mode, fill);
    await rename(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
  await syncDirectory(directory);
}

async function writeAndSync(
  path: string,
  mode: number,
  fill: (file: FileHandle) => Promise<void>,
): Promise<void> {
  const { O_WRONLY, O_CREAT, O_EXCL, O_NOFOLLOW } = constants;
  const file = await open(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW, 0o600);
  try {
    await fill(file);
    // The mode given to open is cut by the process's umask.
    await file.chmod(mode);
    await file.sync();
  } finally {
    await file.close();
  }
}

/**
 * Copies the content of `from` into the file. It refuses a link, which could lead out of an image.
 */
export async function copyInto(file: FileHandle, from: string): Promise<void> {
  const source = await open(from, constants.O_RDONLY | constants.O_NOFOLLOW);
  await writeFile(file, source.createReadStream());
}

export async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, constants.O_RDONLY | constants.O_DIRECTORY);
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}

/** Returns a handler for `catch` that turns errors with one of these codes into undefined. */
export const unlessCode =
  (...codes: readonly string[]) =>
  (error: unknown): undefined => {
    const hasCode = typeof error === 'object' && error !== null && 'code' in error;
    if (hasCode && codes.includes(String(error.code))) return undefined;
    throw error;
  };

const ignoreAbsence = (error: unknown): undefined => unlessCode('ENOENT', 'ENOTDIR')(error);
