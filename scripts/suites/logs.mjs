// A suite gets a folder for the logs of the programs that it starts. The folder stays only if the
// suite fails.
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { inRoot } from '../stages/root.mjs';

/** Read by `logFolder` of tests/cluster/control-plane. */
export const logsVariable = 'GARDENER_INPLACE_LOGS';
export const logsHome = inRoot('.cache/logs');

/**
 * @param {string} text
 * @param {number} count
 */
export const lastLines = (text, count) =>
  text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(-count)
    .map((line) => `    ${line.slice(0, 300)}`);

/**
 * The end of each log, then where the whole logs are. The last lines of an audit log say nothing
 * about a failure.
 * @param {string} folder
 */
export const logEnds = (folder) => [
  ...readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.log') && !file.endsWith('audit.log'))
    .sort()
    .map((file) => ({ file, end: lastLines(readFileSync(join(folder, file), 'utf8'), 6) }))
    .flatMap(({ file, end }) => (end.length === 0 ? [] : [`end of ${file}:`, ...end])),
  `the logs are kept in ${folder}`,
];

/**
 * For a suite that is started by hand. Under `.ci/run` or `verify`, the folder is theirs.
 * @param {string} name
 * @param {(env: NodeJS.ProcessEnv) => Promise<number>} run resolves with the exit code
 */
export const withLogs = async (name, run) => {
  if (process.env[logsVariable]) return run({});
  const folder = join(logsHome, `${name}-${process.pid}`);
  const code = await run({ [logsVariable]: folder });
  if (code === 0) rmSync(folder, { recursive: true, force: true });
  else if (existsSync(folder)) console.error(logEnds(folder).join('\n'));
  return code;
};
