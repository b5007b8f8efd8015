// Runs the command of a check or hook as a child process, and kills its process group afterwards.
import { type ChildProcess, spawn } from 'node:child_process';
import { CallFailure, formatErrorCode } from './failure.js';

export interface Command {
  /** The program and its arguments. */
  readonly words: readonly string[];
  /** Added to the environment of this process. */
  readonly env: Readonly<Record<string, string>>;
  /** Called with each piece of standard output and standard error. */
  readonly onOutput: (text: string) => void;
}

interface Exit {
  /** Null if a signal has ended the process. */
  readonly code: number | null;
  readonly killedBy: NodeJS.Signals | null;
}

/**
 * How long output is still read after the command has exited. A process that has left the command's
 * process group may keep the pipes open forever.
 */
const lastOutputMilliseconds = 200;

const hasProcessGroups = process.platform !== 'win32';

/**
 * The running commands. Each has its own session, so it would outlive this process unless we kill
 * it on exit.
 */
const running = new Set<ChildProcess>();

/**
 * Runs a program without a shell and without input. Its process group is killed when the program
 * ends or the signal aborts.
 *
 * @throws CallFailure unless the program exits with 0.
 */
export async function runCommand(command: Command, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  const child = startProcess(command);
  const kill = (): void => killGroup(child);
  signal.addEventListener('abort', kill);
  running.add(child);
  if (running.size === 1) process.on('exit', killAllGroups);

  try {
    const { code, killedBy } = await waitForExit(child);
    if (code === null) throw new CallFailure(`was ended by ${killedBy}`);
    if (code !== 0) throw new CallFailure(`exited with ${code}`);
  } finally {
    signal.removeEventListener('abort', kill);
    running.delete(child);
    if (running.size === 0) process.off('exit', killAllGroups);
  }
}

function startProcess({ words, env, onOutput }: Command): ChildProcess {
  const [program = '', ...args] = words;
  try {
    const child = spawn(program, args, {
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: hasProcessGroups,
    });
    // The streams are missing if this process has run out of file descriptors.
    child.stdout?.setEncoding('utf8').on('data', onOutput);
    child.stderr?.setEncoding('utf8').on('data', onOutput);
    return child;
  } catch (error) {
    throw startFailure(error);
  }
}

/** Resolves when the process has exited and its pipes are closed. */
function waitForExit(child: ChildProcess): Promise<Exit> {
  function closePipes(): void {
    child.stdout?.destroy();
    child.stderr?.destroy();
  }

  return new Promise((resolve, reject) => {
    let timer: NodeJS.Timeout | undefined;
    child.on('error', (error) => reject(startFailure(error)));
    child.on('exit', () => {
      killGroup(child);
      // After a stall of this process, timers fire before the pipes are read. `setImmediate` lets
      // that read happen first.
      timer = setTimeout(() => setImmediate(closePipes), lastOutputMilliseconds);
    });
    child.on('close', (code, killedBy) => {
      clearTimeout(timer);
      resolve({ code, killedBy });
    });
  });
}

function startFailure(error: unknown): CallFailure {
  return new CallFailure(`could not be started${formatErrorCode(error)}`);
}

function killAllGroups(): void {
  for (const child of running) killGroup(child);
}

function killGroup({ pid }: ChildProcess): void {
  if (pid === undefined) return;
  try {
    // A negative ID addresses the whole process group.
    process.kill(hasProcessGroups ? -pid : pid, 'SIGKILL');
  } catch {
    // The group has already ended, or it belongs to another user, as under sudo.
  }
}
