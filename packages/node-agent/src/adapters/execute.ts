import { execFile } from 'node:child_process';
import { errorDetail } from '@gardener-inplace/node-update/internal';

export interface Execution {
  readonly deadlineMilliseconds: number;
  readonly environment?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
  /**
   * Drops standard output, so that any amount of it is fine. Its end is quoted if the program fails
   * with nothing on standard error.
   */
  readonly discardsOutput?: boolean;
}

const outputLimit = 1024 * 1024;

/**
 * Runs a short-lived program without a shell and resolves to its output. Rejects, with the end of
 * the output, unless it exits with 0.
 */
export const execute = (
  program: readonly string[],
  args: readonly string[],
  options: Execution,
): Promise<string> =>
  new Promise((resolve, reject) => {
    const [command = '', ...prefix] = program;
    const settings = {
      timeout: options.deadlineMilliseconds,
      killSignal: 'SIGKILL',
      maxBuffer: outputLimit,
      env: { ...process.env, ...options.environment },
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    } as const;
    let discarded = '';
    const child = execFile(
      command,
      [...prefix, ...args],
      settings,
      (error, output, errorOutput) => {
        if (error === null) return resolve(output);
        // Redacted before it is cut, since a URL without its beginning is not recognized.
        const said = errorDetail(`${output}${errorOutput || discarded}`)
          .trim()
          .slice(-2000);
        reject(
          new Error(
            `${[command, ...prefix, ...args].join(' ')}: ${error.killed ? 'timed out' : `exit ${error.code ?? error.signal}`}${said === '' ? '' : `: ${said}`}`,
          ),
        );
      },
    );
    if (options.discardsOutput !== true) return;
    child.stdout?.removeAllListeners('data').on('data', (text: string) => {
      discarded = (discarded + text).slice(-outputLimit);
    });
  });
