// Reads what the packages of a built checkout export, from the declarations that they ship.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import ts from 'typescript';
import { Fingerprints } from './fingerprints.js';

/** For each entry, as it is imported, the fingerprint of each name's type. */
export type Exports = Readonly<Record<string, Readonly<Record<string, string>>>>;

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<
    Record<string, string | { readonly require: { readonly types: string } }>
  >;
}

interface Entry {
  /** For example `@gardener-inplace/api/internal`. */
  readonly specifier: string;
  /** The folder of its package. */
  readonly folder: string;
  /** Its declarations. */
  readonly file: string;
}

function findEntries(folder: string): Entry[] {
  const manifest = join(folder, 'package.json');
  if (!existsSync(manifest)) return [];
  const { name, exports } = JSON.parse(readFileSync(manifest, 'utf8')) as Manifest;
  return Object.entries(exports).flatMap(([path, target]) =>
    typeof target === 'string'
      ? []
      : [{ specifier: posix.join(name, path), folder, file: join(folder, target.require.types) }],
  );
}

function readEntry(program: ts.Program, { folder, file }: Entry): Record<string, string> {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} is missing. Run \`npm run build\` there.`);

  const fingerprints = new Fingerprints(checker, folder);
  const exported = checker
    .getExportsOfModule(module)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return Object.fromEntries(exported.map((symbol) => [symbol.name, fingerprints.of(symbol)]));
}

export function readExports(checkout: string): Exports {
  const packages = join(checkout, 'packages');
  const entries = readdirSync(packages)
    .toSorted()
    .flatMap((name) => findEntries(join(packages, name)));
  const program = ts.createProgram(
    entries.map(({ file }) => file),
    { module: ts.ModuleKind.NodeNext, types: [], lib: ['lib.es2023.d.ts'] },
  );
  return Object.fromEntries(entries.map((entry) => [entry.specifier, readEntry(program, entry)]));
}
