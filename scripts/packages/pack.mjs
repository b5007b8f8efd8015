import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { inRoot, packageNames, readJson, root } from '../stages/root.mjs';
import { execute } from './execute.mjs';

/**
 * @typedef {{
 *   folder: string,
 *   name: string,
 *   manifest: Record<string, any>,
 *   entries: string[]
 * }} Published
 */

/**
 * The entries that a user can import, without patterns and without package.json itself.
 * @param {{ name: string, exports: object }} manifest
 */
const listImportableEntries = ({ name, exports }) =>
  Object.keys(exports)
    .filter((key) => key !== './package.json' && !key.includes('*'))
    .map((key) => name + key.slice(1));

/**
 * What is published, as it stands in the workspace.
 * @returns {Published[]}
 */
export const published = () =>
  packageNames()
    .map((folder) => ({ folder, manifest: readJson(inRoot('packages', folder, 'package.json')) }))
    .filter(({ manifest }) => manifest.private !== true)
    .map(({ folder, manifest }) => ({
      folder,
      name: manifest.name,
      manifest,
      entries: listImportableEntries(manifest),
    }));

/**
 * npm looks up a tarball's dependencies in the registry ahead of time, even those that it was given
 * as tarballs too. The scope is not ours there. A registry that is not a URL makes each lookup fail
 * at once, without a request or a retry.
 */
export const noRegistry = '--@gardener-inplace:registry=unpublished';

/**
 * A path as one word of a command that is printed for the user's shell.
 * @param {string} path
 */
export const quoted = (path) =>
  /^[\w@./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;

/**
 * The packages and all of ours that they need, each after its dependencies.
 * @param {Published[]} packages
 */
export const withDependencies = (packages) => {
  const all = published();
  /** @type {(pkg: Published) => string[]} */
  const names = ({ name, manifest }) => [
    ...all.filter((each) => manifest['dependencies']?.[each.name]).flatMap(names),
    name,
  ];
  return [...new Set(packages.flatMap(names))].flatMap((name) =>
    all.filter((each) => each.name === name),
  );
};

/**
 * npx takes thirty times as long to find pnpm as pnpm takes to pack, so its answer is kept.
 * @param {string} packageManager such as `pnpm@10`; by default the pnpm of this repository
 */
export const findPnpm = async (
  packageManager = readJson(inRoot('package.json')).packageManager,
) => {
  const note = inRoot('.cache', `${packageManager}.path`);
  const known = existsSync(note) ? readFileSync(note, 'utf8') : '';
  if (existsSync(known)) return known;
  const { ok, stdout, stderr } = await execute(
    'npx',
    ['-y', '--package', packageManager, '--call', 'command -v pnpm'],
    { cwd: root },
  );
  if (!ok) throw new Error(`${packageManager} could not be installed: ${stderr}`);
  mkdirSync(inRoot('.cache'), { recursive: true });
  writeFileSync(note, stdout.trim());
  return stdout.trim();
};

/**
 * Packs packages as they would be published. Other tarballs in the folder stay: a project may refer
 * to them.
 */
export const pack = async (packages = published(), out = inRoot('.cache/tarballs')) => {
  mkdirSync(out, { recursive: true });
  const filters = packages.flatMap(({ name }) => ['--filter', name]);
  const result = await execute(
    await findPnpm(),
    ['-r', ...filters, 'pack', '--json', '--pack-destination', out],
    { cwd: root },
  );
  if (!result.ok) throw new Error(`packing failed: ${result.stderr}${result.stdout}`);
  const files = new Map(
    [JSON.parse(result.stdout)].flat().map(({ name, filename }) => [name, filename]),
  );
  return packages.map((pkg) => ({ ...pkg, tarball: files.get(pkg.name) }));
};
