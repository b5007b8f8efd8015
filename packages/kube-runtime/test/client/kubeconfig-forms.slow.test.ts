import { mkdir, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { readKubeconfigContexts } from '../../src/client/access/kubeconfig-files.js';
import {
  base64,
  folder,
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
import { nodes } from '../support/resources.js';
import { json, startStubServer } from '../support/stub-server.js';

const authority = `certificate-authority-data: ${base64(certificates.authority)}`;
const form = ({ cluster = authority, user = 'token: t' } = {}) => `current-context: a
contexts:
- {name: a, context: {cluster: a, user: a, namespace: shop}}
clusters:
- name: a
  cluster:
    server: SERVER
    ${cluster}
users:
- name: a
  user: {${user}}
`;
const utf16 = (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le');

// kubectl 1.37 takes each of these, and sends the same credentials.
describe('a kubeconfig that kubectl takes', () => {
  it.each<[string, string, string?]>([
    ['between document markers', `# made by a tool\n---\n${form()}---\n`],
    ['before a second document', `${form()}---\ncurrent-context: b\n`],
    ['before something that is not YAML', `%YAML 1.1\n---\n${form()}...\n[`],
    [
      'with a damaged certificate before the authority',
      form({
        cluster: `certificate-authority-data: ${base64(`-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n${certificates.authority}`)}`,
      }),
    ],
    ['with carriage returns alone', `${form()}---\n[`.replaceAll('\n', '\r')],
    ['with the booleans of YAML 1.1', form({ cluster: 'insecure-skip-tls-verify: Yes' })],
    ['with a repeated key', form({ user: 'token: s, token: t' })],
    [
      'with a key in the wrong case',
      form({ user: 'Token: t, username: u' }),
      `Basic ${base64('u:')}`,
    ],
    ['with a token that looks like a number', form({ user: 'token: 1e999' }), 'Bearer 1e999'],
    [
      'with wrapped base64',
      form({
        cluster: authority.replace(': ', ': |\n      ').replaceAll(/[\w+/]{64}/g, '$&\n      '),
      }),
    ],
    [
      'with nulls',
      form({
        cluster: `${authority}\n    extensions: [null]`,
        user: 'token: t, as: j, as-user-extra: {a: null}',
      }),
      'Bearer t j',
    ],
    [
      'with a cluster that has no name',
      form().replace('cluster: a, ', '').replace('- name: a\n  cluster', '- cluster'),
    ],
    [
      'with no names at all',
      form()
        .replace(/^[^]*(?=clusters)/, '')
        .replaceAll('name: a\n  ', ''),
    ],
    ['with a token whose file is missing', form({ user: 'token: t, tokenFile: missing' })],
    ['with a key that has no certificate', form({ user: 'token: t, client-key: missing' })],
    [
      'with an address as the name of the server',
      form({ cluster: `${authority}\n    tls-server-name: 127.0.0.1` }),
    ],
    ['with a login in the address', form().replace('SERVER', 'LOGIN'), `Basic ${base64('u:p@')}`],
  ])('%s', async (_, text, caller = 'Bearer t') => {
    const { tlsUrl, callers } = await startServer();
    const path = await write(
      'a:form',
      text.replace('SERVER', tlsUrl).replace('LOGIN', tlsUrl.replace('//', '//u:p%40@')),
    );
    await readNode(await open({ kubeconfig: path }));
    expect(callers).toEqual([caller]);
  });

  it.each<[string, string | Buffer]>([
    [
      'YAML',
      'kind: ExecCredential\nstatus:\n  token: e\n  expirationTimestamp: 2099-01-01T00:00:00Z\n',
    ],
    ['JSON after a byte order mark', '\uFEFF{"status":{"token":"e"}}'],
    ['UTF-16', utf16('{"status":{"token":"e"}}')],
  ])('with a plugin that answers in %s', async (_, answer) => {
    const { tlsUrl, callers } = await startServer();
    await writeFile(join(folder, 'answer'), answer);
    const user = `exec: {command: sh, args: [-c, cat ${join(folder, 'answer')}, null], provideClusterInfo: no, env: null}`;
    await readNode(await open({ kubeconfig: form({ user }).replace('SERVER', tlsUrl) }));
    expect(callers).toEqual(['Bearer e']);
  });

  it('with an unknown user for plain HTTP, and without compression', async () => {
    const server = await startStubServer((_, response) => json(response, 200, {}));
    toStop.push(server.stop);
    const text = form({ cluster: 'disable-compression: true' })
      .replace('user: a', 'user: gone')
      .replace('SERVER', server.url);
    await readNode(await open({ kubeconfig: text }));
    expect(server.requests.map(({ headers }) => headers['accept-encoding'])).toEqual([undefined]);
  });

  it('with names beyond ASCII, which are sent as UTF-8', async () => {
    const { tlsUrl, requests } = await startServer();
    const client = await open({
      kubeconfig: kubeconfig(tlsUrl, { as: '山田', 'as-user-extra': { 'a/(b)': ['ä'] } }),
    });
    await readNode(client);
    await client.create(nodes, { metadata: { name: 'ü' } });
    const sent = requests.map(
      ({ headers }) =>
        `${String(headers['impersonate-user'])} ${String(headers['impersonate-extra-a%2f%28b%29'])}`,
    );
    expect(sent.map((text) => Buffer.from(text, 'latin1').toString())).toEqual([
      '山田 ä',
      '山田 ä',
    ]);
  });

  it('with a server whose own certificate is the authority', async () => {
    const { tlsUrl, callers } = await startServer();
    await readNode(
      await open({
        kubeconfig: kubeconfig(
          tlsUrl,
          {},
          { 'certificate-authority-data': base64(certificates.server) },
        ),
      }),
    );
    expect(callers).toEqual(['']);
  });
});

describe('a file that is not text', () => {
  const latin1 = (text: string) => Buffer.from(text, 'latin1');
  const notText = 'the encoding is neither UTF-8 nor UTF-16 with a byte order mark';

  it.each([
    ['in Windows-1252', () => write('a', latin1(form({ user: 'as: Müller' }))), notText],
    ['without an end', async () => '/dev/zero', 'the file is larger than 16 MiB'],
  ])('is refused as a kubeconfig: %s', async (_, create, cause) => {
    const path = await create();
    expect(await failureOf(open({ kubeconfig: path }))).toMatchObject({
      reason: 'ClientConfiguration',
      message: expect.stringContaining(`the kubeconfig ${path} cannot be read: ${cause}`),
    });
  });

  it.each([
    ['a token file', 'tokenFile: PATH'],
    ["a plugin's answer", 'exec: {command: cat, args: [PATH]}'],
  ])('is refused as %s', async (_, user) => {
    const { tlsUrl } = await startServer();
    const path = await write('latin1', latin1('{"status":{"token":"ü"}}'));
    const text = form({ user: user.replace('PATH', path) }).replace('SERVER', tlsUrl);
    expect(await failureOf(open({ kubeconfig: text }).then(readNode))).toMatchObject({
      reason: 'ClientCredentials',
      message: expect.stringContaining(notText),
    });
  });
});

it.each([
  ['text after JSON', `${kubeconfig('https://a', {})}\nkind: [`, / at line \d+, column \d+$/],
  [
    'data as a list of bytes',
    form({ cluster: 'certificate-authority-data: [45, 45]' }).replace('SERVER', 'https://a'),
    /certificate-authority-data/,
  ],
])('a kubeconfig with %s is refused', async (_, text, message) => {
  expect(await failureOf(open({ kubeconfig: await write('odd', text) }))).toMatchObject({
    reason: 'ClientConfiguration',
    message: expect.stringMatching(message),
  });
});

it('a CA file may have comments in any encoding', async () => {
  const { tlsUrl, callers } = await startServer();
  const bundle = Buffer.from(`# Müller GmbH\n${certificates.authority}`, 'latin1');
  const cluster = `certificate-authority: ${await write('bundle', bundle)}`;
  await readNode(await open({ kubeconfig: form({ cluster }).replace('SERVER', tlsUrl) }));
  expect(callers).toEqual(['Bearer t']);
});

it('a token file may be UTF-16', async () => {
  const { tlsUrl, callers } = await startServer();
  const tokenFile = await write('token', utf16('t\r\n'));
  await readNode(await open({ kubeconfig: kubeconfig(tlsUrl, { tokenFile }) }));
  expect(callers).toEqual(['Bearer t']);
});

describe('the environment that a client is given', () => {
  it('names the kubeconfig, whose context names a namespace', async () => {
    const { tlsUrl, callers } = await startServer();
    await mkdir(join(folder, '.kube'), { recursive: true });
    await write('.kube/config', form({ user: 'token: home' }).replace('SERVER', tlsUrl));
    const named = await write('named', kubeconfig(tlsUrl, { token: 'named' }));
    const clients = [
      await open({ env: { HOME: folder, KUBECONFIG: '' } }),
      await open({
        env: { HOME: folder, KUBECONFIG: [join(folder, 'missing'), '', named].join(delimiter) },
      }),
    ];
    for (const client of clients) await readNode(client);
    expect(callers).toEqual(['Bearer home', 'Bearer named']);
    expect(clients.map(({ contextNamespace }) => contextNamespace)).toEqual(['shop', undefined]);
  });

  it('reaches a login plugin', async () => {
    const { tlsUrl, callers } = await startServer();
    const { script } = await plugin('given', `{"token":"'"$GIVEN"'"}`);
    await readNode(
      await open({
        kubeconfig: kubeconfig(tlsUrl, { exec: { command: script } }),
        env: { GIVEN: 'given' },
      }),
    );
    expect(callers).toEqual(['Bearer given']);
  });

  it('names the files whose contexts are listed', async () => {
    const KUBECONFIG = [
      await write('one', kubeconfig('https://a', {})),
      await write('two', form()),
    ].join(delimiter);
    expect(await readKubeconfigContexts({ env: { KUBECONFIG } })).toEqual({
      current: 'spec',
      names: ['a', 'spec'],
    });
    expect(await readKubeconfigContexts({ kubeconfig: await write('broken', 'a: [') })).toEqual({
      current: undefined,
      names: [],
    });
  });
});

it.each([
  'https://jane:hunter2@a:x',
  'https://jane:hunter2/@a',
  'jane:hunter2@a/b',
  'https://jane:a@hunter2@a:x',
])('the address %s is refused without its password', async (server) => {
  const { reason, message } = await failureOf(open({ kubeconfig: kubeconfig(server, {}) }));
  expect([reason, message]).toEqual([
    'ClientConfiguration',
    expect.not.stringContaining('hunter2'),
  ]);
});

it.each([{ 'as-groups': ['ops'] }, { 'as-uid': '7' }, { 'as-user-extra': { team: ['a'] } }])(
  '%j without a user to impersonate is refused, instead of acting with the full rights',
  async (user) => {
    const { reason, message } = await failureOf(
      open({ kubeconfig: kubeconfig('https://a', user) }),
    );
    expect([reason, message]).toEqual([
      'ClientConfiguration',
      expect.stringContaining(Object.keys(user).join()),
    ]);
  },
);

it('an auth provider that cannot renew its token says what to do', async () => {
  const { tlsUrl } = await startServer();
  const config = {
    'id-token': `${base64('{}')}.${base64('{"exp":1}')}.x`,
    'client-id': 'c',
    'refresh-token': 'r',
    'idp-issuer-url': tlsUrl,
  };
  const client = await open({
    kubeconfig: kubeconfig(tlsUrl, { 'auth-provider': { name: 'oidc', config } }),
  });
  expect(await failureOf(readNode(client))).toMatchObject({
    reason: 'ClientCredentials',
    message: expect.stringContaining('run any kubectl'),
  });
});
