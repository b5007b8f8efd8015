import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const execute = promisify(execFile);

/**
 * Runs a program to its end and answers with what it printed.
 * @throws with its last lines when it fails
 */
export async function run(
  file: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
): Promise<string> {
  try {
    return (await execute(file, args, { env, maxBuffer: 64 * 1024 * 1024 })).stdout;
  } catch (error) {
    const {
      stdout = '',
      stderr = '',
      code,
    } = error as { readonly stdout?: string; readonly stderr?: string; readonly code?: unknown };
    const last = `${stdout}\n${stderr}`.trim().split('\n').slice(-8).join('\n');
    throw new Error(`${file} ended with ${String(code)}: ${last}`, { cause: error });
  }
}
