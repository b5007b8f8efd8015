// Installs the packed packages outside the checkout and loads them on every supported Node, as ESM and as CJS. Then runs the
// tests on the newer ones; `--smoke` leaves that out. The Nodes come from npm, without running any install script.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { arch, tmpdir } from 'node:os';
import { join } from 'node:path';
import { installTarballs } from './packages/install-tarballs.mjs';
import { loadEntries } from './packages/load-entries.mjs';
import { pack } from './packages/pack.mjs';
import { execute } from './packages/execute.mjs';
import { since } from './stages/duration.mjs';
import { inRoot, readJson } from './stages/root.mjs';
import { jest } from './stages/jest.mjs';

const versions = readJson(inRoot('tools/upkeep/support.json')).node;
const major = (version) => Number(version.split('.')[0]);

const say = (line) => console.log(`[${since()}] ${line}`);

/** The program of one Node version: this very one where its major is the same, else the one from npm. */
const programOf = async (version) => {
  if (major(process.versions.node) === major(version)) return process.execPath;
  const folder = inRoot('.cache/node', version);
  const program = `${folder}/node_modules/node-linux-${arch()}/bin/node`;
  if (existsSync(program)) return program;
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/package.json`, JSON.stringify({ private: true }));
  const flags = ['--no-audit', '--no-fund', '--ignore-scripts', '--no-package-lock', '--prefer-offline', '--loglevel=error'];
  const { ok, stderr } = await execute('npm', ['install', ...flags, `node-linux-${arch()}@${version}`], { cwd: folder });
  if (!ok) throw new Error(`could not be installed: ${stderr.trim()}`);
  return program;
};

// An install that silently fell back to the machine's own Node would prove nothing.
const assertVersion = (program, version) => {
  const actual = execFileSync(program, ['--version'], { encoding: 'utf8' }).trim();
  if (major(actual.slice(1)) !== major(version)) throw new Error(`${program} is Node ${actual}`);
};

const sum = { passed: 0, failed: 0, skipped: 0 };

/** A Node that cannot be installed is a failure, never one version less. */
const loadProblems = async (version, packed, folder) => {
  try {
    const program = await programOf(version);
    assertVersion(program, version);
    return await loadEntries(packed, folder, program);
  } catch (error) {
    return [error.message];
  }
};

/** @returns {Promise<string[]>} the versions on which the packages load */
const loadEverywhere = async (folder) => {
  const packed = await pack(undefined, folder);
  const notInstalled = await installTarballs(packed, folder, say);
  const loaded = [];
  for (const version of versions) {
    const problems = notInstalled.length > 0 ? notInstalled : await loadProblems(version, packed, folder);
    sum[problems.length === 0 ? 'passed' : 'failed'] += 1;
    if (problems.length === 0) loaded.push(version);
    say(`Node ${version}: ${problems.length === 0 ? 'the packed packages load as ESM and as CJS' : ['FAIL', ...problems].join('\n  ')}`);
  }
  return loaded;
};

const elsewhere = realpathSync(mkdtempSync(join(tmpdir(), 'gardener-inplace-')));
const loaded = await loadEverywhere(elsewhere).finally(() => rmSync(elsewhere, { recursive: true, force: true }));

// `npm test` covers the oldest.
const newer = process.argv.includes('--smoke') ? [] : loaded.filter((version) => version !== versions[0]);
for (const version of newer.reverse()) {
  say(`Node ${version}: the tests`);
  const counts = await jest(['--silent'], { node: await programOf(version) });
  for (const key of Object.keys(sum)) sum[key] += counts[key];
}
console.log(`${sum.passed} passed, ${sum.failed} failed, ${sum.skipped} skipped`);
process.exitCode = sum.failed === 0 ? 0 : 1;
