// Expands the values of a flag such as `-f` into the files to read, as kubectl does.
import type { Dirent, Stats } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';

/** The parts of a call that are needed to read files. Without `stderr`, no notes are printed. */
export type FileSource = Partial<Pick<Call, 'stdin' | 'stderr' | 'flags' | 'signal'>>;

/** A file to read. */
export interface ListedFile {
  /** The path, or `-` for stdin. */
  readonly path: string;
  /** The name to use in messages. */
  readonly name: string;
  /** Whether the user named only the folder, which may hold more than Kubernetes objects. */
  readonly isFromFolder: boolean;
}

interface ListOptions {
  /** Called if subfolders are left out. */
  readonly onSkippedFolders?: () => void;
  /** Whether a folder may be without YAML and JSON files. Default: false. */
  readonly mayHaveNoFiles?: boolean | undefined;
}

interface FolderContent {
  readonly files: string[];
  readonly skippedFolders: string[];
}

/**
 * Lists the files that the values of a flag name, each file once. As in kubectl, a value is a file,
 * a folder, `-`, or several of these separated by commas.
 *
 * @throws Problem `FILE_UNREADABLE`, or `NO_OBJECT` for a folder without YAML and JSON files.
 */
export async function listFiles(
  source: FileSource,
  values: readonly string[],
  options: ListOptions = {},
): Promise<readonly ListedFile[]> {
  const files: ListedFile[] = [];
  const realPaths = new Set<string>();
  async function addOnce(file: ListedFile): Promise<void> {
    const realPath = await realpath(file.path).catch(() => file.path);
    if (realPaths.has(realPath)) return;
    realPaths.add(realPath);
    files.push(file);
  }

  const paths = (await Promise.all(values.map(splitAtCommas))).flat();
  for (const path of paths) {
    if (path === '-') {
      files.push({ path, name: 'stdin', isFromFolder: false });
    } else if (await isFolder(path)) {
      for (const file of await listFolder(source, path, options)) {
        await addOnce({ path: file, name: file, isFromFolder: true });
      }
    } else {
      await addOnce({ path, name: path, isFromFolder: false });
    }
  }
  return files;
}

/**
 * Splits a value into paths. A comma may also be part of a name, so the value stays whole if it
 * exists, or if none of its parts does.
 */
async function splitAtCommas(value: string): Promise<readonly string[]> {
  if (!value.includes(',') || (await exists(value))) return [value];

  const parts = value.split(',').filter((part) => part !== '');
  if (parts.includes('-')) return parts;
  const doesAnyPartExist = (await Promise.all(parts.map(exists))).includes(true);
  return doesAnyPartExist ? parts : [value];
}

/** Lists the YAML and JSON files of a folder, and prints a note if subfolders are left out. */
async function listFolder(
  { flags, stderr }: FileSource,
  folder: string,
  { onSkippedFolders, mayHaveNoFiles }: ListOptions,
): Promise<readonly string[]> {
  const isRecursive = Boolean(flags?.recursive);
  const { files, skippedFolders } = await scanFolder(folder, { isRecursive });
  const advice = isRecursive ? 'links to folders are not followed' : 'add -R to read subfolders';
  // A folder is not empty if its files may be in the subfolders that were skipped.
  if (files.length === 0 && (!mayHaveNoFiles || skippedFolders.length > 0)) {
    throw new Problem('NO_OBJECT', {
      where: folder,
      detail: 'the folder contains no file that ends in .yaml, .yml or .json',
      help: skippedFolders.length > 0 ? advice : 'pass another folder or a file',
    });
  }
  if (skippedFolders.length === 0) return files;

  onSkippedFolders?.();
  const andMore = skippedFolders.length > 1 ? ` and ${skippedFolders.length - 1} more` : '';
  if (stderr) {
    writeLine(stderr, `note: skipping the folder ${skippedFolders[0]}${andMore}: ${advice}`);
  }
  return files;
}

/**
 * Walks a folder in the order of names. Like kubectl, it follows no link to a folder, so it cannot
 * loop. Hidden folders are not reported as skipped.
 */
async function scanFolder(
  root: string,
  { isRecursive }: { readonly isRecursive: boolean },
): Promise<FolderContent> {
  const content: FolderContent = { files: [], skippedFolders: [] };
  async function walk(folder: string): Promise<void> {
    for (const entry of await readSortedEntries(folder)) {
      const path = join(folder, entry.name);
      if (entry.name === '.git') continue;
      if (entry.isDirectory() && isRecursive) {
        await walk(path);
      } else if (await leadsToFolder(entry, path)) {
        if (!entry.name.startsWith('.')) content.skippedFolders.push(path);
      } else if (/\.(ya?ml|json)$/i.test(entry.name) || kustomizationNames.includes(entry.name)) {
        content.files.push(path);
      }
    }
  }

  await walk(root);
  return content;
}

async function readSortedEntries(folder: string): Promise<readonly Dirent[]> {
  try {
    const entries = await readdir(folder, { withFileTypes: true });
    return entries.sort((a, b) => (a.name < b.name ? -1 : 1));
  } catch (error) {
    throw unreadableFileProblem(folder, error as NodeJS.ErrnoException);
  }
}

/** kustomize takes a file with one of these names for the kustomization of its folder. */
export const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** Returns the name of a path for messages. */
export const displayName = (path: string): string => (path === '-' ? 'stdin' : path);

const leadsToFolder = async (entry: Dirent, path: string): Promise<boolean> =>
  entry.isSymbolicLink() ? isFolder(path) : entry.isDirectory();

export const isFolder = async (path: string): Promise<boolean> =>
  (await tryStat(path))?.isDirectory() === true;

/** Whether the values of a flag name at least one folder. */
export async function hasFolder(values: readonly string[]): Promise<boolean> {
  const paths = (await Promise.all(values.map(splitAtCommas))).flat();
  return (await Promise.all(paths.map(isFolder))).includes(true);
}

const exists = async (path: string): Promise<boolean> => (await tryStat(path)) !== undefined;

const tryStat = (path: string): Promise<Stats | undefined> => stat(path).catch(() => undefined);

export const unreadableFileProblem = (path: string, { code }: NodeJS.ErrnoException): Problem =>
  new Problem('FILE_UNREADABLE', {
    where: path,
    detail: `the file cannot be read (${code ?? 'unknown'})`,
    help: 'pass a readable file, or - for stdin',
  });
