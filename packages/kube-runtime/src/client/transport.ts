import http, { type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import https from 'node:https';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { onAbort } from '../clock/on-abort.js';
import type { Access, Credentials } from './access/access.js';
import { KubeError } from './error.js';

export interface WireRequest {
  readonly method: string;
  /** Path and query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  readonly signal: AbortSignal;
  /** Stops the request's clock while a person logs in; see `TimeLimit`. */
  readonly hold: () => () => void;
  /** Watches live long and have a pool of their own, so they never take a place from other calls. */
  readonly isWatch?: boolean;
}

/** An answer whose head has arrived. */
export interface WireAnswer extends AsyncIterable<Buffer> {
  readonly statusCode?: number | undefined;
  readonly headers: IncomingHttpHeaders;
}

export interface Transport {
  /** For metrics. */
  readonly host: string;
  /** Sends, and resolves with the answer's head. Rejects with whatever the socket said. */
  open(request: WireRequest): Promise<WireAnswer>;
  /** Closes every connection; what is sent later, or again, rejects. */
  close(): void;
}

/** Below the keep-alive time of API servers and of Node's own servers (whose announced time the agent honours). */
const idleMilliseconds = 60_000;
const keepAliveProbeMilliseconds = 30_000;

export const closed = (): KubeError => new KubeError({ code: 0, reason: 'ClientClosed', message: 'the client is closed' });

const wasClosedWhileIdle = (failure: unknown, request: http.ClientRequest): boolean =>
  request.reusedSocket && ['ECONNRESET', 'EPIPE'].includes((failure as { code?: string }).code ?? '');

/** HTTP over our own keep-alive agent: one connection carries any number of consecutive calls. */
export const createTransport = (access: Access, options: { readonly maximumRequestsInFlight: number }): Transport => {
  const { server } = access;
  const isSecure = server.protocol === 'https:';
  const agentOptions = {
    keepAlive: true,
    keepAliveMsecs: keepAliveProbeMilliseconds,
    timeout: idleMilliseconds,
    scheduling: 'lifo' as const,
  };
  const createAgent = (maxSockets: number) => {
    const agent = new (isSecure ? https : http).Agent({ ...agentOptions, maxSockets });
    const connect = agent.createConnection.bind(agent);
    // An agent connects again for requests that waited for their turn, even once it and they were destroyed.
    agent.createConnection = (target, done) => {
      if (!isClosed) return connect(target, done);
      done?.(closed(), undefined as never);
      return undefined;
    };
    return agent;
  };
  const callAgent = createAgent(options.maximumRequestsInFlight);
  const watchAgent = createAgent(Infinity);
  const prefix = server.pathname.replace(/\/+$/, '');
  const running = new Map<http.ClientRequest, (failure: Error) => void>();
  let isClosed = false;

  const attempt = (wire: WireRequest, credentials: Credentials): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      // Asked last: the client may have been closed while credentials were fetched.
      if (isClosed) throw closed();
      // TLS facts are part of the agent's pool name: a rotated certificate opens new connections and leaves running ones alone.
      const request = (isSecure ? https : http).request({
        ...(isSecure && credentials.tls),
        host: server.hostname.replace(/^\[|\]$/g, ''),
        port: server.port === '' ? (isSecure ? 443 : 80) : server.port,
        method: wire.method,
        path: `${prefix}${wire.path}`,
        headers: { 'Accept-Encoding': 'gzip', ...headersOf(credentials), ...wire.headers },
        agent: credentials.agent ?? (wire.isWatch ? watchAgent : callAgent),
        signal: wire.signal,
      });
      running.set(request, reject);
      request.once('close', () => running.delete(request));
      request.once('socket', (socket) => socket.setKeepAlive(true, keepAliveProbeMilliseconds));
      let isAnswered = false;
      request.once('response', (response) => {
        isAnswered = true;
        resolve(response);
      });
      request.on('error', (failure) => {
        // A server may close an idle connection just as a request leaves. Reading again is harmless, writing again might not be.
        if (wire.method === 'GET' && !isAnswered && wasClosedWhileIdle(failure, request) && !wire.signal.aborted)
          resolve(attempt(wire, credentials));
        else reject(failure);
      });
      // A server that switches protocols unasked has its socket destroyed without an error and without a response.
      request.once('close', () => isAnswered || reject(new Error('the connection was closed without a response')));
      request.end(wire.body);
    });

  let waiting = 0;
  /** A plugin that hangs must outlive neither the call's limit nor the last one that waits for it. */
  const credentialsFor = async ({ signal, hold }: WireRequest, request: { readonly rejected: boolean }): Promise<Credentials> => {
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
    open: async (wire) => decompressed(await send(wire)),
    close: () => {
      isClosed = true;
      // Each by itself: a destroyed agent keeps the requests that wait for their turn, and says nothing to them.
      for (const [request, reject] of running) {
        request.destroy(closed());
        reject(closed());
      }
      callAgent.destroy();
      watchAgent.destroy();
      access.abandon?.();
      access.close?.();
    },
  };
};

/** Decompresses as the reader asks for more, so every bound on a size counts the decompressed bytes. */
const decompressed = (response: IncomingMessage): WireAnswer => {
  const { statusCode, headers } = response;
  if (headers['content-encoding']?.toLowerCase() !== 'gzip') return response;
  return {
    statusCode,
    headers,
    async *[Symbol.asyncIterator]() {
      try {
        yield* pipeline(response, createGunzip({ chunkSize: 64 * 1024 }), () => undefined);
      } catch (failure) {
        if (!String((failure as { code?: unknown }).code).startsWith('Z_')) throw failure;
        throw new KubeError({ code: 0, reason: 'ClientResponse', message: 'the compressed response is incomplete or damaged' });
      }
    },
  };
};

const headersOf = ({ headers }: Credentials): Record<string, string | string[]> =>
  Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, typeof value === 'string' ? value : [...value]]));

export const untilAborted = <T>(work: Promise<T>, signal: AbortSignal): Promise<T> =>
  new Promise((resolve, reject) => {
    const stopListening = onAbort(signal, () => reject(new Error('aborted')));
    work.then(resolve, reject).finally(stopListening);
  });

export interface Answer {
  readonly code: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** Reads an answer to its end. One that is larger than the bound is refused: a list that large must be paged. */
export const readAnswer = async (response: WireAnswer, maximumBytes: number): Promise<Answer> => {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response) {
    size += chunk.length;
    if (size > maximumBytes) {
      throw new KubeError({ code: 0, reason: 'ClientResponse', message: `the response is larger than ${maximumBytes} bytes` });
    }
    chunks.push(chunk);
  }
  return { code: response.statusCode ?? 0, headers: response.headers, text: Buffer.concat(chunks).toString('utf8') };
};
