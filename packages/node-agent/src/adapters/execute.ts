// Runs short-lived programs such as systemctl and ctr. command-runner.ts runs the long ones.
import { execFile, type ExecFileException } from 'node:child_process';
import { redact } from '@gardener-inplace/api/internal';

export interface ExecuteOptions {
  readonly deadlineMilliseconds: number;
  readonly environment?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
  /**
   * Drops standard output, so that any amount of it is fine. Its end is quoted if the program fails
   * with nothing on standard error.
   */
  readonly discardsOutput?: boolean;
}

/**
 * `notStarted`: the program is missing, for example. `killed`: at its deadline, or by a signal from
 * outside. `failed`: anything else, usually an exit status other than 0.
 */
type FailureKind = 'notStarted' | 'killed' | 'failed';

export class ExecuteError extends Error {
  constructor(
    message: string,
    readonly kind: FailureKind,
    /** The end of what the program has printed, without secrets. */
    readonly output: string,
  ) {
    super(message);
  }
}

const maximumOutputBytes = 1024 * 1024;
const maximumQuotedLength = 2000;

/**
 * Runs a short-lived program without a shell and resolves to its output. Rejects with an
 * `ExecuteError` unless it exits with 0.
 */
export const execute = (
  program: readonly string[],
  args: readonly string[],
  options: ExecuteOptions,
): Promise<string> =>
  new Promise((resolve, reject) => {
    const [command = '', ...prefix] = program;
    const settings = {
      timeout: options.deadlineMilliseconds,
      killSignal: 'SIGKILL',
      maxBuffer: maximumOutputBytes,
      env: { ...process.env, ...options.environment },
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    } as const;

    let discardedOutput = '';
    const child = execFile(
      command,
      [...prefix, ...args],
      settings,
      (error, output, errorOutput) => {
        if (error === null) return resolve(output);
        const commandLine = redact([command, ...prefix, ...args].join(' '));
        const allOutput = `${output}${errorOutput || discardedOutput}`;
        reject(buildError(commandLine, error, allOutput));
      },
    );

    if (options.discardsOutput !== true) return;
    // Removing the listener of `execFile` stops it from collecting the output up to `maxBuffer`.
    child.stdout?.removeAllListeners('data').on('data', (text: string) => {
      discardedOutput = (discardedOutput + text).slice(-maximumOutputBytes);
    });
  });

/** The message says how the program ended, followed by the end of its output. */
function buildError(commandLine: string, error: ExecFileException, output: string): ExecuteError {
  const ending = error.killed ? 'timed out' : `exit ${error.code ?? error.signal}`;
  const quotedOutput = redact(output).trim().slice(-maximumQuotedLength);
  const detail = quotedOutput === '' ? ending : `${ending}: ${quotedOutput}`;
  return new ExecuteError(`${commandLine}: ${detail}`, classifyFailure(error), quotedOutput);
}

const errnoName = /^E[A-Z]+$/u;

function classifyFailure({ killed, signal, code }: ExecFileException): FailureKind {
  if (killed || signal) return 'killed';
  // In place of an exit status, Node.js then gives the code of the system call, such as ENOENT.
  return typeof code === 'string' && errnoName.test(code) ? 'notStarted' : 'failed';
}

/** What the program had printed, if the error comes from `execute`, or else an empty string. */
export const outputOf = (error: unknown): string =>
  error instanceof ExecuteError ? error.output : '';
