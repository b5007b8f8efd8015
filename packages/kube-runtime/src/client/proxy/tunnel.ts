import { EventEmitter, once } from 'node:events';
import type { ClientRequest } from 'node:http';
import net from 'node:net';
import tls from 'node:tls';
import { HttpsProxyAgent, type HttpsProxyAgentOptions } from 'https-proxy-agent';
import { SocksClient } from 'socks';
import type { TlsFacts } from '../access/access.js';
import { rootsWithExtraCaCerts, systemRoots } from '../access/system-roots.js';
import { buildTlsOptions, socketOptions } from '../connection-options.js';
import { pinLocalhost } from '../loopback.js';
import { hostOf, loginHeaders, portOf, type Proxy } from './choose-proxy.js';

/**
 * A socket that carries requests to the server, without the server's TLS. This file and its
 * libraries are loaded only for a proxy.
 */
export const connectThrough = async (
  proxy: Proxy,
  server: URL,
  facts: TlsFacts,
  signal: AbortSignal,
): Promise<net.Socket> => {
  const { address, login } = proxy;
  const destination = { host: hostOf(server), port: portOf(server) };
  const isSecure = address.protocol === 'https:';
  const host = hostOf(address);
  const port = portOf(address);
  const options = {
    ...(isSecure ? await buildProxyTlsOptions(host, facts) : socketOptions),
    ...(server.protocol === 'http:' && pinLocalhost(host)),
    host,
    port,
    signal,
  };
  // Node dials even if the signal has aborted, and that socket then keeps the process alive.
  signal.throwIfAborted();
  const connect = async (): Promise<net.Socket> => {
    const socket = isSecure ? tls.connect(options) : net.connect(options);
    await once(socket, isSecure ? 'secureConnect' : 'connect');
    return socket;
  };

  if (address.protocol.startsWith('socks')) {
    const type = address.protocol.includes('4') ? 4 : 5;
    const { socket } = await SocksClient.createConnection({
      command: 'connect',
      proxy: { host, port, type, ...(login && { userId: login.user, password: login.password }) },
      destination,
      existing_socket: await connect(),
    });
    return socket;
  }
  if (server.protocol === 'http:') return connect();
  return openHttpTunnel(proxy, options, destination);
};

/** Connects to an HTTP proxy and sends it CONNECT. */
async function openHttpTunnel(
  proxy: Proxy,
  options: HttpsProxyAgentOptions<string>,
  destination: { readonly host: string; readonly port: number },
): Promise<net.Socket> {
  // The library would replay a refusal as the server's answer, and a proxy's 403 says nothing about
  // our credentials.
  let status = 0;
  const listener = new EventEmitter().once(
    'proxyConnect',
    ({ statusCode }: { readonly statusCode: number }) => {
      status = statusCode;
    },
  );
  // The password is not in the URL, which the library's debug output prints.
  const agent = new HttpsProxyAgent(proxy.address, {
    ...options,
    keepAlive: true,
    headers: loginHeaders(proxy),
  });
  const socket = await agent.connect(listener as ClientRequest, {
    ...destination,
    secureEndpoint: false,
  });
  if (status === 200) return socket;
  socket.destroy();
  if (Number.isNaN(status)) throw new Error('its answer is not HTTP');
  throw new Error(`status ${status}${status === 407 ? ', check its user and password' : ''}`);
}

/**
 * kubectl connects to a proxy with the cluster's TLS settings. Here, the system's authorities and
 * the proxy's own name are accepted as well.
 */
const buildProxyTlsOptions = async (
  host: string,
  { ca, cert, key, servername, rejectUnauthorized }: TlsFacts,
): Promise<tls.ConnectionOptions> => ({
  ...buildTlsOptions({
    ca: [(await systemRoots()) ?? rootsWithExtraCaCerts() ?? tls.rootCertificates, ca ?? []].flat(),
    rejectUnauthorized,
  }),
  cert,
  key,
  ...(net.isIP(host) === 0 && { servername: host }),
  checkServerIdentity: (_, certificate) => {
    const mismatch = tls.checkServerIdentity(host, certificate);
    return servername && tls.checkServerIdentity(servername, certificate) === undefined
      ? undefined
      : mismatch;
  },
});
