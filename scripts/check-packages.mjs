// Packs every package and looks at the tarballs as a stranger would: publint and attw read them,
// then they are installed in an empty folder somewhere else, where every entry is loaded as ESM and
// as CJS, tested in jest and used from TypeScript.
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkHandlersAlone } from './packages/handlers-alone.mjs';
import { checkImportCosts, checkPlannerStaysOut } from './packages/import-costs.mjs';
import { installTarballs } from './packages/install-tarballs.mjs';
import { jestInCommonJS } from './packages/jest-in-commonjs.mjs';
import { checkCommands, loadEntries } from './packages/load-entries.mjs';
import { installNode, otherNodes } from './packages/nodes.mjs';
import { pack } from './packages/pack.mjs';
import { checkPluginAlone } from './packages/plugin-alone.mjs';
import { readTarballs } from './packages/read-tarballs.mjs';
import { checkRootDependencies } from './packages/root-package.mjs';
import { checkTwoCopies } from './packages/two-copies.mjs';
import { typeCheckConsumers } from './packages/type-check-consumers.mjs';
import { since } from './stages/duration.mjs';

const say = (line) => console.log(`[${since()}] ${line}`);

/** So that one process loads all entries. */
const asOnePackage = (packed) => [{ entries: packed.flatMap(({ entries }) => entries) }];

const elsewhere = realpathSync(mkdtempSync(join(tmpdir(), 'gardener-inplace-')));
const problems = [];
/** @type {(packed: any[]) => [string, () => string[] | Promise<string[]>][]} */
const steps = (packed) => [
  ['an installation from a git URL gets every dependency', checkRootDependencies],
  ['publint and attw read the tarballs', () => readTarballs(packed)],
  [
    'the handlers install alone, and run without Node',
    () => checkHandlersAlone(packed, elsewhere, say),
  ],
  ['the plugin installs alone, is light, and logs in', () => checkPluginAlone(packed, say)],
  ['the tarballs install in an empty folder', () => installTarballs(packed, elsewhere, say)],
  ['an import costs what it uses', () => checkImportCosts(elsewhere, say)],
  ['the webhook and the agent load no planner', () => checkPlannerStaysOut(elsewhere)],
  ['every entry loads as ESM and as CJS', () => loadEntries(packed, elsewhere)],
  ...otherNodes.map((version) => [
    `and on Node ${version}`,
    async () => loadEntries(asOnePackage(packed), elsewhere, await installNode(version)),
  ]),
  [
    'entries load and tests run in a CommonJS project of jest, without a flag',
    () => jestInCommonJS(packed, elsewhere),
  ],
  ['every command is there', () => checkCommands(packed, elsewhere)],
  [
    'every entry type-checks in an ESM and in a CJS consumer',
    () => typeCheckConsumers(packed, elsewhere),
  ],
  ['two copies of a package work together', () => checkTwoCopies(packed, elsewhere)],
];

try {
  const packed = await pack();
  say(`${packed.length} packages packed`);
  for (const [title, work] of steps(packed)) {
    const stepProblems = await work();
    say(`${title}: ${stepProblems.length === 0 ? 'ok' : `${stepProblems.length} problems`}`);
    stepProblems.forEach((problem) => console.log(`  ${problem}`));
    problems.push(...stepProblems);
  }
} finally {
  rmSync(elsewhere, { recursive: true, force: true });
}
process.exitCode = problems.length === 0 ? 0 : 1;
