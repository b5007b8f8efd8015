import { type ChildProcess, spawn } from 'node:child_process';
import { open, readdir, readFile, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { paths } from '../paths.js';
import type { CommandResult, CommandRunner } from '../ports.js';
import { longestTimer } from '../settings.js';
import { belowRoot } from './below-root.js';
import { canSupervise, readTrace, removeTraceDraft, supervised, unsupervised } from './command-trace.js';
import { makeDirectory } from './rooted-files.js';

/** Where `createCommandRunner` finds the OS update command, and how the command survives the agent. */
export interface CommandRunnerOptions {
  /** Default `/`. The command itself is looked up below it first. */
  readonly root?: string;
  /** Put before the command, such as `systemd-run --scope --quiet`: it then outlives the agent's own unit. */
  readonly prefix?: readonly string[];
  /**
   * Runs the command under a small Node.js supervisor that records its result for a restarted agent. Without it, a command that exits
   * while the agent is down has an unknown result and runs again. Default: true, except in a single executable of your own.
   */
  readonly supervise?: boolean;
}

const outputLimit = 64 * 1024;

/**
 * Runs the OS update command in its own process group, with its output in a file, so that both survive if the agent is killed. A
 * restarted agent finds the process by the attempt id in its environment.
 */
export function createCommandRunner({ root = '/', prefix = [], supervise = canSupervise() }: CommandRunnerOptions = {}): CommandRunner {
  return createRunnerWith(paths, { root, prefix, supervise });
}

type RunnerFiles = Readonly<Record<'commandOutput' | 'commandTrace' | 'commandSupervisor', string>>;

/** A runner keeps the output and the end of one command, so each kind of command needs files of its own. */
export function createRunnerWith(files: RunnerFiles, { root, prefix, supervise }: Required<CommandRunnerOptions>): CommandRunner {
  return {
    run: async ({ command, args, deadlineMilliseconds, attempt, environment }, signal) => {
      signal.throwIfAborted();
      const outputFile = await belowRoot(root, files.commandOutput, 'itself');
      await makeDirectory(dirname(outputFile));
      await rm(outputFile, { force: true });
      const output = await open(outputFile, 'ax', 0o600);
      try {
        const traceFile = await belowRoot(root, files.commandTrace, 'itself');
        const scriptFile = await belowRoot(root, files.commandSupervisor, 'itself');
        const located = await locate(root, command);
        const runBehind = (supervisor: readonly string[]): Promise<Omit<CommandResult, 'output'>> => {
          const [program = '', ...rest] = [...prefix, ...supervisor, located, ...args];
          const child = spawn(program, rest, {
            detached: true,
            stdio: ['ignore', output.fd, output.fd],
            env: { ...process.env, ...environment, INPLACE_ROOT: root, INPLACE_ATTEMPT: attempt },
          });
          return endOf(child, deadlineMilliseconds, signal);
        };
        let end = await runBehind(supervise ? await supervised(scriptFile, traceFile) : await unsupervised(traceFile, attempt));
        // The prefix may enter a namespace without this Node.js. If there is no trace, the command never started.
        if (supervise && isNotFound(end) && (await readTrace(traceFile, attempt)) === undefined) {
          await output.truncate();
          end = await runBehind(await unsupervised(traceFile, attempt));
        }
        // The deadline also applies to children that left the process group.
        if (end.problem?.startsWith('stopped')) await stop(attempt);
        const seen = end.problem?.startsWith('stopped') ? undefined : (await readTrace(traceFile, attempt))?.result;
        return { ...(seen ?? end), output: await endOfFile(outputFile) };
      } finally {
        await output.close();
      }
    },
    isRunning: async (attempt) => (await processesOf(attempt)).length > 0,
    stop,
    traceOf: async (attempt) => {
      const traceFile = await belowRoot(root, files.commandTrace, 'itself');
      if ((await processesOf(attempt)).length === 0) await removeTraceDraft(traceFile);
      const trace = await readTrace(traceFile, attempt);
      if (trace === undefined) return undefined;
      const end = trace.result;
      if (end === undefined) return {};
      return { result: { ...end, output: await endOfFile(await belowRoot(root, files.commandOutput, 'itself')).catch(() => '') } };
    },
  };
}

/** The exit codes with which a launcher reports that it could not start its program. */
const isNotFound = ({ exitCode }: Omit<CommandResult, 'output'>): boolean => exitCode === 126 || exitCode === 127;

const locate = async (root: string, command: string): Promise<string> => {
  if (!command.startsWith('/') || root === '/') return command;
  const candidate = await belowRoot(root, command, 'followed');
  return stat(candidate).then(
    () => candidate,
    () => command,
  );
};

function endOf(child: ChildProcess, deadlineMilliseconds: number, signal: AbortSignal): Promise<Omit<CommandResult, 'output'>> {
  return new Promise((resolve, reject) => {
    let problem: string | undefined;
    const deadline = setTimeout(
      () => {
        problem = `stopped after ${deadlineMilliseconds / 1000} s`;
        if (child.pid !== undefined) kill(-child.pid);
      },
      Math.min(deadlineMilliseconds, longestTimer),
    );
    const settle = (action: () => void): void => {
      clearTimeout(deadline);
      signal.removeEventListener('abort', leave);
      action();
    };
    const leave = (): void => settle(() => (child.unref(), reject(signal.reason as Error)));
    signal.addEventListener('abort', leave, { once: true });
    child.once('error', (error) => settle(() => resolve({ exitCode: undefined, problem: error.message })));
    child.once('exit', (code, killedBy) =>
      settle(() =>
        resolve(code === null ? { exitCode: undefined, problem: problem ?? `ended by ${killedBy ?? 'a signal'}` } : { exitCode: code }),
      ),
    );
  });
}

async function endOfFile(path: string): Promise<string> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const length = Math.min(size, outputLimit);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, size - length);
    return buffer.subarray(0, bytesRead).toString('utf8');
  } finally {
    await file.close();
  }
}

/** Looks again as long as something is found: it may have started others meanwhile. */
async function stop(attempt: string): Promise<void> {
  for (let round = 0; round < 10; round += 1) {
    const pids = await processesOf(attempt);
    if (pids.length === 0) return;
    for (const pid of pids) kill(pid);
  }
}

/** Ids of the live processes that carry the attempt in their environment. */
async function processesOf(attempt: string): Promise<readonly number[]> {
  const entry = `INPLACE_ATTEMPT=${attempt}`;
  const names = await readdir('/proc').catch(() => []);
  const pids = names.filter((name) => /^\d+$/.test(name) && Number(name) !== process.pid);
  const found = await Promise.all(
    pids.map(async (pid) => (await readFile(`/proc/${pid}/environ`, 'utf8').catch(() => '')).split('\0').includes(entry)),
  );
  return pids.filter((_, at) => found[at]).map(Number);
}

const kill = (pid: number): void => {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // Already gone, which is what was wanted.
  }
};
