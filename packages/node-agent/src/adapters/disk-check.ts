import fs from 'node:fs/promises';
import { belowRoot } from './below-root.js';

/** Rejects as a write to the directory would if its file system is read-only or full. Writes nothing. */
export async function checkDisk(root: string, directory: string): Promise<void> {
  const path = await belowRoot(root, directory, 'followed');
  await fs.access(path, fs.constants.W_OK);
  const { blocks, bavail, files, ffree } = await fs.statfs(path);
  // File systems without such a limit report a total of 0.
  const lacking = blocks > 0 && bavail === 0 ? 'space' : files > 0 && ffree === 0 ? 'inodes' : undefined;
  if (lacking !== undefined) throw Object.assign(new Error(`the file system has no ${lacking} left`), { code: 'ENOSPC', path });
}
