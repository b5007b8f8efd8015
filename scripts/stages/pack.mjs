// The way from a clone into a user's project, for as long as the packages are not on npm.
import { existsSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { noRegistry, pack, published, quoted, withDependencies } from '../packages/pack.mjs';
import { build } from './build.mjs';
import { inRoot, readJson, root } from './root.mjs';
import { run } from './stage.mjs';

const folders = () => published().map(({ folder }) => folder);
const find = (wanted) =>
  published().find(({ folder, name }) => wanted === folder || wanted === name);

/** @returns {number | undefined} the exit code, if the command ends with its usage */
const answerWithUsage = (usage, args, problem) => {
  const text = `Usage: ${usage}\n\nPackages:\n  ${folders().join('\n  ')}`;
  if (args.includes('--help')) {
    console.log(text);
    return 0;
  }
  const unknown = args.find((name) => !find(name));
  if (unknown === undefined && problem === undefined) return undefined;
  console.error(`${unknown === undefined ? problem : `Unknown argument "${unknown}".`}\n${text}`);
  return 1;
};

/**
 * Builds and packs the named packages and all of ours that they need, into the clone's `tarballs`.
 * @param {(packed: { name: string, tarball: string }[]) => number | Promise<number>} use
 */
const withTarballs = async (names, use) => {
  const needed = withDependencies(names.map(find));
  const built = await build({
    projects: needed.map(({ folder }) => `packages/${folder}`),
    types: true,
    quiet: true,
  });
  return built === 0 ? use(await pack(needed, inRoot('tarballs'))) : built;
};

/**
 * `npm run pack -- rollout`: packs the named packages and those they depend on. Standard
 * output is the install line alone.
 * @param {string[]} args
 */
export const packCommand = async (args) =>
  answerWithUsage('npm run pack -- [PACKAGE...]\n\nWithout a name, it packs all.', args) ??
  withTarballs(args.length === 0 ? folders() : args, (packed) => {
    console.error(
      '\nIn a project that uses pnpm, Yarn or Bun, run scripts/install.mjs. With npm, you can also run this:\n',
    );
    console.log(
      `npm install ${noRegistry} ${packed.map(({ tarball }) => quoted(tarball)).join(' ')}`,
    );
    return 0;
  });

const installUsage = `node CLONE/scripts/install.mjs [--save-dev | --global] PACKAGE...

Builds the packages and those they depend on, packs them into ./vendor, and installs them with the project's
package manager: npm or pnpm. For Yarn and Bun, it prints the steps. --global uses npm.
If the installation fails, your files are restored.

The package manager is found from packageManager, devEngines, the lock file and the manager's other files, also in
the root of a workspace. If they name two managers, the script stops.

With pnpm 9 or later, vendor and one override for each package go into the root of the workspace. Keep the
overrides, or pnpm asks the public registry. If they are in package.json, move them to pnpm-workspace.yaml before
you upgrade to pnpm 11. If the project's pnpm is not on your PATH, it is fetched with npx.`;

const isJson = (path) => {
  try {
    return typeof readJson(path) === 'object';
  } catch {
    return false;
  }
};

/** Why nothing can be installed into this folder. */
const folderProblem = (cwd) => {
  if ((cwd + sep).startsWith(root + sep)) {
    return 'Run this in the folder of your project, outside the clone.';
  }
  if (existsSync(join(cwd, 'package.json')) && !isJson(join(cwd, 'package.json'))) {
    return 'package.json is not valid JSON. Repair it first.';
  }
  return statSync(join(cwd, 'vendor'), { throwIfNoEntry: false })?.isFile()
    ? 'The tarballs go into ./vendor, but that is a file.'
    : undefined;
};

/**
 * `node ../gardener-inplace/scripts/install.mjs validation`.
 * @param {string[]} args
 */
export const installCommand = async (args) => {
  const flags = args.filter((arg) => ['--save-dev', '-D', '--global', '-g'].includes(arg));
  const names = args.filter((arg) => !flags.includes(arg));
  const isGlobal = flags.includes('--global') || flags.includes('-g');
  const cwd = process.cwd();
  const problem = isGlobal ? undefined : folderProblem(cwd);
  const usageCode = answerWithUsage(
    installUsage,
    names,
    names.length === 0 ? 'Name at least one package.' : problem,
  );
  if (usageCode !== undefined) return usageCode;
  return withTarballs(names, async (packed) => {
    if (isGlobal) {
      return run(
        'npm',
        ['install', '--global', noRegistry, ...packed.map(({ tarball }) => tarball)],
        { cwd },
      );
    }
    // It imports `yaml`, which a new clone has only after the build.
    const { installInto } = await import('../installer/install.mjs');
    return installInto(cwd, packed, flags.length > 0);
  });
};
