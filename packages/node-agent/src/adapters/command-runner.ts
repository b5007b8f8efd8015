import { type ChildProcess, spawn } from 'node:child_process';
import { mkdir, open, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { type CommandResult, type CommandRunner, paths } from '@gardener-inplace/node-update';
import { longestTimer } from '@gardener-inplace/node-update/internal';
import { belowRoot } from './below-root.js';
import { createRelay, cutBack, readEndOfOutput } from './command-output.js';
import { findCommandProcesses, stopProcesses } from './command-processes.js';
import {
  canSupervise,
  notSynced,
  outputBytes,
  readTrace,
  recordKill,
  removeTraceDraft,
  supervised,
  syncArguments,
  systemPath,
  unsupervised,
} from './command-trace.js';
import { execute } from './execute.js';
import { makeDirectory } from './rooted-files.js';

/**
 * Where `createCommandRunner` finds the OS update command, and how the command survives the agent.
 */
export interface CommandRunnerOptions {
  /** Default `/`. The command itself is looked up below it first. */
  readonly root?: string;
  /**
   * Put before the command, such as `systemd-run --scope --quiet`: it then outlives the agent's own
   * unit.
   */
  readonly prefix?: readonly string[];
  /**
   * Runs the command under a small Node.js supervisor that records its result for a restarted
   * agent. Without it, a command that exits while the agent is down has an unknown result and runs
   * again. Default: true, except in a single executable of your own.
   */
  readonly supervise?: boolean;
}

/**
 * Runs the OS update command in its own session, with the end of its output in a file, so that both
 * survive if the agent is killed. A restarted agent finds the session again. What the command wrote
 * is synced before it counts as successful. At its deadline it gets SIGTERM, and ten seconds later
 * SIGKILL. A daemon that it has started is left alone.
 */
export function createCommandRunner({
  root = '/',
  prefix = [],
  supervise = canSupervise(),
}: CommandRunnerOptions = {}): CommandRunner {
  return createRunnerWith(paths, { root, prefix, supervise });
}

type RunnerFiles = Readonly<Record<'commandOutput' | 'commandTrace' | 'commandSupervisor', string>>;

interface RunnerOptions extends Required<CommandRunnerOptions> {
  /** The command changes nothing, so it needs no sync. */
  readonly isQuestion?: boolean;
  /** Gets the output, about once a second. Of a flood it gets only the end. */
  readonly onLine?: (line: string) => void;
}

type End = Omit<CommandResult, 'output'>;

/**
 * The end of a long output may begin in the middle of a signed URL, which could then not be
 * recognized and redacted.
 */
const cutOffWord = /^\S{1,8192}\s/;

/**
 * A runner keeps the output and the end of one command, so each kind of command needs files of its
 * own.
 */
export function createRunnerWith(
  files: RunnerFiles,
  { root, prefix, supervise, isQuestion, onLine }: RunnerOptions,
): CommandRunner {
  const relay = onLine && createRelay(onLine);
  const pathBelowRoot = (file: string): Promise<string> => belowRoot(root, file, 'itself');
  const sessionFile = `/run/gardener-inplace-node-agent/${basename(files.commandOutput, '.log')}.session`;
  async function noteSession(pid: number | undefined, attempt: string): Promise<void> {
    if (pid === undefined) return;
    await mkdir(dirname(await pathBelowRoot(sessionFile)), { recursive: true });
    await writeFile(await pathBelowRoot(sessionFile), `${pid} ${attempt}`, { mode: 0o600 });
  }
  async function readSession(attempt: string): Promise<number | undefined> {
    const [, session, owner] =
      /^(\d+) (.*)$/s.exec(
        await readFile(await pathBelowRoot(sessionFile), 'utf8').catch(() => ''),
      ) ?? [];
    return owner === attempt ? Number(session) : undefined;
  }
  const isRunning = async (attempt: string): Promise<boolean> =>
    (await findCommandProcesses(attempt, await readSession(attempt))).length > 0;
  async function collectOutput(attempt: string): Promise<string> {
    const file = await pathBelowRoot(files.commandOutput);
    await relay?.(file, attempt, true);
    const { bytes } = await readEndOfOutput(file);
    return bytes.length < outputBytes.kept
      ? bytes.toString()
      : bytes.toString().replace(cutOffWord, '');
  }
  const sync = (): Promise<End> =>
    execute(['sync'], syncArguments(root), {
      deadlineMilliseconds: 600_000,
      environment: { PATH: `${process.env['PATH']}:${systemPath}` },
    }).then(
      () => ({ exitCode: 0 }),
      () => ({ exitCode: undefined, problem: notSynced }),
    );

  return {
    run: async ({ command, args, deadlineMilliseconds, attempt, environment }, signal) => {
      signal.throwIfAborted();
      const outputFile = await pathBelowRoot(files.commandOutput);
      const traceFile = await pathBelowRoot(files.commandTrace);
      const located = await locate(root, command);
      await makeDirectory(dirname(outputFile));
      await rm(outputFile, { force: true });
      const output = await open(outputFile, 'ax', 0o600);
      const timers = [
        setInterval(() => {
          void relay?.(outputFile, attempt, false);
        }, 1000),
      ];
      async function runBehind(supervisor: readonly string[]): Promise<End> {
        if (supervisor.length === 0) {
          timers.push(
            setInterval(() => {
              void cutBack(outputFile, output).catch(() => undefined);
            }, 20),
          );
        }
        const [program = '', ...rest] = [...prefix, ...supervisor, located, ...args];
        const child = spawn(program, rest, {
          detached: true,
          stdio: ['ignore', output.fd, output.fd],
          env: { ...process.env, ...environment, INPLACE_ROOT: root, INPLACE_ATTEMPT: attempt },
        });
        const ending = waitForExit(child, deadlineMilliseconds, signal);
        await Promise.allSettled([ending, noteSession(child.pid, attempt)]);
        const end = await ending;
        if (end !== undefined) {
          return end.exitCode === 0 && supervisor.length === 0 && !isQuestion ? sync() : end;
        }
        await stopProcesses(attempt, child.pid);
        // One that has cleared its environment is not found.
        child.kill('SIGKILL');
        return { exitCode: undefined, problem: `stopped after ${deadlineMilliseconds / 1000} s` };
      }
      try {
        let end = await runBehind(
          supervise
            ? await supervised(await pathBelowRoot(files.commandSupervisor), traceFile)
            : await unsupervised(traceFile, attempt),
        );
        // The prefix may enter a namespace without this Node.js. If there is no trace, the command
        // never started.
        if (supervise && isNotFound(end) && (await readTrace(traceFile, attempt)) === undefined) {
          await output.truncate();
          end = await runBehind(await unsupervised(traceFile, attempt));
        }
        const tracedResult = end.problem?.startsWith('stopped')
          ? undefined
          : (await readTrace(traceFile, attempt))?.result;
        return { ...(tracedResult ?? end), output: await collectOutput(attempt) };
      } finally {
        for (const timer of timers) clearInterval(timer);
        await output.close();
      }
    },
    isRunning,
    stop: async (attempt) => {
      await stopProcesses(attempt, await readSession(attempt));
      await recordKill(await pathBelowRoot(files.commandTrace), attempt);
    },
    traceOf: async (attempt) => {
      const traceFile = await pathBelowRoot(files.commandTrace);
      const isAlive = await isRunning(attempt);
      if (!isAlive) await removeTraceDraft(traceFile);
      const trace = await readTrace(traceFile, attempt);
      if (trace?.result !== undefined) {
        return { result: { ...trace.result, output: await collectOutput(attempt) } };
      }
      if (trace !== undefined) {
        await relay?.(await pathBelowRoot(files.commandOutput), attempt, !isAlive);
      }
      return trace;
    },
  };
}

/** The exit codes with which a launcher reports that it could not start its program. */
const isNotFound = ({ exitCode }: End): boolean => exitCode === 126 || exitCode === 127;

const locate = async (root: string, command: string): Promise<string> => {
  if (!command.startsWith('/') || root === '/') return command;
  const candidate = await belowRoot(root, command, 'followed');
  return stat(candidate).then(
    () => candidate,
    () => command,
  );
};

/** Resolves to undefined at the deadline. */
function waitForExit(
  child: ChildProcess,
  deadlineMilliseconds: number,
  signal: AbortSignal,
): Promise<End | undefined> {
  return new Promise((resolve, reject) => {
    const deadline = setTimeout(
      () => settle(() => resolve(undefined)),
      Math.min(deadlineMilliseconds, longestTimer),
    );
    const settle = (action: () => void): void => {
      clearTimeout(deadline);
      signal.removeEventListener('abort', leave);
      action();
    };
    const leave = (): void =>
      settle(() => {
        child.unref();
        reject(signal.reason as Error);
      });
    signal.addEventListener('abort', leave, { once: true });
    if (signal.aborted) leave();
    child.once('error', (error) =>
      settle(() => resolve({ exitCode: undefined, problem: error.message })),
    );
    child.once('exit', (code, killedBy) =>
      settle(() =>
        resolve(
          code === null
            ? { exitCode: undefined, problem: `ended by ${killedBy ?? 'a signal'}` }
            : { exitCode: code },
        ),
      ),
    );
  });
}
