import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The exports of a package of a built checkout, from its root and its `internal` entry. */
export async function loadPackage<Exports>(checkout: string, name: string): Promise<Exports> {
  const dist = join(checkout, 'packages', name, 'dist');
  const load = (file: string): Promise<Exports> => import(pathToFileURL(join(dist, file)).href);
  const root = await load('index.js');
  if (!existsSync(join(dist, 'internal.js'))) return root;
  return { ...root, ...(await load('internal.js')) };
}
