// Detects a full or read-only disk without writing to it.
import type { StatsFs } from 'node:fs';
import { access, constants, statfs } from 'node:fs/promises';
import { belowRoot } from './below-root.js';

/**
 * Rejects as a write to the directory would if its file system is read-only or full. Writes
 * nothing.
 */
export async function checkDisk(root: string, directory: string): Promise<void> {
  const path = await belowRoot(root, directory, 'followed');
  await access(path, constants.W_OK);
  const error = noRoomError(path, await statfs(path));
  if (error !== undefined) throw error;
}

/**
 * The error that a write to `path` would end with, if its file system is out of space or inodes.
 */
export function noRoomError(
  path: string,
  usage: Pick<StatsFs, 'blocks' | 'bavail' | 'files' | 'ffree'>,
): Error | undefined {
  const { blocks, bavail, files, ffree } = usage;
  // File systems without such a limit report a total of 0.
  const isOutOfSpace = blocks > 0 && bavail === 0;
  const isOutOfInodes = files > 0 && ffree === 0;
  if (!isOutOfSpace && !isOutOfInodes) return undefined;
  const lacking = isOutOfSpace ? 'space' : 'inodes';
  return Object.assign(new Error(`the file system has no ${lacking} left`), {
    code: 'ENOSPC',
    path,
  });
}
