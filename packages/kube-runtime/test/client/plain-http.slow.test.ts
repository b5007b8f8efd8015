import dns from 'node:dns';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { refuseExposedCredentials } from '../../src/client/access/credential-policy.js';
import { proxyFor } from '../../src/client/proxy/choose-proxy.js';
import type { KubeClientOptions } from '../../src/index.js';
import { base64, kubeconfig, open, plugin, readNode, toStop, write } from '../support/access.js';
import { failureOf } from '../support/failure-of.js';
import { startProxy } from '../support/proxy.js';
import { nodes } from '../support/resources.js';
import { json, startStubServer } from '../support/stub-server.js';

afterEach(() => {
  jest.restoreAllMocks();
});

/** A server on loopback, which also answers at `remoteUrl` through the proxy of `env`. */
async function startNetwork() {
  const server = await startStubServer((_, response) => json(response, 200, {}));
  toStop.push(server.stop);
  const proxy = await startProxy('http');
  return {
    server,
    proxy,
    env: { HTTP_PROXY: proxy.url },
    remoteUrl: `http://api.cluster.test:${server.port}`,
    authorizations: () => server.requests.map(({ headers }) => headers.authorization),
  };
}

type Configure = (url: string) => Promise<Omit<KubeClientOptions, 'userAgent'>>;

const skipsVerification = { 'insecure-skip-tls-verify': true, 'certificate-authority-data': '' };
const withUser =
  (user: () => object | Promise<object>, cluster: object = skipsVerification): Configure =>
  async (url) => ({ kubeconfig: kubeconfig(url, await user(), cluster) });
const idToken = `${base64('{}')}.${base64('{"exp":4102444800}')}.x`;

const credentials: [string, Configure, string][] = [
  ['a token', withUser(() => ({ token: 't' })), 'Bearer t'],
  ['a token file', withUser(async () => ({ tokenFile: await write('token', 't') })), 'Bearer t'],
  ['a password', withUser(() => ({ username: 'a', password: 'b' })), `Basic ${base64('a:b')}`],
  [
    'a password in the address',
    (url) => withUser(() => ({}))(url.replace('//', '//a:b@')),
    `Basic ${base64('a:b')}`,
  ],
  [
    'a plugin’s token',
    withUser(async () => ({ exec: { command: (await plugin('login', '{"token":"t"}')).script } })),
    'Bearer t',
  ],
  [
    'an auth provider’s token',
    withUser(() => ({ 'auth-provider': { name: 'oidc', config: { 'id-token': idToken } } })),
    `Bearer ${idToken}`,
  ],
  [
    'the token of a KubeConfig',
    async (server) => {
      const { KubeConfig } = await import('@kubernetes/client-node');
      const config = new KubeConfig();
      config.loadFromClusterAndUser(
        { name: 'c', server, skipTLSVerify: true },
        { name: 'u', token: 't' },
      );
      return { kubeconfig: config };
    },
    'Bearer t',
  ],
  [
    'the token of an insecure server',
    async (url) => ({ server: { url, token: 't', insecure: true } }),
    'Bearer t',
  ],
];

describe.each(credentials)('over plain HTTP, %s', (_, configure, authorization) => {
  it('goes to loopback', async () => {
    const { server, env, authorizations } = await startNetwork();
    await readNode(await open({ ...(await configure(server.url)), env }));
    expect(authorizations()).toEqual([authorization]);
  });

  it('goes to no other host, and the error says what to do', async () => {
    const { server, proxy, env, remoteUrl } = await startNetwork();
    const client = await open({ ...(await configure(remoteUrl)), env });
    const refusal = {
      reason: 'ClientConfiguration',
      message: `plain http to api.cluster.test:${server.port} through the proxy ${proxy.host} would send credentials unencrypted; use https, or remove the credentials if the server needs none`,
    };
    expect(await failureOf(readNode(client))).toMatchObject(refusal);
    expect(await failureOf(client.watch(nodes)[Symbol.asyncIterator]().next())).toMatchObject(
      refusal,
    );
    expect(proxy.asked).toEqual([]);
  });
});

describe('over plain HTTP', () => {
  it('another host is used without the token, unless verification is skipped', async () => {
    const { env, remoteUrl, authorizations } = await startNetwork();
    await readNode(await open({ kubeconfig: kubeconfig(remoteUrl, { token: 't' }), env }));
    expect(authorizations()).toEqual([undefined]);
  });

  it('another host is used until the kubeconfig file gets credentials', async () => {
    const { env, remoteUrl, authorizations } = await startNetwork();
    const path = await write('config', kubeconfig(remoteUrl, { as: 'jane' }, skipsVerification));
    const client = await open({ kubeconfig: path, env });
    await readNode(client);
    await write('config', kubeconfig(remoteUrl, { token: 'renewed' }, skipsVerification));
    expect(await failureOf(readNode(client))).toMatchObject({
      reason: 'ClientConfiguration',
      kubeconfig: path,
    });
    expect(authorizations()).toEqual([undefined]);
  });

  it('localhost is loopback, whatever the resolver would say', async () => {
    const { server, proxy, authorizations } = await startNetwork();
    jest.spyOn(dns, 'lookup').mockImplementation(() => {
      throw new Error('the resolver was asked');
    });
    const namedProxy = { 'proxy-url': proxy.url.replace('127.0.0.1', 'localhost') };
    const user = { token: 't' };
    await readNode(await open({ kubeconfig: kubeconfig(`http://localhost:${server.port}`, user) }));
    await readNode(await open({ kubeconfig: kubeconfig(server.url, user, namedProxy) }));
    expect(authorizations()).toEqual(['Bearer t', 'Bearer t']);
  });
});

describe('a token', () => {
  const check = (url: string, proxyUrl: string) => () => {
    const server = new URL(url);
    const withToken = { headers: { Authorization: 'Bearer t' }, tls: {} };
    refuseExposedCredentials({ server }, proxyFor(server, {}, proxyUrl), withToken);
  };

  it.each([
    ['http://127.8.9.1', ''],
    ['http://[::1]:8001', ''],
    ['http://LOCALHOST', ''],
    ['http://api.localhost', ''],
    ['http://127.0.0.1', 'socks5://localhost:1080'],
    ['https://api.test', 'http://proxy.test'],
  ])('may go to %s with the proxy "%s"', (url, proxyUrl) => {
    expect(check(url, proxyUrl)).not.toThrow();
  });

  it.each([
    ['http://192.0.2.1', ''],
    ['http://127.0.0.1.test', ''],
    ['http://localhost.test', ''],
    ['http://notlocalhost', ''],
    ['http://127.0.0.1', 'http://proxy.test'],
    ['http://127.0.0.1', 'https://proxy.test'],
    ['http://127.0.0.1', 'socks5://proxy.test'],
    ['http://api.localhost', 'http://127.0.0.1:3128'],
  ])('may not go to %s with the proxy "%s"', (url, proxyUrl) => {
    expect(check(url, proxyUrl)).toThrow('would send credentials unencrypted; use https');
  });
});
