// Which package manager a user's project has, and where its workspace begins. Nothing here writes
// or runs anything.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';
import { parse } from 'yaml';

/**
 * @typedef {object} Project
 * @property {string} folder gets the dependencies
 * @property {string} root the workspace that `folder` is a member of, or else `folder`
 * @property {string} manager `npm`, `pnpm`, `yarn` or `bun`
 */

/** @typedef {{ manager: string, source: string }} Sign */

const filesByManager = {
  npm: ['package-lock.json', 'npm-shrinkwrap.json', 'node_modules/.package-lock.json'],
  pnpm: ['pnpm-lock.yaml', 'pnpm-workspace.yaml', 'node_modules/.modules.yaml'],
  yarn: [
    'yarn.lock',
    '.yarnrc.yml',
    'node_modules/.yarn-integrity',
    'node_modules/.yarn-state.yml',
  ],
  bun: ['bun.lock', 'bun.lockb', 'node_modules/.bun'],
};

/** @param {string} path */
export const readTextOrEmpty = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : '');

/**
 * The fields of a JSON or YAML file. A missing or empty file has none.
 * @param {string} path
 * @returns {Record<string, any>}
 */
export const readFields = (path) => {
  const text = readTextOrEmpty(path);
  try {
    const fields =
      (path.endsWith('.json')
        ? JSON.parse(text.trim() || '{}')
        : parse(text, { logLevel: 'error' })) ?? {};
    if (typeof fields !== 'object' || Array.isArray(fields)) {
      throw new Error('It is not an object.');
    }
    return fields;
  } catch (cause) {
    throw new Error(`${path} cannot be read. Repair it first.\n${String(cause)}`, { cause });
  }
};

/**
 * The package manager that each field of a package.json names. A choice of several in `devEngines`
 * names none.
 * @param {string} folder
 * @returns {{ field: string, manager: string, version: string | undefined }[]}
 */
export const declaredIn = (folder) => {
  const { packageManager, devEngines } = readFields(join(folder, 'package.json'));
  const [manager, version] = typeof packageManager === 'string' ? packageManager.split(/[@+]/) : [];
  const [engine, ...others] = [devEngines?.packageManager].flat();
  const isOneEngine =
    engine?.name !== undefined && others.every(({ name }) => name === engine.name);
  return [
    ...(manager ? [{ field: 'packageManager', manager, version }] : []),
    ...(isOneEngine
      ? [{ field: 'devEngines', manager: engine.name, version: engine.version?.split('+')[0] }]
      : []),
  ];
};

/** @type {(folder: string) => Sign[]} */
const signsIn = (folder) => [
  ...declaredIn(folder).map(({ field, manager }) => ({
    manager,
    source: `"${field}" in ${join(folder, 'package.json')}`,
  })),
  ...Object.entries(filesByManager).flatMap(([manager, files]) =>
    files
      .map((file) => ({ manager, source: join(folder, file) }))
      .filter(({ source }) => existsSync(source)),
  ),
];

/** @type {Record<string, string>} */
const wildcards = {
  '**/': '(?:[^/]+/)*',
  '*': '[^/]*',
  '?': '[^/]',
  '{': '(?:',
  ',': '|',
  '}': ')',
};

/**
 * `path.matchesGlob` would print a warning on Node 20.
 * @type {(pattern: string, path: string) => boolean}
 */
const matches = (pattern, path) => {
  const source = posix
    .normalize(`${pattern}/`)
    .replaceAll(/\*\*\/|[*?{,}.+^$()|\\]/g, (token) => wildcards[token] ?? `\\${token}`);
  return new RegExp(`^(?:${source})$`).test(`${path}/`);
};

/** @type {(folder: string) => string[]} */
const memberPatterns = (folder) => {
  const pnpmWorkspace = join(folder, 'pnpm-workspace.yaml');
  if (existsSync(pnpmWorkspace)) return readFields(pnpmWorkspace)['packages'] ?? [];
  // A broken package.json above must not stop a project that has nothing to do with it.
  const manifest = join(folder, 'package.json');
  if (!readTextOrEmpty(manifest).includes('"workspaces"')) return [];
  const { workspaces } = readFields(manifest);
  return Array.isArray(workspaces) ? workspaces : (workspaces?.packages ?? []);
};

/** @type {(workspace: string, folder: string) => boolean} */
const hasMember = (workspace, folder) => {
  const matching = memberPatterns(workspace).filter((pattern) =>
    matches(pattern.replace(/^!/, ''), relative(workspace, folder)),
  );
  return matching.length > 0 && !matching.some((pattern) => pattern.startsWith('!'));
};

/** @type {(folder: string, candidate?: string) => string} */
const findWorkspaceRoot = (folder, candidate = folder) => {
  if (candidate !== folder && hasMember(candidate, folder)) return candidate;
  // pnpm looks no further than the nearest such file.
  const isLast =
    existsSync(join(candidate, 'pnpm-workspace.yaml')) || candidate === dirname(candidate);
  return isLast ? folder : findWorkspaceRoot(folder, dirname(candidate));
};

/**
 * Throws an error that says what to do if the package manager is ambiguous. A project without any
 * sign of one uses npm.
 * @param {string} folder
 * @returns {Project}
 */
export const findProject = (folder) => {
  const root = findWorkspaceRoot(folder);
  const signs = [...new Set([folder, root])].flatMap(signsIn);
  const [manager = 'npm', ...others] = new Set(signs.map((sign) => sign.manager));
  const list = signs.map((sign) => `  ${sign.manager}: ${sign.source}`).join('\n');
  if (others.length > 0) {
    throw new Error(
      `This project has signs of more than one package manager:\n${list}\n` +
        'Remove those of the one that you do not use, and run this again. If one is in node_modules, delete that whole folder.',
    );
  }
  if (!Object.hasOwn(filesByManager, manager)) {
    throw new Error(`This script knows only npm, pnpm, Yarn and Bun. The project uses\n${list}`);
  }
  return { folder, root, manager };
};
