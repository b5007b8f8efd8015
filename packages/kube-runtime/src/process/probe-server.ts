import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { refuseMisspeltOptions } from './demand-options.js';

/**
 * A health check. Returns undefined if it passes, otherwise the reason. It also fails if it throws
 * or times out.
 */
export type Check = () => string | undefined | Promise<string | undefined>;

/** Where `startProbeServer` listens, and the checks and metrics that it serves. */
export interface ProbeServerOptions {
  /** Port to listen on; 0 picks a free one. Default: 8081. */
  readonly port?: number | undefined;
  /** Address to listen on. Default: all, since the kubelet probes from outside the pod. */
  readonly host?: string | undefined;
  /**
   * Liveness checks, served at /healthz. Don't check other systems here: a restart won't fix them.
   */
  readonly healthz?: Readonly<Record<string, Check>> | undefined;
  /** Readiness checks, served at /readyz. */
  readonly readyz?: Readonly<Record<string, Check>> | undefined;
  /** Served at /metrics. */
  readonly metrics?: { readonly contentType: string; text(): Promise<string> } | undefined;
  /** Time limit of one check. Default: 2,000. */
  readonly checkTimeoutMilliseconds?: number | undefined;
}

/** A running server for health probes and metrics. */
export interface ProbeServer {
  readonly url: string;
  readonly port: number;
  /** From now on /readyz fails: the first step of shutting down. */
  setStopping(): void;
  stop(): Promise<void>;
}

/** What the server answers with. */
interface Endpoints {
  readonly checks: Readonly<Record<Probe, Readonly<Record<string, Check>>>>;
  readonly metrics: ProbeServerOptions['metrics'];
  readonly checkTimeoutMilliseconds: number;
}

type Probe = 'healthz' | 'readyz';

const optionNames: readonly (keyof ProbeServerOptions)[] = [
  'port',
  'host',
  'healthz',
  'readyz',
  'metrics',
  'checkTimeoutMilliseconds',
];

/**
 * Serves /healthz, /readyz and /metrics. `?verbose` lists the checks, and a path such as
 * /readyz/caches runs a single one. `runProgram` starts it for you.
 *
 * @example
 * const probes = await startProbeServer({
 *   readyz: { caches: () => (pods.hasSynced() ? undefined : 'pods not listed yet') },
 * });
 */
export const startProbeServer = async (options: ProbeServerOptions = {}): Promise<ProbeServer> => {
  refuseMisspeltOptions('startProbeServer', options, optionNames);
  const {
    port = 8081,
    host,
    healthz = {},
    readyz = {},
    metrics,
    checkTimeoutMilliseconds = 2000,
  } = options ?? {};
  let isStopping = false;
  const checks = {
    healthz: { ping: () => undefined, ...healthz },
    readyz: { ...readyz, shutdown: () => (isStopping ? 'shutting down' : undefined) },
  };
  const endpoints = { checks, metrics, checkTimeoutMilliseconds };

  const sockets = new Set<Socket>();
  const server = createServer((request, response) => {
    route(endpoints, request, response).catch(() => send(response, 500, 'internal error\n'));
  });
  server.on('connection', (socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, resolve);
  });
  const address = server.address() as AddressInfo;
  return {
    port: address.port,
    url: `http://${host ?? '127.0.0.1'}:${address.port}`,
    setStopping: () => {
      isStopping = true;
    },
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        sockets.forEach((socket) => socket.destroy());
      }),
  };
};

async function route(
  endpoints: Endpoints,
  { method, url = '/' }: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (method !== 'GET' && method !== 'HEAD') return send(response, 405, 'only GET\n');
  const { metrics } = endpoints;
  const { pathname, searchParams } = new URL(url, 'http://probe');
  const [, endpoint, checkName, ...rest] = pathname.split('/');
  if (endpoint === 'metrics' && checkName === undefined && metrics !== undefined) {
    return send(response, 200, await metrics.text(), metrics.contentType);
  }
  if ((endpoint === 'healthz' || endpoint === 'readyz') && rest.length === 0) {
    const isVerbose = searchParams.has('verbose');
    return answerProbe(endpoints, { probe: endpoint, checkName, isVerbose }, response);
  }
  return send(response, 404, 'not found\n');
}

interface ProbeRequest {
  readonly probe: Probe;
  /** If it is absent or empty, all checks run. */
  readonly checkName: string | undefined;
  readonly isVerbose: boolean;
}

async function answerProbe(
  { checks, checkTimeoutMilliseconds }: Endpoints,
  { probe, checkName, isVerbose }: ProbeRequest,
  response: ServerResponse,
): Promise<void> {
  const selected = Object.entries(checks[probe]).filter(
    ([name]) => !checkName || name === checkName,
  );
  if (selected.length === 0) return send(response, 404, 'no such check\n');
  const results = await Promise.all(
    selected.map(([name, check]) => runCheck(name, check, checkTimeoutMilliseconds)),
  );
  const lines = results.map(({ name, reason }) =>
    reason === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${reason}\n`,
  );
  const hasFailed = results.some(({ reason }) => reason !== undefined);
  if (hasFailed) return send(response, 503, `${lines.join('')}${probe} check failed\n`);
  send(response, 200, isVerbose ? `${lines.join('')}${probe} check passed\n` : 'ok');
}

async function runCheck(
  name: string,
  check: Check,
  milliseconds: number,
): Promise<{ readonly name: string; readonly reason: string | undefined }> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<string>((resolve) => {
    timer = setTimeout(resolve, milliseconds, `no answer within ${milliseconds} ms`);
  });
  try {
    return { name, reason: await Promise.race([check(), timeout]) };
  } catch (error) {
    return { name, reason: error instanceof Error ? error.message : 'the check failed' };
  } finally {
    clearTimeout(timer);
  }
}

function send(
  response: ServerResponse,
  code: number,
  text: string,
  contentType = 'text/plain; charset=utf-8',
): void {
  response.writeHead(code, {
    'content-type': contentType,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
  });
  response.end(text);
}
