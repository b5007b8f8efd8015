// Copies the declarations that a package's entries can reach from .tsbuild/src into dist/types. They ship once, as .d.cts,
// which both module systems can import; the .d.ts of an entry re-exports them.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { inRoot, packageNames, readJson } from './stages/root.mjs';

const relativeJs = /((?:from|import)\s*\(?\s*['"])(\.{1,2}\/[^'"]+)\.js(['"])/g;

for (const name of packageNames()) {
  const [from, to] = [inRoot('packages', name, '.tsbuild/src'), inRoot('packages', name, 'dist/types')];
  if (!existsSync(from)) continue;
  const files = new Map();
  const entries = Object.values(readJson(inRoot('packages', name, 'package.json')).exports).flatMap(
    (target) => /^\.\/dist\/types\/(.+)\.d\.ts$/.exec(target.import?.types ?? '')?.[1] ?? [],
  );
  const reached = new Set(entries);
  for (const module of reached) {
    const text = readFileSync(join(from, `${module}.d.ts`), 'utf8').replace(relativeJs, (whole, before, path, quote) => {
      const imported = join(dirname(module), path);
      // An example in a doc comment may import a file of the reader's.
      if (!existsSync(join(from, `${imported}.d.ts`))) return whole;
      reached.add(imported);
      return `${before}${path}.cjs${quote}`;
    });
    files.set(join(to, `${module}.d.cts`), text);
  }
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
