import { readFile, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { isRecord } from '@gardener-inplace/api';
import { parseJson } from '@gardener-inplace/api/helpers';
import type { CommandTrace } from '../ports.js';
import { replaceFile } from './rooted-files.js';

/**
 * Runs the command and records on disk that it started and how it ended, in case the agent dies meanwhile. It ignores the signals of a
 * shutdown, so it also records a command that the reboot ends.
 */
const supervisor = `'use strict';
const { spawn } = require('node:child_process');
const { closeSync, fsyncSync, openSync, renameSync, writeSync } = require('node:fs');
const { dirname } = require('node:path');
const [file, command, ...args] = process.argv.slice(2);
const synced = (path, flags, write) => {
  const at = openSync(path, flags, 0o600);
  write(at);
  fsyncSync(at);
  closeSync(at);
};
const note = (what) => {
  synced(file + '.new', 'w', (at) => writeSync(at, JSON.stringify({ attempt: process.env.INPLACE_ATTEMPT, ...what })));
  renameSync(file + '.new', file);
  synced(dirname(file), 'r', () => {});
};
// If the disk is full, the agent still sees the exit status.
const end = (what, status) => {
  try {
    note(what);
  } catch (error) {
    console.error(error.message);
  }
  process.exit(status);
};
for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) process.on(signal, () => {});
note({});
const child = spawn(command, args, { stdio: 'inherit' });
child.once('error', ({ message }) => end({ problem: message }, 127));
child.once('exit', (code, signal) => (signal === null ? end({ exitCode: code }, code) : end({ problem: 'ended by ' + signal }, 128)));
`;

const supervisorCommand = 'supervise-os-update';
let hasSupervisorCommand = false;

/** A single executable cannot run a script file. Node.js has the module since 20.12. */
const isSingleExecutable = (): boolean => process.getBuiltinModule?.('node:sea').isSea() ?? false;

export const canSupervise = (): boolean => hasSupervisorCommand || !isSingleExecutable();

/**
 * Lets a single executable be its own supervisor. The program calls this first, with its arguments. If it returns true, this process is
 * the supervisor and must do nothing else.
 */
export function actAsSupervisor(args: readonly string[]): boolean {
  hasSupervisorCommand = true;
  if (args[0] !== supervisorCommand || process.env['INPLACE_ATTEMPT'] === undefined) return false;
  process.argv = [process.execPath, ...args];
  compileFunction(supervisor, ['require']).call(undefined, createRequire(process.execPath));
  return true;
}

/** The program and first arguments that run a command under supervision. The script is a file, so that process lists stay readable. */
export async function supervised(scriptFile: string, traceFile: string): Promise<readonly string[]> {
  if (isSingleExecutable()) return [process.execPath, supervisorCommand, traceFile];
  await replaceFile(scriptFile, 0o600, (file) => file.writeFile(supervisor));
  return [process.execPath, scriptFile, traceFile];
}

/** Removes the temporary file of a supervisor that was killed. */
export const removeTraceDraft = (traceFile: string): Promise<void> => rm(`${traceFile}.new`, { force: true }).catch(() => undefined);

/** Records only that the command starts. */
export async function unsupervised(traceFile: string, attempt: string): Promise<readonly string[]> {
  await replaceFile(traceFile, 0o600, (file) => file.writeFile(JSON.stringify({ attempt })));
  return [];
}

/** What was recorded for that attempt; undefined if it never started. */
export async function readTrace(file: string, attempt: string): Promise<CommandTrace | undefined> {
  const note = parseJson(await readFile(file, 'utf8').catch(() => ''));
  if (!isRecord(note) || note['attempt'] !== attempt) return undefined;
  const { exitCode, problem } = note;
  if (typeof exitCode === 'number') return { result: { exitCode, output: '' } };
  return typeof problem === 'string' ? { result: { exitCode: undefined, output: '', problem } } : {};
}
