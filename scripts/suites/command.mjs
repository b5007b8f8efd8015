// Runs one command to its end or its deadline, and makes sure that nothing it started lives on.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../stages/root.mjs';

/**
 * @typedef {object} CommandOptions
 * @property {number} seconds the deadline
 * @property {number} graceSeconds how long processes get to end by themselves before they are
 *   killed
 * @property {NodeJS.ProcessEnv} env
 * @property {(text: string) => void} onOutput gets standard output and standard error
 * @property {AbortSignal} signal ends the command early
 *
 * @typedef {object} CommandEnd
 * @property {number} code
 * @property {boolean} isTimedOut
 * @property {boolean} isInterrupted
 * @property {string[]} leftOver the command lines of processes that outlived it and were killed
 */

/** Every descendant inherits this variable, also one that leaves the process group. */
const markName = 'GARDENER_INPLACE_STAGE';

/** @param {string} file */
const readProc = (file) => {
  try {
    return readFileSync(file, 'utf8').split('\0');
  } catch {
    return [];
  }
};

/** @param {string} mark */
const markedProcesses = (mark) =>
  (existsSync('/proc') ? readdirSync('/proc') : [])
    .filter(
      (pid) =>
        /^\d+$/.test(pid) && readProc(`/proc/${pid}/environ`).includes(`${markName}=${mark}`),
    )
    .map((pid) => ({ pid: Number(pid), line: readProc(`/proc/${pid}/cmdline`).join(' ').trim() }));

/**
 * @param {number} pid negative for a process group
 * @param {NodeJS.Signals} signal
 */
const kill = (pid, signal) => {
  try {
    process.kill(pid, signal);
  } catch {
    // It has already ended.
  }
};

/**
 * @param {string} mark
 * @param {number} graceSeconds
 */
const killLeftOvers = async (mark, graceSeconds) => {
  const end = performance.now() + graceSeconds * 1_000;
  // A process shows no environment for a moment while it changes its program, so one look is not
  // enough.
  const look = async () => {
    const first = markedProcesses(mark);
    await sleep(50);
    return first.length > 0 ? first : markedProcesses(mark);
  };
  let left = await look();
  while (left.length > 0 && performance.now() < end) left = await look();
  for (const { pid } of left) kill(pid, 'SIGKILL');
  return left.map(({ line }) => line);
};

/**
 * Runs without a shell, a terminal or input.
 * @param {readonly string[]} words the program and its arguments
 * @param {CommandOptions} options
 * @returns {Promise<CommandEnd>}
 */
export const runCommand = async (
  [program = '', ...args],
  { seconds, graceSeconds, env, onOutput, signal },
) => {
  const mark = randomUUID();
  const child = spawn(program, args, {
    cwd: root,
    env: { ...env, [markName]: mark },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  });
  const streams = [child.stdout, child.stderr];
  for (const stream of streams) stream.setEncoding('utf8').on('data', onOutput);
  const closed = new Promise((resolve) => child.once('close', resolve));
  /** @type {Promise<number>} */
  const exited = new Promise((resolve) => {
    child.once('exit', (code, name) => resolve(code ?? 128 + constants.signals[name ?? 'SIGKILL']));
    child.once('error', ({ message }) => {
      onOutput(`${message}\n`);
      resolve(127);
    });
  });

  /** @param {NodeJS.Signals} name */
  const killGroup = (name) => {
    if (child.pid !== undefined) kill(-child.pid, name);
  };
  /** @type {NodeJS.Timeout[]} */
  const timers = [];
  const stop = () => {
    killGroup('SIGTERM');
    timers.push(setTimeout(killGroup, graceSeconds * 1_000, 'SIGKILL'));
  };
  let isTimedOut = false;
  const timeOut = () => {
    isTimedOut = true;
    stop();
  };
  timers.push(setTimeout(timeOut, seconds * 1_000));
  if (signal.aborted) stop();
  signal.addEventListener('abort', stop);
  const code = await exited;
  timers.forEach(clearTimeout);
  signal.removeEventListener('abort', stop);

  const leftOver = await killLeftOvers(mark, graceSeconds);
  killGroup('SIGKILL');
  // A process that dropped the mark and left the group may hold the pipes open for ever.
  await Promise.race([closed, sleep(graceSeconds * 1_000, undefined, { ref: false })]);
  for (const stream of streams) stream.destroy();
  return { code, isTimedOut, isInterrupted: signal.aborted, leftOver };
};
