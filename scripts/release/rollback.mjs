// Can an operator roll back in the middle of a rollout? The quickstart kills its controller
// halfway. From then on, every controller, node agent and kubectl plugin that starts is the
// previous release, and finds what this release has stored.
/** @import { Sandbox } from './sandbox.mjs' */
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdtempSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { copyQuickstart } from '../packages/root-package.mjs';
import { assertRolledOut } from './installing.mjs';
import { extractRelease } from './latest-release.mjs';
import { rollOutMixed } from './mixed-pools.mjs';
import { changelogEntry } from './publishing.mjs';
import { runIn, scope, writeFiles } from './sandbox.mjs';

const rolledBackPrograms = ['controller', 'node-agent', 'cli'];

/**
 * A release that cannot simply be rolled back says what to do in a sentence that begins like this.
 */
const warning = 'Before you roll back';

const revisionFolder = (revision) => `previous-${revision.replaceAll(/\W/g, '-')}`;

/** Builds a release once for each sandbox, and returns its checkout. */
const buildRelease = async (revision, sandbox) => {
  const folder = join(sandbox.folder, revisionFolder(revision));
  if (existsSync(join(folder, 'built'))) return folder;
  await extractRelease(revision, folder);
  await runIn(folder, ['pnpm', 'install', '--frozen-lockfile']);
  await runIn(folder, ['pnpm', '--recursive', '--filter', './packages/*', 'run', 'build']);
  return writeFiles(folder, { built: '' });
};

/**
 * Takes the place of a program, logs each start, and switches releases at the controller's second
 * start.
 */
const launcher = (name, previous, log) => `
import { appendFileSync, readFileSync } from 'node:fs';
const log = ${JSON.stringify(log)};
const isRolledBack = readFileSync(log, 'utf8').includes('${name === 'controller' ? 'current' : 'previous'} controller');
appendFileSync(log, isRolledBack ? 'previous ${name}\\n' : 'current ${name}\\n');
await import(isRolledBack ? ${JSON.stringify(pathToFileURL(previous).href)} : './current.js');
`;

/**
 * Takes the place of the simulation, to give the quickstart an observer that knows of the rollback.
 */
const simulation = (revision) => `
import { ignoreNewerAnnotations } from ${JSON.stringify(new URL('leftovers.mjs', import.meta.url).href)};
import * as current from './current.js';
export * from './current.js';
export const createObserver = (...args) => {
  const observer = current.createObserver(...args);
  const { conclude } = observer;
  return Object.assign(observer, { conclude: (now) => ignoreNewerAnnotations(conclude(now), ${JSON.stringify(revision)}) });
};
`;

/**
 * @param {string} revision
 * @returns {(sandbox: Sandbox) => Promise<void>}
 */
export const rollBackTo = (revision) => async (sandbox) => {
  const previous = await buildRelease(revision, sandbox);
  // Below the npm project, whose third-party packages it shares.
  const project = sandbox.project(`npm/${revisionFolder(revision)}`, { 'starts.log': '' });
  const log = join(project, 'starts.log');
  cpSync(join(project, '../node_modules', scope), join(project, 'node_modules', scope), {
    recursive: true,
  });
  const replace = (name, file, text) => {
    const dist = join(project, 'node_modules', scope, name, 'dist');
    renameSync(join(dist, file), join(dist, 'current.js'));
    writeFileSync(join(dist, file), text);
  };
  for (const name of rolledBackPrograms) {
    replace(name, 'bin.js', launcher(name, join(previous, 'packages', name, 'dist/bin.js'), log));
  }
  replace('simulation', 'index.js', simulation(revision));
  try {
    assertRolledOut(
      await runIn(project, ['node', await copyQuickstart(join(project, 'quickstart'))]),
    );
  } catch (error) {
    const isNew = (entry, name) => !entry.startsWith(`${versionIn(previous, name)}\n`);
    const warned = rolledBackPrograms.find((name) => {
      const entry = changelogEntry(sandbox.repository, name);
      return entry.includes(warning) && isNew(entry, name);
    });
    if (!warned) {
      throw new Error(
        `${error.message}\nFix this, or add "${warning}, ..." to the changeset of the program.`,
        { cause: error },
      );
    }
    console.log(
      `${revision} cannot finish the rollout; the changelog of ${warned} says what to do first.`,
    );
    return;
  }
  const starts = readFileSync(log, 'utf8').split('\n');
  for (const start of [
    'current controller',
    'current node-agent',
    'previous controller',
    'previous node-agent',
  ]) {
    assert.ok(starts.includes(start), `the ${start} never ran`);
  }
};

/**
 * @param {string} revision
 * @param {Parameters<typeof rollOutMixed>[0]} mix
 * @returns {(sandbox: Sandbox) => Promise<void>}
 */
export const mixWith = (revision, mix) => async (sandbox) => {
  const previous = join(await buildRelease(revision, sandbox), 'packages');
  const current = join(sandbox.folder, 'npm/node_modules', scope);
  await rollOutMixed(mix, { previous, current }, mkdtempSync(join(sandbox.folder, 'pool-')));
};

const versionIn = (checkout, name) =>
  JSON.parse(readFileSync(join(checkout, 'packages', name, 'package.json'), 'utf8')).version;
