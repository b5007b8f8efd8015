// Reads, caches and renews the credential that a plugin returns.
import { systemClock } from '../../clock/clock.js';
import { sleep } from '../../clock/sleep.js';
import { isRecord } from '../../record.js';
import { decodeText, TextError } from '../../text/decode-text.js';
import type { Environment } from '../proxy/choose-proxy.js';
import type { Credentials } from './access.js';
import { firstDocument } from './document.js';
import { type ExecPlugin, pluginError, runPlugin } from './exec-plugin.js';
import { SingleFlight } from './single-flight.js';

interface ExecCredential {
  readonly token?: string;
  readonly certificate?: string;
  readonly key?: string;
}

interface IssuedCredential {
  readonly credential: ExecCredential;
  /** In milliseconds since 1970. Infinity if the plugin names no expiry. */
  readonly expiresAt: number;
}

/** A credential is renewed this early, so that it does not expire while a request is on its way. */
const expiryMarginMilliseconds = 30_000;
const retryMilliseconds = 1000;

/** Runs a plugin when its last credential is about to expire or was rejected. */
export class ExecCredentialSource {
  private latest: IssuedCredential | undefined;
  private readonly renewal = new SingleFlight<ExecCredential>();
  /** Stops the running renewal. */
  private stopping = new AbortController();

  /** @param readCluster Called for each run of a plugin that has `provideClusterInfo`. */
  constructor(
    private readonly plugin: ExecPlugin,
    private readonly readCluster: () => Promise<object>,
    private readonly environment: Environment,
  ) {}

  credential({ rejected }: { readonly rejected: boolean }): Promise<ExecCredential> {
    const cached = rejected || this.renewal.isRunning ? undefined : this.latest;
    if (cached !== undefined && isFresh(cached)) return Promise.resolve(cached.credential);
    return this.renewal.run(() => this.renew());
  }

  /** Stops a running plugin. The next call starts a new one. */
  abandon(): void {
    this.stopping.abort();
    this.stopping = new AbortController();
    this.renewal.forget();
  }

  private async renew(): Promise<ExecCredential> {
    const { signal } = this.stopping;
    this.latest = await this.askPlugin(signal).catch(async (error: unknown) => {
      if (this.latest === undefined) throw error;
      // A plugin that has worked before is set up correctly, so its own server was probably
      // unavailable for a moment.
      await sleep(systemClock, retryMilliseconds, signal);
      return this.askPlugin(signal);
    });
    return this.latest.credential;
  }

  private async askPlugin(signal: AbortSignal): Promise<IssuedCredential> {
    return parseCredential(this.plugin, await this.readOutput(signal));
  }

  private async readOutput(signal: AbortSignal): Promise<Buffer> {
    const cluster = this.plugin.provideClusterInfo === true ? await this.readCluster() : undefined;
    return runPlugin(this.plugin, cluster, this.environment, signal);
  }
}

const isFresh = ({ expiresAt }: IssuedCredential): boolean =>
  systemClock.now() < expiresAt - expiryMarginMilliseconds;

function parseCredential(plugin: ExecPlugin, output: Buffer): IssuedCredential {
  const status = parseStatus(plugin, output);
  const token = nonEmptyString(status['token']);
  const certificate = nonEmptyString(status['clientCertificateData']);
  const key = nonEmptyString(status['clientKeyData']);
  if (token === undefined && (certificate === undefined || key === undefined)) {
    throw pluginError(plugin, 'returned no credential');
  }
  const expiresAt = Date.parse(nonEmptyString(status['expirationTimestamp']) ?? '');
  return {
    credential: {
      ...(token !== undefined && { token }),
      ...(certificate !== undefined && { certificate }),
      ...(key !== undefined && { key }),
    },
    expiresAt: Number.isNaN(expiresAt) ? Infinity : expiresAt,
  };
}

function parseStatus(plugin: ExecPlugin, output: Buffer): Readonly<Record<string, unknown>> {
  try {
    const answer = firstDocument(decodeText(output));
    return isRecord(answer) && isRecord(answer['status']) ? answer['status'] : {};
  } catch (error) {
    if (error instanceof TextError) throw pluginError(plugin, `returned no text: ${error.reason}`);
    throw pluginError(plugin, 'returned neither JSON nor YAML');
  }
}

const nonEmptyString = (value: unknown): string | undefined =>
  typeof value === 'string' && value !== '' ? value : undefined;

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
