import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inRoot } from '../stages/root.mjs';
import { checkAuthProviders } from './auth-providers.mjs';
import { execute } from './execute.mjs';
import { installedKilobytes, installTarballs } from './install-tarballs.mjs';
import { runJest } from './jest-in-commonjs.mjs';
import { loadEntries } from './load-entries.mjs';
import { typeCheckConsumers } from './type-check-consumers.mjs';

/** What the plugin may install, with every dependency, in kB. */
const pluginCeiling = 20_000;

const shoot = inRoot('examples/quickstart/shoot.yaml');
const profile = inRoot('examples/quickstart/cloudprofile.yaml');

const userTest = `const { readManifests, renderTimeline, run } = require('@gardener-inplace/cli');
const shoot = ${JSON.stringify(shoot)};
const profile = ${JSON.stringify(profile)};
it.each([
  [['validate', '-f', shoot, '--cloudprofile', profile], 'shoot/demo valid'],
  [['manifests', 'controller', '--image', 'image:1', '-n', 'demo'], 'kind: Deployment'],
  [['manifests', 'agent', '--pools', 'gpu'], 'kind: ClusterRole'],
])('runs %j', async (argv, expected) => {
  let text = '';
  const output = { write: (more) => (text += more) };
  expect([await run(argv, { stdout: output, stderr: output, env: {} }), text]).toEqual([0, expect.stringContaining(expected)]);
});
it('reads a file', async () => expect((await readManifests(shoot))[0].value.kind).toBe('Shoot'));
it('draws', () => expect(renderTimeline('Rollout', [])).toContain('<h1>Rollout</h1>'));
`;

const checkInJest = (folder) => {
  mkdirSync(folder);
  writeFileSync(join(folder, 'user.test.js'), userTest);
  return runJest(folder);
};

/** The bundler marks where the code of each file starts. */
const packagesIn = (text) =>
  [...text.matchAll(/^\/\/ ?(?:#region )?\S*node_modules\/((?:@[^/]+\/)?[^/]+)/gm)].map(
    ([, name]) => name,
  );

/** Runs the program, and lists the third-party packages whose code it has loaded. */
const packagesLoadedBy = async (program, args, folder) => {
  const probe = join(folder, 'probe.cjs');
  const list = join(folder, 'loaded.txt');
  writeFileSync(
    probe,
    `process.on('exit', () => require('node:fs').writeFileSync(${JSON.stringify(list)}, Object.keys(require.cache).join('\\n')));`,
  );
  const result = await execute(process.execPath, ['--require', probe, program, ...args], {
    cwd: folder,
    timeout: 600_000,
  });
  const files = readFileSync(list, 'utf8').split('\n');
  return {
    ...result,
    loaded: new Set(files.flatMap((file) => packagesIn(readFileSync(file, 'utf8')))),
  };
};

const checkInstalled = async (plugin, folder, say) => {
  const size = installedKilobytes(folder);
  say(`the plugin with its dependencies: ${size} kB of ${pluginCeiling} kB`);
  const dist = join(folder, 'node_modules', plugin.name, 'dist');
  const everLoaded = new Set();
  const runPlugin = async (...args) => {
    const result = await packagesLoadedBy(join(dist, 'bin.js'), args, folder);
    result.loaded.forEach((name) => everLoaded.add(name));
    return result;
  };
  const licenses = readFileSync(join(dist, 'THIRD-PARTY-LICENSES.txt'), 'utf8');
  return [
    ...(size > pluginCeiling
      ? [`the plugin installs ${size} kB, above the ceiling of ${pluginCeiling} kB`]
      : []),
    ...(await loadEntries([plugin], folder)),
    ...(await typeCheckConsumers([plugin], folder)),
    ...(await checkInJest(join(folder, 'jest'))),
    ...(await checkAuthProviders(runPlugin, folder)),
    ...[...everLoaded]
      .filter((name) => !licenses.includes(`===== ${name} `))
      .map((name) => `the license of ${name} is not shipped`),
  ];
};

/**
 * Installs the plugin and nothing else, where no folder above has packages either. Weighs it, and
 * uses it as a library and as a program.
 */
export const checkPluginAlone = async (packed, say) => {
  const plugin = packed.find(({ folder }) => folder === 'cli');
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'gardener-inplace-plugin-')));
  try {
    const problems = await installTarballs([plugin], folder, say);
    return problems.length > 0 ? problems : await checkInstalled(plugin, folder, say);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};
