// pnpm looks up a tarball's dependencies in the registry, unless an override sends each of them to
// its own tarball.
/** @import { Backup } from './backup.mjs' */
/** @import { Packed } from './edits.mjs' */
/** @import { Installer } from './install.mjs' */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execute } from '../packages/execute.mjs';
import { findPnpm } from '../packages/pack.mjs';
import { run } from '../stages/stage.mjs';
import {
  addDependencies,
  hashedName,
  overrideInManifest,
  overrideInWorkspace,
  buildSpecifiers,
  updateDependencies,
} from './edits.mjs';
import { declaredIn, readFields, readTextOrEmpty } from './project.mjs';
import { replaceTarball } from './vendor.mjs';

/**
 * Should an override be missing, the lookup fails at once and without a request, because this is
 * not a valid URL. It needs the `://`: without that, pnpm 9 and 10 take our tarballs for the
 * registry's and leave their paths out of the lock file.
 */
const noRegistryForPnpm = '--config.@gardener-inplace:registry=https://[unpublished]/';

/**
 * The version to fetch with npx, or undefined for the pnpm on the PATH.
 * @param {string} root
 * @param {string | undefined} onPath the version of the pnpm on the PATH
 * @returns {string | undefined}
 */
export const versionToFetch = (root, onPath) => {
  // Neither a URL nor a path.
  const declared = declaredIn(root).find(
    ({ version }) => version && !/[:/]/.test(version),
  )?.version;
  if (declared !== undefined && /^\d+\.\d+\.\d+\S*$/.test(declared)) {
    return declared === onPath ? undefined : declared;
  }
  if (onPath !== undefined) return undefined;
  const lastUsed = /packageManager"?: "?pnpm@([\w.-]+)/.exec(
    readTextOrEmpty(join(root, 'node_modules/.modules.yaml')),
  )?.[1];
  const known = lastUsed ?? declared;
  if (known !== undefined) return known;
  if (/^lockfileVersion: '?[1-8]\./.test(readTextOrEmpty(join(root, 'pnpm-lock.yaml')))) {
    throw new Error(
      'pnpm-lock.yaml is from a pnpm older than 9. Put your pnpm on the PATH, and run this again.',
    );
  }
  // It has the lock file of pnpm 9 to 12, and reads settings from the files of both.
  return '10';
};

/**
 * pnpm reads overrides from package.json up to version 10, and from pnpm-workspace.yaml since
 * 10.5.1. A version that reads both does not merge them, so ours go where the project has its own.
 * @type {(root: string, version: string) => ('package.json' | 'pnpm-workspace.yaml')[]}
 */
export const filesForOverrides = (root, version) => {
  /** @param {string} other */
  const isBefore = (other) => version.localeCompare(other, 'en', { numeric: true }) < 0;
  if (!isBefore('11')) return ['pnpm-workspace.yaml'];
  if (isBefore('10.5.1')) return ['package.json'];
  const { pnpm, resolutions } = readFields(join(root, 'package.json'));
  if (!pnpm?.overrides && !resolutions) return ['pnpm-workspace.yaml'];
  return readFields(join(root, 'pnpm-workspace.yaml'))['overrides']
    ? ['package.json', 'pnpm-workspace.yaml']
    : ['package.json'];
};

/** @type {(root: string) => Promise<{ program: string, version: string }>} */
const choosePnpm = async (root) => {
  /** @param {string} program */
  const ask = async (program) => {
    const { ok, stdout, stderr } = await execute(program, ['--version'], { cwd: root });
    return { version: ok ? /^\d+\.\S+$/m.exec(stdout)?.[0] : undefined, output: stdout + stderr };
  };
  const onPath = await ask('pnpm');
  const wanted = versionToFetch(root, onPath.version);
  const program = wanted === undefined ? 'pnpm' : await findPnpm(`pnpm@${wanted}`);
  const { version, output } = wanted === undefined ? onPath : await ask(program);
  if (version === undefined) {
    throw new Error(`pnpm ${wanted} does not run in this project:\n${output}`);
  }
  console.error(
    `Installing with pnpm ${version}${wanted === undefined ? '' : ', fetched with npx'}.`,
  );
  return { program, version };
};

/** @param {string} root */
const isWorkspace = (root) => existsSync(join(root, 'pnpm-workspace.yaml'));

/** @type {(program: string, root: string) => Promise<string[]>} */
const listMembers = async (program, root) => {
  if (!isWorkspace(root)) return [];
  const { ok, stdout, stderr } = await execute(
    program,
    ['list', '--recursive', '--depth=-1', '--parseable'],
    { cwd: root },
  );
  if (!ok) throw new Error(`pnpm cannot list the workspace:\n${stdout}${stderr}`);
  return stdout.split('\n').filter((line) => line.startsWith('/'));
};

/**
 * Overrides hold for a whole workspace, so it has one `vendor`, with one tarball of each package.
 * @type {(root: string, packed: Packed[], backup: Backup) => void}
 */
const replaceTarballs = (root, packed, backup) => {
  const vendor = join(root, 'vendor');
  backup.remember(vendor);
  mkdirSync(vendor, { recursive: true });
  for (const { name, tarball } of packed) {
    const file = hashedName(tarball);
    replaceTarball(vendor, { name, file, content: readFileSync(tarball) }, backup);
  }
};

/** @type {Installer} */
export const installWithPnpm = async ({ folder, root }, packed, isDev, backup) => {
  /** @param {string} place */
  const rememberFilesIn = (place) =>
    backup.remember(
      ...['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml', 'node_modules'].map((name) =>
        join(place, name),
      ),
    );
  /** @type {(path: string, change: (text: string) => string) => void} */
  const edit = (path, change) => {
    const text = change(readTextOrEmpty(path));
    if (text !== readTextOrEmpty(path)) backup.write(path, text);
  };
  if (['package.yaml', 'package.json5'].some((name) => existsSync(join(folder, name)))) {
    throw new Error(
      'This script can edit only package.json. Convert the manifest of the project, and run this again.',
    );
  }

  const hadModules = existsSync(join(root, 'node_modules'));
  for (const place of [root, folder]) rememberFilesIn(place);
  const { program, version } = await choosePnpm(root);
  const members = await listMembers(program, root);
  for (const member of members) rememberFilesIn(member);

  replaceTarballs(root, packed, backup);
  for (const member of members) {
    edit(join(member, 'package.json'), (text) =>
      updateDependencies(text, buildSpecifiers(packed, root, member)),
    );
  }
  edit(join(folder, 'package.json'), (text) =>
    addDependencies(text, buildSpecifiers(packed, root, folder), isDev),
  );
  for (const file of filesForOverrides(root, version)) {
    const override = file === 'package.json' ? overrideInManifest : overrideInWorkspace;
    edit(join(root, file), (text) => override(text, buildSpecifiers(packed, root, root)));
  }

  /** @param {...string} flags */
  const install = (...flags) => {
    // Otherwise pnpm would install a workspace above, although the project is not a member of it.
    const alone = isWorkspace(root) ? [] : ['--ignore-workspace'];
    return run(program, ['install', ...flags, ...alone, noRegistryForPnpm], { cwd: root });
  };
  const code = await install('--no-frozen-lockfile');
  if (code === 0 || !hadModules) return code;
  // Unlike npm, pnpm leaves in node_modules what it has linked before the failure.
  backup.restore();
  console.error('\nRestoring node_modules.');
  if ((await install('--frozen-lockfile', '--ignore-scripts', '--offline')) !== 0) {
    console.error('Run `pnpm install` to restore it.');
  }
  return code;
};
