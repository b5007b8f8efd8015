// `npm test` and `npm run test:all`. Every stage runs even if an earlier one has failed, so that
// one run shows all there is to mend.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { closingLine } from '../suites/verdict.mjs';
import { build } from './build.mjs';
import { checks, runChecks } from './checks.mjs';
import { jest } from './jest.mjs';
import { inRoot, workspacesIn } from './root.mjs';
import { node, stage } from './stage.mjs';

const quickChecks = Object.keys(checks).filter((name) => checks[name].isQuick);
const otherChecks = Object.keys(checks).filter((name) => !checks[name].isQuick);

const realPrograms =
  "The manual, upstream's files and the suites against real programs: `.ci/run` and `npm run verify`. See tests/README.md.";
const leftOutOfQuick = [
  `Left out: the files named *.slow.test.ts, and the checks ${otherChecks.join(', ')}.`,
  'Run everything with `npm run test:all`, some tests with `npm test -- PATTERN`, or one check with `npm run check -- NAME`.',
  realPrograms,
];

/**
 * The checks report before jest starts. The last line counts them and the tests.
 * @param {{
 *   names?: string[],
 *   jestArgs?: string[],
 *   level?: 'quick' | 'slow' | 'upstream',
 *   notes?: string[]
 * }} plan
 *   without arguments, jest does not run; without a level, it has the quick and the slow files
 * @returns {Promise<number>} the exit code of the first stage that failed
 */
const runTests = async ({ names = [], jestArgs, level, notes = [] }) => {
  const built = await build({ types: true });
  const codes = built === 0 ? await runChecks(names) : [['build', built]];
  const failed = codes.filter(([, code]) => code !== 0).length;
  const counts = { passed: codes.length - failed, failed, skipped: 0 };
  const jestStage = async () => {
    const { code, ...tests } = await jest(jestArgs, { level });
    for (const result of Object.keys(counts)) counts[result] += tests[result];
    return code;
  };
  if (built === 0 && jestArgs !== undefined) codes.push(['jest', await stage('jest', jestStage)]);

  const failures = codes.filter(([, code]) => code !== 0);
  if (counts.skipped > 0 && jestArgs?.length === 0) {
    console.log("The skipped tests need Linux's /proc; see docs/maintainers/testing.md.");
  }
  for (const note of built === 0 ? notes : []) console.log(note);
  if (failures.length > 0) console.log(`failed: ${failures.map(([title]) => title).join(', ')}`);
  console.log(closingLine(counts));
  return failures[0]?.[1] ?? 0;
};

/** @param {string[]} args for jest. With any, only jest runs, and it also finds the slow files. */
export const test = (args) =>
  runTests(
    args.length > 0
      ? { jestArgs: args }
      : { names: quickChecks, jestArgs: [], level: 'quick', notes: leftOutOfQuick },
  );

/** The test files and their helpers that read the variable. */
const samplingFiles = () =>
  ['packages', 'tests']
    .flatMap(workspacesIn)
    .map((folder) => inRoot(folder, 'test'))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((file) => join(folder, file)))
    .filter((file) => file.endsWith('.ts') && readFileSync(file, 'utf8').includes('FULL_MATRIX'));

/**
 * Runs in full the test files that otherwise run a sample.
 * @param {string[]} args for jest
 */
export const testMatrix = (args) => {
  process.env.FULL_MATRIX = '1';
  return runTests({ jestArgs: [...args, '--findRelatedTests', ...samplingFiles()] });
};

/**
 * Takes upstream's files from its Go modules, and runs the tests named `*.upstream.test.ts`.
 * @param {string[]} args for jest
 */
export const testUpstream = async (args) => {
  // `.ci/run` accepts this skip only if it could not install Go.
  if (spawnSync('go', ['version']).status !== 0) {
    console.log("skipped: Go is not installed, and upstream's files come from its Go modules");
    console.log(closingLine({ passed: 0, failed: 0, skipped: 1 }));
    return 0;
  }
  const folder = inRoot('.cache/upstream');
  const writer = inRoot('tests/oracle/dist/gardener/write-upstream-files.js');
  process.env.UPSTREAM_FOLDER = folder;
  return (
    (await build({ projects: ['tests/oracle'] })) ||
    (await stage("upstream's files", () => node([writer, folder]))) ||
    runTests({ jestArgs: args, level: 'upstream' })
  );
};

/** @type {Readonly<Record<string, Parameters<typeof runTests>[0]>>} */
const plans = {
  '': { names: Object.keys(checks), jestArgs: [], notes: [realPrograms] },
  '--checks': { names: otherChecks },
  '--slow': { jestArgs: [], level: 'slow' },
  '--rest': { names: otherChecks, jestArgs: [], level: 'slow' },
};

const usage = `Usage: npm run test:all [-- --checks | --slow | --rest]

Runs the checks ${Object.keys(checks).join(', ')}, and then the quick and the slow tests.
  --checks  run only the checks that npm test leaves out
  --slow    run only the slow tests
  --rest    run both of these`;

/** @param {string[]} args */
export const testAll = async (args) => {
  const asked = args.join(' ');
  if (Object.hasOwn(plans, asked)) return runTests(plans[asked]);
  console.log(asked === '--help' ? usage : `Unknown argument "${asked}".\n${usage}`);
  return asked === '--help' ? 0 : 1;
};
