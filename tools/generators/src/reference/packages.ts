import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { headCommentOf, linkTag } from './comments.js';
import { type Export, readExports } from './exports.js';
import { packageOf } from './fields.js';

export interface Entry {
  /** What a program imports, such as `@gardener-inplace/api/check`. */
  readonly specifier: string;
  readonly exports: readonly Export[];
}

export interface Package {
  readonly folder: string;
  /** The head comment of `src/index.ts`: what the package is for, and its main API. */
  readonly introduction: string;
  /** The names that the head comment links to, in reading order. */
  readonly mainApi: readonly string[];
  readonly root: Entry;
  readonly narrow: readonly Entry[];
}

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, string | { readonly '@gardener-inplace/source'?: string }>>;
}

const mainApiLimit = 15;

/** The entry that only our own packages may import. */
const unsupported = './internal';

function sourcesOf(path: string): { readonly specifier: string; readonly file: string }[] {
  const { name, exports } = JSON.parse(readFileSync(join(path, 'package.json'), 'utf8')) as Manifest;
  return Object.entries(exports)
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
    .flatMap(([key, target]) => {
      const source = typeof target === 'string' ? undefined : target['@gardener-inplace/source'];
      return source === undefined || key === unsupported ? [] : [{ specifier: name + key.slice(1), file: join(path, source) }];
    });
}

/** Reads every package of a repository. */
export function readPackages(repository: string): Package[] {
  const found = readdirSync(join(repository, 'packages')).map((folder) => ({
    folder,
    sources: sourcesOf(join(repository, 'packages', folder)),
  }));
  const exportsOf = readExports(found.flatMap(({ sources }) => sources.map(({ file }) => file)));
  return found.map(({ folder, sources }) => {
    const [root, ...narrow] = sources.map(({ specifier, file }) => ({ specifier, exports: exportsOf(file) }));
    const introduction = headCommentOf(readFileSync(sources[0]!.file, 'utf8'));
    const mainApi = [...new Set([...introduction.matchAll(linkTag)].map(([, name = '']) => name))];
    return { folder, introduction, mainApi, root: root!, narrow };
  });
}

/** The exports behind `mainApi`. */
export const mainExportsOf = ({ mainApi, root }: Package): Export[] =>
  mainApi.flatMap((name) => root.exports.filter((each) => each.name === name));

function mainApiProblems({ mainApi, root }: Package): string[] {
  if (mainApi.length === 0) return ['names no main API: start the file with a doc comment that has a {@link} to each of its values'];
  const misfits = mainApi.flatMap((name) => {
    const found = root.exports.find((each) => each.name === name);
    if (found === undefined || found.kind === 'type') return [`the main API names ${name}, which is not a value that this file exports`];
    return found.isDeprecated ? [`the main API names ${name}, which is deprecated: name its successor`] : [];
  });
  return [
    ...(mainApi.length > mainApiLimit ? [`the main API has ${mainApi.length} values; the limit is ${mainApiLimit}`] : []),
    ...misfits,
  ];
}

/** What keeps a package from having a complete page, each as `file: problem`. */
export function problemsOf(found: Package, repository: string): string[] {
  const { folder, root, narrow } = found;
  const bareExports = [root, ...narrow].flatMap(({ exports }) => exports).filter(({ isDescribed }) => !isDescribed);
  const bareFields = mainExportsOf(found)
    .flatMap(({ shapes }) => shapes().flatMap(({ fields }) => fields))
    .filter(({ text, isFixed, place }) => text === '' && !isFixed && packageOf(place) === folder);
  const problems = [
    ...mainApiProblems(found).map((problem) => `packages/${folder}/src/index.ts: ${problem}`),
    ...bareExports.map(({ name, file }) => `${relative(repository, file)}: the export ${name} needs a doc comment`),
    ...bareFields.map(({ name, place }) => `${relative(repository, place)}: the field ${name} of the main API needs a doc comment`),
  ];
  return [...new Set(problems)];
}
