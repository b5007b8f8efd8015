// Runs the credential plugin of a kubeconfig as a child process.
import { type ChildProcess, spawn } from 'node:child_process';
import { systemClock } from '../../clock/clock.js';
import { onAbort } from '../../clock/on-abort.js';
import { clientError, type KubeError } from '../error.js';
import type { Environment } from '../proxy/choose-proxy.js';

/** A kubeconfig's `exec` block. */
export interface ExecPlugin {
  readonly apiVersion?: string;
  readonly command?: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { readonly name: string; readonly value?: string | null }[] | null;
  readonly provideClusterInfo?: boolean;
  /** Whether the plugin may prompt the user at the terminal. Default `IfAvailable`. */
  readonly interactiveMode?: 'Never' | 'IfAvailable' | 'Always';
  /** How to get the plugin; part of the message where it is missing. */
  readonly installHint?: string;
}

/** If no user is there to answer a prompt, a plugin that shows one would wait forever. */
const runLimitMilliseconds = 60_000;
const maximumOutputBytes = 1024 * 1024;

/** Whether a user may be logging in, for example in a browser. If so, there is no time limit. */
export const isAttended = ({ interactiveMode }: ExecPlugin): boolean =>
  interactiveMode !== 'Never' &&
  [process.stdin, process.stdout, process.stderr].some(({ isTTY }) => isTTY === true);

/** `problem` must not quote the plugin's output, which may hold the credential. */
export const pluginError = ({ command }: ExecPlugin, problem: string): KubeError =>
  clientError('ClientCredentials', `the credential plugin ${command} ${problem}`);

/**
 * Resolves with the plugin's standard output. What it writes to standard error reaches the user.
 * It is killed if the signal aborts, its time runs out, or it prints too much.
 */
export const runPlugin = (
  plugin: ExecPlugin,
  cluster: object | undefined,
  environment: Environment,
  signal: AbortSignal,
): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const child = spawnPlugin(plugin, cluster, environment, signal);
    const abort = (problem: string): void => {
      release();
      kill(child);
      reject(pluginError(plugin, problem));
    };
    // Not spawn's own timeout: its timer outlives a child that never started.
    const timer = isAttended(plugin)
      ? undefined
      : systemClock.startTimer(runLimitMilliseconds, () => abort('did not answer in time'));
    const stopListening = onAbort(signal, () => abort('was stopped'));
    const release = (): void => {
      timer?.cancel();
      stopListening();
    };

    const chunks = collectOutput(child, () => abort('printed too much output'));
    child.on('error', ({ code }: NodeJS.ErrnoException) => {
      release();
      const { installHint = '' } = plugin;
      const hint = installHint === '' ? '' : `. ${installHint}`;
      reject(pluginError(plugin, `did not start: ${code ?? 'unknown'}${hint}`));
    });
    child.on('close', (exitCode, exitSignal) => {
      release();
      if (exitCode === 0) resolve(Buffer.concat(chunks));
      else reject(pluginError(plugin, `ended with ${exitSignal ?? exitCode}`));
    });
  });

function spawnPlugin(
  plugin: ExecPlugin,
  cluster: object | undefined,
  environment: Environment,
  signal: AbortSignal,
): ChildProcess {
  const { command, args, env, apiVersion = 'client.authentication.k8s.io/v1' } = plugin;
  if (command === undefined || command === '') {
    throw clientError(
      'ClientCredentials',
      'the kubeconfig has no command for its credential plugin',
    );
  }
  if (signal.aborted) throw pluginError(plugin, 'was stopped');
  const interactive = plugin.interactiveMode !== 'Never' && process.stdin.isTTY === true;
  if (plugin.interactiveMode === 'Always' && !interactive) {
    const problem = 'is interactive: run the command in a terminal without redirecting its input';
    throw pluginError(plugin, problem);
  }
  const spec = { interactive, ...(cluster !== undefined && { cluster }) };
  return spawn(command, [...(args ?? [])], {
    env: {
      ...process.env,
      ...environment,
      ...Object.fromEntries((env ?? []).map(({ name, value }) => [name, value ?? ''])),
      KUBERNETES_EXEC_INFO: JSON.stringify({ apiVersion, kind: 'ExecCredential', spec }),
    },
    stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
  });
}

/** Returns a list that grows as the output arrives. */
function collectOutput(child: ChildProcess, onTooMuch: () => void): readonly Buffer[] {
  const chunks: Buffer[] = [];
  let size = 0;
  // Without a free file descriptor, the child has no output, and reports an error later.
  child.stdout?.on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size > maximumOutputBytes) onTooMuch();
    else chunks.push(chunk);
  });
  return chunks;
}

function kill(child: ChildProcess): void {
  // For a child that has just failed to start, Node.js would signal our own process group.
  if (child.pid !== undefined) child.kill('SIGKILL');
  // What the plugin started may hold its output open after it, and would keep this process alive.
  child.stdout?.destroy();
  child.unref();
}
