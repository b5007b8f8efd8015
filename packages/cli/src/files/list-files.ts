import { readdir, realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';

/** What reading files needs of a call. Without `stderr` there are no notes. */
export type FileSource = Partial<Pick<Call, 'stdin' | 'stderr' | 'flags' | 'signal'>>;

/** A file to read. */
export interface ListedFile {
  /** `-` is stdin. */
  readonly path: string;
  /** As messages name it. */
  readonly name: string;
  /** The user named its folder, which may hold other things than Kubernetes objects. */
  readonly isFound: boolean;
}

export const unreadable = (path: string, { code }: NodeJS.ErrnoException): Problem =>
  new Problem('FILE_UNREADABLE', {
    where: path,
    detail: `the file cannot be read (${code ?? 'unknown'})`,
    help: 'pass a readable file, or - for stdin',
  });

const tryStat = (path: string) => stat(path).catch(() => undefined);

export const isFolder = async (path: string): Promise<boolean> =>
  (await tryStat(path))?.isDirectory() === true;

/**
 * The files that the values of a flag stand for, each once. As in kubectl, a value is a file, a
 * folder, `-` or several of these with commas between them.
 *
 * @param skip Called if subfolders are left out.
 * @throws Problem `FILE_UNREADABLE`, or `NO_OBJECT` for a folder without YAML and JSON files.
 */
export async function listFiles(
  source: FileSource,
  values: readonly string[],
  skip?: () => void,
): Promise<readonly ListedFile[]> {
  const files = new Map<unknown, ListedFile>();
  const add = async (path: string, isFound: boolean): Promise<void> => {
    const real = await realpath(path).catch(() => path);
    if (!files.has(real)) files.set(real, { path, name: path, isFound });
  };
  for (const path of (await Promise.all(values.map(pathsIn))).flat()) {
    if (path === '-') {
      files.set(files.size, { path, name: 'stdin', isFound: false });
    } else if (await isFolder(path)) {
      for (const file of await filesIn(source, path, skip)) await add(file, true);
    } else {
      await add(path, false);
    }
  }
  return [...files.values()];
}

/** A comma may also be part of a name. */
async function pathsIn(value: string): Promise<readonly string[]> {
  if (!value.includes(',') || (await tryStat(value)) !== undefined) return [value];
  const parts = value.split(',').filter((part) => part !== '');
  return parts.includes('-') || (await Promise.all(parts.map(tryStat))).some(Boolean)
    ? parts
    : [value];
}

/**
 * In the order of names. Like kubectl, it follows no link to a folder, so it cannot go round in
 * circles.
 */
async function filesIn(
  { flags, stderr }: FileSource,
  top: string,
  skip?: () => void,
): Promise<readonly string[]> {
  const files: string[] = [];
  const skipped: string[] = [];
  const walk = async (folder: string): Promise<void> => {
    const entries = await readdir(folder, { withFileTypes: true }).catch(
      (error: NodeJS.ErrnoException) => {
        throw unreadable(folder, error);
      },
    );
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = join(folder, entry.name);
      const leadsToFolder =
        entry.isDirectory() || (entry.isSymbolicLink() && (await isFolder(path)));
      if (entry.isDirectory() && flags?.recursive) await walk(path);
      else if (leadsToFolder && !entry.name.startsWith('.')) skipped.push(path);
      else if (!leadsToFolder && /\.(ya?ml|json)$/i.test(entry.name)) files.push(path);
    }
  };
  await walk(top);
  const advice = flags?.recursive
    ? 'links to folders are not followed'
    : 'add -R to read subfolders';
  if (files.length === 0) {
    throw new Problem('NO_OBJECT', {
      where: top,
      detail: 'the folder contains no file that ends in .yaml, .yml or .json',
      help: skipped.length > 0 ? advice : 'pass another folder or a file',
    });
  }
  if (skipped.length === 0) return files;
  skip?.();
  const others = skipped.length > 1 ? ` and ${skipped.length - 1} more` : '';
  if (stderr) writeLine(stderr, `note: skipping the folder ${skipped[0]}${others}: ${advice}`);
  return files;
}
