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

const maximumOutputBytes = 1024 * 1024;
const maximumQuotedLength = 2000;

/**
 * Runs a short-lived program without a shell and resolves to its output. Rejects, with the end of
 * the output, unless it exits with 0.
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
        reject(new Error(`${commandLine}: ${describeFailure(error, allOutput)}`));
      },
    );

    if (options.discardsOutput !== true) return;
    // Removing the listener of `execFile` stops it from collecting the output up to `maxBuffer`.
    child.stdout?.removeAllListeners('data').on('data', (text: string) => {
      discardedOutput = (discardedOutput + text).slice(-maximumOutputBytes);
    });
  });

/** Says how the program ended, followed by the end of its output. */
function describeFailure(error: ExecFileException, output: string): string {
  const ending = error.killed ? 'timed out' : `exit ${error.code ?? error.signal}`;
  const quotedOutput = redact(output).trim().slice(-maximumQuotedLength);
  return quotedOutput === '' ? ending : `${ending}: ${quotedOutput}`;
}
