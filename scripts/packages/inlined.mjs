// A package can contain the packages that it uses, instead of depending on them. The plugin does,
// so that it installs as one small folder.
import { basename } from 'node:path';
import { inRoot, readJson } from '../stages/root.mjs';

const compiledAgainst = (folder) =>
  (readJson(inRoot('packages', folder, 'tsconfig.json')).references ?? []).map(({ path }) =>
    basename(path),
  );

const withAllBelow = (folder) => [folder, ...compiledAgainst(folder).flatMap(withAllBelow)];

/**
 * Our packages whose code is in a package's bundle: those that it compiles against without
 * depending on them, and all below these.
 * @param {string} folder
 * @returns {string[]} their folders, sorted; none for an ordinary package
 */
export const inlinedIn = (folder) => {
  const { dependencies = {} } = readJson(inRoot('packages', folder, 'package.json'));
  const inlined = compiledAgainst(folder).filter(
    (other) => !(`@gardener-inplace/${other}` in dependencies),
  );
  return [...new Set(inlined.flatMap(withAllBelow))].sort((a, b) => a.localeCompare(b));
};
