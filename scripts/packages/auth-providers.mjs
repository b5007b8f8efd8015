import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';

const library = '@kubernetes/client-node';

const idToken = (exp) =>
  [{ alg: 'RS256' }, { exp }, 'signature']
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
const valid = idToken(4_102_444_800);
const expired = idToken(1);

const provider = (name, config) => ({ 'auth-provider': { name, config } });

/** An expired token, and the command that prints a new one. */
const renewedByCommand = {
  'access-token': 'expired',
  expiry: '2001-01-01T00:00:00Z',
  'cmd-path': process.execPath,
  'cmd-args': 'print-token.cjs',
  'token-key': '{.credential.token}',
  'expiry-key': '{.credential.expiry}',
};

/**
 * Each user of a kubeconfig, and the token that the server must get. Without a token, the command
 * must fail before it asks.
 * @returns {[string, object, string | undefined][]}
 */
const cases = (address) => [
  ['a plain token', { token: 'plain' }, 'plain'],
  ['oidc', provider('oidc', { 'id-token': valid }), valid],
  [
    'oidc with an expired token that cannot be renewed',
    provider('oidc', {
      'id-token': expired,
      'refresh-token': 'refresh',
      'client-id': 'kubectl',
      'idp-issuer-url': `${address}/issuer`,
    }),
    undefined,
  ],
  ...['gcp', 'azure'].flatMap((name) => [
    [name, provider(name, { 'access-token': 'stored' }), 'stored'],
    [`${name} with an expired token`, provider(name, renewedByCommand), 'renewed'],
  ]),
];

const kubeconfig = (server, user) =>
  JSON.stringify({
    // The library refuses plain HTTP without this setting.
    clusters: [{ name: 'c', cluster: { server, 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'x',
  });

/**
 * Lets the installed plugin log in to an empty cluster with each `auth-provider`. The library for
 * them must be loaded only then.
 * @param {(
 *   ...args: string[]
 * ) => Promise<{ ok: boolean, stderr: string, loaded: Set<string> }>} runPlugin
 *   runs it in `folder`
 * @param {string} folder
 */
export const checkAuthProviders = async (runPlugin, folder) => {
  const sent = new Set();
  const server = createServer((request, response) => {
    const isIssuer = request.url.startsWith('/issuer');
    if (!isIssuer) sent.add(request.headers.authorization ?? 'no token');
    response.writeHead(isIssuer ? 404 : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ metadata: { resourceVersion: '1' }, items: [] }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = `http://127.0.0.1:${server.address().port}`;
  const credential = { token: 'renewed', expiry: '2100-01-01T00:00:00Z' };
  writeFileSync(
    join(folder, 'print-token.cjs'),
    `console.log('${JSON.stringify({ credential })}');`,
  );
  const problems = [];
  try {
    for (const [title, user, token] of cases(address)) {
      sent.clear();
      writeFileSync(join(folder, 'kubeconfig'), kubeconfig(address, user));
      const { ok, stderr, loaded } = await runPlugin('lint', '--kubeconfig', 'kubeconfig');
      const got = [...sent].join(', ');
      const wanted = token === undefined ? '' : `Bearer ${token}`;
      if (got !== wanted || ok !== (token !== undefined)) {
        problems.push(`${title}: sent "${got}", expected "${wanted}". ${stderr}`);
      }
      const isNeeded = 'auth-provider' in user;
      if (loaded.has(library) !== isNeeded) {
        problems.push(
          `${title}: ${library} was ${isNeeded ? 'not loaded' : 'loaded without need'}`,
        );
      }
    }
  } finally {
    server.close();
  }
  return problems;
};
