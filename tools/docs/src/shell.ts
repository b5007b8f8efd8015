import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

interface Outcome {
  /** Standard output and standard error, interleaved. */
  readonly output: string;
  /** The exit code; `stopped` after the text of `until` was printed. */
  readonly end: number | 'stopped' | 'killed';
}

export type Shell = (script: string, until?: string) => Promise<Outcome>;

const timeoutMilliseconds = 600_000;

/**
 * Runs scripts as if they were typed into one terminal: variables and the working directory carry
 * over.
 */
export function createShell(folder: string, env: NodeJS.ProcessEnv, signal: AbortSignal): Shell {
  const state = join(folder, '.shell');
  writeFileSync(state, '');
  const prelude = `exec 2>&1; source "$DOCS_STATE"; trap '{ export -p; printf "cd %q" "$PWD"; } >"$DOCS_STATE"' EXIT; set -aeo pipefail`;

  return async (script, until) => {
    signal.throwIfAborted();
    const child = spawn('bash', ['-c', `${prelude}\n${script}`], {
      cwd: folder,
      env: { ...env, DOCS_STATE: state },
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
    });
    const kill = (): void => killGroup(child.pid);
    const timer = setTimeout(kill, timeoutMilliseconds);
    signal.addEventListener('abort', kill);
    child.on('exit', kill);
    let output = '';
    const isReached = (): boolean => until !== undefined && output.includes(until);
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      if (isReached()) kill();
    });
    try {
      await once(child, 'close');
      return { output, end: isReached() ? 'stopped' : (child.exitCode ?? 'killed') };
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', kill);
    }
  };
}

function killGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // The group has already ended.
  }
}
