import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { contentHash } from './content-hash.mjs';
import { inRoot, readJson, workspacesIn } from './root.mjs';
import { run } from './stage.mjs';

// The stamp lies in node_modules, so that deleting the folder also forgets the installation.
const installStamp = () => inRoot('node_modules/.installed');

/** Folders with a package.json of their own. */
const workspaces = () => ['packages', 'examples', 'tests', 'tools', '.'].flatMap(workspacesIn);

const wanted = () =>
  contentHash([
    inRoot('pnpm-lock.yaml'),
    inRoot('pnpm-workspace.yaml'),
    ...workspaces().map((folder) => inRoot(folder, 'package.json')),
  ]);

const hasDependencies = (folder) => {
  const { dependencies = {}, devDependencies = {} } = readJson(inRoot(folder, 'package.json'));
  return Object.keys(dependencies).length + Object.keys(devDependencies).length > 0;
};

const isInstalled = (hash) =>
  existsSync(installStamp()) &&
  readFileSync(installStamp(), 'utf8') === hash &&
  workspaces().every(
    (folder) => !hasDependencies(folder) || existsSync(inRoot(folder, 'node_modules')),
  );

/** @param {Parameters<typeof run>[2]} options */
export const pnpmInstall = (options) =>
  run(
    'npx',
    ['-y', readJson(inRoot('package.json')).packageManager, 'install', '--frozen-lockfile'],
    options,
  );

/**
 * Installs the dependencies of the lock file through the pnpm that package.json names; nothing to
 * do costs nothing.
 */
export const install = async (stdio) => {
  const hash = wanted();
  if (isInstalled(hash)) return 0;
  const code = await pnpmInstall({ stdio });
  if (code === 0) writeFileSync(installStamp(), hash);
  return code;
};
