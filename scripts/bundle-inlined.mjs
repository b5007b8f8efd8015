// Bundles the package in the current folder with everything that is not among its `dependencies`.
// It reads only sources, so the order of builds does not matter. The code ships once, as CommonJS:
// Node loads that faster, and jest needs no flag for it. Each ES module is a few lines in front of
// it. Names and lines stay, for stack traces.
//
// List what the plugin uses under `devDependencies`, and our packages also in its tsconfig.json.
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { build } from 'rolldown';
import { collectLicenses } from '../tools/agent-binary/src/licenses.mjs';
import { inRoot, readJson } from './stages/root.mjs';

const { bin = {}, dependencies = {} } = readJson('package.json');
const binNames = Object.values(bin).map((file) => basename(file, '.js'));
const sourceOf = (name) => resolve('src', `${name}.ts`);

/** @type {import('rolldown').Plugin} */
const fromSources = {
  name: 'from-sources',
  resolveId: {
    filter: { id: /^@gardener-inplace\/|^@kubernetes\/client-node$/ },
    handler(id, importer) {
      // Only the kubeconfig reader is used. The package's index would add the whole generated
      // client.
      if (id === '@kubernetes/client-node') return this.resolve(`${id}/dist/config.js`, importer);
      // An installation from a git URL has no links between our packages.
      const [, folder, ...path] = id.split('/');
      const { exports } = readJson(inRoot('packages', folder, 'package.json'));
      return this.resolve(
        exports[['.', ...path].join('/')]['@gardener-inplace/source'],
        inRoot('packages', folder, 'package.json'),
      );
    },
  },
};

/**
 * CommonJS cannot await at the top level. So what follows a program's imports becomes a promise,
 * which its ES module awaits.
 * @type {import('rolldown').Plugin}
 */
const awaitedPrograms = {
  name: 'awaited-programs',
  transform: {
    filter: { id: binNames.map(sourceOf) },
    handler(source) {
      const code = source.replace(/^#!.*/, '');
      const end =
        this.parse(code, { lang: 'ts' }).body.findLast(({ type }) => type === 'ImportDeclaration')
          ?.end ?? 0;
      return `${code.slice(0, end)}\nexport const done = (async () => {${code.slice(end)}})();`;
    },
  },
};

const { output } = await build({
  input: Object.fromEntries(['index', ...binNames].map((name) => [name, sourceOf(name)])),
  // File names in the output are relative to this.
  cwd: inRoot(),
  platform: 'node',
  tsconfig: false,
  transform: { target: 'node20' },
  external: (id) => Object.keys(dependencies).some((name) => `${id}/`.startsWith(`${name}/`)),
  plugins: [fromSources, awaitedPrograms],
  // Otherwise an import that cannot be found is only a warning, and fails on the user's machine.
  onLog: (level, log, handle) => handle(log.code === 'UNRESOLVED_IMPORT' ? 'error' : level, log),
  checks: { ineffectiveChunkOptimization: false, bundlerTimings: false },
  write: false,
  output: {
    format: 'cjs',
    strict: true,
    dynamicImportInCjs: false,
    entryFileNames: '[name].cjs',
    chunkFileNames: '[name]-[hash].cjs',
    comments: false,
  },
});

const chunks = output.filter(({ type }) => type === 'chunk');
const starter = (name) =>
  `#!/usr/bin/env node\nimport { createRequire } from 'node:module';\n\nawait createRequire(import.meta.url)('./${name}.cjs').done;\n`;
const distFiles = new Map([
  ...chunks.map(({ fileName, code }) => [fileName, code]),
  [
    'index.js',
    `export { ${chunks.find(({ fileName }) => fileName === 'index.cjs').exports.join(', ')} } from './index.cjs';\n`,
  ],
  ...binNames.map((name) => [`${name}.js`, starter(name)]),
  [
    'THIRD-PARTY-LICENSES.txt',
    collectLicenses(chunks.flatMap(({ moduleIds }) => moduleIds.filter((id) => existsSync(id)))),
  ],
]);

mkdirSync('dist', { recursive: true });
for (const [name, text] of distFiles) {
  writeFileSync(join('dist', name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
}
// Declarations come from scripts/emit-types.mjs.
for (const distEntry of readdirSync('dist')) {
  if (distEntry !== 'types' && !distFiles.has(distEntry)) {
    rmSync(join('dist', distEntry), { recursive: true });
  }
}
