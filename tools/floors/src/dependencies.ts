// A manifest lists only what the plan allows, and a file imports only what its manifest lists. Together, no import breaks the plan.
import { inAnyTest, onlyIn, ours, plan, scope } from './plan.js';
import { reachedFiles, sourceName, type Import } from './source.js';
import { isImported, type Finding, type Package, type Workspace } from './workspaces.js';

/** @param reasons the text of docs/maintainers/dependencies.md */
export const packageFindings = ({ folder, name, dependencies, devDependencies, sources }: Package, reasons: string): Finding[] => {
  const where = `${folder}/package.json`;
  const mayUse = plan[name]?.mayUse;
  if (mayUse === undefined) return [{ where, what: 'is not in tools/floors/src/plan.ts' }];
  return [
    ...ours(dependencies)
      .filter((each) => !mayUse.includes(each))
      .map((each) => `may not depend on ${scope}${each}`),
    ...ours(devDependencies)
      .filter((each) => ![...mayUse, ...inAnyTest].includes(each))
      .map((each) => `may not depend on ${scope}${each}, not even for tests`),
    ...dependencies
      .filter((each) => !each.startsWith(scope) && !reasons.includes(`| \`${each}\` `))
      .map((each) => `depends on ${each}, for which docs/maintainers/dependencies.md gives no reason`),
    // Knip counts a test's import as a use, and passes over optional and peer dependencies.
    ...dependencies.filter((each) => !isImported(each, sources)).map((each) => `depends on ${each}, which no source imports`),
  ].map((what) => ({ where, what }));
};

export const importFindings = (workspace: Workspace): Finding[] => {
  const { folder, dependencies, devDependencies, sources, tests } = workspace;
  const files = [...sources, ...tests];
  const closesCycle = (from: string, { isLate, file }: Import): boolean =>
    isLate && file !== undefined && reachedFiles(files, [file]).has(sourceName(from));
  return [
    // The root lists the dependencies of all packages, for installs from git.
    ...[...new Set(folder === '.' ? [] : [...dependencies, ...devDependencies])]
      .filter((each) => isReserved(each, folder))
      .map((each) => ({ where: `${folder}/package.json`, what: `may not depend on ${each}` })),
    ...files.flatMap((source) =>
      source.imports.flatMap((each) => {
        const what = closesCycle(source.file, each)
          ? `closes an import cycle with ${each.specifier}; move what the files share to its own file`
          : objection(each, workspace, tests.includes(source));
        return what === undefined ? [] : [{ where: source.file, what }];
      }),
    ),
  ];
};

const isReserved = (pkg: string, folder: string): boolean => onlyIn[pkg]?.includes(folder) === false;

const objection = ({ specifier, pkg, file }: Import, workspace: Workspace, isTest: boolean): string | undefined => {
  const { folder, name, dependencies, devDependencies } = workspace;
  if (file !== undefined) {
    // The root may reach its tools, but no package by its path.
    const isInside = folder === '.' ? !/^(?:\.\.|packages|examples)\//.test(file) : file.startsWith(`${folder}/`);
    return isInside ? undefined : `may not reach ${specifier}, outside of its folder`;
  }
  if (pkg === undefined) return undefined;
  if (isReserved(pkg, folder)) return `may not import ${pkg}`;
  // Knip's rule is right for what tests take from third parties: their own manifest or the root's lists it. Elsewhere it is too lenient.
  if (isTest && !pkg.startsWith('@gardener-inplace')) return undefined;
  const listed = isTest ? [`${scope}${name}`, ...dependencies, ...devDependencies] : dependencies;
  return listed.includes(pkg) ? undefined : `imports ${pkg}, which package.json does not list as a dependency`;
};
