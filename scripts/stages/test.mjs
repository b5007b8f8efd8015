import { execute } from '../packages/execute.mjs';
import { build } from './build.mjs';
import { checkGenerated } from './generate.mjs';
import { jest } from './jest.mjs';
import { inRoot } from './root.mjs';
import { node, stage } from './stage.mjs';
import { shortRunFlags } from './v8-flags.mjs';

const bin = (name) => inRoot('node_modules', name);
const script = (name) => node([inRoot('scripts', name)]);

const checks = [
  ['format', () => node([bin('oxfmt/bin/oxfmt'), '--check', '.'])],
  ['lint', () => node([bin('oxlint/bin/oxlint')])],
  ['floors', () => node([...shortRunFlags, inRoot('tools/floors/dist/main.js')])],
  ['knip', () => node([...shortRunFlags, bin('knip/bin/knip.js'), '--no-progress'])],
  ['generated files', checkGenerated],
  ['public API', () => node([...shortRunFlags, inRoot('tools/public-api/dist/main.js')])],
  ['leaks', () => script('check-leaks.mjs')],
  ['references', () => script('check-references.mjs')],
];

/** Starts at once, beside the other checks: it mostly waits for npm. The stage prints its output later, in one piece. */
const startPackageCheck = () => {
  const checked = execute(process.execPath, [...shortRunFlags, inRoot('scripts/check-packages.mjs')]);
  return async () => {
    const { ok, stdout, stderr } = await checked;
    process.stdout.write(stdout + stderr);
    return ok ? 0 : 1;
  };
};

/**
 * Builds and runs the checks; every one of them even when an earlier one fails, so that one run shows all there is to
 * mend. The last line counts tests; a check other than jest that fails adds one failure.
 * @returns {Promise<number>} the exit code of the first stage that failed
 */
export const test = async (jestArgs) => {
  const tests = { passed: 0, failed: 0, skipped: 0 };
  const jestStage = async () => {
    const { code, ...counts } = await jest(jestArgs);
    Object.assign(tests, counts);
    return code;
  };
  const codes = [['build', await build({ types: true })]];
  const isBuilt = codes[0][1] === 0;
  const stages = isBuilt ? [...checks, ['packages', startPackageCheck()], ['jest', jestStage]] : [];
  for (const [title, work] of stages) codes.push([title, await stage(title, work)]);
  const failures = codes.filter(([, code]) => code !== 0);
  if (failures.length > 0) console.log(`failed: ${failures.map(([title]) => title).join(', ')}`);
  const others = failures.filter(([title]) => title !== 'jest').length;
  console.log(`${tests.passed} passed, ${tests.failed + others} failed, ${tests.skipped} skipped`);
  return failures[0]?.[1] ?? 0;
};
