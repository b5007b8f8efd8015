// The way from a clone into a user's project, for as long as the packages are not on npm.
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { noRegistry, pack, published, withDependencies } from '../packages/pack.mjs';
import { build } from './build.mjs';
import { inRoot, readJson, root } from './root.mjs';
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
 * @param {(packed: { name: string, tarball: string }[]) => number | Promise<number>} use
 */
const withTarballs = async (names, out, use) => {
  const needed = withDependencies(names.map(find));
  const built = await build({ projects: needed.map(({ folder }) => `packages/${folder}`), types: true, quiet: true });
  return built === 0 ? use(await pack(needed, out)) : built;
};

/**
 * `npm run pack -- state-machine`: packs the named packages and those they depend on. Standard output is the install line alone.
 * @param {string[]} args
 */
export const packCommand = async (args) =>
  answerWithUsage('npm run pack -- [PACKAGE...]\n\nWithout a name, it packs all.', args) ??
  withTarballs(args.length === 0 ? folders() : args, inRoot('tarballs'), (packed) => {
    console.error('\nRun this in your project:\n');
    console.log(`npm install ${noRegistry} ${packed.map(({ tarball }) => quoted(tarball)).join(' ')}`);
    return 0;
  });

const installUsage = `node CLONE/scripts/install.mjs [--save-dev | --global] PACKAGE...

Builds the packages and those they depend on, packs them into ./vendor, and installs them with npm.`;

/** Installs into the project in `cwd`. If that fails, its tarballs stay those that its lock file knows. */
const installInto = async (cwd, names, isDev) => {
  const [manifest, vendor] = [join(cwd, 'package.json'), join(cwd, 'vendor')];
  // Without one, npm would change the nearest project above.
  if (!existsSync(manifest)) writeFileSync(manifest, '{}\n');
  const earlier = (existsSync(vendor) ? readdirSync(vendor) : [])
    .filter((name) => /^gardener-inplace-.*\.tgz$/.test(name))
    .map((name) => ({ path: join(vendor, name), bytes: readFileSync(join(vendor, name)) }));
  const install = (flag, packed) => run('npm', ['install', flag, noRegistry, ...packed.map(({ tarball }) => tarball)], { cwd });
  return withTarballs(names, vendor, async (packed) => {
    const { dependencies = {} } = readJson(manifest);
    const code = await install(isDev ? '--save-dev' : '--save-prod', packed);
    if (code !== 0) {
      for (const { path, bytes } of earlier) writeFileSync(path, bytes);
      return code;
    }
    // npm has moved these to devDependencies, although the project runs on them.
    const moved = isDev ? packed.filter(({ name }) => name in dependencies) : [];
    return moved.length === 0 ? 0 : install('--save-prod', moved);
  });
};

const isJson = (path) => {
  try {
    return typeof readJson(path) === 'object';
  } catch {
    return false;
  }
};

/** Why nothing can be installed into this folder. */
const folderProblem = (cwd) => {
  if ((cwd + sep).startsWith(root + sep)) return 'Run this in the folder of your project, outside the clone.';
  if (existsSync(join(cwd, 'package.json')) && !isJson(join(cwd, 'package.json')))
    return 'package.json is not valid JSON. Repair it first.';
  return statSync(join(cwd, 'vendor'), { throwIfNoEntry: false })?.isFile()
    ? 'The tarballs go into ./vendor, but that is a file.'
    : undefined;
};

/**
 * `node ../gardener-inplace/scripts/install.mjs validation`. The project keeps its tarballs, so `npm ci` needs no clone.
 * @param {string[]} args
 */
export const installCommand = async (args) => {
  const flags = args.filter((arg) => ['--save-dev', '-D', '--global', '-g'].includes(arg));
  const names = args.filter((arg) => !flags.includes(arg));
  const isGlobal = flags.includes('--global') || flags.includes('-g');
  const cwd = process.cwd();
  const problem = isGlobal ? undefined : folderProblem(cwd);
  const usageCode = answerWithUsage(installUsage, names, names.length === 0 ? 'Name at least one package.' : problem);
  if (usageCode !== undefined) return usageCode;
  if (!isGlobal) return installInto(cwd, names, flags.length > 0);
  return withTarballs(names, inRoot('tarballs'), (packed) =>
    run('npm', ['install', '--global', noRegistry, ...packed.map(({ tarball }) => tarball)], { cwd }),
  );
};
