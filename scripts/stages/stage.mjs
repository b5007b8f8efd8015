import { spawn } from 'node:child_process';
import { since } from './duration.mjs';
import { root } from './root.mjs';

/**
 * Stage lines go to standard error where standard output belongs to a machine, as with
 * `bench --json`.
 * @param {'stdout' | 'stderr'} target
 * @returns {(line: string) => void}
 */
export const reporterTo = (target) => (line) => process[target].write(`${line}\n`);

/**
 * Runs one stage and says how long it took. The work answers with an exit code, or with nothing for
 * success.
 * @param {string} title
 * @param {() => number | undefined | Promise<number | undefined>} work
 * @returns {Promise<number>} the exit code
 */
export const stage = async (title, work, report = reporterTo('stdout')) => {
  const from = performance.now();
  report(`== ${title}`);
  const ended = (await work()) ?? 0;
  // Root commands fail with 1. The compiler reports a type error with 2.
  const code = ended === 2 ? 1 : ended;
  report(
    `== ${title}: ${code === 0 ? 'done' : `FAILED with exit code ${code}`} in ${since(from)} (${since()} total)`,
  );
  return code;
};

/**
 * Runs a program to its end with its output passed through; never reads from a terminal unless
 * asked to.
 * @param {string} program
 * @param {string[]} args
 * @param {{
 *   env?: Record<string, string>,
 *   cwd?: string,
 *   stdio?: import('node:child_process').StdioOptions
 * }} [options]
 * @returns {Promise<number>} its exit code
 */
export const run = (
  program,
  args,
  { env = {}, cwd = root, stdio = ['ignore', 'inherit', 'inherit'] } = {},
) =>
  new Promise((resolve) => {
    const child = spawn(program, args, { cwd, stdio, env: { ...process.env, ...env } });
    child.on('error', (error) => {
      console.error(`${program}: ${error.message}`);
      resolve(127);
    });
    child.on('close', (code, signal) => resolve(code ?? (signal === 'SIGINT' ? 130 : 143)));
  });

/** @type {(args: string[], options?: Parameters<typeof run>[2]) => Promise<number>} */
export const node = (args, options) => run(process.execPath, args, options);

/** Where the output of a child goes when our standard output must stay clean. */
export const toStderr = ['ignore', 2, 2];
