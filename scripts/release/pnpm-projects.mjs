// scripts/install.mjs in projects that use pnpm. Where overrides live, and what a lock file
// notices, differs by version.
/** @import { Sandbox } from './sandbox.mjs' */
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { findPnpm } from '../packages/pack.mjs';
import { inRoot, readJson } from '../stages/root.mjs';
import { assertNeverAsked, assertOnly } from './installing.mjs';
import { runIn, scope, writeFiles } from './sandbox.mjs';

/** @type {Record<number, string>} */
const pnpms = {
  9: 'pnpm@9.15.9',
  10: 'pnpm@10.34.11',
  12: readJson(inRoot('package.json')).packageManager,
};

const workerPool = ['api', 'declared-features', 'validation', 'worker-pool'];

/** @type {(sandbox: Sandbox, cwd: string, ...args: string[]) => Promise<string>} */
const runInstaller = ({ repository }, cwd, ...args) =>
  runIn(cwd, ['node', join(repository, 'scripts/install.mjs'), ...args]);

/**
 * What a colleague or CI has: the committed files in another place, and an empty store.
 * @type {(project: string, pnpm: string) => Promise<string>}
 */
const installCopy = async (project, pnpm) => {
  const copy = join(`${project} elsewhere`, 'copy');
  cpSync(project, copy, { recursive: true, filter: (path) => basename(path) !== 'node_modules' });
  await runIn(copy, [pnpm, 'install', '--frozen-lockfile', '--store-dir', join(copy, '../store')]);
  return copy;
};

/** @type {(major: number) => (sandbox: Sandbox) => Promise<void>} */
export const installIntoPnpmProject = (major) => async (sandbox) => {
  const pnpm = await findPnpm(pnpms[major]);
  const user = sandbox.project(`pnpm ${major}`, {
    'package.json': { private: true, packageManager: pnpms[major] },
  });
  await runIn(user, [pnpm, 'install']);
  await runInstaller(sandbox, user, 'worker-pool');
  await runIn(user, [pnpm, 'install', '--frozen-lockfile']);
  await runInstaller(sandbox, user, '--save-dev', 'node-state');
  assert.deepEqual(Object.keys(readJson(join(user, 'package.json')).devDependencies), [
    `${scope}/node-state`,
  ]);
  assert.ok(!existsSync(join(user, 'package-lock.json')), 'npm must not run');
  await runIn(user, [pnpm, 'add', 'ms']);
  await assertOnly(await installCopy(user, pnpm), [...workerPool, 'node-state'].toSorted());
  await assertNeverAsked(sandbox.registry);
};

/** @type {(major: number) => (sandbox: Sandbox) => Promise<void>} */
export const installIntoPnpmWorkspace = (major) => async (sandbox) => {
  const pnpm = await findPnpm(pnpms[major]);
  const manifest = { private: true, packageManager: pnpms[major] };
  const root = sandbox.project(`pnpm workspace ${major}`, {
    'package.json': manifest,
    'pnpm-workspace.yaml': 'packages:\n  - apps/* # ours\n',
    'apps/a/package.json': { name: 'a' },
    'apps/b/package.json': { name: 'b' },
    '.gitignore': 'node_modules\n',
  });
  await runInstaller(sandbox, join(root, 'apps/a'), 'worker-pool');

  // The same version with other bytes, installed in one member, must reach the other too.
  appendFileSync(join(sandbox.repository, 'packages/api/README.md'), 'Changed.\n');
  try {
    await runInstaller(sandbox, join(root, 'apps/b'), 'api');
  } finally {
    await runIn(sandbox.repository, ['git', 'restore', 'packages/api/README.md']);
  }
  assert.equal(readdirSync(join(root, 'vendor')).length, workerPool.length);

  const failing = {
    ...readJson(join(root, 'package.json')),
    scripts: { postinstall: 'test ! -e apps/b/node_modules/@*/node-state' },
  };
  await runIn(writeFiles(root, { 'package.json': failing }), ['git', 'init', '--quiet']);
  await runIn(root, ['git', 'add', '--all']);
  await assert.rejects(runInstaller(sandbox, join(root, 'apps/b'), 'node-state'), /pnpm failed/);
  assert.doesNotMatch(
    await runIn(root, ['git', 'status', '--porcelain']),
    /^.\S/m,
    'a failure must leave the files as they were',
  );

  for (const workspace of [root, await installCopy(root, pnpm)]) {
    await assertOnly(join(workspace, 'apps/a'), workerPool);
    await assertOnly(join(workspace, 'apps/b'), ['api']);
    assert.match(
      readFileSync(join(workspace, 'apps/a/node_modules', scope, 'api/README.md'), 'utf8'),
      /Changed\.\n$/,
    );
  }
  await assertNeverAsked(sandbox.registry);
};
