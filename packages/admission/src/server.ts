import { createServer as createHttpServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { Route } from '@gardener-inplace/admission-handlers';
import { requireKnownKeys, requireOptions } from '@gardener-inplace/api/internal';
import type { Logger, WebhookObserver } from '@gardener-inplace/kube-runtime';
import {
  type CertificateFiles,
  type CertificatePair,
  readCertificate,
  watchCertificate,
} from './certificate.js';
import { limitConnections } from './connections.js';
import {
  defaultDeadlineMilliseconds,
  Exchange,
  startTimer,
  writingMilliseconds,
} from './exchange.js';
import { createMemoryBudget, MemoryShare } from './memory.js';

/** The routes that `startAdmissionServer` serves, its address and certificate, and its limits. */
export interface AdmissionServerOptions {
  /**
   * By path, for example `/validate/shoots`. A route takes the parsed JSON body, and returns
   * `{ code, body }` or a promise of it. `reviewRoute` makes one from a handler.
   */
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

/**
 * Serves admission reviews and the scheduler extender. A renewed certificate is loaded without a
 * restart. If it is invalid, the old one stays in use. Requests in progress share a sixth of the
 * heap; one that does not fit gets status 503 and `Retry-After`.
 *
 * @throws Error if the certificate or the port cannot be used, and TypeError for an unknown
 *   option, or if `routes` or `log` is missing.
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
  requireOptions('startAdmissionServer', options, ['routes', 'log']);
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
  const { port = 9443, deadlineMilliseconds = defaultDeadlineMilliseconds, observer } = options;
  const budget = createMemoryBudget(options.maximumBodyBytes);
  const listener: RequestListener = (request, response) => {
    if (request.socket.destroyed) return;
    const exchange = new Exchange(request, response, new MemoryShare(budget), options);
    void exchange.serve(() => !server.listening);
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
  const stopReloading = pair && reloadCertificate(server as TlsServer, pair, options);
  const boundPort = (server.address() as AddressInfo).port;
  return {
    url: `${pair === undefined ? 'http' : 'https'}://127.0.0.1:${boundPort}`,
    port: boundPort,
    stop: async () => {
      stopReloading?.();
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      server.closeIdleConnections();
      const limit = startTimer(deadlineMilliseconds + writingMilliseconds, closeConnections);
      await closed;
      clearTimeout(limit);
    },
  };
}

/** Follows the certificate's files, if it has any. Returns a function that stops doing so. */
function reloadCertificate(
  server: TlsServer,
  loaded: CertificatePair,
  { tls, log, certificatePollMilliseconds = 10_000, observer }: AdmissionServerOptions,
): (() => void) | undefined {
  if (tls === undefined) return undefined;
  return watchCertificate(tls, loaded, certificatePollMilliseconds, {
    changed: (renewed) => {
      server.setSecureContext(renewed);
      log.info({}, 'Webhook certificate reloaded');
    },
    broken: (err) => log.error({ err }, 'New webhook certificate is unusable; keeping the old one'),
    read: (isUsable) => observer?.certificateRead(isUsable),
  });
}
