import { builtinModules } from 'node:module';
import { posix } from 'node:path';
import { parseSync } from '@swc/core';

/** A syntax node of swc. Only the fields that we read are named. */
export interface Tree {
  readonly type?: string;
  readonly value?: string;
  /** The scope of a variable. Absent or 0 for the name of a member. */
  readonly ctxt?: number;
  readonly operator?: string;
  readonly typeOnly?: boolean;
  readonly isTypeOnly?: boolean;
  readonly spread?: unknown;
  readonly specifiers?: readonly Tree[];
  readonly arguments?: readonly Tree[] | null;
  readonly source?: Tree | null;
  readonly imported?: Tree | null;
  readonly orig?: Tree;
  readonly local?: Tree;
  readonly callee?: Tree;
  readonly argument?: Tree;
  readonly property?: Tree;
  readonly expression?: Tree;
}

export interface Import {
  readonly specifier: string;
  /** The package that it names: `@scope/name/sub` is `@scope/name`. Absent for paths and built-ins. */
  readonly pkg?: string;
  /** Where a path leads, from the root and with the extension of the source. */
  readonly file?: string;
  /** The values that it takes by name, types left out; `*` for all. */
  readonly names: readonly string[];
  /** By `import()` or `require`, which lint's search for cycles does not follow. */
  readonly isLate: boolean;
}

export interface Source {
  /** Path from the root of the repository. */
  readonly file: string;
  readonly text: string;
  readonly imports: readonly Import[];
  /** Every use and declaration of a variable or type, with the node that holds it. */
  readonly identifiers: readonly (readonly [node: Tree, parent: Tree])[];
}

export const readSource = (file: string, text: string): Source => {
  const imports: Import[] = [];
  const identifiers: [Tree, Tree][] = [];
  const visit = (node: Tree, parent: Tree): void => {
    if (node.type === 'Identifier' && node.ctxt) identifiers.push([node, parent]);
    const { type, value: specifier } = importedBy(node) ?? {};
    if (type === 'StringLiteral' && specifier !== undefined)
      imports.push({ specifier, ...targetOf(file, specifier), names: namesTaken(node), isLate: node.source === undefined });
    // Arrays and wrappers have no type, and count as part of the node that holds them.
    for (const child of Object.values(node)) if (typeof child === 'object' && child) visit(child, node.type ? node : parent);
  };
  visit(parseSync(text, { syntax: 'typescript', target: 'es2022' }) as unknown as Tree, {});
  return { file, text, imports, identifiers };
};

const importedBy = ({ type, source, argument, expression, callee, arguments: args }: Tree): Tree | null | undefined => {
  if (type === 'TsImportType') return argument;
  if (type === 'TsExternalModuleReference') return expression;
  return callee?.type === 'Import' || callee?.value === 'require' ? args?.[0]?.expression : source;
};

/** TypeScript imports `a.ts` as `a.js`. */
export const sourceName = (file: string): string => file.replace(/\.([cm]?)js$/, '.$1ts');

const targetOf = (file: string, specifier: string): Pick<Import, 'pkg' | 'file'> => {
  if (specifier.startsWith('.')) return { file: sourceName(posix.join(posix.dirname(file), specifier)) };
  if (specifier.startsWith('node:') || builtinModules.includes(specifier)) return {};
  return { pkg: specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/') };
};

const namesTaken = ({ type, typeOnly, specifiers }: Tree): readonly string[] =>
  typeOnly || type === 'TsImportType'
    ? []
    : (specifiers
        ?.filter(({ isTypeOnly }) => !isTypeOnly)
        .map(
          ({ type: kind, imported, orig, local }) => (imported ?? orig ?? (kind === 'ImportSpecifier' ? local : undefined))?.value ?? '*',
        ) ?? ['*']);

/** These files, and all that they import by path, directly or not. */
export const reachedFiles = (
  sources: readonly Source[],
  start: readonly string[],
  isFollowed: (each: Import) => boolean = () => true,
): ReadonlySet<string> => {
  const imports = new Map(sources.map((source) => [sourceName(source.file), source.imports]));
  const reached = new Set(start);
  for (const file of reached) for (const each of imports.get(file) ?? []) if (each.file && isFollowed(each)) reached.add(each.file);
  return reached;
};
