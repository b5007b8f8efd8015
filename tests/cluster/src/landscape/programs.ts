import { type ChildProcess, spawn } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { finished } from 'node:stream/promises';
import { ClusterProblem } from '../problem.js';

const require = createRequire(import.meta.url);

/** The program that a package publishes. */
export function programOf(name: 'controller' | 'node-agent' | 'admission' | 'cli'): string {
  const manifest = require.resolve(`@gardener-inplace/${name}/package.json`);
  const { bin } = require(manifest) as { readonly bin: Readonly<Record<string, string>> };
  return join(dirname(manifest), Object.values(bin)[0] ?? '');
}

/** A process that was started. */
export interface Program {
  readonly pid: number | undefined;
  /**
   * Resolves when it has ended and its log is written, or it could not be started. Never rejects.
   */
  readonly ended: Promise<void>;
  /** Ends it, as a rule without a chance to say goodbye. */
  kill(signal?: 'SIGKILL' | 'SIGTERM'): void;
}

/** A program that ended although it should have run on. */
export interface Crash {
  readonly log: string;
  /** Its exit code or signal. */
  readonly end: number | string;
  /** The end of what it printed. */
  readonly output: string;
}

/** Child processes that end with this one, whatever ends it. */
export interface Programs {
  /**
   * Runs a program, a script for Node or an executable, with its output in a log file.
   * @param plannedEnds the exit codes and signals after which the caller starts it again
   * @throws ClusterProblem after `stop`
   */
  start(
    program: string,
    args: readonly string[],
    log: string,
    plannedEnds?: readonly Crash['end'][],
  ): Program;
  /** Runs a program to its end. Code null: it was killed or could not be started. */
  run(
    program: string,
    args: readonly string[],
  ): Promise<{ readonly code: number | null; readonly output: string }>;
  /**
   * The first crash of a program from `start`. An end that we asked for with `kill` does not count.
   */
  firstCrash(): Crash | undefined;
  /** Kills what is left and lets nothing start any more. */
  stop(): Promise<void>;
}

const mostOutput = 65_536;

/** Returns a function that gives the end of the output so far. */
function recordOutput(child: ChildProcess): () => string {
  let output = '';
  const keep = (chunk: Buffer): void => {
    output = (output + chunk.toString('utf8')).slice(-mostOutput);
  };
  child.stdout?.on('data', keep);
  child.stderr?.on('data', keep);
  child.on('error', ({ message }) => keep(Buffer.from(message)));
  return () => output.trim();
}

/**
 * SIGKILL leaves no time to end others. The pipe to each breaks then, and what is loaded before the
 * program ends it.
 */
const untilPipeBreaks =
  'data:text/javascript,process.stdin.once("close",()=>process.exit(1)).resume().unref()';

/** @param onLine gets each line that a program writes to its log */
export function createPrograms(onLine?: (log: string, line: string) => void): Programs {
  const running = new Set<Program>();
  let isStopped = false;
  let firstCrash: Crash | undefined;
  const killAll = (): void => running.forEach((program) => program.kill());
  process.once('exit', killAll);

  const launch = (
    file: string,
    args: readonly string[],
  ): { readonly child: ChildProcess; readonly program: Program } => {
    if (isStopped) {
      throw new ClusterProblem('PROCESS_FAILED', {
        where: file,
        detail: 'nothing is started any more: the quickstart is being stopped',
        help: 'run it again',
      });
    }
    const isScript = /\.[cm]?js$/.test(file);
    // Any other program has to watch its pipe itself.
    const child = isScript
      ? spawn(process.execPath, ['--import', untilPipeBreaks, file, ...args], { stdio: 'pipe' })
      : spawn(file, args, { stdio: 'pipe' });
    const ended = new Promise<void>((resolve) => {
      child.once('close', () => resolve());
      // Also told when a kill fails; then the process is still there.
      child.on('error', () => {
        if (child.pid === undefined) resolve();
      });
    });
    const program: Program = {
      pid: child.pid,
      ended,
      kill: (signal = 'SIGKILL') => {
        child.kill(signal);
      },
    };
    running.add(program);
    void ended.then(() => running.delete(program));
    return { child, program };
  };

  return {
    start: (file, args, log, plannedEnds = []) => {
      const { child, program } = launch(file, args);
      const output = createWriteStream(log, { flags: 'a', mode: 0o600 });
      const streams = [child.stdout, child.stderr];
      streams.forEach((stream) => stream?.pipe(output, { end: false }));
      // A log that cannot be written must not hold up who writes it.
      output.on('error', () => streams.forEach((stream) => stream?.unpipe(output).resume()));
      for (const input of streams) {
        if (input && onLine) createInterface({ input }).on('line', (line) => onLine(log, line));
      }
      const printed = recordOutput(child);
      child.once('close', (code, signal) => {
        const end = code ?? signal ?? 0;
        if (!child.killed && !plannedEnds.includes(end)) {
          firstCrash ??= { log, end, output: printed() };
        }
      });
      const ended = program.ended.then(() => finished(output.end())).catch(() => undefined);
      return { ...program, ended };
    },
    run: async (file, args) => {
      const { child, program } = launch(file, args);
      const printed = recordOutput(child);
      await program.ended;
      return { code: child.exitCode, output: printed() };
    },
    firstCrash: () => firstCrash,
    stop: async () => {
      isStopped = true;
      process.off('exit', killAll);
      killAll();
      await Promise.all([...running].map(({ ended }) => ended));
    },
  };
}
