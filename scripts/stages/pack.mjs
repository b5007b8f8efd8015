// The way from a clone into a user's project, for as long as the packages are not on npm.
import { join, sep } from 'node:path';
import { noRegistry, pack, published, withDependencies } from '../packages/pack.mjs';
import { build } from './build.mjs';
import { inRoot, root } from './root.mjs';
import { run } from './stage.mjs';

const quoted = (path) => (/^[\w@./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`);

const folders = () => published().map(({ folder }) => folder);
const find = (wanted) => published().find(({ folder, name }) => wanted === folder || wanted === name);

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
 * npm must get the tarballs of all our packages that are needed in one call, or it asks the registry for the others.
 * @param {(tarballs: string[]) => number | Promise<number>} use
 */
const withTarballs = async (names, out, use) => {
  const needed = withDependencies(names.map(find));
  const built = await build({ projects: needed.map(({ folder }) => `packages/${folder}`), types: true, quiet: true });
  return built === 0 ? use((await pack(needed, out)).map(({ tarball }) => tarball)) : built;
};

/**
 * `npm run pack -- state-machine`: packs the named packages and those they depend on. Standard output is the install line alone.
 * @param {string[]} args
 */
export const packCommand = async (args) =>
  answerWithUsage('npm run pack -- [PACKAGE...]\n\nWithout a name, it packs all.', args) ??
  withTarballs(args.length === 0 ? folders() : args, inRoot('tarballs'), (tarballs) => {
    console.error('\nRun this in your project:\n');
    console.log(`npm install ${noRegistry} ${tarballs.map(quoted).join(' ')}`);
    return 0;
  });

const installUsage = `node CLONE/scripts/install.mjs [--save-dev | --global] PACKAGE...

Builds the packages and those they depend on, packs them into ./vendor, and installs them with npm.`;

/**
 * `node ../gardener-inplace/scripts/install.mjs validation`. The project keeps its tarballs, so `npm ci` needs no clone.
 * @param {string[]} args
 */
export const installCommand = async (args) => {
  const flags = args.filter((arg) => ['--save-dev', '-D', '--global', '-g'].includes(arg));
  const names = args.filter((arg) => !flags.includes(arg));
  const isGlobal = flags.includes('--global') || flags.includes('-g');
  const cwd = process.cwd();
  const problem = () => {
    if (names.length === 0) return 'Name at least one package.';
    return !isGlobal && (cwd + sep).startsWith(root + sep) ? 'Run this in the folder of your project, outside the clone.' : undefined;
  };
  return (
    answerWithUsage(installUsage, names, problem()) ??
    withTarballs(names, isGlobal ? inRoot('tarballs') : join(cwd, 'vendor'), (tarballs) =>
      run('npm', ['install', ...flags, noRegistry, ...tarballs], { cwd }),
    )
  );
};
