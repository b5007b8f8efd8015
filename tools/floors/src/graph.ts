import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { format, type ICruiseResult, type IDependency } from 'dependency-cruiser';
import type { Floor } from './cruise.js';

/** The packages that a package uses. */
export type UsesOf = (name: string) => readonly string[];

const packageOf = (file: string): string | undefined => /^packages\/([^/]+)\/src\//.exec(file)?.[1];

/** By the imports of its sources. */
export const byImports =
  ({ modules }: ICruiseResult): UsesOf =>
  (name) =>
    modules
      .filter(({ source }) => packageOf(source) === name)
      .flatMap(({ dependencies }) =>
        dependencies.flatMap(({ resolved }) => packageOf(resolved) ?? []),
      )
      .filter((other) => other !== name);

/** By the references of its tsconfig.json, which needs no source to be parsed. */
export const byReferences: UsesOf = (name) => {
  const { references = [] } = JSON.parse(
    readFileSync(`packages/${name}/tsconfig.json`, 'utf8'),
  ) as {
    readonly references?: readonly { readonly path: string }[];
  };
  return references.map(({ path }) => basename(path));
};

const plainImport = {
  moduleSystem: 'es6',
  circular: false,
  coreModule: false,
  couldNotResolve: false,
  dynamic: false,
  exoticallyRequired: false,
  followable: true,
  valid: true,
} as const;

/** The type also asks for fields that the reporter does not. */
const edgeTo = (resolved: string) =>
  ({ ...plainImport, module: resolved, resolved, dependencyTypes: ['local'] }) as IDependency;

const noFindings = {
  violations: [],
  error: 0,
  warn: 0,
  info: 0,
  ignore: 0,
  totalCruised: 0,
  optionsUsed: {},
};

/**
 * The packages as a Mermaid flowchart, with a box for each floor. Implied edges are left out:
 * `cli → validation → api` needs no `cli → api`.
 */
export async function packageGraph(usesOf: UsesOf, floors: readonly Floor[]): Promise<string> {
  // The reporter draws a box for each folder of a path.
  const paths = new Map(
    floors.flatMap(({ title, packages }) =>
      Object.keys(packages).map((name) => [name, `${title}/${name}`]),
    ),
  );
  const uses = new Map([...paths.keys()].map((name) => [name, new Set(usesOf(name))]));
  const below = (name: string): Set<string> => {
    const reached = new Set(uses.get(name));
    for (const dependency of reached) {
      for (const next of uses.get(dependency) ?? []) reached.add(next);
    }
    return reached;
  };
  const directUses = (name: string): string[] => {
    const all = [...(uses.get(name) ?? [])];
    return all
      .filter((to) => !all.some((other) => other !== to && below(other).has(to)))
      .sort((a, b) => a.localeCompare(b));
  };
  const modules = [...paths].map(([name, source]) => ({
    source,
    valid: true,
    dependents: [],
    dependencies: directUses(name)
      .flatMap((to) => paths.get(to) ?? [])
      .map(edgeTo),
  }));
  const { output } = await format({ modules, summary: noFindings }, { outputType: 'mermaid' });
  return `\`\`\`mermaid\n${String(output).trim()}\n\`\`\``;
}
