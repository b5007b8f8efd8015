// The command `npm run verify`.
import { runStages } from './run-stages.mjs';
import { planStages, suites } from './suites.mjs';

const usage = `Usage: npm run verify -- [SUITE...] [--all]

Runs the suites that .ci/run leaves out; without a name, every one. A suite that cannot run on this machine fails.
  --all  run the long form of the suites marked with *

Suites, and the changes that call for them:
${suites.map(({ name, long, after }) => `  ${`${name}${long === undefined ? '' : ' *'}`.padEnd(20)}${after.replaceAll('`', '')}`).join('\n')}`;

/**
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} env
 * @returns {{ stages: import('./run-stages.mjs').Stage[] } | { text: string, code: number }}
 */
export const readArguments = (args, env) => {
  if (args.includes('--help') || args.includes('-h')) return { text: usage, code: 0 };
  const names = args.filter((arg) => arg !== '--all');
  const unknown = names.find((name) => !suites.some((suite) => suite.name === name));
  if (unknown !== undefined) {
    return {
      text: `Unknown ${unknown.startsWith('-') ? 'flag' : 'suite'} "${unknown}".\n\n${usage}`,
      code: 1,
    };
  }
  // Without `--`, npm takes the flag for its own and passes it on like this.
  const isLong = args.includes('--all') || env['npm_config_all'] === 'true';
  const chosen = suites.filter(({ name }) => names.length === 0 || names.includes(name));
  return { stages: planStages(chosen, isLong) };
};

/**
 * @param {readonly string[]} args
 * @param {() => Promise<number>} build installs and builds the repository
 * @returns {Promise<number>} the exit code
 */
export const verify = async (args, build) => {
  const asked = readArguments(args, process.env);
  if ('stages' in asked) return (await build()) || runStages(asked.stages, { maySkip: false });
  console[asked.code === 0 ? 'log' : 'error'](asked.text);
  return asked.code;
};
