// The examples of the latest release, as pages that compile and run them.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { type Page, parsePage } from '../page.js';

/** The examples that are programs, as paths such as `examples/dashboard`. */
export const findExamples = (release: string): string[] =>
  readdirSync(join(release, 'examples'))
    .map((name) => `examples/${name}`)
    .filter((path) => existsSync(join(release, path, 'tsconfig.json')));

/** What the package in a folder needs from the registry, as `NAME@RANGE`. */
export function readThirdPartyPackages(folder: string): string[] {
  const { dependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    readonly dependencies: Readonly<Record<string, string>>;
  };
  return Object.entries(dependencies)
    .filter(([, range]) => !range.startsWith('workspace:'))
    .map(([name, range]) => `${name}@${range}`);
}

/** Makes the compiler use the packed declarations. Project references are not inherited. */
export function writePackedConfig(folder: string, root: string): void {
  const compilerOptions = { customConditions: [], typeRoots: [join(root, 'node_modules/@types')] };
  const config = { extends: './tsconfig.json', compilerOptions };
  writeFileSync(join(folder, 'tsconfig.packed.json'), JSON.stringify(config));
}

/**
 * Some examples import the private package tests/cluster. They get today's, because it may use
 * names that are not promised. Its copy in the store imports the packed packages.
 */
export function addClusterPackage(store: string, root: string, release: string): void {
  const copy = join(store, 'tests/cluster');
  for (const path of ['package.json', 'dist', 'machine', 'control-plane/dist']) {
    cpSync(join(root, 'tests/cluster', path), join(copy, path), { recursive: true });
  }
  const scope = join(store, 'node_modules/@gardener-inplace-tests');
  mkdirSync(scope);
  symlinkSync(copy, join(scope, 'cluster'));
  // It reads the quickstart's manifests from there.
  symlinkSync(join(release, 'examples'), join(store, 'examples'));
}

/** Compiles the example in the page's folder, and then runs the blocks of its setup page. */
export function createExamplePage(path: string, root: string): Page {
  const setup = `tools/docs/setup/${path}.md`;
  if (!existsSync(join(root, setup))) throw new Error(`Add ${setup}, which runs ${path}.`);
  const page = parsePage(path, readFileSync(join(root, setup), 'utf8'));
  const code = `cp -R "$REPO/examples" "$REPO/tsconfig.base.json" .
node "$REPO/node_modules/typescript/bin/tsc" -p ${path}/tsconfig.packed.json`;
  return { ...page, blocks: [{ line: 1, language: 'sh', attributes: {}, code }, ...page.blocks] };
}
