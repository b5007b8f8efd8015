// A company publishes the packages of a clone to a registry of its own, and its projects install
// them by name.
/** @import { Sandbox } from './sandbox.mjs' */
import assert from 'node:assert/strict';
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { loadEntries } from '../packages/load-entries.mjs';
import { published } from '../packages/pack.mjs';
import { readJson } from '../stages/root.mjs';
import { runIn, scope, startRegistry, withTools } from './sandbox.mjs';

/**
 * @type {(
 *   cwd: string,
 *   block: 'publish' | 'pnpm' | 'npm',
 *   env: Record<string, string>
 * ) => Promise<string>}
 */
const runBlock = (cwd, block, env) =>
  runIn(cwd, ['bash', '-e', join(import.meta.dirname, 'company-registry.sh'), block], {
    ...withTools,
    ...env,
  });

/** @type {(project: string, version: string) => Promise<void>} */
const assertInstalled = async (project, version) => {
  const home = realpathSync(join(project, 'node_modules', scope, 'worker-pool'));
  for (const folder of ['worker-pool', 'validation']) {
    assert.equal(readJson(join(home, '..', folder, 'package.json')).version, version);
  }
  const named = published().filter(({ folder }) => folder === 'worker-pool');
  assert.deepEqual(await loadEntries(named, project), []);
};

/**
 * Publishes twice, as a company does after it has pulled the clone.
 * @param {Sandbox} sandbox
 */
export const publishToCompany = async ({ folder, repository, project }) => {
  // The sandbox's registry plays npm's, which must stay empty until the release.
  const { registry, stop } = await startRegistry(join(folder, 'company-registry'));
  try {
    // What `npm login` leaves behind. bash passes on a variable with such a name, and dash does
    // not.
    const login = { [`npm_config_${registry.replace('http:', '')}:_authToken`]: 'rehearsal' };
    const clients = /** @type {const} */ (['pnpm', 'npm']);
    // The last line lacks its line break, as in many a file.
    const users = clients.map((client) => ({
      client,
      user: project(`company ${client}`, { '.npmrc': 'fund=false' }),
    }));
    for (const version of ['0.0.1', '0.0.2']) {
      const settings = { REGISTRY: registry, VERSION: version };
      await runBlock(repository, 'publish', { ...settings, ...login });
      assert.equal(
        await runIn(repository, ['git', 'status', '--porcelain']),
        '',
        'the clone must be ready for `git pull`',
      );
      for (const { name } of published()) {
        assert.equal((await (await fetch(registry + name)).json())['dist-tags'].latest, version);
      }
      for (const { client, user } of users) {
        await runBlock(user, client, settings);
        await assertInstalled(user, version);
      }
    }
  } finally {
    await stop();
  }
};
