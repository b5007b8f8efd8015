import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { onAbort } from '../clock/on-abort.js';
import type { Access, Credentials } from './access/access.js';
import { createPemCheck } from './access/check-pem.js';
import { decompressed, type WireAnswer } from './answer.js';
import { keepAliveProbeMilliseconds } from './connection-options.js';
import { clientError, type KubeError } from './error.js';
import { agentFor } from './proxy/agent.js';
import { type Environment, hostOf, portOf, proxyFor } from './proxy/choose-proxy.js';

export interface WireRequest {
  readonly method: string;
  /** Path and query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  readonly signal: AbortSignal;
  /** Pauses the request's timeout while a user logs in; see `TimeLimit`. */
  readonly hold: () => () => void;
  /**
   * Watches live long and have a pool of their own, so they never take a place from other calls.
   */
  readonly isWatch?: boolean;
}

export interface Transport {
  /** For metrics. */
  readonly host: string;
  /** Host and port of the proxy, for messages. */
  readonly proxy?: string | undefined;
  /** Sends, and resolves with the answer's head. Rejects with whatever the socket said. */
  open(request: WireRequest): Promise<WireAnswer>;
  /** Closes every connection; what is sent later, or again, rejects. */
  close(): void;
}

/**
 * Below the keep-alive time of API servers and of Node's own servers (whose announced time the
 * agent honours).
 */
const idleMilliseconds = 60_000;

export const closed = (): KubeError => clientError('ClientClosed', 'the client is closed');

export const isConnectionLost = (failure: unknown): boolean =>
  ['ECONNRESET', 'EPIPE'].includes((failure as { code?: string } | undefined)?.code ?? '');

/** HTTP over our own keep-alive agent: one connection carries any number of consecutive calls. */
export const createTransport = (
  access: Access,
  options: { readonly maximumRequestsInFlight: number; readonly env: Environment },
): Transport => {
  const { server } = access;
  const isSecure = server.protocol === 'https:';
  const proxy = proxyFor(server, options.env, access.proxyUrl);
  const agentOptions = {
    keepAlive: true,
    keepAliveMsecs: keepAliveProbeMilliseconds,
    timeout: idleMilliseconds,
  };
  const callAgent = agentFor(server, proxy, agentOptions);
  const watchAgent = agentFor(server, proxy, agentOptions);
  const turns = createTurns(options.maximumRequestsInFlight || Infinity);
  const prefix = server.pathname.replace(/\/+$/, '');
  const running = new Set<(failure: Error) => void>();
  const checkPem = createPemCheck(access.kubeconfig);
  let isClosed = false;

  const attempt = (wire: WireRequest, credentials: Credentials): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      // Asked last: the client may have been closed while credentials were fetched.
      if (isClosed) throw closed();
      wire.signal.throwIfAborted();
      let request: http.ClientRequest | undefined;
      // A request without a socket reports nothing when it is destroyed.
      const cancel = (failure: Error): void => {
        request?.destroy(failure);
        reject(failure);
        end();
      };
      const start = (): void => {
        try {
          if (isClosed) throw closed();
          request = startRequest(wire, credentials, resolve, reject).once('close', end);
        } catch (failure) {
          cancel(failure as Error);
        }
      };
      const end = (): void => {
        running.delete(cancel);
        stopListening();
        turns.leave(start);
      };
      const stopListening = onAbort(wire.signal, () => cancel(new Error('aborted')));
      running.add(cancel);
      if (wire.isWatch) start();
      else turns.enter(start);
    });

  const startRequest = (
    wire: WireRequest,
    credentials: Credentials,
    resolve: (response: IncomingMessage) => void,
    reject: (failure: Error) => void,
  ): http.ClientRequest => {
    if (isSecure) checkPem(credentials.tls);

    // TLS facts are part of the agent's pool name: a rotated certificate opens new connections and
    // leaves running ones alone.
    const request = (isSecure ? https : http).request({
      ...(isSecure && credentials.tls),
      host: hostOf(server),
      port: portOf(server),
      method: wire.method,
      path: `${prefix}${wire.path}`,
      headers: {
        ...(!access.disableCompression && { 'Accept-Encoding': 'gzip' }),
        ...encodeHeaders(credentials),
        ...wire.headers,
      },
      agent: wire.isWatch ? watchAgent : callAgent,
    });
    request.once('socket', (socket) => socket.setKeepAlive(true, keepAliveProbeMilliseconds));
    let isAnswered = false;
    request.once('response', (response) => {
      isAnswered = true;
      resolve(response);
    });
    request.on('error', (failure) => {
      // A server may close an idle connection just as a request leaves. Reading again is harmless,
      // writing again might not be.
      if (
        wire.method !== 'GET' ||
        isAnswered ||
        !request.reusedSocket ||
        !isConnectionLost(failure)
      ) {
        return reject(failure);
      }
      isAnswered = true;
      // Not `resolve(attempt())`: if the request was cancelled, nothing would handle that promise's
      // rejection.
      attempt(wire, credentials).then(resolve, reject);
    });
    // A server that switches protocols unasked has its socket destroyed without an error and
    // without a response.
    request.once('close', () => {
      if (!isAnswered) reject(new Error('the connection was closed without a response'));
    });
    // With a string as the body, Node would encode the headers a second time.
    return request.end(wire.body === undefined ? undefined : Buffer.from(wire.body));
  };

  let waiting = 0;
  /**
   * A plugin that hangs must outlive neither the call's limit nor the last one that waits for it.
   */
  const credentialsFor = async (
    { signal, hold }: WireRequest,
    request: { readonly rejected: boolean },
  ): Promise<Credentials> => {
    waiting += 1;
    const goOn = access.isAttended === true ? hold() : undefined;
    try {
      return await untilAborted(access.credentials(request), signal);
    } finally {
      goOn?.();
      waiting -= 1;
      if (waiting === 0 && signal.aborted) access.abandon?.();
    }
  };

  const send = async (wire: WireRequest): Promise<IncomingMessage> => {
    const response = await attempt(wire, await credentialsFor(wire, { rejected: false }));
    if (response.statusCode !== 401) return response;
    // Not read to its end: it may have none.
    response.destroy();
    return attempt(wire, await credentialsFor(wire, { rejected: true }));
  };

  return {
    host: server.host,
    proxy: proxy?.address.host,
    open: async (wire) => decompressed(await send(wire)),
    close: () => {
      isClosed = true;
      for (const cancel of running) cancel(closed());
      callAgent.destroy();
      watchAgent.destroy();
      access.abandon?.();
    },
  };
};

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

export const untilAborted = <T>(work: Promise<T>, signal: AbortSignal): Promise<T> =>
  new Promise((resolve, reject) => {
    const stopListening = onAbort(signal, () => reject(new Error('aborted')));
    work.then(resolve, reject).finally(stopListening);
  });

/**
 * Starts requests in order, so many at a time. An agent's `maxSockets` would not count connections
 * that a proxy is still opening, and would forget the waiting requests if those fail.
 */
const createTurns = (size: number) => {
  const waiting = new Set<() => void>();
  const started = new Set<() => void>();
  const next = (): void => {
    for (const start of waiting) {
      if (started.size >= size) return;
      waiting.delete(start);
      started.add(start);
      start();
    }
  };
  return {
    enter: (start: () => void): void => {
      waiting.add(start);
      next();
    },
    leave: (start: () => void): void => {
      waiting.delete(start);
      // A request closes just before its connection returns to the pool.
      if (started.delete(start)) queueMicrotask(next);
    },
  };
};
