// Copies the declarations that a package's entries can reach from .tsbuild/src into dist/types. They ship once, as .d.cts,
// which both module systems can import; the .d.ts of an entry re-exports them.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { inRoot, packageNames, readJson } from './stages/root.mjs';

const relativeJs = /((?:from|import)\s*\(?\s*['"])(\.{1,2}\/[^'"]+)\.js(['"])/g;

/** The compiler indents with four spaces, which would be 5% of the declarations. */
const withTabs = (text) => text.replace(/^(?: {4})+/gm, (spaces) => '\t'.repeat(spaces.length / 4));

/** An exported function or constant with its comment. The compiler starts only statements and their comments at the left margin. */
const exportedValue = /(?:^\/\*\*(?:(?!\*\/).)*\*\/\n)?^export declare (?:function|const) (\w+).*?\n(?![ }\])>])/gms;

/** Drops the values that files export only to each other: no entry exports them, and no other declaration names them. */
function withoutInternals(texts, entries) {
  const code = [...texts.values()].join('').replace(/\/\*.*?\*\//gs, '');
  const uses = new Map();
  for (const [word] of code.matchAll(/\w+/g)) uses.set(word, (uses.get(word) ?? 0) + 1);
  const starred = [...texts].flatMap(([module, text]) =>
    [...text.matchAll(/^export (?:type )?\* (?:as \w+ )?from '(.*)\.cjs'/gm)].map(([, path]) => join(dirname(module), path)),
  );
  const isPublic = (module) => entries.includes(module) || starred.includes(module);
  const pruned = (text) => text.replace(exportedValue, (whole, value) => (uses.get(value) === 1 ? '' : whole));
  return [...texts].map(([module, text]) => [module, isPublic(module) ? text : pruned(text)]);
}

for (const name of packageNames()) {
  const [from, to] = [inRoot('packages', name, '.tsbuild/src'), inRoot('packages', name, 'dist/types')];
  if (!existsSync(from)) continue;
  const entries = Object.values(readJson(inRoot('packages', name, 'package.json')).exports).flatMap(
    (target) => /^\.\/dist\/types\/(.+)\.d\.ts$/.exec(target.import?.types ?? '')?.[1] ?? [],
  );
  const reached = new Set(entries);
  const texts = new Map();
  for (const module of reached) {
    const text = readFileSync(join(from, `${module}.d.ts`), 'utf8').replace(relativeJs, (whole, before, path, quote) => {
      const imported = join(dirname(module), path);
      // An example in a doc comment may import a file of the reader's.
      if (!existsSync(join(from, `${imported}.d.ts`))) return whole;
      reached.add(imported);
      return `${before}${path}.cjs${quote}`;
    });
    texts.set(module, text);
  }
  const files = new Map(withoutInternals(texts, entries).map(([module, text]) => [join(to, `${module}.d.cts`), withTabs(text)]));
  for (const entry of entries) files.set(join(to, `${entry}.d.ts`), `export * from './${basename(entry)}.cjs';\n`);
  // Another process may be packing this folder, so it is left alone while nothing has changed.
  const present = existsSync(to) ? readdirSync(to, { recursive: true }).filter((file) => /\.d\.c?ts$/.test(file)) : [];
  const isCurrent = (file) => files.has(file) && files.get(file) === readFileSync(file, 'utf8');
  if (present.length === files.size && present.every((file) => isCurrent(join(to, file)))) continue;
  rmSync(to, { recursive: true, force: true });
  for (const [file, text] of files) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}
