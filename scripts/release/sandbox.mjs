// Where a rehearsal happens: a temporary folder with a copy of the repository, a registry on
// loopback, and users' projects.
import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { execute } from '../packages/execute.mjs';
import { inRoot, readJson, root } from '../stages/root.mjs';

export const scope = '@gardener-inplace';

export const support = readJson(inRoot('tools/upkeep/support.json'));

/**
 * Installed on demand, since no other command needs them. Verdaccio 6.8 is the last for Node 20.
 */
const tools = ['verdaccio@6.8.0', 'yarn@1.22.22', readJson(inRoot('package.json')).packageManager];
const toolCacheFolder = (packages) => inRoot('.cache/release-tools', packages.join('_'));
const toolsFolder = toolCacheFolder(tools);

/** The oldest npm that has trusted publishing and the newest, each with a Node that it supports. */
const nodePackage = `node-${process.platform}-${process.arch}`;
const npms = {
  11: ['npm@11.5.1', `${nodePackage}@${support.node[0]}`],
  12: ['npm@12.2.3', `${nodePackage}@${support.node.at(-1)}`],
};

/**
 * What `npm run` adds would let a user's project find this checkout, and git's variables would
 * point git at it. GitHub's describe the workflow around the rehearsal, not the one that it plays.
 */
const isInherited = (name) =>
  !/^(GIT(HUB)?_|INIT_CWD$|NODE_PATH$|npm_(package|lifecycle|execpath|node_execpath|config_(local_prefix|user_agent|loglevel)))/.test(
    name,
  );
const path = (process.env.PATH ?? '')
  .split(delimiter)
  .filter((folder) => !folder.endsWith(join('node_modules', '.bin')));
const environment = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => isInherited(name))),
  PATH: path.join(delimiter),
  npm_config_audit: 'false',
  npm_config_fund: 'false',
};

/** The environment in which a script finds pnpm and yarn. */
export const withTools = {
  PATH: [join(toolsFolder, 'node_modules/.bin'), ...path].join(delimiter),
};

/**
 * Runs a program to its end, and throws its last output if it fails. Only pnpm and yarn find our
 * tools on their PATH.
 * @param {string} cwd
 * @param {string[]} command
 * @param {Record<string, string>} env
 * @returns {Promise<string>} its standard output
 */
export const runIn = async (cwd, [program, ...args], env = {}) => {
  const toolPath = ['pnpm', 'yarn'].includes(program) && withTools;
  const { ok, stdout, stderr } = await execute(program, args, {
    cwd,
    env: { ...environment, ...toolPath, ...env },
    timeout: 3_600_000,
  });
  if (!ok) {
    throw new Error(
      `\`${[program, ...args].join(' ')}\` failed:\n${stdout.slice(-3000)}${stderr.slice(-3000)}`,
    );
  }
  return stdout;
};

/**
 * @param {string} folder
 * @param {Record<string, string | object>} files contents by path; objects are written as JSON
 */
export const writeFiles = (folder, files) => {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(
      join(folder, name),
      typeof content === 'string' ? content : `${JSON.stringify(content, null, 2)}\n`,
    );
  }
  return folder;
};

export const commitAll = async (repository, message) => {
  await runIn(repository, ['git', 'add', '--all']);
  await runIn(repository, [
    'git',
    'commit',
    '--quiet',
    '--no-verify',
    '--allow-empty',
    '--message',
    message,
  ]);
};

const installTools = async (packages) => {
  const folder = toolCacheFolder(packages);
  if (existsSync(join(folder, 'installed'))) return;
  await runIn(writeFiles(folder, { 'package.json': { private: true } }), [
    'npm',
    'install',
    ...packages,
  ]);
  writeFiles(folder, { installed: '' });
};

/**
 * @param {11 | 12} major
 * @returns {Promise<Record<string, string>>} the environment in which `npm`, `npx` and `node` are
 *   those of this version of npm
 */
export const withNpm = async (major) => {
  await installTools(npms[major]);
  const env = {
    PATH: [join(toolCacheFolder(npms[major]), 'node_modules/.bin'), ...path].join(delimiter),
  };
  assert.equal(`npm@${(await runIn(root, ['npm', '--version'], env)).trim()}`, npms[major][0]);
  return env;
};

/** The working tree, uncommitted changes included, as a new repository without a remote. */
const copyRepository = async (target) => {
  const files = (
    await runIn(root, ['git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard'])
  ).split('\0');
  for (const file of files.filter((each) => each !== '' && existsSync(inRoot(each)))) {
    cpSync(inRoot(file), join(target, file));
  }
  await runIn(target, ['git', 'init', '--quiet', '--initial-branch=main']);
  const settings = {
    'user.name': 'rehearsal',
    'user.email': 'rehearsal@example.com',
    'commit.gpgSign': 'false',
    'tag.gpgSign': 'false',
  };
  for (const setting of Object.entries(settings)) {
    await runIn(target, ['git', 'config', ...setting]);
  }
  await commitAll(target, 'Copy the working tree');
};

/**
 * @param {string} storage a new folder
 * @returns {Promise<{ registry: string, stop: () => Promise<void> }>} its URL, and how to stop it
 */
export const startRegistry = async (storage) => {
  const server = fork(join(import.meta.dirname, 'registry.mjs'), [toolsFolder, storage]);
  const ended = once(server, 'exit');
  const [port] = await Promise.race([once(server, 'message'), ended.then(() => [])]);
  if (port === undefined) throw new Error('The registry did not start.');
  return {
    registry: `http://127.0.0.1:${port}/`,
    stop: async () => {
      server.kill();
      await ended;
    },
  };
};

/**
 * @typedef {object} Sandbox
 * @property {string} folder holds everything
 * @property {string} repository the copy that is released
 * @property {string} registry its URL
 * @property {string} npmrc sends our scope, and nothing else, to the registry
 * @property {(name: string, files?: Record<string, string | object>) => string} project creates a
 *   user's project and returns its folder
 * @property {() => Promise<void>} stop stops the registry
 */

/**
 * @param {{ keep: boolean }} options whether the folder outlives this process
 * @returns {Promise<Sandbox>}
 */
export const createSandbox = async ({ keep }) => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'gardener-inplace-release-')));
  if (!keep) {
    process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  }
  const repository = join(folder, 'gardener-inplace');
  await Promise.all([installTools(tools), copyRepository(repository)]);

  const { registry, stop } = await startRegistry(join(folder, 'registry'));
  const npmrc = `${scope}:registry=${registry}\n`;
  return {
    folder,
    repository,
    registry,
    npmrc,
    project: (name, files) =>
      writeFiles(join(folder, name), {
        'package.json': { private: true, type: 'module' },
        '.npmrc': npmrc,
        ...files,
      }),
    stop,
  };
};
