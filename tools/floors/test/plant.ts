import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { plan } from '../src/plan.js';
import type { Fault } from './faults.js';

const root = join(import.meta.dirname, '../../..');
const copied = ['.oxlintrc.json', 'knip.jsonc', 'pnpm-workspace.yaml', 'docs/architecture.md', 'docs/maintainers/dependencies.md'];

export const isManifest = (path: string): boolean => path.endsWith('package.json');

/** The file that a fault is planted in. */
export const fileOf = ([where]: Fault, index: number): string =>
  posix.extname(where) ? where : `${where}/fault-${index}${where === 'scripts' ? '.mjs' : where.endsWith('/test') ? '.test.ts' : '.ts'}`;

const workspaceOf = (file: string): string | undefined => /^(.+?)\/(?:part\/|src\/|test\/|package\.json)/.exec(file)?.[1];

/** Writes a repository that has the configuration of ours, and no code but the faults. */
export const plant = (folder: string, faults: readonly Fault[]): void => {
  const write = (file: string, text: string): void => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  };
  for (const file of copied) cpSync(join(root, file), join(folder, file));
  // Beside the repository, because oxlint would follow the link and lint all of it.
  symlinkSync(join(root, 'node_modules'), join(folder, '../node_modules'));

  const planted = faults.map((fault, index) => ({ file: fileOf(fault, index), what: fault[1] }));
  // A script that nothing starts would be a dead file too.
  const scripts = Object.fromEntries(planted.flatMap(({ file }) => (file.startsWith('scripts/') ? [[file, `node ${file}`]] : [])));
  const devDependencies = { jest: '*', '@jest/globals': '*', yaml: '*', '@kubernetes/client-node': '*' };
  write('package.json', JSON.stringify({ private: true, scripts, devDependencies }));
  for (const { file, what } of planted) if (!isManifest(file)) write(file, what);
  const packages = Object.keys(plan).map((name) => `packages/${name}`);
  for (const workspace of new Set([...packages, ...planted.flatMap(({ file }) => workspaceOf(file) ?? [])])) {
    const listed = planted.flatMap(({ file, what }) => (file === `${workspace}/package.json` && what ? [what] : []));
    const list = (isDev: boolean) =>
      Object.fromEntries(listed.filter((what) => what.startsWith('dev ') === isDev).map((what) => [what.replace('dev ', ''), '*']));
    const [kind] = workspace.split('/');
    const name = `@gardener-inplace${kind === 'packages' ? '' : `-${kind}`}/${posix.basename(workspace)}`;
    const manifest = { name, private: kind !== 'packages', type: 'module', exports: './src/index.ts' };
    write(`${workspace}/package.json`, JSON.stringify({ ...manifest, dependencies: list(false), devDependencies: list(true) }));
    // Knip reads only what an entry reaches.
    const alive = planted.filter(({ file }) => file.startsWith(`${workspace}/src/`) && !file.includes('/dead'));
    const exports = alive.map(({ file }) => `export * from '.${file.slice(`${workspace}/src`.length).replace(/\.ts$/, '.js')}';\n`);
    write(`${workspace}/src/index.ts`, `${exports.join('')}void 0;\n`);
  }
};
