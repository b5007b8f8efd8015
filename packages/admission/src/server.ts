import {
  createServer as createHttpServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerResponse,
} from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { Answer, Route } from '@gardener-inplace/admission-handlers';
import { requireKnownKeys } from '@gardener-inplace/api/internal';
import type { Logger, WebhookObserver } from '@gardener-inplace/kube-runtime';
import {
  type CertificateFiles,
  type CertificatePair,
  readCertificate,
  watchCertificate,
} from './certificate.js';
import { limitConnections } from './connections.js';
import { createShares, defaultBodyBytes, readBody, type Share } from './memory.js';

/** The routes that `startAdmissionServer` serves, its address and certificate, and its limits. */
export interface AdmissionServerOptions {
  /** By path, for example `/validate/shoots`. */
  readonly routes: Readonly<Record<string, Route>>;
  /** Files with the serving certificate and its key. Default: plain HTTP on loopback. */
  readonly tls?: CertificateFiles | undefined;
  /** Default 9443; 0 takes any free port. */
  readonly port?: number | undefined;
  /** Default: all addresses with TLS, loopback without. */
  readonly host?: string | undefined;
  /** Receives failed requests and certificate changes. */
  readonly log: Logger;
  /** Readiness, served at /readyz. Default: always ready. */
  readonly isReady?: (() => boolean) | undefined;
  /** Slower requests get status 504. Default: 4,000, to fit a webhook's `timeoutSeconds: 5`. */
  readonly deadlineMilliseconds?: number | undefined;
  /** Maximum size of a request. Default: 7 MiB. */
  readonly maximumBodyBytes?: number | undefined;
  /** How often the certificate files are checked for changes. Default: 10,000. */
  readonly certificatePollMilliseconds?: number | undefined;
  /** Observes requests and certificate reads. Pass `createMetrics(…).webhook` to count them. */
  readonly observer?: WebhookObserver | undefined;
}

const optionNames: readonly (keyof AdmissionServerOptions)[] = [
  'routes',
  'tls',
  'port',
  'host',
  'log',
  'isReady',
  'deadlineMilliseconds',
  'maximumBodyBytes',
  'certificatePollMilliseconds',
  'observer',
];

/** A server that is listening. */
export interface AdmissionServer {
  /** Base URL for clients on the same machine. */
  readonly url: string;
  /** The port in use, also if 0 was asked for. */
  readonly port: number;
  /** Stops accepting requests and waits for those in progress. */
  stop(): Promise<void>;
}

const defaultDeadlineMilliseconds = 4000;
/** Extra time to send a response that was produced just before the deadline. */
const writingMilliseconds = 1000;

/** A timer with a longer delay than 32 bits hold would fire at once. */
const after = (milliseconds: number, run: () => void): NodeJS.Timeout =>
  setTimeout(run, Math.min(milliseconds, 2 ** 31 - 1));

/**
 * Serves admission reviews and the scheduler extender. A renewed certificate is loaded without a
 * restart. If it is invalid, the old one stays in use. Requests in progress share a sixth of the
 * heap; one that does not fit gets status 503 and `Retry-After`.
 *
 * @throws Error if the certificate or the port cannot be used, and TypeError for an unknown
 *   option.
 * @example
 * const server = await startAdmissionServer({
 *   routes: { '/validate/shoots': reviewRoute(shootHandler({ cloudProfileOf })) },
 *   tls,
 *   log,
 * });
 */
export async function startAdmissionServer(
  options: AdmissionServerOptions,
): Promise<AdmissionServer> {
  requireKnownKeys(options, optionNames, 'option');
  return openServer(
    options,
    options.tls === undefined ? undefined : await readCertificate(options.tls),
  );
}

/** `startAdmissionServer` with a certificate that may have no files. */
export async function openServer(
  options: AdmissionServerOptions,
  pair: CertificatePair | undefined,
): Promise<AdmissionServer> {
  const { tls, port = 9443, log, certificatePollMilliseconds = 10_000, observer } = options;
  const { deadlineMilliseconds = defaultDeadlineMilliseconds } = options;
  const newShare = createShares(options.maximumBodyBytes);
  const listener: RequestListener = (request, response) => {
    if (!request.socket.destroyed) {
      void serve(request, response, options, newShare(), () => !server.listening);
    }
  };
  if (pair !== undefined) observer?.certificateRead(true);
  const server: Server | TlsServer =
    pair === undefined ? createHttpServer(listener) : createTlsServer(pair, listener);
  server.headersTimeout = 32_000;
  server.requestTimeout = 32_000;
  server.keepAliveTimeout = 90_000;
  const closeConnections = limitConnections(server);
  const host = options.host ?? (pair === undefined ? '127.0.0.1' : undefined);
  await new Promise<void>((resolve, reject) =>
    server.once('error', reject).listen(port, host, resolve),
  );
  const stopWatching =
    tls === undefined || pair === undefined
      ? () => undefined
      : watchCertificate(tls, pair, certificatePollMilliseconds, {
          changed: (renewed) => {
            (server as TlsServer).setSecureContext(renewed);
            log.info({}, 'Webhook certificate reloaded');
          },
          broken: (err) =>
            log.error({ err }, 'New webhook certificate is unusable; keeping the old one'),
          read: (isUsable) => observer?.certificateRead(isUsable),
        });
  const bound = (server.address() as AddressInfo).port;
  return {
    url: `${pair === undefined ? 'http' : 'https'}://127.0.0.1:${bound}`,
    port: bound,
    stop: async () => {
      stopWatching();
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      server.closeIdleConnections();
      const limit = after(deadlineMilliseconds + writingMilliseconds, closeConnections);
      await closed;
      clearTimeout(limit);
    },
  };
}

async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  options: AdmissionServerOptions,
  share: Share,
  isStopping: () => boolean,
): Promise<void> {
  const { log, deadlineMilliseconds = defaultDeadlineMilliseconds, observer } = options;
  // Only known routes become label values, so that clients cannot create new time series.
  const webhook = findRoute(request, options) === undefined ? undefined : pathOf(request);
  const begun = performance.now();
  if (webhook !== undefined) observer?.begun(webhook);
  let timer: NodeJS.Timeout | undefined;
  // The deadline includes reading the body, so it covers slow clients too.
  const late = new Promise<Written>((resolve) => {
    timer = after(deadlineMilliseconds, () =>
      resolve(serializeAnswer(failure(504, 'the request took too long'))),
    );
  });
  // Serializing can fail as well: JSON.parse accepts deeper nesting than JSON.stringify.
  const answered = answer(request, options, share)
    .then(serializeAnswer)
    .then((whole) => fitting(whole, share))
    .catch((err: unknown) => {
      if (!request.complete || response.destroyed) {
        log.debug({ err }, 'Webhook client disconnected');
      } else {
        log.error({ err }, 'Admission request failed');
      }
      return serializeAnswer(failure(500, 'the request could not be answered'));
    });
  // A route may keep its body after the client has left, and a client may leave the response
  // unread.
  const { socket } = request;
  const closed = new Promise((resolve) => response.once('close', resolve));
  const limit = after(2 * deadlineMilliseconds + writingMilliseconds, () => {
    if (!response.writableFinished) socket.destroy();
    share.release();
  }).unref();
  void Promise.all([answered, closed]).then(() => {
    clearTimeout(limit);
    share.release();
  });
  const { code, text } = await Promise.race([answered, late]);
  clearTimeout(timer);
  if (webhook !== undefined) {
    observer?.ended({ webhook, code, seconds: (performance.now() - begun) / 1000 });
  }
  if (response.destroyed) return;
  const isUnread = !request.complete;
  response.writeHead(code, {
    'content-type': 'application/json',
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    // An API server then tries again, as long as the webhook's timeout allows.
    ...(text === busyText && { 'retry-after': '1' }),
    // A keep-alive connection would delay the shutdown.
    ...(isUnread || isStopping() ? { connection: 'close' } : {}),
  });
  response.end(text, () => {
    if (isUnread) request.destroy();
  });
}

interface Written {
  readonly code: number;
  readonly text: string;
}

const serializeAnswer = ({ code, body }: Answer): Written => ({ code, text: JSON.stringify(body) });

const failure = (code: number, error: string): Answer => ({ code, body: { error } });

const busy = failure(503, 'too many large requests are in progress');
const busyText = serializeAnswer(busy).text;
/** The limit on connections bounds the memory of these, so probes and errors are always sent. */
const shortAnswerLength = 4096;

/** A response stays in memory until the client has read it. */
function fitting(whole: Written, share: Share): Written {
  const room = share.resize(2 * whole.text.length);
  if (room === 'done' || whole.text.length < shortAnswerLength) return whole;
  return serializeAnswer(room === 'later' ? busy : failure(500, 'the response would be too large'));
}

const pathOf = ({ url }: IncomingMessage): string => (url ?? '').split('?')[0] ?? '';

function findRoute(
  request: IncomingMessage,
  { routes }: AdmissionServerOptions,
): Route | undefined {
  const path = pathOf(request);
  return Object.hasOwn(routes, path) ? routes[path] : undefined;
}

async function answer(
  request: IncomingMessage,
  options: AdmissionServerOptions,
  share: Share,
): Promise<Answer> {
  const { isReady = () => true, maximumBodyBytes = defaultBodyBytes } = options;
  const path = pathOf(request);
  if (path === '/healthz' && request.method === 'GET') return { code: 200, body: { status: 'ok' } };
  if (path === '/readyz' && request.method === 'GET') {
    return isReady()
      ? { code: 200, body: { status: 'ok' } }
      : failure(503, 'the caches are not filled yet');
  }
  const route = findRoute(request, options);
  if (route === undefined) return failure(404, 'no such path');
  if (request.method !== 'POST') return failure(405, 'only POST is supported');
  if (!/^application\/json\b/.test(request.headers['content-type'] ?? '')) {
    return failure(415, 'the body must be application/json');
  }
  const read = await readBody(request, maximumBodyBytes, share);
  if (read === 'later') return busy;
  if (read === 'never') {
    return failure(
      413,
      `the body is larger than ${maximumBodyBytes} bytes, or would take too much memory once parsed`,
    );
  }
  let body: unknown;
  try {
    body = JSON.parse(read.text);
  } catch {
    return failure(400, 'the body is not JSON');
  }
  return route(body);
}
