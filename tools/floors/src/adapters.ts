// An adapter of the conformance cases asks only what a user's program could ask.
import { plan, scope } from './plan.js';
import { reachedFiles, type Import, type Source } from './source.js';
import type { Finding, Package } from './workspaces.js';

const folder = 'tests/conformance/src/adapters';

export const adapterFindings = (packages: readonly Package[], files: readonly Source[]): Finding[] => {
  const adapters = files.filter(({ file }) => file.startsWith(`${folder}/`));
  if (adapters.length === 0) return [{ where: folder, what: 'has no adapters' }];
  return [
    ...adapters.flatMap(({ file, imports }) =>
      imports.filter((each) => !isAllowed(each)).map(({ specifier }) => ({ where: file, what: `may not import ${specifier}` })),
    ),
    // What floors 2 and 3 export is the agent, the controller, the webhook and the command line.
    ...packages.filter(({ name }) => !['2', '3'].includes(plan[name]?.floor ?? '')).flatMap((pkg) => unreached(pkg, packages, adapters)),
  ];
};

const isAllowed = ({ specifier, pkg, file }: Import): boolean =>
  file === undefined
    ? (pkg?.startsWith(scope) ?? specifier.startsWith('node:'))
    : /^tools\/checks\/conformance\/src\/(?:adapters\/|area\.ts|compare\.ts)/.test(file);

/** Warns of functions that may be written for the cases only. A file is one subject: where it is needed, so is what it exports. */
const unreached = (pkg: Package, packages: readonly Package[], adapters: readonly Source[]): Finding[] => {
  const takenBy = (sources: readonly Source[]): string[] =>
    sources.flatMap(({ imports }) => imports.flatMap((each) => (each.pkg === scope + pkg.name ? each.names : [])));
  const entries = pkg.sources.filter(({ file }) => /\/src\/[^/]+$/.test(file));
  const homes = new Map(entries.flatMap(({ imports }) => imports.flatMap(({ names, file }) => names.map((name) => [name, file]))));
  const wanted = takenBy(packages.flatMap((other) => (other === pkg ? [] : other.sources)));
  const start = wanted.flatMap((name) => homes.get(name) ?? []);
  const reached = reachedFiles(pkg.sources, start, ({ names }) => names.length > 0);
  const lonely = [...new Set(takenBy(adapters))].filter((name) => !wanted.includes(name) && !reached.has(homes.get(name) ?? ''));
  const what = `asks ${pkg.name} for what no other package reaches: ${lonely.sort().join(', ')}`;
  return lonely.length === 0 ? [] : [{ where: folder, what, isWarning: true }];
};
