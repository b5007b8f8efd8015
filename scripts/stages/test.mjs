// `npm test` and `npm run test:all`. Every stage runs even if an earlier one has failed, so that one run shows all there is to mend.
import { closeSync, existsSync, openSync, readFileSync, rmSync } from 'node:fs';
import { build } from './build.mjs';
import { checks } from './checks.mjs';
import { jest } from './jest.mjs';
import { inRoot } from './root.mjs';
import { stage } from './stage.mjs';

const quickChecks = Object.keys(checks).filter((name) => checks[name].isQuick);
const otherChecks = Object.keys(checks).filter((name) => !checks[name].isQuick);

const lacking = existsSync('/proc/sys') ? "upstream's files" : "Linux's /proc, or upstream's files";

const realPrograms = 'The manual and the suites against real programs: `.ci/run` and `npm run verify`. See tests/README.md.';
const leftOutOfQuick = [
  `Left out: the files named *.slow.test.ts, and the checks ${otherChecks.join(', ')}.`,
  'Run everything with `npm run test:all`, some tests with `npm test -- PATTERN`, or one check with `npm run check -- NAME`.',
  realPrograms,
];

/**
 * Runs checks one after the other while jest runs, because each uses a single core.
 * @returns {[string, () => Promise<number>][]} for each, a stage that prints its output in one piece
 */
const startBesideJest = (names) => {
  let previous = Promise.resolve(0);
  return names.map((name) => {
    const file = inRoot('.cache', `check-${name}-${process.pid}.log`);
    const output = openSync(file, 'w');
    const ended = previous.then(() => checks[name].run([], ['ignore', output, output]));
    previous = ended;
    const report = async () => {
      const code = await ended;
      closeSync(output);
      process.stdout.write(readFileSync(file));
      rmSync(file);
      return code;
    };
    return [name, report];
  });
};

/**
 * The last line counts tests; a check other than jest that fails adds one failure.
 * @param {{ names: string[], jestArgs: string[], level?: 'quick' | 'slow', notes?: string[] }} plan without a level, jest has all files
 * @returns {Promise<number>} the exit code of the first stage that failed
 */
const runTests = async ({ names, jestArgs, level, notes = [] }) => {
  const tests = { passed: 0, failed: 0, skipped: 0 };
  const jestStage = async () => {
    const { code, ...counts } = await jest(jestArgs, { level });
    Object.assign(tests, counts);
    return code;
  };
  const built = await build({ types: true });
  const codes = [['build', built]];
  const runAll = async (stages) => {
    for (const [title, work] of stages) codes.push([title, await stage(title, work)]);
  };
  if (built === 0) {
    await runAll(quickChecks.filter((name) => names.includes(name)).map((name) => [name, () => checks[name].run([])]));
    await runAll([['jest', jestStage], ...startBesideJest(otherChecks.filter((name) => names.includes(name)))]);
  }

  const failures = codes.filter(([, code]) => code !== 0);
  const others = failures.filter(([title]) => title !== 'jest').length;
  if (tests.skipped > 0 && jestArgs.length === 0) console.log(`The skipped tests need ${lacking}; see docs/maintainers/testing.md.`);
  for (const note of built === 0 ? notes : []) console.log(note);
  if (failures.length > 0) console.log(`failed: ${failures.map(([title]) => title).join(', ')}`);
  console.log(`${tests.passed} passed, ${tests.failed + others} failed, ${tests.skipped} skipped`);
  return failures[0]?.[1] ?? 0;
};

/** @param {string[]} args for jest. With any, only jest runs, and it also finds the slow files. */
export const test = (args) =>
  runTests(args.length > 0 ? { names: [], jestArgs: args } : { names: quickChecks, jestArgs: [], level: 'quick', notes: leftOutOfQuick });

const usage = `Usage: npm run test:all [-- --rest]

Runs every test of jest, and the checks ${Object.keys(checks).join(', ')}.
  --rest  run only what npm test leaves out`;

/** @param {string[]} args */
export const testAll = async (args) => {
  const other = args.find((arg) => arg !== '--rest');
  if (other !== undefined) {
    console.log(other === '--help' ? usage : `Unknown argument "${other}".\n${usage}`);
    return other === '--help' ? 0 : 1;
  }
  if (args.includes('--rest')) return runTests({ names: otherChecks, jestArgs: [], level: 'slow' });
  return runTests({ names: Object.keys(checks), jestArgs: [], notes: [realPrograms] });
};
