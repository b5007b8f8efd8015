import { format, type ICruiseResult, type IDependency } from 'dependency-cruiser';
import type { Floor } from './cruise.js';

const packageOf = (file: string): string | undefined => /^packages\/([^/]+)\/src\//.exec(file)?.[1];

/** For each package, one of its imports of each other package. */
function importsByPackage({ modules }: ICruiseResult): Map<string, Map<string, IDependency>> {
  const imports = new Map<string, Map<string, IDependency>>();
  for (const { source, dependencies } of modules) {
    const from = packageOf(source);
    if (from === undefined) continue;
    const targets = imports.get(from) ?? new Map<string, IDependency>();
    imports.set(from, targets);
    for (const dependency of dependencies) {
      const to = packageOf(dependency.resolved);
      if (to !== undefined && to !== from) targets.set(to, dependency);
    }
  }
  return imports;
}

/**
 * The packages as a Mermaid flowchart, with a box for each floor. Implied edges are left out: `cli → validation → api` needs no
 * `cli → api`.
 */
export async function packageGraph(result: ICruiseResult, floors: readonly Floor[]): Promise<string> {
  const imports = importsByPackage(result);
  const below = (name: string): Set<string> => {
    const reached = new Set(imports.get(name)?.keys());
    for (const each of reached) for (const next of imports.get(each)?.keys() ?? []) reached.add(next);
    return reached;
  };
  const directImports = (name: string): [string, IDependency][] => {
    const all = [...(imports.get(name) ?? [])];
    return all.filter(([to]) => !all.some(([other]) => other !== to && below(other).has(to))).sort(([a], [b]) => a.localeCompare(b));
  };
  // The reporter draws a box for each folder of a path.
  const paths = new Map(floors.flatMap(({ title, packages }) => Object.keys(packages).map((name) => [name, `${title}/${name}`])));
  const modules = [...paths].map(([name, source]) => ({
    source,
    valid: true,
    dependents: [],
    dependencies: directImports(name).flatMap(([to, dependency]) => {
      const resolved = paths.get(to);
      return resolved === undefined ? [] : { ...dependency, resolved };
    }),
  }));
  const { output } = await format({ ...result, modules }, { outputType: 'mermaid' });
  return `\`\`\`mermaid\n${String(output).trim()}\n\`\`\``;
}
