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

/** A process that has left the group may keep the pipes open for ever. */
const lastOutputMilliseconds = 200;

const hasGroups = process.platform !== 'win32';

/**
 * The commands that are running. They have sessions of their own, so nothing else would end them
 * when this process exits.
 */
const running = new Set<ChildProcess>();
const killAll = (): void => running.forEach(killGroup);

/**
 * Runs a program without a shell and without input. Its process group is killed when it ends or the
 * signal aborts.
 */
export async function runCommand(command: Command, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  const child = start(command);
  const kill = (): void => killGroup(child);
  signal.addEventListener('abort', kill);
  if (running.add(child).size === 1) process.on('exit', killAll);
  try {
    const [code, killedBy] = await waitForExit(child);
    if (code !== 0) {
      throw new CallFailure(code === null ? `was ended by ${killedBy}` : `exited with ${code}`);
    }
  } finally {
    signal.removeEventListener('abort', kill);
    running.delete(child);
    if (running.size === 0) process.off('exit', killAll);
  }
}

const notStarted = (error: unknown): CallFailure =>
  new CallFailure(`could not be started${formatErrorCode(error)}`);

function start({ words: [program = '', ...args], env, onOutput }: Command): ChildProcess {
  try {
    const child = spawn(program, args, {
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: hasGroups,
    });
    // The streams are missing if the process has run out of file descriptors.
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', onOutput);
    }
    return child;
  } catch (error) {
    throw notStarted(error);
  }
}

const waitForExit = (child: ChildProcess): Promise<readonly [number | null, string | null]> =>
  new Promise((resolve, reject) => {
    let timer: NodeJS.Timeout | undefined;
    const closePipes = (): void =>
      [child.stdout, child.stderr].forEach((stream) => stream?.destroy());
    child.on('error', (error) => reject(notStarted(error)));
    child.on('exit', () => {
      killGroup(child);
      // After a stall of this process, timers fire before the pipes are read.
      timer = setTimeout(() => setImmediate(closePipes), lastOutputMilliseconds);
    });
    child.on('close', (code, killedBy) => {
      clearTimeout(timer);
      resolve([code, killedBy]);
    });
  });

function killGroup({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) process.kill(hasGroups ? -pid : pid, 'SIGKILL');
  } catch {
    // The group has ended, or belongs to another user, as under sudo.
  }
}
