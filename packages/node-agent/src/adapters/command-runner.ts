// Runs long commands, such as the OS update, so that they survive a restart of the agent and the
// next agent process can find out how they ended.
import { type ChildProcess, spawn } from 'node:child_process';
import { type FileHandle, mkdir, open, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { dropCutOffLine } from '@gardener-inplace/api/internal';
import type {
  CommandRequest,
  CommandResult,
  CommandTrace,
  CommandRunner,
} from '@gardener-inplace/node-update';
import { longestTimer, messageOf, paths } from '@gardener-inplace/node-update/internal';
import { belowRoot } from './below-root.js';
import { cutBack, readEndOfOutput } from './command-output.js';
import { buildQuestionPrefix, restoreAnswer, turnOffExpansion } from './command-prefix.js';
import { findCommandProcesses, stopProcesses } from './command-processes.js';
import {
  canSupervise,
  notSyncedProblem,
  outputBytes,
  prepareSupervisor,
  readTrace,
  recordKill,
  recordStart,
  removeTraceDraft,
  syncArguments,
  systemPath,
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
   * unit. The agent makes systemd-run leave `${NAME}` in the command alone.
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
}

interface Runner extends RunnerOptions {
  readonly files: RunnerFiles;
}

/** One call of `run`, with the paths under which this process finds its files. */
interface Invocation {
  readonly request: CommandRequest;
  readonly signal: AbortSignal;
  readonly prefix: readonly string[];
  readonly commandPath: string;
  readonly outputFile: string;
  readonly output: FileHandle;
}

interface CommandEnd extends Omit<CommandResult, 'output'> {
  /** The runner has stopped the command at its deadline. */
  readonly wasStopped?: boolean;
}

const cutBackIntervalMilliseconds = 20;
const syncDeadlineMilliseconds = 600_000;

/**
 * Creates a runner that uses the given files. They hold the output and the trace of one command, so
 * each kind of command needs files of its own.
 */
function createRunnerWith(files: RunnerFiles, options: RunnerOptions): CommandRunner {
  const runner = { ...options, files };
  return {
    run: (request, signal) => runCommand(runner, request, signal),
    isRunning: (attempt) => isRunning(runner, attempt),
    stop: (attempt) => stopCommand(runner, attempt),
    traceOf: (attempt) => collectTrace(runner, attempt),
  };
}

/** Creates a runner for commands that change nothing, and answer with the exit code 0 or 1. */
export function createQuestionRunner(
  files: RunnerFiles,
  options: Pick<RunnerOptions, 'root' | 'prefix'>,
): CommandRunner {
  const prefix = buildQuestionPrefix(options.prefix);
  const runner = createRunnerWith(files, {
    ...options,
    prefix,
    supervise: false,
    isQuestion: true,
  });
  return {
    ...runner,
    run: async (request, signal) => restoreAnswer(await runner.run(request, signal), prefix),
  };
}

async function runCommand(
  runner: Runner,
  request: CommandRequest,
  signal: AbortSignal,
): Promise<CommandResult> {
  const { files } = runner;
  const { attempt } = request;
  signal.throwIfAborted();

  let prefix: readonly string[];
  try {
    const deadlineMilliseconds = Math.min(request.deadlineMilliseconds, longestTimer);
    const environment = { ...request.environment, INPLACE_ROOT: runner.root };
    prefix = await turnOffExpansion(runner.prefix, { deadlineMilliseconds, environment, signal });
  } catch (error) {
    signal.throwIfAborted();
    return { exitCode: undefined, problem: messageOf(error), output: '' };
  }

  const outputFile = await locateFile(runner, files.commandOutput);
  const traceFile = await locateFile(runner, files.commandTrace);
  const commandPath = await locateCommand(runner.root, request.command);

  await makeDirectory(dirname(outputFile));
  await rm(outputFile, { force: true });
  const output = await open(outputFile, 'ax', 0o600);

  try {
    const invocation = { request, signal, prefix, commandPath, outputFile, output };
    const { wasStopped, ...end } = await runWithTrace(runner, invocation, traceFile);

    // The trace knows how the command itself ended, whereas `end` may describe its supervisor.
    // After a stop at the deadline, the deadline is what has to be reported.
    const tracedResult = wasStopped ? undefined : (await readTrace(traceFile, attempt))?.result;
    return { ...(tracedResult ?? end), output: await collectOutput(runner) };
  } finally {
    await output.close();
  }
}

/** Runs the command under the supervisor if that is wanted and possible, or else directly. */
async function runWithTrace(
  runner: Runner,
  invocation: Invocation,
  traceFile: string,
): Promise<CommandEnd> {
  const { attempt } = invocation.request;

  if (runner.supervise) {
    const scriptFile = await locateFile(runner, runner.files.commandSupervisor);
    const supervisor = await prepareSupervisor(scriptFile, traceFile);
    const end = await spawnAndWait(runner, invocation, supervisor);

    // The prefix may enter a namespace that lacks this Node.js. The supervisor has then written no
    // trace, which shows that the command never started and can safely be run without it.
    const isSupervisorMissing =
      isNotFound(end) && (await readTrace(traceFile, attempt)) === undefined;
    if (!isSupervisorMissing) return end;
    await invocation.output.truncate();
  }

  await recordStart(traceFile, attempt);
  return spawnAndWait(runner, invocation);
}

/**
 * Starts the command in a session of its own, and waits for its end or its deadline. Without a
 * supervisor, this function takes over two of its jobs: limiting the output, and syncing the disk.
 */
async function spawnAndWait(
  runner: Runner,
  { request, signal, prefix, commandPath, outputFile, output }: Invocation,
  supervisor: readonly string[] = [],
): Promise<CommandEnd> {
  const { root, isQuestion } = runner;
  const { args, deadlineMilliseconds, attempt, environment } = request;
  const isSupervised = supervisor.length > 0;

  const [program = '', ...programArgs] = [...prefix, ...supervisor, commandPath, ...args];
  const child = spawn(program, programArgs, {
    detached: true,
    stdio: ['ignore', output.fd, output.fd],
    env: { ...process.env, ...environment, INPLACE_ROOT: root, INPLACE_ATTEMPT: attempt },
  });
  const ending = waitForExit(child, deadlineMilliseconds, signal);
  const limitOutput = (): void => {
    void cutBack(outputFile, output).catch(() => undefined);
  };
  const limiter = isSupervised ? undefined : setInterval(limitOutput, cutBackIntervalMilliseconds);
  // A failure to record the session is ignored. The processes can still be found by their attempt.
  await Promise.allSettled([ending, recordSession(runner, child.pid, attempt)]);
  clearInterval(limiter);
  const end = await ending;

  if (end === 'deadline') {
    await stopProcesses(attempt, child.pid);
    // `stopProcesses` does not find a child that has cleared its environment.
    child.kill('SIGKILL');
    const problem = `stopped after ${deadlineMilliseconds / 1000} s`;
    return { exitCode: undefined, problem, wasStopped: true };
  }

  const needsSync = end.exitCode === 0 && !isSupervised && !isQuestion;
  return needsSync ? syncDisk(root) : end;
}

/** Syncs what a successful command wrote. If that fails, the command counts as failed. */
function syncDisk(root: string): Promise<CommandEnd> {
  return execute(['sync'], syncArguments(root), {
    deadlineMilliseconds: syncDeadlineMilliseconds,
    environment: { PATH: `${process.env['PATH']}:${systemPath}` },
  }).then(
    () => ({ exitCode: 0 }),
    () => ({ exitCode: undefined, problem: notSyncedProblem }),
  );
}

async function isRunning(runner: Runner, attempt: string): Promise<boolean> {
  const processes = await findCommandProcesses(attempt, await readSession(runner, attempt));
  return processes.length > 0;
}

async function stopCommand(runner: Runner, attempt: string): Promise<void> {
  await stopProcesses(attempt, await readSession(runner, attempt));
  await recordKill(await locateFile(runner, runner.files.commandTrace), attempt);
}

/**
 * Returns the trace of an attempt, with the output if it has ended. Also removes the temporary file
 * of a supervisor that was killed.
 */
async function collectTrace(runner: Runner, attempt: string): Promise<CommandTrace | undefined> {
  const traceFile = await locateFile(runner, runner.files.commandTrace);
  if (!(await isRunning(runner, attempt))) await removeTraceDraft(traceFile);

  const trace = await readTrace(traceFile, attempt);
  if (trace?.result === undefined) return trace;
  return { result: { ...trace.result, output: await collectOutput(runner) } };
}

/** Returns the end of the output of a command that has ended. */
async function collectOutput(runner: Runner): Promise<string> {
  const bytes = await readEndOfOutput(await locateFile(runner, runner.files.commandOutput));
  const isComplete = bytes.length < outputBytes.kept;
  return isComplete ? bytes.toString() : dropCutOffLine(bytes.toString());
}

/** Writes `SESSION ATTEMPT` to a file. The ID of the session is that of its first process. */
async function recordSession(
  runner: Runner,
  pid: number | undefined,
  attempt: string,
): Promise<void> {
  if (pid === undefined) return;
  await mkdir(dirname(await locateSessionFile(runner)), { recursive: true });
  await writeFile(await locateSessionFile(runner), `${pid} ${attempt}`, { mode: 0o600 });
}

async function readSession(runner: Runner, attempt: string): Promise<number | undefined> {
  const content = await readFile(await locateSessionFile(runner), 'utf8').catch(() => '');
  const [, session, recordedAttempt] = /^(\d+) (.*)$/s.exec(content) ?? [];
  return recordedAttempt === attempt ? Number(session) : undefined;
}

function locateSessionFile(runner: Runner): Promise<string> {
  const name = basename(runner.files.commandOutput, '.log');
  return locateFile(runner, `/run/gardener-inplace-node-agent/${name}.session`);
}

const locateFile = ({ root }: Runner, path: string): Promise<string> =>
  belowRoot(root, path, 'itself');

/** Whether the exit code is one with which a launcher reports that it cannot start its program. */
const isNotFound = ({ exitCode }: CommandEnd): boolean => exitCode === 126 || exitCode === 127;

/** Returns the command's path below `root` if it exists there, or else the command unchanged. */
const locateCommand = async (root: string, command: string): Promise<string> => {
  if (!command.startsWith('/') || root === '/') return command;
  const candidate = await belowRoot(root, command, 'followed');
  return stat(candidate).then(
    () => candidate,
    () => command,
  );
};

/**
 * Waits until the child exits or the deadline passes. If the signal aborts, it rejects and leaves
 * the child running, for the next agent process to find.
 */
function waitForExit(
  child: ChildProcess,
  deadlineMilliseconds: number,
  signal: AbortSignal,
): Promise<CommandEnd | 'deadline'> {
  return new Promise((resolve, reject) => {
    const deadline = setTimeout(
      () => settle(() => resolve('deadline')),
      Math.min(deadlineMilliseconds, longestTimer),
    );
    const settle = (action: () => void): void => {
      clearTimeout(deadline);
      signal.removeEventListener('abort', stopWaiting);
      action();
    };
    const stopWaiting = (): void =>
      settle(() => {
        child.unref();
        reject(signal.reason as Error);
      });
    signal.addEventListener('abort', stopWaiting, { once: true });
    if (signal.aborted) stopWaiting();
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
