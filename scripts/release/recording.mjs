// What the recorders share: the packages of a built release, and the files of test/stored.
//
// To record the stored data of a release, you need a built checkout of it:
// 1. Write its version and its commit into latest-release.json, and its version into
//    `scenarios.ts`. The folders are named after the version.
// 2. Run test/stored/record.ts of cli, controller and node-update there, as its comment says.
// 3. Run `node scripts/release/record-pools.mjs CHECKOUT`, and record-updates.mjs likewise.
// 4. Add the version to `releases` and `courses` in the tests, which ignore any other folder.
// 5. Record the manifests that tests/suites/src/e2e/manifests/restarts.ts reads.
// 6. Delete the previous release's recordings, except one that is the only test of a stored form.
//    Name its folder after that form.
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inRoot, readJson } from '../stages/root.mjs';
import { writeFiles } from './sandbox.mjs';

const objectKey = ({ kind, metadata }) =>
  [kind, metadata.namespace, metadata.name].filter(Boolean).join(' ');

/** Objects by kind, namespace and name. */
export const byKey = (objects) =>
  Object.fromEntries(objects.map((object) => [objectKey(object), object]));

/**
 * Opens the checkout that the command line names.
 * @param {string} script the caller's name, for the usage
 */
export const openRelease = async (script) => {
  const [checkout] = process.argv.slice(2);
  if (checkout === undefined) {
    throw new Error(`usage: node scripts/release/${script} BUILT_CHECKOUT`);
  }
  const packages = resolve(checkout, 'packages');
  const { version, commit } = readJson(inRoot('scripts/release/latest-release.json'));
  const head = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: checkout, encoding: 'utf8' });
  if (head.trim() !== commit) {
    throw new Error(`${checkout} is not the release ${version}. Check out ${commit} there.`);
  }
  const load = (name, entry = 'index') =>
    import(pathToFileURL(join(packages, name, `dist/${entry}.js`)).href);
  const { mergePatchOf } = await load('kube-runtime', 'internal');

  /**
   * Collects states as lines of merge patches, and skips those that differ from the one before only
   * by times and versions.
   */
  const createSeries = (lineOf) => {
    const lines = [];
    let last = {};
    let lastSignature = '';
    const add = (state) => {
      const signature = JSON.stringify(state).replaceAll(
        /\d{4}-\d\d-\d\dT[\d:.]+Z|"resourceVersion":"\d+"/g,
        '',
      );
      if (signature === lastSignature) return;
      lines.push(`${JSON.stringify(lineOf(mergePatchOf(last, state)))}\n`);
      last = state;
      lastSignature = signature;
    };
    return { lines, add };
  };

  const store = (program, name, { lines }) => {
    writeFiles(inRoot('packages', program, 'test/stored', version), {
      [`${name}.golden.jsonl`]: lines.join(''),
    });
    console.log(`${name}: ${lines.length} states for ${program}`);
  };

  return { packages, load, createSeries, store };
};
