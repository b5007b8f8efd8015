// The user's side: every way to get the programs and libraries, each in an empty folder outside the checkout.
/** @import { Sandbox } from './sandbox.mjs' */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { loadEntries } from '../packages/load-entries.mjs';
import { published } from '../packages/pack.mjs';
import { copyQuickstart } from '../packages/root-package.mjs';
import { typeCheckConsumers } from '../packages/type-check-consumers.mjs';
import { readJson } from '../stages/root.mjs';
import { runIn, scope } from './sandbox.mjs';

/** The quickstart fails on a broken invariant; its last line shows that it got to the end. */
export const assertRolledOut = (output) => assert.match(output, /done after/i);

const programIn = (project, name) => join(project, 'node_modules/.bin', name);

/**
 * Installs every package by name, into a project that is named after the package manager.
 * @param {'npm' | 'pnpm' | 'yarn'} client
 * @returns {(sandbox: Sandbox) => Promise<void>}
 */
export const installByName = (client) => async (sandbox) => {
  const project = sandbox.project(client);
  // Yarn has a default registry of its own, and pnpm holds back versions that are only minutes old.
  const registry = (await runIn(project, ['npm', 'config', 'get', 'registry'])).trim();
  const flags = { npm: [], pnpm: ['--config.minimum-release-age=0'], yarn: ['--cache-folder', join(sandbox.folder, 'yarn-cache')] };
  await runIn(project, [client, 'add', ...flags[client], ...published().map(({ name }) => name)], { YARN_REGISTRY: registry });
  assert.deepEqual([...(await loadEntries(published(), project)), ...(await typeCheckConsumers(published(), project))], []);
  for (const { name } of published()) {
    const home = join(project, 'node_modules', name);
    for (const file of ['README.md', 'LICENSE', 'CHANGELOG.md']) assert.ok(existsSync(join(home, file)), `${name} lacks ${file}`);
    const { bin = {}, version } = readJson(join(home, 'package.json'));
    for (const program of Object.keys(bin)) {
      const output = await runIn(project, [programIn(project, program), '--version']);
      assert.ok(output.includes(version), `${program} ${version} reports its version as ${output}`);
    }
  }
};

/** @param {Sandbox} sandbox */
export const quickstartFromRegistry = async ({ folder }) =>
  assertRolledOut(await runIn(join(folder, 'npm'), ['node', await copyQuickstart(join(folder, 'npm/quickstart'))]));

const gitUrl = (repository) => `git+${pathToFileURL(repository).href}`;

/** Runs commands exactly as the manual prints them, but against the copy of the repository. */
const runDocumented = (cwd, repository, script) =>
  runIn(cwd, ['sh', '-ec', script.replace('https://github.com/gardener-inplace/gardener-inplace.git', '"$REPOSITORY"')], {
    REPOSITORY: pathToFileURL(repository).href,
    npm_config_yes: 'true',
  });

/** npx keeps each URL's installation forever, and ours is different in every rehearsal. */
const forgetNpxInstallation = async (project, url) => {
  const cache = join((await runIn(project, ['npm', 'config', 'get', 'cache'])).trim(), '_npx');
  for (const entry of existsSync(cache) ? readdirSync(cache) : []) {
    const manifest = join(cache, entry, 'package.json');
    if (existsSync(manifest) && readFileSync(manifest, 'utf8').includes(url)) rmSync(join(cache, entry), { recursive: true });
  }
};

/** @param {Sandbox} sandbox */
export const npxFromGit = async ({ repository, project }) => {
  const user = project('npx');
  rmSync(join(user, 'package.json'));
  try {
    assertRolledOut(await runDocumented(user, repository, 'npx git+https://github.com/gardener-inplace/gardener-inplace.git'));
  } finally {
    await forgetNpxInstallation(user, gitUrl(repository));
  }
};

/** @param {Sandbox} sandbox */
export const installFromGit = async ({ repository, project }) => {
  const user = project('git');
  await runDocumented(user, repository, 'npm install git+https://github.com/gardener-inplace/gardener-inplace.git');
  assert.match(await runIn(user, [programIn(user, 'gardener-inplace'), '--help']), /--manifests/);
  const files = ['shoot.yaml', 'cloudprofile.yaml'].flatMap((file) => ['-f', join(repository, 'examples/quickstart', file)]);
  assert.match(await runIn(user, [programIn(user, 'kubectl-inplace'), 'validate', ...files]), /shoot\/demo valid/);
};

/**
 * Runs while the registry is still empty, so a missing tarball cannot be made up for.
 * @param {Sandbox} sandbox
 */
export const installTarballs = async ({ repository, project }) => {
  const line = await runIn(repository, ['npm', 'run', '--silent', 'pack', '--', 'state-machine']);
  assert.ok(!existsSync(join(repository, 'dist')), "the prepare script must do nothing in a developer's checkout");
  const user = project('tarballs');
  await runIn(user, ['sh', '-c', line]);
  const installed = readdirSync(join(user, 'node_modules', scope));
  assert.deepEqual(installed, ['api', 'state-machine']);
  assert.deepEqual(
    await loadEntries(
      published().filter(({ folder }) => installed.includes(folder)),
      user,
    ),
    [],
  );
};

/**
 * The first steps of docs/getting-started.md.
 * @param {Sandbox} sandbox
 */
export const installPluginFromClone = async ({ repository, project, registry }) => {
  const user = project('clone');
  const script = `git clone https://github.com/gardener-inplace/gardener-inplace.git
cd gardener-inplace
npm run pack -- cli`;
  const line = (await runDocumented(user, repository, script)).trim().split('\n').at(-1);
  // A global installation ignores the project's .npmrc.
  await runIn(user, ['sh', '-c', `${line} --global --prefix global --${scope}:registry=${registry}`]);
  assert.match(await runIn(user, [join(user, 'global/bin/kubectl-inplace'), '--help']), /validate/);
};
