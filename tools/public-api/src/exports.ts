// Reads what the packages of a built checkout export, from the declarations that they ship.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import ts from 'typescript';
import { Fingerprints } from './fingerprints.js';

/** For each entry, as it is imported, each name's kind and fingerprint: `value 0123abcd`. */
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
      : [{ specifier: posix.join(name, path), file: join(folder, target.require.types) }],
  );
}

function readEntry(
  program: ts.Program,
  fingerprints: Fingerprints,
  { file }: Entry,
): Record<string, string> {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} is missing. Run \`npm run build\` there.`);

  // After `export type`, a class has the same declaration, but cannot be imported at run time.
  const values = checker.getPropertiesOfType(checker.getTypeOfSymbol(module));
  const describe = (symbol: ts.Symbol): string =>
    `${values.includes(symbol) ? 'value' : 'type'} ${fingerprints.of(symbol)}`;
  const exported = checker
    .getExportsOfModule(module)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return Object.fromEntries(exported.map((symbol) => [symbol.name, describe(symbol)]));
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
  const fingerprints = new Fingerprints(program.getTypeChecker());
  return Object.fromEntries(
    entries.map((entry) => [entry.specifier, readEntry(program, fingerprints, entry)]),
  );
}
