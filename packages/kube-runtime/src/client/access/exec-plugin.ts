import { spawn } from 'node:child_process';
import { type Clock, systemClock } from '../../clock/clock.js';
import { onAbort } from '../../clock/on-abort.js';
import { sleep } from '../../clock/sleep.js';
import { decodeText, TextError } from '../../text/decode-text.js';
import { clientError, type KubeError } from '../error.js';
import type { Environment } from '../proxy/choose-proxy.js';
import type { Credentials } from './access.js';
import { firstDocument } from './document.js';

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

export interface ExecCredential {
  readonly token?: string;
  readonly certificate?: string;
  readonly key?: string;
}

export interface ExecCredentialSource {
  credential(request: { readonly rejected: boolean }): Promise<ExecCredential>;
  /** Stops a running plugin. The next call starts a new one. */
  abandon(): void;
}

/**
 * Used until shortly before it expires, so that no request leaves with a credential that dies on
 * the way.
 */
const expiryMarginMilliseconds = 30_000;
/** If no user is there to answer a prompt, a plugin that shows one would wait forever. */
const runLimitMilliseconds = 60_000;
const retryMilliseconds = 1000;
const longestOutput = 1024 * 1024;

/** Whether a user may be logging in, for example in a browser. If so, there is no time limit. */
export const isAttended = ({ interactiveMode }: ExecPlugin): boolean =>
  interactiveMode !== 'Never' &&
  [process.stdin, process.stdout, process.stderr].some(({ isTTY }) => isTTY === true);

/** Adds what a plugin returned to the credentials of a request. */
export const withExecCredential = (
  { headers, tls }: Credentials,
  { token, certificate, key }: ExecCredential = {},
): Credentials => ({
  headers: { ...headers, ...(token !== undefined && { Authorization: `Bearer ${token}` }) },
  tls: {
    ...tls,
    ...(certificate !== undefined && { cert: certificate }),
    ...(key !== undefined && { key }),
  },
});

const failed = (message: string): KubeError => clientError('ClientCredentials', message);

/**
 * Runs a credential plugin when its last credential is about to expire or was rejected, and never
 * twice at once. Its output stays out of every message: it may hold the credential. What it writes
 * to standard error reaches the user.
 *
 * @param cluster what the plugin learns of the cluster if it asks for it; called for each run.
 */
export const createExecCredentialSource = (
  plugin: ExecPlugin,
  cluster: () => Promise<object>,
  environment: Environment,
  clock: Clock = systemClock,
): ExecCredentialSource => {
  let current: { readonly credential: ExecCredential; readonly expires: number } | undefined;
  let running: Promise<ExecCredential> | undefined;
  let stopping = new AbortController();
  const start = async (signal: AbortSignal): Promise<Buffer> =>
    run(
      plugin,
      plugin.provideClusterInfo === true ? await cluster() : undefined,
      environment,
      clock,
      signal,
    );
  const renew = async (): Promise<ExecCredential> => {
    const { signal } = stopping;
    const attempt = async () => read(await start(signal), plugin.command ?? '');
    current = await attempt().catch(async (error: unknown) => {
      // A plugin that has worked before is set up correctly, so its own server was probably
      // unavailable for a moment.
      if (current === undefined) throw error;
      await sleep(clock, retryMilliseconds, signal);
      return attempt();
    });
    return current.credential;
  };
  return {
    credential: ({ rejected }) => {
      if (running !== undefined) return running;
      if (
        current !== undefined &&
        !rejected &&
        clock.now() < current.expires - expiryMarginMilliseconds
      ) {
        return Promise.resolve(current.credential);
      }
      const mine = renew().finally(() => {
        if (running === mine) running = undefined;
      });
      running = mine;
      return mine;
    },
    abandon: () => {
      stopping.abort();
      stopping = new AbortController();
      running = undefined;
    },
  };
};

const read = (
  output: Buffer,
  command: string,
): { readonly credential: ExecCredential; readonly expires: number } => {
  let status:
    | {
        token?: unknown;
        clientCertificateData?: unknown;
        clientKeyData?: unknown;
        expirationTimestamp?: unknown;
      }
    | undefined;
  try {
    const answer = firstDocument(decodeText(output));
    status = (answer as { status?: typeof status } | null | undefined)?.status;
  } catch (error) {
    if (error instanceof TextError) {
      throw failed(`the credential plugin ${command} returned no text: ${error.reason}`);
    }
    throw failed(`the credential plugin ${command} returned neither JSON nor YAML`);
  }
  const text = (value: unknown) => (typeof value === 'string' && value !== '' ? value : undefined);
  const token = text(status?.token);
  const certificate = text(status?.clientCertificateData);
  const key = text(status?.clientKeyData);
  if (token === undefined && (certificate === undefined || key === undefined)) {
    throw failed(`the credential plugin ${command} returned no credential`);
  }
  const expires = Date.parse(text(status?.expirationTimestamp) ?? '');
  return {
    credential: {
      ...(token !== undefined && { token }),
      ...(certificate !== undefined && { certificate }),
      ...(key !== undefined && { key }),
    },
    expires: Number.isNaN(expires) ? Infinity : expires,
  };
};

const run = (
  plugin: ExecPlugin,
  cluster: object | undefined,
  environment: Environment,
  clock: Clock,
  signal: AbortSignal,
): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const {
      command,
      args,
      env,
      apiVersion = 'client.authentication.k8s.io/v1',
      interactiveMode,
      installHint,
    } = plugin;
    if (command === undefined || command === '') {
      return reject(failed('the kubeconfig has no command for its credential plugin'));
    }
    if (signal.aborted) return reject(failed(`the credential plugin ${command} was stopped`));
    const interactive = interactiveMode !== 'Never' && process.stdin.isTTY === true;
    if (interactiveMode === 'Always' && !interactive) {
      return reject(
        failed(
          `the credential plugin ${command} is interactive: run the command in a terminal without redirecting its input`,
        ),
      );
    }
    const spec = { interactive, ...(cluster !== undefined && { cluster }) };
    const child = spawn(command, [...(args ?? [])], {
      env: {
        ...process.env,
        ...environment,
        ...Object.fromEntries((env ?? []).map(({ name, value }) => [name, value ?? ''])),
        KUBERNETES_EXEC_INFO: JSON.stringify({ apiVersion, kind: 'ExecCredential', spec }),
      },
      stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
    });
    // Not spawn's own timeout: its timer outlives a child that never started.
    const limit = isAttended(plugin)
      ? undefined
      : clock.startTimer(runLimitMilliseconds, () => end('did not answer in time'));
    const stopListening = onAbort(signal, () => end('was stopped'));
    const release = () => {
      limit?.cancel();
      stopListening();
    };
    // What the plugin started may hold its output open after it, and would keep this process alive.
    const end = (why: string) => {
      release();
      child.kill('SIGKILL');
      child.stdout.destroy();
      child.unref();
      reject(failed(`the credential plugin ${command} ${why}`));
    };
    const chunks: Buffer[] = [];
    let size = 0;
    child.stdout.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size > longestOutput) end('printed too much output');
      else chunks.push(chunk);
    });
    child.on('error', (failure) => {
      release();
      const hint = installHint === undefined || installHint === '' ? '' : `. ${installHint}`;
      reject(
        failed(
          `the credential plugin ${command} did not start: ${(failure as { code?: string }).code ?? 'unknown'}${hint}`,
        ),
      );
    });
    child.on('close', (code, signal) => {
      release();
      if (code === 0) resolve(Buffer.concat(chunks));
      else reject(failed(`the credential plugin ${command} ended with ${signal ?? code}`));
    });
  });
