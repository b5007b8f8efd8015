import { createServer, type ServerResponse } from 'node:http';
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

interface Verdict {
  readonly name: string;
  readonly reason: string | undefined;
}

const judge = async ([name, check]: [string, Check], milliseconds: number): Promise<Verdict> => {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<string>((resolve) => {
    timer = setTimeout(resolve, milliseconds, `no answer within ${milliseconds} ms`);
  });
  try {
    return { name, reason: await Promise.race([check(), late]) };
  } catch (error) {
    return { name, reason: error instanceof Error ? error.message : 'the check failed' };
  } finally {
    clearTimeout(timer);
  }
};

const send = (
  response: ServerResponse,
  code: number,
  text: string,
  contentType = 'text/plain; charset=utf-8',
) => {
  response.writeHead(code, {
    'content-type': contentType,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
  });
  response.end(text);
};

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
  const checks: Readonly<Record<string, Readonly<Record<string, Check>>>> = {
    healthz: { ping: () => undefined, ...healthz },
    readyz: { ...readyz, shutdown: () => (isStopping ? 'shutting down' : undefined) },
  };

  const probe = async (
    response: ServerResponse,
    kind: string,
    only: string | undefined,
    isVerbose: boolean,
  ) => {
    const asked = Object.entries(checks[kind] ?? {}).filter(
      ([name]) => only === undefined || name === only,
    );
    if (asked.length === 0) return send(response, 404, 'no such check\n');
    const verdicts = await Promise.all(
      asked.map((entry) => judge(entry, checkTimeoutMilliseconds)),
    );
    const failed = verdicts.some(({ reason }) => reason !== undefined);
    const lines = verdicts.map(({ name, reason }) =>
      reason === undefined ? `[+]${name} ok` : `[-]${name} failed: ${reason}`,
    );
    const outcome = failed ? 'failed' : 'passed';
    send(
      response,
      failed ? 503 : 200,
      failed || isVerbose ? `${lines.join('\n')}\n${kind} check ${outcome}\n` : 'ok',
    );
  };

  const answer = async (method: string, target: string, response: ServerResponse) => {
    if (method !== 'GET' && method !== 'HEAD') return send(response, 405, 'only GET\n');
    const { pathname, searchParams } = new URL(target, 'http://probe');
    const [, kind = '', only, more] = pathname.split('/');
    if (kind === 'metrics' && only === undefined && metrics !== undefined) {
      return send(response, 200, await metrics.text(), metrics.contentType);
    }
    if ((kind === 'healthz' || kind === 'readyz') && more === undefined) {
      return probe(response, kind, only || undefined, searchParams.has('verbose'));
    }
    return send(response, 404, 'not found\n');
  };

  const sockets = new Set<Socket>();
  const server = createServer((request, response) => {
    answer(request.method ?? '', request.url ?? '/', response).catch(() =>
      send(response, 500, 'internal error\n'),
    );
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
