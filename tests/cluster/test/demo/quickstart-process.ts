import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@gardener-inplace-tests/cluster/until';
import { sampleManifests } from '../../src/files.js';

/** Without Linux's /proc, no process is found. */
export const hasProc = existsSync('/proc/sys');

/**
 * The built quickstart as a process of its own, with a directory for temporary files that nobody
 * else uses.
 */
export interface QuickstartProcess {
  readonly child: ChildProcess;
  /**
   * Resolves once the output holds the text. Rejects with what the process said if it ends without
   * it.
   */
  said(text: string): Promise<void>;
  readonly ended: Promise<{
    readonly code: number | null;
    readonly output: string;
    readonly errors: string;
  }>;
  /** The folders of its machines. */
  machines(): readonly string[];
  /** Files in the directory and processes that were started with a path in it. */
  leftovers(): readonly string[];
  /** The latter alone. */
  processes(): readonly string[];
  /** Kills it, and removes the directory once everything that it started has ended. */
  dispose(): Promise<void>;
}

export function startQuickstart(...args: readonly string[]): QuickstartProcess {
  const directory = mkdtempSync(join(tmpdir(), 'quickstart-test-'));
  const child = spawn(process.execPath, [join(sampleManifests, 'dist/main.js'), ...args], {
    env: { ...process.env, TMPDIR: directory },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  let errors = '';
  child.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString();
  });
  child.stderr.on('data', (chunk: Buffer) => {
    errors += chunk.toString();
  });
  const ended = new Promise<{ code: number | null; output: string; errors: string }>((resolve) =>
    child.once('close', (code) => resolve({ code, output, errors })),
  );
  let hasEnded = false;
  void ended.then(() => {
    hasEnded = true;
  });
  return {
    child,
    ended,
    said: async (text) => {
      await until(`the words "${text}"`, () => hasEnded || output.includes(text), {
        pauseMilliseconds: 10,
      });
      if (!output.includes(text)) {
        throw new Error(`the quickstart ended without saying "${text}":\n${output}${errors}`);
      }
    },
    machines: () => {
      const landscape =
        readdirSync(directory).find((name) => name.startsWith('gardener-inplace-')) ?? '';
      const machines = join(directory, landscape, 'machines');
      return readdirSync(machines).map((name) => join(machines, name));
    },
    leftovers: () => [...readdirSync(directory), ...processesNaming(directory)],
    processes: () => processesNaming(directory),
    dispose: async () => {
      child.kill('SIGKILL');
      await ended;
      // The scripts of an agent outlive it and may still write. Only their environment names the
      // directory.
      await until(
        'the end of its scripts',
        () => processesNaming(directory, 'environ').length === 0,
      );
      rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

function processesNaming(
  text: string,
  where: 'cmdline' | 'environ' = 'cmdline',
): readonly string[] {
  if (!hasProc) return [];
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => processFile(pid, where))
    .filter((content) => content.includes(text));
}

/** Empty for a process that is gone meanwhile. */
function processFile(pid: string, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8').replaceAll('\0', ' ');
  } catch {
    return '';
  }
}
