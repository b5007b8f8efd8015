// What `--all` adds: the published packages in the bundlers, test runners and compilers that users
// have.
/** @import { Sandbox } from './sandbox.mjs' */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { published } from '../packages/pack.mjs';
import { pure } from '../packages/type-check-consumers.mjs';
import { runIn, scope, support } from './sandbox.mjs';

const listCodeEntries = (packages) =>
  packages.flatMap(({ entries }) => entries).filter((entry) => !entry.endsWith('.json'));
const reexports = (packages) =>
  listCodeEntries(packages)
    .map((entry, index) => `export * as entry${index} from '${entry}';\n`)
    .join('');
const installFromRegistry = (project, packages, ...others) =>
  runIn(project, ['npm', 'install', ...packages.map(({ name }) => name), ...others]);
const runTool = (project, tool, ...args) =>
  runIn(project, [join(project, 'node_modules/.bin', tool), ...args]);

/** @param {Sandbox} sandbox */
export const tryWithVite = async (sandbox) => {
  const packages = published().filter(({ folder }) => pure.includes(folder));
  const project = sandbox.project('with-vite', {
    'index.html': '<script type="module" src="./main.js"></script>',
    'all.js': reexports(packages),
    'main.js': `import * as all from './all.js';
      import { checkShoot } from '${scope}/api/check';
      globalThis.all = all;
      console.log(JSON.stringify(checkShoot({ spec: { kubernetes: { version: [] } } })));`,
    // Vite only warns when it replaces a Node built-in.
    'vite.config.js': `export default {
      build: { modulePreload: false, rollupOptions: { onwarn: ({ message }) => { throw new Error(message); } } },
    };`,
  });
  await installFromRegistry(project, packages, 'vite@7');
  await runTool(project, 'vite', 'build');
  const assets = join(project, 'dist/assets');
  assert.match(await runIn(assets, ['node', ...readdirSync(assets)]), /kubernetes\W+version/);
};

/** Defines `roundTrip`, which stores a node in a test cluster and reads its name back. */
const roundTrip = (load) => `
const roundTrip = async () => {
  const { resources } = await ${load}('${scope}/api');
  const cluster = await (await ${load}('${scope}/test-cluster')).startTestCluster();
  const client = await (await ${load}('${scope}/kube-runtime')).createKubeClient({ kubeconfig: cluster.kubeconfig(), userAgent: 'user/1.0' });
  try {
    await client.create(resources.nodes, { metadata: { name: 'node-1' } });
    return (await client.list(resources.nodes)).items[0].metadata.name;
  } finally {
    await client.close();
    await cluster.stop();
  }
};
`;

const userTestSource = (load) => `${roundTrip(load)}
it.each(${JSON.stringify(listCodeEntries(published()))})('%s loads', async (entry) => expect(Object.keys(await ${load}(entry))).not.toEqual([]));
it('talks to a test cluster', async () => expect(await roundTrip()).toBe('node-1'));
`;

/** @param {Sandbox} sandbox */
export const tryWithJest = async (sandbox) => {
  const project = sandbox.project('with-jest', {
    'package.json': { private: true },
    'user.test.js': userTestSource('require'),
  });
  await installFromRegistry(project, published(), 'jest@30');
  await runTool(project, 'jest', '--testTimeout=600000');
};

/** @param {Sandbox} sandbox */
export const tryWithVitest = async (sandbox) => {
  const project = sandbox.project('with-vitest', { 'user.test.js': userTestSource('import') });
  await installFromRegistry(project, published(), 'vitest@3');
  await runTool(project, 'vitest', 'run', '--globals', '--testTimeout=600000');
};

/** @param {Sandbox} sandbox */
export const oldestTypeScript = async (sandbox) => {
  const source = `${reexports(published())}
    import { comparisonResult } from '${scope}/api';
    // @ts-expect-error: this line would compile if the types had turned into any
    export const wrong: number = comparisonResult('1.0', '<', '2.0');`;
  const project = sandbox.project('with-typescript', { 'esm.mts': source, 'cjs.cts': source });
  // Newer types of Node need a newer compiler themselves.
  await installFromRegistry(
    project,
    published(),
    `typescript@${support.oldestTypeScript}`,
    '@types/node@20.11.30',
  );
  const tsc = (...args) =>
    runTool(
      project,
      'tsc',
      '--strict',
      '--noEmit',
      '--target',
      'es2022',
      '--types',
      'node',
      ...args,
    );
  await tsc('--module', 'node16', 'esm.mts', 'cjs.cts');
  await tsc('--module', 'esnext', '--moduleResolution', 'bundler', 'esm.mts');
};
