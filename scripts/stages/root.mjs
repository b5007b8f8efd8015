import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** @param {...string} parts */
export const inRoot = (...parts) => join(root, ...parts);

/** @param {string} file */
export const readJson = (file) => JSON.parse(readFileSync(file, 'utf8'));

/**
 * Names of the published packages. The folder may hold other things, such as the `.DS_Store` of
 * macOS.
 */
export const packageNames = () =>
  readdirSync(inRoot('packages')).filter((name) =>
    existsSync(inRoot('packages', name, 'package.json')),
  );

/**
 * The folders at or below `folder` that have a package.json, as paths from the root.
 * @param {string} folder
 * @returns {string[]}
 */
export const workspacesIn = (folder) => {
  if (!existsSync(inRoot(folder))) return [];
  if (existsSync(inRoot(folder, 'package.json'))) return [folder];
  return readdirSync(inRoot(folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'node_modules')
    .flatMap(({ name }) => workspacesIn(`${folder}/${name}`));
};
