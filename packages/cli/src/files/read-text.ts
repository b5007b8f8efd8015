import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { decodeText } from './decode-text.js';

type Source = Pick<Call, 'stdin'>;

/** A file with its text. */
export interface TextFile {
  /** As messages name it. */
  readonly name: string;
  readonly text: string;
}

/**
 * The text of a file, of each YAML and JSON file of a folder in the order of their names, or of stdin where the path is `-`.
 *
 * @throws Problem `FILE_UNREADABLE`, `NOT_TEXT`.
 */
export async function readTexts(source: Source, path: string): Promise<readonly TextFile[]> {
  if (path === '-') return [{ name: 'stdin', text: decodeText('stdin', await readAll(source.stdin)) }];
  const isFolder = (await stat(path).catch(() => undefined))?.isDirectory() === true;
  const files: TextFile[] = [];
  // One after the other: a folder may hold more files than a process may open.
  for (const name of isFolder ? await manifestsIn(path) : [path]) files.push({ name, text: decodeText(name, await bytesOf(name)) });
  return files;
}

const bytesOf = (path: string): Promise<Uint8Array> =>
  readFile(path).catch((error: NodeJS.ErrnoException) => {
    throw new Problem('FILE_UNREADABLE', {
      where: path,
      detail: `the file cannot be read (${error.code ?? 'unknown'})`,
      help: 'pass a readable file, or - for stdin',
    });
  });

/** As kubectl takes them from a folder: folders in it are left alone. */
async function manifestsIn(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  const names = entries.filter((entry) => !entry.isDirectory() && /\.(ya?ml|json)$/i.test(entry.name)).map(({ name }) => name);
  if (names.length > 0) return names.sort().map((name) => join(folder, name));
  throw new Problem('NO_OBJECT', {
    where: folder,
    detail: 'the folder contains no file that ends in .yaml, .yml or .json',
    help: 'pass another folder or a file; subfolders are not read',
  });
}

async function readAll(stdin: Call['stdin']): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of stdin ?? []) chunks.push(typeof chunk === 'string' ? Buffer.from(chunk) : chunk);
  return Buffer.concat(chunks);
}
