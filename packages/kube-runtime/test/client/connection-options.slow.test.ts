import { once } from 'node:events';
import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { createHttpAgent } from '../../src/client/proxy/agent.js';
import {
  base64,
  kubeconfig,
  open,
  readNode,
  startServer,
  toStop,
  write,
} from '../support/access.js';
import { certificates } from '../support/certificates.js';
import { failureOf } from '../support/failure-of.js';
import { type ProxyScheme, startProxy } from '../support/proxy.js';
import { json, startStubServer } from '../support/stub-server.js';

// Each connection to an https proxy parses all authorities. Node's own are enough here.
process.env['SSL_CERT_FILE'] = '/no/such/file';

afterEach(() => {
  jest.restoreAllMocks();
  delete process.env['NODE_EXTRA_CA_CERTS'];
});

/** Like the certificate of an issuing CA, this one is not signed by itself. */
const withoutRoot = certificates.server;

/** Sends a GET as checks, hooks and probes do. */
async function statusOf(url: string, env: Record<string, string>, ca?: string) {
  const agent = createHttpAgent(url, env);
  try {
    const request = (url.startsWith('https') ? https : http).get(url, { agent, ca });
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    return response.resume().statusCode;
  } finally {
    agent.destroy();
  }
}

/** Returns a function that lists how long each connection to a port would try one address. */
function watchAttemptTimeouts(): (url: string) => readonly unknown[] {
  const connect = jest.spyOn(net.Socket.prototype, 'connect');
  return (url) =>
    connect.mock.calls
      .map((args: unknown[]) => args.flat()[0] as net.TcpSocketConnectOpts)
      .filter(({ port }) => String(port) === new URL(url).port)
      .map((options) => options.autoSelectFamilyAttemptTimeout);
}

describe.each<ProxyScheme | 'no'>(['no', 'http', 'https', 'socks5'])('with %s proxy', (scheme) => {
  async function prepare() {
    const { tlsUrl } = await startServer();
    const proxy = scheme === 'no' ? undefined : await startProxy(scheme);
    const url = proxy ? tlsUrl.replace(/\/\/[^:]+/, '//kube.example') : tlsUrl;
    const env: Record<string, string> = proxy ? { HTTPS_PROXY: proxy.url } : {};
    const timeoutsOf = watchAttemptTimeouts();
    return { url, env, timeouts: () => timeoutsOf(proxy?.url ?? url) };
  }

  it('the client trusts a CA without its root, and waits for a distant address', async () => {
    const { url, env, timeouts } = await prepare();
    await readNode(await open({ server: { url, caData: withoutRoot }, env }));
    expect(timeouts()).toEqual([1000]);
  });

  it('so does any other request', async () => {
    const { url, env, timeouts } = await prepare();
    expect([await statusOf(url, env, withoutRoot), timeouts()]).toEqual([200, [1000]]);
  });

  it('a CA that has not signed the certificate is refused', async () => {
    const { url, env } = await prepare();
    await expect(statusOf(url, env, certificates.clientOne)).rejects.toThrow(
      /self.signed|UNABLE_TO/,
    );
  });
});

it('plain HTTP waits for a distant address too', async () => {
  const server = await startStubServer((_, response) => json(response, 200, {}));
  toStop.push(server.stop);
  const url = `http://127.0.0.1:${server.port}`;
  const timeoutsOf = watchAttemptTimeouts();
  expect([await statusOf(url, {}), timeoutsOf(url)]).toEqual([200, [1000]]);
});

it.each([
  ['a root', certificates.authority],
  ['a CA without its root', withoutRoot],
])('%s in NODE_EXTRA_CA_CERTS is trusted', async (_, pem) => {
  const { tlsUrl } = await startServer();
  process.env['NODE_EXTRA_CA_CERTS'] = await write('extra', pem);
  expect(await statusOf(tlsUrl, {})).toBe(200);
});

describe('what is not PEM', () => {
  const { authority, clientOne, clientOneKey } = certificates;

  it.each([
    ['a CA in base64', { caData: base64(authority) }, 'ClientConfiguration'],
    ['a CA on one line', { caData: authority.replaceAll('\n', '\\n') }, 'ClientConfiguration'],
    ['a key as the CA', { caData: clientOneKey }, 'ClientConfiguration'],
    ['a certificate', { certificate: base64(clientOne), key: clientOneKey }, 'ClientCredentials'],
    ['a key', { certificate: clientOne, key: base64(clientOneKey) }, 'ClientCredentials'],
  ])('is no network error: %s', async (_, fields, reason) => {
    const { tlsUrl } = await startServer();
    const client = await open({ server: { url: tlsUrl, caData: authority, ...fields } });
    expect(await failureOf(readNode(client))).toMatchObject({
      reason,
      message: expect.stringContaining('it must be PEM'),
    });
  });

  it('is refused in a kubeconfig too', async () => {
    const { tlsUrl } = await startServer();
    const cluster = { 'certificate-authority-data': base64(base64(authority)) };
    const client = await open({ kubeconfig: kubeconfig(tlsUrl, {}, cluster) });
    expect(await failureOf(readNode(client))).toMatchObject({ reason: 'ClientConfiguration' });
  });

  it('does not matter if the server is not verified', async () => {
    const { tlsUrl, callers } = await startServer();
    await readNode(await open({ server: { url: tlsUrl, caData: 'none', insecure: true } }));
    expect(callers).toHaveLength(1);
  });
});
