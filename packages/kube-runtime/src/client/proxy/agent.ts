import http from 'node:http';
import https from 'node:https';
import type { Duplex } from 'node:stream';
import { callbackify } from 'node:util';
import type { TlsFacts } from '../access/access.js';
import {
  buildTlsOptions,
  keepAliveProbeMilliseconds,
  socketOptions,
} from '../connection-options.js';
import { pinLocalhost } from '../loopback.js';
import { type Environment, loginHeaders, type Proxy, proxyFor } from './choose-proxy.js';

/** The time that client-go gives a new connection. */
const connectMilliseconds = 30_000;

/** The proxy is unreachable or has refused the connection. The message names the proxy. */
export class ProxyError extends Error {}

/** Node's agents have this method, and its types leave it out. */
type Pool = http.Agent & { addRequest(request: http.ClientRequest, options: object): void };

/**
 * Node's own pool of connections to one server, with our TLS and socket options. A proxy changes
 * only where the sockets come from, so TLS and credentials work alike.
 */
export const agentFor = (
  server: URL,
  proxy: Proxy | undefined,
  options: http.AgentOptions = {},
): http.Agent => {
  const isSecure = server.protocol === 'https:';
  const agent = new (isSecure ? https : http).Agent(options) as Pool;
  const create = agent.createConnection.bind(agent);
  const withOptions = (target: https.RequestOptions): https.RequestOptions => ({
    ...target,
    ...(isSecure
      ? buildTlsOptions(target)
      : { ...socketOptions, ...pinLocalhost(server.hostname) }),
  });
  if (proxy === undefined) {
    agent.createConnection = (target, callback) => create(withOptions(target), callback);
    return agent;
  }

  const connector = new ProxyConnector(proxy, server, (target, socket) =>
    isSecure
      ? (create({ ...withOptions(target), socket } as http.ClientRequestArgs) as Duplex)
      : socket,
  );
  // An agent takes a socket that is ready later through the callback.
  const connect = callbackify((target: http.ClientRequestArgs) => connector.connect(target));
  agent.createConnection = connect as http.Agent['createConnection'];
  const destroy = agent.destroy.bind(agent);
  agent.destroy = () => {
    connector.abortAll();
    destroy();
  };
  // Plain HTTP is forwarded, as in Go: most proxies open tunnels only to ports of HTTPS.
  if (!isSecure && proxy.address.protocol.startsWith('http')) forwardRequests(agent, server, proxy);
  return agent;
};

/** Opens connections to one server through a proxy. */
class ProxyConnector {
  private readonly attempts = new Set<AbortController>();

  /** @param wrapSocket Adds the server's TLS, if it has any. */
  constructor(
    private readonly proxy: Proxy,
    private readonly server: URL,
    private readonly wrapSocket: (target: http.ClientRequestArgs, socket: Duplex) => Duplex,
  ) {}

  async connect(target: http.ClientRequestArgs): Promise<Duplex> {
    const { proxy, server } = this;
    const attempt = new AbortController();
    const timer = setTimeout(() => attempt.abort(), connectMilliseconds);
    this.attempts.add(attempt);
    try {
      const { connectThrough } = await import('./tunnel.js');
      const socket = await connectThrough(proxy, server, target as TlsFacts, attempt.signal);
      socket.setNoDelay().setKeepAlive(true, keepAliveProbeMilliseconds);
      return this.wrapSocket(target, socket);
    } catch (failure) {
      // The libraries' errors carry the password, so they are not attached as the cause.
      const { code, message } = failure as { readonly code?: string; readonly message?: string };
      const detail = attempt.signal.aborted ? 'no answer' : (code ?? message);
      // oxlint-disable-next-line preserve-caught-error
      throw new ProxyError(`no connection through the proxy ${proxy.address.host} (${detail})`);
    } finally {
      clearTimeout(timer);
      this.attempts.delete(attempt);
    }
  }

  abortAll(): void {
    for (const attempt of this.attempts) attempt.abort();
  }
}

/** Gives each request the whole URL and the login, which a forwarding proxy needs. */
function forwardRequests(agent: Pool, server: URL, proxy: Proxy): void {
  const add = agent.addRequest.bind(agent);
  agent.addRequest = (request, target) => {
    request.path = `${server.origin}${request.path}`;
    for (const [name, value] of Object.entries(loginHeaders(proxy))) request.setHeader(name, value);
    add(request, target);
  };
}

/**
 * An agent for `node:http` or `node:https` that reaches the server of `url` as a `KubeClient`
 * would: with the same TLS and socket options, and through the proxy that `HTTPS_PROXY`,
 * `HTTP_PROXY` and `NO_PROXY` name. Destroy it when you are done.
 *
 * @param env Default: `process.env`.
 * @throws KubeError of reason `ClientConfiguration` if the proxy's address cannot be read.
 * @example https.get(url, { agent: createHttpAgent(url) }, onResponse);
 */
export const createHttpAgent = (url: string, env: Environment = process.env): http.Agent => {
  const server = new URL(url);
  return agentFor(server, proxyFor(server, env));
};
