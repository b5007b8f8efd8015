import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { plan, type Name } from './plan.js';
import { readSource, type Source } from './source.js';

/** A folder with a manifest. The sources of the root are its scripts. */
export interface Workspace {
  readonly folder: string;
  /** Absent unless it is published. */
  readonly name: Name | undefined;
  /** What its sources may import. For a published package, that is installed beside it or bundled into it. */
  readonly dependencies: readonly string[];
  readonly devDependencies: readonly string[];
  readonly sources: readonly Source[];
  readonly tests: readonly Source[];
}

/** The same, for a published package. */
export type Package = Workspace & { readonly name: Name };

export interface Finding {
  readonly where: string;
  readonly what: string;
  /** Printed, but fails nothing. */
  readonly isWarning?: true;
}

type Manifest = { name: string } & Partial<Record<'dependencies' | `${'dev' | 'peer' | 'optional'}Dependencies`, object>>;

export const readWorkspaces = (root: string): readonly Workspace[] =>
  [...['packages', 'tools', 'examples'].flatMap((parent) => foldersIn(root, parent)), 'bench', '.'].map((folder) => {
    const manifest = JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')) as Manifest;
    const name = /^packages\/(.+)/.exec(folder)?.[1];
    const sources = folder === '.' ? readSources(root, 'scripts') : readAll(root, folder, 'src');
    const devDependencies = Object.keys(manifest.devDependencies ?? {});
    const dependencies = [
      ...Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies, ...manifest.optionalDependencies }),
      ...(name === undefined ? [manifest.name, ...devDependencies] : []),
      ...devDependencies.filter((each) => plan[name ?? '']?.inlines && isImported(each, sources)),
    ];
    return { folder, name, dependencies, devDependencies, sources, tests: folder === '.' ? [] : readAll(root, folder, 'test') };
  });

export const isImported = (dependency: string, sources: readonly Source[]): boolean =>
  sources.some(({ imports }) => imports.some(({ pkg }) => pkg === dependency));

const childrenOf = (root: string, parent: string): readonly string[] =>
  readdirSync(join(root, parent), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'node_modules')
    .map(({ name }) => `${parent}/${name}`)
    .sort();

const foldersIn = (root: string, parent: string): readonly string[] =>
  childrenOf(root, parent).flatMap((folder) => (existsSync(join(root, folder, 'package.json')) ? [folder] : foldersIn(root, folder)));

/** A part of a workspace may have its own `src` and `test`, as tests/cluster/control-plane does. */
const readAll = (root: string, folder: string, kind: 'src' | 'test'): readonly Source[] =>
  [folder, ...childrenOf(root, folder).filter((part) => !/\/(?:\.[^/]*|dist|src|test)$/.test(part))].flatMap((part) =>
    readSources(root, `${part}/${kind}`),
  );

const readSources = (root: string, folder: string): readonly Source[] =>
  (existsSync(join(root, folder)) ? readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }) : [])
    .filter((file) => /\.[cm]?[jt]sx?$/.test(file))
    .sort()
    .map((file) => readSource(`${folder}/${file}`, readFileSync(join(root, folder, file), 'utf8')));
