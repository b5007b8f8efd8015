// The names that users can import. The list is checked in, so that a review sees them change.
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import ts from 'typescript';
import { blocks } from '../markdown.js';
import { type Generated, root } from '../output.js';
import { findMisleadingNames } from './misleading-names.js';

/** The most values that all public entries may have together. */
const valueLimit = 300;

const sourceCondition = '@gardener-inplace/source';

interface Manifest {
  readonly exports: Readonly<Record<string, string | { readonly [sourceCondition]: string }>>;
}

interface Entry {
  /** As it is imported, without the scope: `rollout/policy`. */
  readonly name: string;
  /** Its source. */
  readonly file: string;
}

interface EntryNames {
  readonly entry: string;
  /** What exists at run time. A class is a value. */
  readonly values: readonly string[];
  readonly types: readonly string[];
  readonly problems: readonly string[];
}

function findEntries(packages: string, folder: string): Entry[] {
  const manifest = readFileSync(join(packages, folder, 'package.json'), 'utf8');
  const { exports } = JSON.parse(manifest) as Manifest;
  return Object.entries(exports).flatMap(([path, target]) => {
    if (typeof target === 'string' || path.split('/').includes('internal')) return [];
    const file = join(packages, folder, target[sourceCondition]);
    return [{ name: posix.join(folder, path), file }];
  });
}

function readNames(program: ts.Program, { name, file }: Entry): EntryNames {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} is not a module`);
  const values = checker.getPropertiesOfType(checker.getTypeOfSymbol(module));
  const types = checker.getExportsOfModule(module).filter((symbol) => !values.includes(symbol));
  const problems = findMisleadingNames(checker, values).map((problem) => `${name}: ${problem}`);
  return { entry: name, values: sortedNames(values), types: sortedNames(types), problems };
}

const sortedNames = (symbols: readonly ts.Symbol[]): string[] =>
  symbols.map(({ name }) => name).sort();

/** The names of each public entry of the packages in a folder. */
export function readEntries(packages: string): EntryNames[] {
  const entries = readdirSync(packages)
    .filter((folder) => !folder.startsWith('.'))
    .flatMap((folder) => findEntries(packages, folder))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const program = ts.createProgram(
    entries.map(({ file }) => file),
    {
      module: ts.ModuleKind.NodeNext,
      customConditions: [sourceCondition],
      strict: true,
      types: [],
      lib: ['lib.es2023.d.ts'],
    },
  );
  return entries.map((entry) => readNames(program, entry));
}

/** The names are indented, so that git prints the entry above each change. */
const renderEntry = ({ entry, values, types }: EntryNames): string[] => [
  `${entry} (values: ${values.length})`,
  ...values.map((name) => `  value ${name}`),
  ...types.map((name) => `  type ${name}`),
];

/** A name counts once for each entry that has it. */
export function listNames(entries: readonly EntryNames[]): Generated {
  const total = entries.flatMap(({ values }) => values).length;
  const lines = blocks(
    ["# Generated from the packages' exports by `npm run generate`. Do not edit."],
    [`All public entries (values: ${total})`],
    ...entries.map(renderEntry),
  );
  const list = { path: 'tools/public-api/names.generated.txt', text: `${lines.join('\n')}\n` };
  const problems = entries.flatMap((entry) => entry.problems);
  if (total > valueLimit) {
    problems.push(
      `The public entries have ${total} values, and the limit is ${valueLimit}. Move what only our packages need to an \`internal\` entry.`,
    );
  }
  return { outputs: [list], problems };
}

export const publicNames = (): Generated => listNames(readEntries(join(root, 'packages')));
