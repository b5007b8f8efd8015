// Resolves the node's paths for an agent that sees the node's files below a directory, its `root`.
import { readlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';

/** Linux follows at most this many symbolic links in one path. */
const maximumLinks = 40;

/**
 * Converts an absolute path on the node to the path under which this process finds the file.
 * Symbolic links are followed as in a chroot: an absolute link begins at `root` again, and no link
 * leads out of `root`.
 *
 * @param lastPart what to do if the last part of the path is a link. Reading needs the link
 * `followed`; renaming and removing need the link `itself`.
 */
export async function belowRoot(
  root: string,
  path: string,
  lastPart: 'followed' | 'itself',
): Promise<string> {
  const pendingParts = resolve('/', path).split('/').filter(isName);
  const resolvedParts: string[] = [];

  for (let links = 0; ;) {
    const name = pendingParts.shift();
    if (name === undefined) return join(root, ...resolvedParts);
    if (name === '..') {
      resolvedParts.pop();
      continue;
    }

    const keepsLink = pendingParts.length === 0 && lastPart === 'itself';
    const target = keepsLink ? undefined : await readLinkTarget(join(root, ...resolvedParts, name));
    if (target === undefined) {
      resolvedParts.push(name);
      continue;
    }

    links += 1;
    if (links > maximumLinks) throw new Error(`${path}: too many symbolic links`);
    if (target.startsWith('/')) resolvedParts.length = 0;
    pendingParts.unshift(...target.split('/').filter(isName));
  }
}

/** Undefined if the path is not a link or does not exist. */
const readLinkTarget = (path: string): Promise<string | undefined> =>
  readlink(path).catch(() => undefined);

const isName = (part: string): boolean => part !== '' && part !== '.';
