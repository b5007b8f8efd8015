// The static checks of the repository. Each expects a finished build, and answers with its exit
// code.
import { closeSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { checkGenerated } from './generate.mjs';
import { jestFlags } from './jest.mjs';
import { inRoot } from './root.mjs';
import { node, stage } from './stage.mjs';
import { shortRunFlags } from './v8-flags.mjs';

/**
 * @typedef {object} Check
 * @property {string} about
 * @property {(
 *   args: string[],
 *   stdio?: import('node:child_process').StdioOptions
 * ) => Promise<number>} run
 * @property {true} [isQuick] `npm test` runs it; `npm run test:all` also runs the others
 */

/** @type {(file: string, ...fixed: string[]) => Check['run']} */
const programCheck =
  (file, ...fixed) =>
  (args, stdio) =>
    node([...shortRunFlags, inRoot(file), ...fixed, ...args], { stdio });

/** @type {Readonly<Record<string, Check>>} */
export const checks = {
  format: {
    about: 'formatting, which `npm run format` corrects',
    run: programCheck('node_modules/oxfmt/bin/oxfmt', '--check'),
    isQuick: true,
  },
  // `site-lint` lints that folder, after it has installed the types that it needs.
  lint: {
    about: 'oxlint, with types',
    run: programCheck('node_modules/oxlint/bin/oxlint', '--ignore-pattern', '/site/**'),
    isQuick: true,
  },
  form: {
    about: 'widths, links and lengths of the pages',
    run: programCheck('tools/docs/dist/main.js', '--form'),
    isQuick: true,
  },
  // It takes longest, so it starts first.
  packages: {
    about: 'the tarballs, as a user installs and loads them',
    run: programCheck('scripts/check-packages.mjs'),
  },
  leaks: {
    about: "a machine's paths, skipped tests, unfinished work",
    run: programCheck('scripts/check-leaks.mjs'),
  },
  bundles: {
    about: 'bundles for a browser stay under their ceilings',
    run: (args, stdio) =>
      node(
        [...jestFlags, inRoot('tests/suites/dist/main.js'), 'browser', '-t', '^bundle: ', ...args],
        { stdio },
      ),
  },
  knip: {
    about: 'unused files, exports and dependencies',
    run: programCheck('node_modules/knip/bin/knip.js', '--no-progress'),
  },
  generated: {
    about: 'generated files are up to date',
    run: (_args, stdio) => checkGenerated(stdio),
  },
  api: {
    about: 'no command, flag, key or path of the latest release is lost; exports have changesets',
    run: programCheck('tools/public-api/dist/main.js'),
  },
  floors: {
    about: 'imports between packages and folders, and cycles',
    run: programCheck('tools/floors/dist/main.js'),
  },
};

/**
 * Prints the check's output in one piece when it ends.
 * @param {string} name
 */
const runAside = async (name) => {
  const file = inRoot('.cache', `check-${name}-${process.pid}.log`);
  const output = openSync(file, 'a');
  const code = await stage(
    name,
    () => checks[name].run([], ['ignore', output, output]),
    (line) => writeSync(output, `${line}\n`),
  );
  closeSync(output);
  process.stdout.write(readFileSync(file));
  rmSync(file);
  return code;
};

/**
 * Runs two checks at a time, because each uses a single core.
 * @param {readonly string[]} names
 * @returns {Promise<[name: string, code: number][]>}
 */
export const runChecks = async (names) => {
  const waiting = [...names];
  /** @type {[string, number][]} */
  const codes = [];
  const work = async () => {
    for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
      codes.push([name, await runAside(name)]);
    }
  };
  await Promise.all([work(), work()]);
  return codes;
};
