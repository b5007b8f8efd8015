// `node emit-types.mjs PACKAGE...` copies the declarations that a package's entries can reach from
// .tsbuild/src into dist/types, with those of the packages that it inlines. They ship once, as
// .d.cts, which both module systems can import; the .d.ts of an entry re-exports them.
//
// A package ships no `src` and no source maps: its ESM bundle is the one readable copy of the code.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { reachableDeclarations } from './packages/declarations.mjs';
import { inlinedIn } from './packages/inlined.mjs';
import { inRoot, readJson } from './stages/root.mjs';

/** Matches comments too, so that the imports in their examples stay as they are. */
const commentOrImport = /\/\*.*?\*\/|((?:from |import\()['"])([^'"]+)/gs;

/** The compiler indents with four spaces, which would be 5% of the declarations. */
const withTabs = (text) => text.replace(/^(?: {4})+/gm, (spaces) => '\t'.repeat(spaces.length / 4));

const exportsOf = (name) => readJson(inRoot('packages', name, 'package.json')).exports;
const moduleOf = (target) => /^\.\/dist\/types\/(.+)\.d\.ts$/.exec(target.import?.types ?? '')?.[1];

/**
 * A module is named by its path below dist/types. Those of an inlined package are in
 * `inlined/PACKAGE`.
 */
function buildDeclarations(name) {
  const inlined = inlinedIn(name);
  const read = (module) => {
    const [, owner = name, path] = /^(?:inlined\/([^/]+)\/)?(.*)/.exec(module);
    return readFileSync(inRoot('packages', owner, '.tsbuild/src', `${path}.d.ts`), 'utf8');
  };
  const resolve = (path, module) => {
    if (path.startsWith('.')) return posix.join(posix.dirname(module), path.replace(/\.js$/, ''));
    const [, other, entry] = /^@gardener-inplace\/([^/]+)(.*)/.exec(path) ?? [];
    return inlined.includes(other)
      ? `inlined/${other}/${moduleOf(exportsOf(other)[`.${entry}`])}`
      : undefined;
  };
  const relink = (text, module) =>
    text.replace(commentOrImport, (whole, before, path) => {
      const target = path && resolve(path, module);
      return target
        ? `${before}${posix.relative(posix.dirname(module), target).replace(/^(?!\.)/, './')}.cjs`
        : whole;
    });
  const entries = Object.values(exportsOf(name)).flatMap((target) => moduleOf(target) ?? []);
  return [
    ...[...reachableDeclarations(entries, read, resolve)].map(([module, text]) => [
      `${module}.d.cts`,
      withTabs(relink(text, module)),
    ]),
    ...entries.map((entry) => [
      `${entry}.d.ts`,
      `export * from './${posix.basename(entry)}.cjs';\n`,
    ]),
  ];
}

for (const packageName of process.argv.slice(2)) {
  if (!existsSync(inRoot('packages', packageName, '.tsbuild/src'))) continue;
  const to = inRoot('packages', packageName, 'dist/types');
  const files = new Map(
    buildDeclarations(packageName).map(([file, text]) => [join(to, file), text]),
  );
  // Another process may be packing this folder, so it is left alone while nothing has changed.
  const present = existsSync(to)
    ? readdirSync(to, { recursive: true }).filter((file) => /\.d\.c?ts$/.test(file))
    : [];
  const isCurrent = (file) => files.has(file) && files.get(file) === readFileSync(file, 'utf8');
  if (present.length === files.size && present.every((file) => isCurrent(join(to, file)))) continue;
  rmSync(to, { recursive: true, force: true });
  for (const [file, text] of files) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}
