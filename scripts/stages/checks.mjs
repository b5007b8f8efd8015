// The checks of the repository other than jest. Each expects a finished build, and answers with its exit code.
import { checkGenerated } from './generate.mjs';
import { inRoot } from './root.mjs';
import { node } from './stage.mjs';
import { shortRunFlags } from './v8-flags.mjs';

/**
 * @typedef {object} Check
 * @property {string} about
 * @property {(args: string[], stdio?: import('node:child_process').StdioOptions) => Promise<number>} run
 * @property {true} [isQuick] `npm test` runs it; `npm run test:all` also runs the others
 */

/** @type {(file: string, ...fixed: string[]) => Check['run']} */
const program =
  (file, ...fixed) =>
  (args, stdio) =>
    node([...shortRunFlags, inRoot(file), ...fixed, ...args], { stdio });

/** @type {Readonly<Record<string, Check>>} */
export const checks = {
  format: { about: 'formatting, which `npx oxfmt` corrects', run: program('node_modules/oxfmt/bin/oxfmt', '--check'), isQuick: true },
  // The check of the site lints that folder, after it has installed the types that it needs.
  lint: { about: 'oxlint, with types', run: program('node_modules/oxlint/bin/oxlint', '--ignore-pattern', '/site/**'), isQuick: true },
  packages: { about: 'the tarballs, as a user installs and loads them', run: program('scripts/check-packages.mjs') },
  generated: { about: 'generated files are up to date', run: (_args, stdio) => checkGenerated(stdio) },
  api: { about: 'no export, command, flag or configuration key is lost', run: program('tools/public-api/dist/main.js') },
  floors: { about: 'imports between packages and folders, and cycles', run: program('tools/floors/dist/main.js') },
  knip: { about: 'unused files, exports and dependencies', run: program('node_modules/knip/bin/knip.js', '--no-progress') },
  leaks: { about: "a machine's paths, skipped tests, unfinished work", run: program('scripts/check-leaks.mjs') },
};
