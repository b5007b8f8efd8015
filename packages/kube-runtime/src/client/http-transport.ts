import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { untilAborted } from '../clock/on-abort.js';
import type { Access, Credentials, TlsFacts } from './access/access.js';
import { createPemCheck } from './access/check-pem.js';
import { refuseExposedCredentials } from './access/credential-policy.js';
import { decompressed, type WireAnswer } from './answer.js';
import { keepAliveProbeMilliseconds } from './connection-options.js';
import { agentFor } from './proxy/agent.js';
import { type Environment, hostOf, portOf, type Proxy, proxyFor } from './proxy/choose-proxy.js';
import { RequestQueue } from './request-queue.js';
import { isConnectionLost, type Transport, type WireRequest } from './transport.js';

/**
 * Below the keep-alive time of API servers and of Node's own servers (whose announced time the
 * agent honours).
 */
const idleMilliseconds = 60_000;

const agentOptions = {
  keepAlive: true,
  keepAliveMsecs: keepAliveProbeMilliseconds,
  timeout: idleMilliseconds,
};

/** HTTP over our own keep-alive agents: one connection carries any number of consecutive calls. */
export class HttpTransport implements Transport {
  readonly host: string;
  readonly proxy: string | undefined;
  private readonly chosenProxy: Proxy | undefined;
  private readonly agents: { readonly calls: http.Agent; readonly watches: http.Agent };
  private readonly queue: RequestQueue;
  private readonly checkPem: (tls: TlsFacts) => void;
  private requestsAwaitingCredentials = 0;

  constructor(
    private readonly access: Access,
    options: { readonly maximumRequestsInFlight: number; readonly env: Environment },
  ) {
    const { server } = access;
    const proxy = proxyFor(server, options.env, access.proxyUrl);
    this.host = server.host;
    this.proxy = proxy?.address.host;
    this.chosenProxy = proxy;
    this.agents = {
      calls: agentFor(server, proxy, agentOptions),
      watches: agentFor(server, proxy, agentOptions),
    };
    this.queue = new RequestQueue(options.maximumRequestsInFlight || Infinity);
    this.checkPem = createPemCheck(access.kubeconfig);
  }

  async open(wire: WireRequest): Promise<WireAnswer> {
    return decompressed(await this.sendWithCredentials(wire));
  }

  close(): void {
    this.queue.close();
    this.agents.calls.destroy();
    this.agents.watches.destroy();
    this.access.abandon?.();
  }

  /** After a 401, the request is sent once more with fresh credentials. */
  private async sendWithCredentials(wire: WireRequest): Promise<IncomingMessage> {
    const response = await this.send(wire, await this.fetchCredentials(wire, { rejected: false }));
    if (response.statusCode !== 401) return response;
    // The body is not read, because it may never end.
    response.destroy();
    return this.send(wire, await this.fetchCredentials(wire, { rejected: true }));
  }

  private async fetchCredentials(
    { signal, hold }: WireRequest,
    request: { readonly rejected: boolean },
  ): Promise<Credentials> {
    this.requestsAwaitingCredentials += 1;
    const resumeTimeLimit = this.access.isAttended === true ? hold() : undefined;
    try {
      return await untilAborted(this.access.credentials(request), signal);
    } finally {
      resumeTimeLimit?.();
      this.requestsAwaitingCredentials -= 1;
      // A plugin that hangs must not outlive the last request that waits for it.
      if (this.requestsAwaitingCredentials === 0 && signal.aborted) this.access.abandon?.();
    }
  }

  private send(wire: WireRequest, credentials: Credentials): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      this.queue.add(wire, () => this.startRequest(wire, credentials, resolve, reject), reject);
    });
  }

  private startRequest(
    wire: WireRequest,
    credentials: Credentials,
    resolve: (response: IncomingMessage) => void,
    reject: (failure: Error) => void,
  ): http.ClientRequest {
    const request = this.createRequest(wire, credentials);
    let state: 'waiting' | 'answered' | 'sentAgain' = 'waiting';
    request.once('socket', (socket) => socket.setKeepAlive(true, keepAliveProbeMilliseconds));
    request.once('response', (response) => {
      state = 'answered';
      resolve(response);
    });
    request.on('error', (failure) => {
      // A server may close an idle connection just as a request leaves. Reading again is harmless,
      // writing again might not be.
      const wasStale = state === 'waiting' && request.reusedSocket && isConnectionLost(failure);
      if (!wasStale || wire.method !== 'GET') return reject(failure);
      state = 'sentAgain';
      // Not `resolve(this.send())`: if the request was cancelled, nothing would handle that
      // promise's rejection.
      this.send(wire, credentials).then(resolve, reject);
    });
    // A server that switches protocols unasked has its socket destroyed without an error and
    // without a response.
    request.once('close', () => {
      if (state === 'waiting') reject(new Error('the connection was closed without a response'));
    });
    // With a string as the body, Node would encode the headers a second time.
    return request.end(wire.body === undefined ? undefined : Buffer.from(wire.body));
  }

  private createRequest(wire: WireRequest, credentials: Credentials): http.ClientRequest {
    const { server, disableCompression } = this.access;
    const isSecure = server.protocol === 'https:';
    refuseExposedCredentials(this.access, this.chosenProxy, credentials);
    if (isSecure) this.checkPem(credentials.tls);
    const pathPrefix = server.pathname.replace(/\/+$/, '');
    return (isSecure ? https : http).request({
      // These are part of the agent's pool name: a rotated certificate opens new connections and
      // leaves running ones alone.
      ...(isSecure && credentials.tls),
      host: hostOf(server),
      port: portOf(server),
      method: wire.method,
      path: `${pathPrefix}${wire.path}`,
      headers: {
        ...(!disableCompression && { 'Accept-Encoding': 'gzip' }),
        ...encodeHeaders(credentials),
        ...wire.headers,
      },
      agent: wire.isWatch ? this.agents.watches : this.agents.calls,
    });
  }
}

/**
 * Go sends names such as that of an impersonated user as UTF-8, and Node writes every character of
 * a header as one byte.
 */
const encodeHeaders = ({ headers }: Credentials): Record<string, string[]> =>
  Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [
      name,
      [value].flat().map((text) => Buffer.from(text).toString('latin1')),
    ]),
  );
