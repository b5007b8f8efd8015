// The root package is what npm installs from a git URL: the quickstart in dist/, and our packages
// in dist/node_modules.
import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { inRoot, readJson } from '../stages/root.mjs';
import { inlinedIn } from './inlined.mjs';
import { published } from './pack.mjs';

const quickstart = inRoot('examples/quickstart');
const cluster = inRoot('tests/cluster');

/** Written last, so that an interrupted build is started again. */
const mainProgram = inRoot('dist/gardener-inplace.js');

export const isAssembled = () => existsSync(mainProgram);

/**
 * Bundles the quickstart and its landscape into a folder, next to its manifests and scripts. It
 * imports the published packages by name.
 * @param {string} folder
 * @returns {Promise<string>} the file to run
 */
export const copyQuickstart = async (folder) => {
  const { build } = await import('esbuild');
  for (const name of readdirSync(quickstart).filter(
    (each) => each.endsWith('.yaml') || each === 'package.json',
  )) {
    cpSync(join(quickstart, name), join(folder, name));
  }
  cpSync(join(cluster, 'machine'), join(folder, 'machine'), { recursive: true });
  // An installation from a git URL has no workspace that would link the private package.
  const { name, exports } = readJson(join(cluster, 'package.json'));
  const alias = Object.entries(exports).map(([entry, files]) => [
    posix.join(name, entry),
    join(cluster, files['@gardener-inplace/source']),
  ]);
  await build({
    entryPoints: [join(quickstart, 'src/main.ts')],
    outdir: join(folder, 'dist'),
    alias: Object.fromEntries(alias),
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node20',
    logLevel: 'error',
  });
  return join(folder, 'dist/main.js');
};

const writeProgram = (file, target) =>
  writeFileSync(file, `#!/usr/bin/env node\nimport './${target}';\n`, { mode: 0o755 });

/** Fills dist/ from the bundled packages. */
export const assemblePrograms = async () => {
  rmSync(inRoot('dist'), { recursive: true, force: true });
  for (const { folder, name, manifest } of published()) {
    for (const file of ['package.json', ...manifest.files].filter((each) =>
      existsSync(inRoot('packages', folder, each)),
    )) {
      cpSync(inRoot('packages', folder, file), inRoot('dist/node_modules', name, file), {
        recursive: true,
      });
    }
    const plugin = manifest.bin?.['kubectl-inplace'];
    if (plugin !== undefined) {
      writeProgram(inRoot('dist/kubectl-inplace.js'), posix.join('node_modules', name, plugin));
    }
  }
  await copyQuickstart(inRoot('dist/quickstart'));
  writeProgram(mainProgram, 'quickstart/dist/main.js');
};

/**
 * npm installs only what the root's package.json lists, so that must be exactly what the packages
 * need from third parties.
 * @returns {string[]} what to change
 */
export const checkRootDependencies = () => {
  const { dependencies: listed = {} } = readJson(inRoot('package.json'));
  // What a package inlines is needed to build it.
  const withInlined = ({ folder, manifest }) =>
    inlinedIn(folder).length === 0
      ? manifest
      : { ...manifest, dependencies: { ...manifest.dependencies, ...manifest.devDependencies } };
  const needed = [
    ...published().map(withInlined),
    ...[quickstart, cluster].map((folder) => readJson(join(folder, 'package.json'))),
  ]
    .flatMap(({ name: user, dependencies = {} }) =>
      Object.entries(dependencies).map(([name, range]) => ({ user, name, range })),
    )
    .filter(({ range }) => !range.startsWith('workspace:'));
  return [
    ...needed
      .filter(({ name, range }) => listed[name] !== range)
      .map(
        ({ user, name, range }) =>
          `${user} needs "${name}": "${range}"; put the same line in the dependencies of ./package.json`,
      ),
    ...Object.keys(listed)
      .filter((name) => !needed.some((each) => each.name === name))
      .map((name) => `no package needs ${name}; remove it from the dependencies of ./package.json`),
  ];
};
