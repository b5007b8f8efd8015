// Knip counts a test's import as a use, so it cannot tell whether users install exactly what a
// package needs.
import type { ICruiseResult } from 'dependency-cruiser';

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** Its bundle contains what it imports. */
const plugin = 'packages/cli';
const reasonsPage = 'tools/floors/dependencies.md';

/** `@scope/name/sub` is `@scope/name`. */
const packageNameOf = (specifier: string): string =>
  specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/');

/**
 * @param folder of a published package
 * @param read returns a file of the repository
 */
export function manifestProblems(
  { modules }: Pick<ICruiseResult, 'modules'>,
  folder: string,
  read: (file: string) => string,
): string[] {
  const { dependencies = {} } = JSON.parse(read(`${folder}/package.json`)) as Manifest;
  const listed = Object.keys(dependencies);
  const imports = modules
    .filter(({ source }) => source.startsWith(`${folder}/src/`))
    .flatMap((module) => module.dependencies)
    .filter(({ module, coreModule }) => !coreModule && !module.startsWith('.'));
  const imported = [...new Set(imports.map(({ module }) => packageNameOf(module)))];
  const bundlesItsImports = folder === plugin;
  const reasons = read(reasonsPage);
  const hasReason = (name: string): boolean =>
    name.startsWith('@gardener-inplace/') || reasons.includes(`| \`${name}\` `);
  return [
    ...imported
      .filter((name) => !listed.includes(name) && !bundlesItsImports)
      .map((name) => `lacks ${name} in its dependencies`),
    ...listed
      .filter((name) => !imported.includes(name))
      .map((name) => `depends on ${name}, which no source imports`),
    ...imported
      .filter((name) => !hasReason(name))
      .map((name) => `uses ${name}, for which ${reasonsPage} gives no reason`),
  ].map((problem) => `${folder}/package.json ${problem}`);
}
