import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { inspect } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { proxyFor } from '../../src/client/proxy/choose-proxy.js';
import { connectThrough } from '../../src/client/proxy/tunnel.js';
import { createHttpAgent } from '../../src/client/proxy/agent.js';
import {
  base64,
  kubeconfig,
  open,
  plugin,
  readNode,
  startServer,
  toStop,
  write,
} from '../support/access.js';
import { certificates } from '../support/certificates.js';
import { failureOf } from '../support/failure-of.js';
import { startProxy } from '../support/proxy.js';
import { nodes } from '../support/resources.js';
import { json, startStubServer } from '../support/stub-server.js';
import { until } from '../support/until.js';

// Each connection to an https proxy parses all authorities. Node's own are enough here.
process.env['SSL_CERT_FILE'] = '/no/such/file';

const idToken = `${base64('{}')}.${base64('{"exp":4102444800}')}.x`;
const exec = (command: string) => ({
  exec: { command, apiVersion: 'client.authentication.k8s.io/v1' },
});
const pem = {
  clientCertificateData: certificates.clientOne,
  clientKeyData: certificates.clientOneKey,
};

const users: [string, () => object | Promise<object>, string][] = [
  ['a token', () => ({ token: 't' }), 'Bearer t'],
  [
    'a token file',
    async () => ({ tokenFile: await write('token', 'from-file\n') }),
    'Bearer from-file',
  ],
  ['a password', () => ({ username: 'jane', password: 'p' }), `Basic ${base64('jane:p')}`],
  [
    'a certificate',
    () => ({
      'client-certificate-data': base64(pem.clientCertificateData),
      'client-key-data': base64(pem.clientKeyData),
    }),
    'client-one',
  ],
  [
    'impersonation',
    () => ({ token: 't', as: 'jane', 'as-groups': ['dev', 'ops'] }),
    'Bearer t jane dev, ops',
  ],
  [
    'a plugin’s token',
    async () => exec((await plugin('login', '{"token":"NUMBER"}')).script),
    'Bearer 1',
  ],
  [
    'a plugin’s certificate',
    async () => ({
      exec: { command: 'cat', args: [await write('answer', JSON.stringify({ status: pem }))] },
    }),
    'client-one',
  ],
  [
    'an auth provider’s certificate',
    async () => ({
      'auth-provider': {
        name: 'exec',
        config: {
          exec: { command: 'cat', args: [await write('answer', JSON.stringify({ status: pem }))] },
        },
      },
    }),
    'client-one',
  ],
  [
    'an auth provider, with impersonation',
    () => ({
      'auth-provider': { name: 'oidc', config: { 'id-token': idToken } },
      as: 'jane',
      'as-groups': ['dev'],
    }),
    `Bearer ${idToken} jane dev`,
  ],
];

describe.each(['http', 'https', 'socks5'] as const)('a proxy that speaks %s', (scheme) => {
  /** Only the proxy can resolve the server's name. */
  const setUp = async (options?: Parameters<typeof startProxy>[1]) => {
    const server = await startServer();
    const proxy = await startProxy(scheme, options);
    const host = `api.cluster.test:${server.port}`;
    const config = (user: object, cluster: object = {}) =>
      kubeconfig(`https://${host}`, user, { 'tls-server-name': 'localhost', ...cluster });
    return { server, proxy, host, config };
  };

  it.each(users)(
    'carries %s, whether the kubeconfig or the environment names it',
    async (_, user, caller) => {
      const { server, proxy, host, config } = await setUp();
      await readNode(
        await open({
          kubeconfig: config(await user(), { 'proxy-url': proxy.url }),
          env: { NO_PROXY: '*' },
        }),
      );
      await readNode(
        await open({ kubeconfig: config(await user()), env: { HTTPS_PROXY: proxy.url } }),
      );
      expect([server.callers, proxy.asked]).toEqual([
        [caller, caller],
        [host, host],
      ]);
    },
  );

  it('serves a server that is described directly, as a pod’s is, and a KubeConfig', async () => {
    const { server, proxy, host, config } = await setUp();
    const direct = {
      url: `https://${host}`,
      serverName: 'localhost',
      caData: certificates.authority,
      token: 'pod',
    };
    await readNode(await open({ server: direct, env: { https_proxy: proxy.url } }));
    const object = new (await import('@kubernetes/client-node')).KubeConfig();
    object.loadFromString(config({ token: 'object' }, { 'proxy-url': proxy.url }));
    await readNode(await open({ kubeconfig: object }));
    expect(server.callers).toEqual(['Bearer pod', 'Bearer object']);
  });

  it('does not loosen the check of the server’s certificate', async () => {
    const { server, proxy, config } = await setUp();
    const client = await open({
      kubeconfig: config({ token: 't' }, { 'proxy-url': proxy.url, 'tls-server-name': undefined }),
    });
    expect((await failureOf(readNode(client))).message).toContain(
      `through the proxy ${proxy.host} failed: ERR_TLS_CERT_ALTNAME_INVALID`,
    );
    expect(server.callers).toEqual([]);
  });

  it('is asked for no more tunnels than requests may run, and they end with the client', async () => {
    const { server, proxy, config } = await setUp();
    const client = await open({
      kubeconfig: config({}, { 'proxy-url': proxy.url }),
      maximumRequestsInFlight: 3,
    });
    await Promise.all(Array.from({ length: 20 }, () => readNode(client)));
    expect([server.callers.length, proxy.asked.length]).toEqual([20, 3]);
    await client.close();
    await until(() => proxy.openSockets() === 0);
  });

  it('gets its user and password, which reach neither the server nor an error', async () => {
    const { server, proxy, config } = await setUp({ login: 'jane:p@ss/word' });
    const as = (password: string) =>
      open({
        kubeconfig: config({}),
        env: { HTTPS_PROXY: `${scheme}://jane:${password}@${proxy.host}` },
      });
    await readNode(await as('p%40ss%2Fword'));
    expect(server.requests.map(({ headers }) => headers['proxy-authorization'])).toEqual([
      undefined,
    ]);
    const failure = await failureOf(readNode(await as('hunter2')));
    expect(failure).toMatchObject({
      code: 0,
      reason: 'ClientNetwork',
      message: expect.stringContaining(`proxy ${proxy.host}`),
    });
    expect(inspect(failure, { depth: null, showHidden: true })).not.toContain('hunter2');
  });

  it('fails every waiting request if it is unavailable', async () => {
    const { proxy, config } = await setUp();
    await proxy.stop();
    const client = await open({
      kubeconfig: config({}, { 'proxy-url': proxy.url }),
      maximumRequestsInFlight: 2,
    });
    const failures = await Promise.all(
      Array.from({ length: 6 }, () => failureOf(readNode(client))),
    );
    expect(new Set(failures.map(({ message }) => message))).toEqual(
      new Set([
        `GET /api/v1/nodes/worker-1 failed: no connection through the proxy ${proxy.host} (ECONNREFUSED)`,
      ]),
    );
  });

  it('is not dialled once the client is closed', async () => {
    const proxy = await startProxy(scheme, { isSilent: true });
    const server = new URL('https://api.test');
    const chosen = { address: new URL(proxy.url) };
    const closing = new AbortController();
    closing.abort(new Error('closed'));
    await expect(connectThrough(chosen, server, {}, closing.signal)).rejects.toThrow('closed');
  });

  it('is named if a request runs out of time', async () => {
    const { proxy, config } = await setUp({ isSilent: true });
    const client = await open({ kubeconfig: config({}, { 'proxy-url': proxy.url }) });
    const { message } = await failureOf(client.list(nodes, { timeoutMilliseconds: 1 }));
    expect(message).toBe(`GET /api/v1/nodes through the proxy ${proxy.host} timed out`);
  });

  it('holds neither a cancelled request nor a closed client if it is silent', async () => {
    const { proxy, config } = await setUp({ isSilent: true });
    const client = await open({ kubeconfig: config({}, { 'proxy-url': proxy.url }) });
    const cancelling = new AbortController();
    const cancelled = failureOf(client.list(nodes, { signal: cancelling.signal }));
    const cutOff = failureOf(client.list(nodes));
    await until(() => proxy.openSockets() === 2);
    cancelling.abort();
    expect((await cancelled).reason).toBe('ClientAborted');
    await client.close();
    expect((await cutOff).reason).toBe('ClientClosed');
    await until(() => proxy.openSockets() === 0);
  });
});

describe('plain HTTP', () => {
  it.each(['http', 'socks5'] as const)(
    'passes a proxy that speaks %s, without the credentials of the kubeconfig',
    async (scheme) => {
      const server = await startStubServer((_, response) => json(response, 200, {}));
      const proxy = await startProxy(scheme, { login: 'a:b' });
      toStop.push(server.stop);
      const host = `api.cluster.test:${server.port}`;
      const env = { HTTP_PROXY: `${scheme}://a:b@${proxy.host}` };
      await readNode(
        await open({ kubeconfig: kubeconfig(`http://${host}`, { token: 't', as: 'jane' }), env }),
      );
      expect(proxy.asked).toEqual([
        scheme === 'socks5' ? host : `http://${host}/api/v1/nodes/worker-1`,
      ]);
      expect(
        server.requests.map(({ headers }) => [headers.authorization, headers['impersonate-user']]),
      ).toEqual([[undefined, 'jane']]);
    },
  );

  it('of another client passes the same proxy with createHttpAgent', async () => {
    const server = await startStubServer((_, response) => json(response, 200, {}));
    const proxy = await startProxy('http');
    toStop.push(server.stop);
    const url = `http://mirror.test:${server.port}/v2`;
    const [response] = (await once(
      get(url, { agent: createHttpAgent(url, { http_proxy: proxy.host }) }),
      'response',
    )) as [IncomingMessage];
    expect([response.resume().statusCode, proxy.asked]).toEqual([200, [url]]);
  });
});

describe('the proxy of the environment', () => {
  const chosen = (server: string, env: Record<string, string>) =>
    proxyFor(new URL(server), env)?.address.host;

  it.each<[string, Record<string, string>, string | undefined]>([
    ['https://api.test', { HTTPS_PROXY: 'http://a:1', https_proxy: 'http://b:1' }, 'a:1'],
    ['https://api.test', { HTTPS_PROXY: '', https_proxy: 'b:1' }, 'b:1'],
    ['https://api.test', { HTTPS_PROXY: 'jane:secret@a:1' }, 'a:1'],
    ['https://api.test', { HTTP_PROXY: 'a:1', ALL_PROXY: 'a:1' }, undefined],
    ['https://api.test', { HTTPS_PROXY: 'a:1', no_proxy: 'api.test' }, undefined],
    ['https://api.test', { HTTPS_PROXY: '://', NO_PROXY: 'api.test' }, undefined],
    ['http://api.test', { HTTPS_PROXY: 'a:1', HTTP_PROXY: 'b:1' }, 'b:1'],
    ['http://api.localhost', { HTTP_PROXY: 'b:1' }, undefined],
    ['http://api.test', { HTTP_PROXY: 'b:1', REQUEST_METHOD: 'GET' }, undefined],
  ])('for %s with %j is %s', (server, env, proxy) => {
    expect(chosen(server, env)).toBe(proxy);
  });

  it.each<[string, string, boolean]>([
    ['localhost', '', false],
    ['127.8.9.1:6443', '', false],
    ['[::1]', '', false],
    ['[::ffff:127.0.0.1]', '', false],
    ['api.localhost', '', true],
    ['api.test', ', ,', true],
    ['api.test', 'other, *', false],
    ['api.test', ' other , API.Test ', false],
    ['a.api.test', 'api.test', false],
    ['myapi.test', 'api.test', true],
    ['api.test', '.api.test', true],
    ['a.api.test', '.api.test', false],
    ['api.test', '*.api.test', true],
    ['a.api.test', '*.api.test', false],
    ['api.test', 'api.test:443', false],
    ['api.test:6443', 'api.test:443', true],
    ['api.test', ':443', true],
    ['bücher.test', 'bücher.test', false],
    ['10.1.2.3', '10.1.2.3', false],
    ['10.1.2.3', '2.3', true],
    ['10.1.2.3:6443', '10.1.2.3:443', true],
    ['10.1.2.3', '10.9.9.9/8', false],
    ['11.1.2.3', '10.0.0.0/8', true],
    ['10.1.2.3', '10.0.0.0/99', true],
    ['10.1.2.3', '::/0', true],
    ['api.test', '0.0.0.0/0', true],
    ['[fd00::1]', 'fd00:0::1', false],
    ['[fd00::1]', '[fd00::1]:443', false],
    ['[fd00::1]:6443', '[fd00::1]:443', true],
    ['[fd00::1]', 'fd00::/8', false],
  ])('for %s with NO_PROXY=%j is used: %s', (host, exceptions, isUsed) => {
    expect(
      chosen(`https://${host}`, { HTTPS_PROXY: 'a:1', NO_PROXY: exceptions }) !== undefined,
    ).toBe(isUsed);
  });

  it.each([
    'ftp://jane:hunter2@a',
    'http://jane:hunter2%@a',
    'http://jane:hunter2/@a',
    'http://hunter2:1#@a',
    'http://jane:hunter2@',
  ])('is refused without being quoted if it is %s', async (HTTPS_PROXY) => {
    const failure = await failureOf(
      open({ server: { url: 'https://api.test' }, env: { HTTPS_PROXY } }),
    );
    expect(failure).toMatchObject({
      reason: 'ClientConfiguration',
      message: expect.stringMatching(/^HTTPS_PROXY is not/),
    });
    expect(inspect(failure)).not.toContain('hunter2');
  });
});
