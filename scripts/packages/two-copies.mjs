// A program can have two copies of a package. npm nests one for a dependent that needs another
// version, and `import` and `require` each load their own. They must work together.
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readJson } from '../stages/root.mjs';
import { execute } from './execute.mjs';
import { typeCheck } from './type-check-consumers.mjs';

const stories = 'two-copies-stories.mjs';

/** How the program's library loads a package. */
const loaders = {
  nested: 'export const load = (entry) => import(entry);',
  required: `import { createRequire } from 'node:module';
export const load = createRequire(import.meta.url);`,
};

/** Gives a library its own copy of each package, with another version, as npm does. */
const nestPackages = (packed, installed, library) => {
  for (const { name } of packed) {
    const copy = join(library, 'node_modules', name);
    cpSync(join(installed, 'node_modules', name), copy, { recursive: true });
    const manifest = readJson(join(copy, 'package.json'));
    const version = manifest.version.replace(/\d+$/, (patch) => String(Number(patch) + 1));
    writeFileSync(join(copy, 'package.json'), JSON.stringify({ ...manifest, version }));
  }
};

const runStories = async (layout, folder, entries) => {
  writeFileSync(join(folder, 'library/load.mjs'), loaders[layout]);
  cpSync(join(import.meta.dirname, stories), join(folder, stories));
  const { ok, stdout, stderr } = await execute(
    process.execPath,
    ['--test-reporter=spec', stories, ...entries],
    { cwd: folder, timeout: 600_000 },
  );
  return ok ? [] : [`with ${layout} copies:\n${stdout}${stderr}`];
};

/**
 * TypeScript takes two versions of a package for two packages. A class with a private member, or a
 * `unique symbol`, would keep the values of one from the functions of the other.
 */
const compareTypes = (folder, entries) => {
  const publicEntries = entries.filter((entry) => !entry.endsWith('/internal'));
  const linesOf = (line) => publicEntries.map(line).join('\n');
  writeFileSync(
    join(folder, 'library/entries.mts'),
    linesOf((entry, index) => `export * as entry${index} from '${entry}';`),
  );
  // The compiler cannot compare two copies of a signature that applies `Input` to a type parameter.
  const generic = "'toPlain' | 'readObject'";
  const assignments = linesOf(
    (entry, index) =>
      `export const entry${index}: Omit<typeof import('${entry}'), ${generic}> = library.entry${index};`,
  );
  writeFileSync(
    join(folder, 'program.mts'),
    `import * as library from './library/entries.mjs';\n${assignments}`,
  );
  return typeCheck(folder, ['program.mts'], ['node']);
};

/**
 * @param {import('./pack.mjs').Published[]} packed
 * @param {string} installed a project in which the tarballs are installed
 * @returns {Promise<string[]>} the problems
 */
export const checkTwoCopies = async (packed, installed) => {
  const entries = packed.flatMap((pkg) => pkg.entries);
  const nested = join(installed, 'nested');
  const required = join(installed, 'required');
  nestPackages(packed, installed, join(nested, 'library'));
  mkdirSync(join(required, 'library'), { recursive: true });
  return [
    ...(await runStories('nested', nested, entries)),
    ...(await runStories('required', required, entries)),
    ...(await compareTypes(nested, entries)),
  ];
};
