// Keeps a `commandPrefix` from changing a command's arguments, or from answering in its place.
import { basename } from 'node:path';
import type { CommandResult } from '@gardener-inplace/node-update';
import { execute, type ExecuteOptions } from './execute.js';

/** The first release in which systemd-run accepts `--expand-environment`. */
const firstReleaseWithOption = 254;

/** With only these options, systemd-run does nothing but let a command outlive the agent. */
const scopeOptions = ['--scope', '--quiet', '-q', '--collect', '--expand-environment=no'];

/** The exit code that stands for a question's 1 while it passes through the prefix. */
const disguisedOne = 113;

/** Runs its arguments as a program, and exchanges the exit codes 1 and `disguisedOne`. */
const exchangeScript = `(exec "$@"); code=$?; case $code in 1) exit ${disguisedOne};; ${disguisedOne}) exit 1;; esac; exit $code`;

const isSystemdRun = (word: string): boolean => basename(word) === 'systemd-run';

/**
 * Returns the prefix so that it passes a command on unchanged. Since systemd 258, systemd-run would
 * replace `${NAME}` in a script before the shell sees it. The release is read for each command,
 * because an update may have changed it.
 *
 * @throws Error if the prefix has systemd-run, and its release cannot be read.
 */
export async function turnOffExpansion(
  prefix: readonly string[],
  options: ExecuteOptions,
): Promise<readonly string[]> {
  const optionsStart = prefix.findIndex(isSystemdRun) + 1;
  if (optionsStart === 0) return prefix;

  const version = await execute(prefix.slice(0, optionsStart), ['--version'], options);
  const release = /^systemd (\d+)/m.exec(version)?.[1];
  if (release === undefined) throw new Error('systemd-run --version names no release');

  if (Number(release) < firstReleaseWithOption) return prefix;
  return prefix.toSpliced(optionsStart, 0, '--expand-environment=no');
}

/**
 * Returns the prefix for a question such as `upToDate`, whose exit code 1 asks for an update.
 * systemd-run, nsenter and sudo exit with 1 when they fail themselves. A question needs no scope,
 * so that prefix is left out. Any other may be the only way to the host, so it stays, and the
 * question's 1 passes through it as another code. `restoreAnswer` undoes that.
 */
export function buildQuestionPrefix(prefix: readonly string[]): readonly string[] {
  const [program, ...options] = prefix;
  if (program === undefined) return [];

  const isOnlyScope =
    isSystemdRun(program) &&
    options.includes('--scope') &&
    options.every((option) => scopeOptions.includes(option));
  return isOnlyScope ? [] : [...prefix, '/bin/sh', '-c', exchangeScript, 'sh'];
}

/** Returns how a question has ended that ran behind the result of `buildQuestionPrefix`. */
export function restoreAnswer(result: CommandResult, prefix: readonly string[]): CommandResult {
  if (prefix.length === 0) return result;
  if (result.exitCode === disguisedOne) return { ...result, exitCode: 1 };
  if (result.exitCode !== 1) return result;
  return { ...result, exitCode: undefined, problem: 'commandPrefix ended with exit status 1' };
}
