// Records on disk that a command has started and how it has ended, so that a restarted agent does
// not run it again. This record is the trace. A small supervisor process usually writes it.
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { isRecord, parseJson } from '@gardener-inplace/api/internal';
import type { CommandTrace } from '@gardener-inplace/node-update';
import { replaceFile } from './rooted-files.js';

/** When a command's output file exceeds `maximum`, it is cut back to its last `kept` bytes. */
export const outputBytes = { maximum: 1024 * 1024, kept: 64 * 1024 } as const;

/** Where `sync`, `mkfifo` and `cat` are looked for after the command's own PATH. */
export const systemPath = '/usr/bin:/bin';

/**
 * Returns the arguments of `sync`. A root other than `/` is on one file system, so only that one is
 * synced. This needs `sync -f`, which only Linux has.
 */
export const syncArguments = (root: string): readonly string[] =>
  root !== '/' && existsSync('/proc/sys') ? ['-f', root] : [];

export const notSyncedProblem = 'what it wrote could not be synced to the disk';

/**
 * Runs the command and records on disk that it started and how it ended, in case the agent dies
 * meanwhile. It ignores the signals of a shutdown, so it also records a command that the reboot
 * ends. A success is recorded only after a sync.
 *
 * The output passes through a named pipe, because a script cannot open /dev/stderr on the sockets
 * that Node.js calls pipes. A daemon that keeps the pipe would die at its next write, so `cat`
 * takes the other end over.
 */
const supervisor = `'use strict';
const { spawn, spawnSync } = require('node:child_process');
const { closeSync, constants, existsSync, fsyncSync, ftruncateSync, openSync, readSync, renameSync, rmSync, writeSync } = require('node:fs');
const { Socket } = require('node:net');
const { dirname } = require('node:path');
const [file, command, ...args] = process.argv.slice(2);
const { INPLACE_ATTEMPT: attempt, INPLACE_ROOT: root, PATH } = process.env;
const env = { PATH: (PATH ? PATH + ':' : '') + '${systemPath}' };
const synced = (path, flags, write) => {
  const at = openSync(path, flags, 0o600);
  write(at);
  fsyncSync(at);
  closeSync(at);
};
const note = (what) => {
  synced(file + '.new', 'w', (at) => writeSync(at, JSON.stringify({ attempt, ...what })));
  renameSync(file + '.new', file);
  synced(dirname(file), 'r', () => {});
};
let size = 0;
let tail = Buffer.alloc(0);
const keep = (chunk) => {
  tail = Buffer.concat([tail, chunk]).subarray(-${outputBytes.kept});
  try {
    size += chunk.length;
    const isFull = size > ${outputBytes.maximum};
    if (isFull) {
      ftruncateSync(1);
      size = tail.length;
    }
    writeSync(1, isFull ? tail : chunk);
  } catch {
    // On a full disk, the journal needs the space more.
    size = ${outputBytes.maximum};
  }
};
const pipe = file + '.pipe';
rmSync(pipe, { force: true });
const hasPipe = spawnSync('mkfifo', ['-m', '600', pipe], { env }).status === 0;
const reader = hasPipe && openSync(pipe, constants.O_RDONLY | constants.O_NONBLOCK);
const output = reader ? openSync(pipe, 'w') : 1;
rmSync(pipe, { force: true });
const stream = reader && new Socket({ fd: reader, writable: false });
if (stream) stream.on('data', keep).on('error', () => {});
const finishOutput = () => {
  try {
    for (let round = 0; round < 32; round += 1) {
      const chunk = Buffer.alloc(65536);
      const length = readSync(reader, chunk);
      if (length === 0) return;
      keep(chunk.subarray(0, length));
    }
  } catch {}
  const cat = spawn('cat', [], { env, detached: true, stdio: [reader, 'ignore', 'ignore'] });
  cat.on('error', () => {});
};
const sync = (tries) => {
  const scope = root !== '/' && existsSync('/proc/sys') ? ['-f', root] : [];
  const { status, signal } = spawnSync('sync', scope, { env });
  return status === 0 || (signal !== null && tries > 1 && sync(tries - 1));
};
// If the disk is full, the agent still sees the exit status.
const end = (what, status) => {
  if (stream && !stream.destroyed) finishOutput();
  if (!sync(3) && status === 0) {
    what = { problem: '${notSyncedProblem}' };
    status = 74;
  }
  try {
    note(what);
  } catch (error) {
    console.error(error.message);
  }
  process.exit(status);
};
let wasSignalled;
for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) {
  process.on(signal, () => {
    wasSignalled = true;
  });
}
note({});
const child = spawn(command, args, { stdio: ['ignore', output, output] });
if (reader) closeSync(output);
child.once('error', ({ message }) => end({ problem: message }, 127));
child.once('exit', (code, signal) => {
  if (signal === null) end({ exitCode: code, wasSignalled }, code);
  else end({ problem: 'ended by ' + signal }, 128);
});
`;

const supervisorCommand = 'supervise-os-update';
let hasSupervisorCommand = false;

/**
 * Whether this is a single executable, which cannot run a script file. Node.js has `node:sea` since
 * 20.12, but some later versions still lack `getBuiltinModule`.
 */
const isSingleExecutable = (): boolean => process.getBuiltinModule?.('node:sea').isSea() ?? false;

export const canSupervise = (): boolean => hasSupervisorCommand || !isSingleExecutable();

/**
 * Lets a single executable be its own supervisor. Call it before a runner is created, and only in a
 * program that calls `runSupervisor` whenever `isSupervisorCall` is true.
 */
export function enableSupervisorCommand(): void {
  hasSupervisorCommand = true;
}

/** Whether a runner has started this process, with these arguments, to supervise a command. */
export const isSupervisorCall = (args: readonly string[]): boolean =>
  args[0] === supervisorCommand && process.env['INPLACE_ATTEMPT'] !== undefined;

/** Turns this process into the supervisor. It must do nothing else afterwards. */
export function runSupervisor(args: readonly string[]): void {
  process.argv = [process.execPath, ...args];
  compileFunction(supervisor, ['require']).call(undefined, createRequire(process.execPath));
}

/**
 * Returns the program and first arguments that run a command under the supervisor. The script is
 * written to a file instead of passed as an argument, so that process lists stay readable.
 */
export async function prepareSupervisor(
  scriptFile: string,
  traceFile: string,
): Promise<readonly string[]> {
  if (isSingleExecutable()) return [process.execPath, supervisorCommand, traceFile];
  await replaceFile(scriptFile, 0o600, (file) => file.writeFile(supervisor));
  return [process.execPath, scriptFile, traceFile];
}

/** Removes the temporary file of a supervisor that was killed. */
export const removeTraceDraft = (traceFile: string): Promise<void> =>
  rm(`${traceFile}.new`, { force: true }).catch(() => undefined);

/** Records that a command without a supervisor starts. Its exit status is never recorded. */
export async function recordStart(traceFile: string, attempt: string): Promise<void> {
  await replaceFile(traceFile, 0o600, (file) => file.writeFile(JSON.stringify({ attempt })));
}

/**
 * Records the end of a stopped command whose supervisor was killed with it, so that its output is
 * still reported.
 */
export async function recordKill(traceFile: string, attempt: string): Promise<void> {
  const trace = await readTrace(traceFile, attempt);
  if (trace === undefined || trace.result !== undefined) return;
  const end = JSON.stringify({ attempt, problem: 'killed' });
  // On a full disk, the stop must still be reported.
  await replaceFile(traceFile, 0o600, (file) => file.writeFile(end)).catch(() => undefined);
}

/**
 * Reads the trace of an attempt. Returns undefined if the attempt never started, and a trace
 * without `result` if its end was not recorded.
 */
export async function readTrace(file: string, attempt: string): Promise<CommandTrace | undefined> {
  const note = parseJson(await readFile(file, 'utf8').catch(() => ''));
  if (!isRecord(note) || note['attempt'] !== attempt) return undefined;

  const { exitCode, problem, wasSignalled } = note;
  if (typeof exitCode === 'number') {
    return { result: { exitCode, output: '', ...(wasSignalled === true && { wasSignalled }) } };
  }
  if (typeof problem === 'string') return { result: { exitCode: undefined, output: '', problem } };
  return {};
}
