// Searches the bytes of a file that cannot be parsed, or is a template, for signs of a Shoot or a
// profile.
import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import type { FileSource } from '../files/list-files.js';
import { mebibyte } from '../files/memory.js';
import { FileReader } from '../files/read-text.js';
import { Problem } from '../problem/problem.js';

export interface Mentions {
  /** Whether the file may hold a Shoot or a profile, as far as its text shows. */
  readonly mayHoldShoot: boolean;
  /** A hash of a file that is not text, such as an encrypted one. It may hold anything. */
  readonly opaqueHash?: string;
}

/** It allows for quotes, escapes and a lost colon. */
const shootKind = /\bkind\W{1,8}(?:Shoot|(?:Namespaced)?CloudProfile)(?:List)?\b/i;

const literalKind = /^kind: *["']?[A-Z]/m;

/** Whether YAML or JSON, which may be broken or a template, may hold a Shoot or a profile. */
export function mayHoldShoot(text: string): boolean {
  const documents = text.replaceAll(/^[ \t]*#.*/gm, '').split(/^---/m);
  const hidesItsKind = (document: string): boolean =>
    /^apiVersion:\W{1,3}core\.gardener\.cloud/m.test(document) && !literalKind.test(document);
  return documents.some((document) => shootKind.test(document) || hidesItsKind(document));
}

/** So much of one piece is searched again with the next, so that no word is cut in two. */
const overlapBytes = 1024;

export async function findMentions(source: FileSource, path: string): Promise<Mentions> {
  // A broken link holds nothing, and neither does the file in which macOS keeps attributes.
  const isFile = await stat(path).then(
    (stats) => stats.isFile(),
    ({ code }: NodeJS.ErrnoException) => code === 'EACCES',
  );
  if (!isFile || basename(path).startsWith('._')) return { mayHoldShoot: false };

  try {
    return await FileReader.use(source, { path, name: path, isFromFolder: true }, search);
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    return { mayHoldShoot: true };
  }
}

async function search(reader: FileReader): Promise<Mentions> {
  // `node:crypto` is loaded on demand, because it would slow down the start.
  const { createHash } = await import('node:crypto');
  const hash = createHash('sha256');
  let isText = true;
  for (let hasMore = true; hasMore;) {
    hasMore = await reader.fill(mebibyte);
    if (mayHoldShoot(reader.bytes)) return { mayHoldShoot: true };
    isText &&= !reader.bytes.includes('\0');

    const length = reader.bytes.length - (hasMore ? overlapBytes : 0);
    hash.update(reader.bytes.slice(0, length), 'latin1');
    reader.skip(length);
  }
  return isText ? { mayHoldShoot: false } : { mayHoldShoot: false, opaqueHash: hash.digest('hex') };
}
