// The user's side: every way to get the programs and libraries, each in an empty folder outside the
// checkout.
/** @import { Sandbox } from './sandbox.mjs' */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { loadEntries } from '../packages/load-entries.mjs';
import { published } from '../packages/pack.mjs';
import { copyQuickstart } from '../packages/root-package.mjs';
import { typeCheckConsumers } from '../packages/type-check-consumers.mjs';
import { readJson } from '../stages/root.mjs';
import { runIn, scope, withNpm } from './sandbox.mjs';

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
  const flags = {
    npm: [],
    pnpm: ['--config.minimum-release-age=0'],
    yarn: ['--cache-folder', join(sandbox.folder, 'yarn-cache')],
  };
  await runIn(project, [client, 'add', ...flags[client], ...published().map(({ name }) => name)], {
    YARN_REGISTRY: registry,
  });
  assert.deepEqual(
    [
      ...(await loadEntries(published(), project)),
      ...(await typeCheckConsumers(published(), project)),
    ],
    [],
  );
  for (const { name } of published()) {
    const home = join(project, 'node_modules', name);
    for (const file of ['README.md', 'LICENSE', 'CHANGELOG.md']) {
      assert.ok(existsSync(join(home, file)), `${name} lacks ${file}`);
    }
    const { bin = {}, version, repository } = readJson(join(home, 'package.json'));
    assert.equal(repository.url, 'git+https://github.com/example/rehearsal.git');
    const readme = readFileSync(join(home, 'README.md'), 'utf8');
    assert.match(readme, /https:\/\/github.com\/example\/rehearsal\/blob\/\w+\/docs\//);
    assert.doesNotMatch(
      readme,
      /(\]\(|\]: )(?!https:|#)/,
      `the README of ${name} has a relative link`,
    );
    for (const program of Object.keys(bin)) {
      const output = await runIn(project, [programIn(project, program), '--version']);
      assert.ok(output.includes(version), `${program} ${version} reports its version as ${output}`);
    }
  }
};

/** @param {Sandbox} sandbox */
export const quickstartFromRegistry = async ({ folder }) => {
  const project = join(folder, 'npm');
  // The quickstart uses it, and no published package does.
  await runIn(project, ['npm', 'add', 'yaml']);
  assertRolledOut(
    await runIn(project, ['node', await copyQuickstart(join(project, 'quickstart'))]),
  );
};

/**
 * Runs a command exactly as the manual prints it. Users' projects are next to the copy of the
 * repository, as the manual assumes.
 */
const runDocumented = async (cwd, major, script) =>
  runIn(cwd, ['sh', '-ec', script], { ...(await withNpm(major)), npm_config_yes: 'true' });

/** Until the packages are published, no way of installing may ask a registry for them. */
export const assertNeverAsked = async (registry) =>
  assert.deepEqual(await (await fetch(`${registry}-/asked`)).json(), []);

/** npx keeps each URL's installation forever, and ours is different in every rehearsal. */
const forgetNpxInstallation = async (project, sandboxFolder) => {
  const cache = join((await runIn(project, ['npm', 'config', 'get', 'cache'])).trim(), '_npx');
  for (const entry of existsSync(cache) ? readdirSync(cache) : []) {
    const manifest = join(cache, entry, 'package.json');
    if (existsSync(manifest) && readFileSync(manifest, 'utf8').includes(sandboxFolder)) {
      rmSync(join(cache, entry), { recursive: true });
    }
  }
};

/** @type {(major: 11 | 12) => (sandbox: Sandbox) => Promise<void>} */
export const npxFromGit = (major) => async (sandbox) => {
  const user = sandbox.project(`npx-${major}`);
  rmSync(join(user, 'package.json'));
  try {
    assertRolledOut(
      await runDocumented(
        user,
        major,
        'npx --allow-git=root "git+file://$PWD/../gardener-inplace"',
      ),
    );
  } finally {
    await forgetNpxInstallation(user, sandbox.folder);
  }
};

/** @type {(major: 11 | 12) => (sandbox: Sandbox) => Promise<void>} */
export const installFromGit = (major) => async (sandbox) => {
  const user = sandbox.project(`git-${major}`);
  await runDocumented(
    user,
    major,
    'npm install --allow-git=root "git+file://$PWD/../gardener-inplace"',
  );
  assert.match(await runIn(user, [programIn(user, 'gardener-inplace'), '--help']), /--manifests/);
  const files = ['shoot.yaml', 'cloudprofile.yaml'].flatMap((file) => [
    '-f',
    join(sandbox.repository, 'examples/quickstart', file),
  ]);
  assert.match(
    await runIn(user, [programIn(user, 'kubectl-inplace'), 'validate', ...files]),
    /shoot\/demo valid/,
  );
  await assertNeverAsked(sandbox.registry);
};

export const assertOnly = async (user, folders) => {
  assert.deepEqual(readdirSync(join(user, 'node_modules', scope)), folders);
  const packages = published().filter(({ folder }) => folders.includes(folder));
  assert.deepEqual(await loadEntries(packages, user), []);
};

/**
 * The first call finds a clone in which nothing is installed or built.
 * @type {(major: 11 | 12) => (sandbox: Sandbox) => Promise<void>}
 */
export const installFromClone = (major) => async (sandbox) => {
  const user = sandbox.project(`clone ${major}`);
  await runDocumented(user, major, 'node ../gardener-inplace/scripts/install.mjs worker-pool');
  assert.doesNotMatch(
    readFileSync(join(user, 'package-lock.json'), 'utf8'),
    /file:(?!vendor\/)/,
    'the project must not need the clone',
  );
  // The second call must not take away what the first made a dependency.
  await runDocumented(
    user,
    major,
    'node ../gardener-inplace/scripts/install.mjs --save-dev node-state',
  );
  assert.deepEqual(Object.keys(readJson(join(user, 'package.json')).devDependencies), [
    `${scope}/node-state`,
  ]);
  await runDocumented(user, major, 'npm ci --omit=dev');
  await assertOnly(user, ['api', 'declared-features', 'validation', 'worker-pool']);

  // A global installation ignores the project's .npmrc.
  const global = {
    npm_config_prefix: join(user, 'global'),
    [`npm_config_${scope}:registry`]: sandbox.registry,
  };
  const install = ['node', '../gardener-inplace/scripts/install.mjs', '--global', 'cli'];
  await runIn(user, install, { ...(await withNpm(major)), ...global });
  assert.match(await runIn(user, [join(user, 'global/bin/kubectl-inplace'), '--help']), /validate/);
  await assertNeverAsked(sandbox.registry);
};

/** @param {Sandbox} sandbox */
export const installFromPackCommand = async ({ repository, project, registry }) => {
  const line = await runIn(repository, ['npm', 'run', '--silent', 'pack', '--', 'rollout']);
  assert.ok(
    !existsSync(join(repository, 'dist')),
    "the prepare script must do nothing in a developer's checkout",
  );
  const user = project('tarballs');
  await runIn(user, ['sh', '-c', line]);
  await assertOnly(user, ['api', 'node-state', 'rollout']);
  await assertNeverAsked(registry);
};
