import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { systemClock } from '@gardener-inplace/kube-runtime';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { makeCall } from '../../src/calls/make-call.js';
import type { PoolCall } from '../../src/calls/variables.js';
import { checkOf, never, withSecret } from './call.js';
import { certificates } from './certificates.js';
import { type Endpoint, type Respond, startEndpoint } from './endpoint.js';

let endpoint: Endpoint;
beforeEach(async () => {
  endpoint = await startEndpoint();
});
afterEach(async () => {
  jest.restoreAllMocks();
  await endpoint.stop();
});

async function ask(call: PoolCall, secret?: Parameters<typeof withSecret>[0]): Promise<string> {
  const { isOk, detail } = await makeCall(call, withSecret(secret), never);
  return `${isOk ? 'passes' : 'fails'}: ${detail}`;
}

const status =
  (code: number, headers = {}, body: string | Buffer = 'words of the server'): Respond =>
  (response) =>
    response.writeHead(code, headers).end(body);

const endless: Respond = (response) => {
  const write = (): unknown =>
    response.write(Buffer.alloc(65_536), (error) => error ?? setImmediate(write));
  write();
};

describe('an HTTP check', () => {
  it.each<[string, Respond, string]>([
    ['200', status(200), 'passes: answered 200'],
    ['204', status(204), 'passes: answered 204'],
    ['503', status(503), 'fails: answered 503'],
    ['304', status(304), 'fails: answered 304'],
    ['a redirect', status(302, { location: '/elsewhere' }), 'fails: answered 302'],
    ["a cache's copy", status(200, { age: '40' }), 'fails: answered from a cache'],
    ['a fresh answer through a cache', status(200, { age: '0' }), 'passes: answered 200'],
    ['an endless body', endless, 'fails: answered with more than 1 MiB'],
    [
      'a closed connection',
      (response) => response.destroy(),
      'fails: could not connect (ECONNRESET)',
    ],
    [
      'no HTTP',
      ({ socket }) => socket?.end('hello\r\n\r\n'),
      'fails: could not connect (HPE_INVALID_CONSTANT)',
    ],
    [
      'a change of protocol',
      status(101, { connection: 'upgrade', upgrade: 'other' }),
      'fails: could not connect',
    ],
    [
      'half a body',
      ({ socket }) => socket?.end('HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nha'),
      'fails: broke off its answer (ECONNRESET)',
    ],
  ])('makes one GET and judges %s', async (_, respond, expected) => {
    endpoint.respond = respond;
    expect(await ask(checkOf({ url: `${endpoint.url}/$(POOL)/$(NODE)?of=$(NODE)` }))).toBe(
      expected,
    );
    const headers = { 'cache-control': 'no-cache, no-store' };
    expect(endpoint.received).toMatchObject([
      { method: 'GET', path: '/gpu/node-1.lab?of=node-1.lab', headers },
    ]);
  });

  const drip: Respond = (response) => {
    const timer = setInterval(() => response.write('.'), 20);
    response.on('close', () => clearInterval(timer));
  };
  it.each<[string, Respond]>([
    ['never answers', () => undefined],
    ['drips its body', drip],
  ])('times out if the server %s', async (_, respond) => {
    endpoint.respond = respond;
    expect(await ask(checkOf({ url: endpoint.url }, { timeoutMilliseconds: 600 }))).toBe(
      'fails: timed out after 1s',
    );
  });

  it('does not take an answer from before the machine slept', async () => {
    endpoint.respond = (response) => {
      jest.spyOn(systemClock, 'now').mockReturnValue(Date.now() + 3_600_000);
      response.end();
    };
    expect(await ask(checkOf({ url: endpoint.url }, { timeoutMilliseconds: 20_000 }))).toBe(
      'fails: timed out after 20s',
    );
  });

  it('does not name the address that it cannot reach', async () => {
    await endpoint.stop();
    expect(await ask(checkOf({ url: endpoint.url }))).toBe(
      'fails: could not connect (ECONNREFUSED)',
    );
  });

  it.each(['-rf', '..', 'a/b', 'a"} or up{b="', 'a b', ''])('refuses the name %j', async (node) => {
    expect(await ask(checkOf({ url: `${endpoint.url}/$(NODE)` }, { node }))).toBe(
      'fails: cannot use this name for $(NODE)',
    );
    expect(endpoint.received).toEqual([]);
  });
});

it.each<[number, Record<string, string>, number | undefined]>([
  [429, { 'retry-after': '30' }, 30_000],
  [429, { 'retry-after': '1.5' }, 1500],
  [
    503,
    { 'retry-after': 'Tue, 01 Dec 2020 08:02:00 GMT', date: 'Tue, 01 Dec 2020 08:00:00 GMT' },
    120_000,
  ],
  [429, { 'retry-after': 'Tue, 01 Dec 2020 08:02:00 GMT' }, 0],
  [429, { 'retry-after': '-1' }, 0],
  [429, {}, 0],
  [503, { 'retry-after': 'soon' }, undefined],
  [400, {}, undefined],
])('takes %i with %j as a request to wait for %s ms', async (code, headers, expected) => {
  endpoint.respond = status(code, headers);
  const { detail, retryAfterMilliseconds } = await makeCall(
    checkOf({ url: endpoint.url }, { kind: 'hook' }),
    withSecret(),
    never,
  );
  expect([detail, retryAfterMilliseconds]).toEqual([`answered ${code}`, expected]);
});

describe('a Prometheus check', () => {
  const success = (resultType: string, result: unknown, more = {}): Respond =>
    status(200, {}, JSON.stringify({ status: 'success', data: { resultType, result }, ...more }));
  const firing = (...names: readonly unknown[]): Respond =>
    success(
      'vector',
      names.map((alertname) => ({ metric: { alertname, customer: 'secret' } })),
    );
  const unlike = 'fails: did not answer like Prometheus';
  const incomplete = 'fails: returned warnings, so its result may be incomplete';
  it.each<[string, Respond, string]>([
    ['an empty vector', success('vector', []), 'passes: returned no series'],
    ['an empty matrix', success('matrix', []), 'passes: returned no series'],
    [
      'advice on the query',
      success('vector', [], { infos: ['might not be a counter'], warnings: [] }),
      'passes: returned no series',
    ],
    ['series', success('vector', [{}, {}, {}]), 'fails: returned 3 series'],
    ['an alert', firing('DiskFull', 'DiskFull'), 'fails: returned 2 series with alert DiskFull'],
    [
      'alerts in any order',
      firing('D', 'C', 'B', 'A', undefined),
      'fails: returned 5 series with alerts A, B, C and 1 more',
    ],
    ['names that are no strings', firing(7, '', null), 'fails: returned 3 series'],
    [
      'a name with markup',
      firing('<!here> @all\n\u001B[2J Übel'),
      'fails: returned 1 series with alert ??here? ?all???2J Übel',
    ],
    [
      'long names',
      firing('A'.repeat(900), 'B'.repeat(50)),
      `fails: returned 2 series with alerts ${'A'.repeat(47)}... and 1 more`,
    ],
    [
      'a scalar',
      success('scalar', [1, '0']),
      'fails: returned a scalar; the query must select series',
    ],
    ['a store that is down', success('vector', [], { warnings: ['no store matched'] }), incomplete],
    ['a partial result', success('vector', [], { isPartial: true }), incomplete],
    ['no result', success('vector', null), unlike],
    ['an unknown type', success('streams', []), unlike],
    [
      'an error with 200',
      success('vector', [], { status: 'error' }),
      'fails: reported an error in the query',
    ],
    ['a bad query', status(400), 'fails: answered 400'],
    ['a login page', status(200, {}, '<html>'), unlike],
    ['no body', status(204), unlike],
    [
      'a compressed body',
      status(200, { 'content-encoding': 'gzip' }, gzipSync(Buffer.alloc(20_000_000))),
      unlike,
    ],
  ])('judges %s', async (_, respond, expected) => {
    endpoint.respond = respond;
    expect(await ask(checkOf({ url: endpoint.url, query: 'ALERTS' }))).toBe(expected);
  });

  it.each([
    ['', '/api/v1/query?'],
    ['/api/v1/query', '/api/v1/query?'],
    ['/thanos/', '/thanos/api/v1/query?'],
    ['/thanos?tenant=lab&query=other', '/thanos/api/v1/query?tenant=lab&'],
  ])('keeps the base %j', async (base, start) => {
    await ask(checkOf({ url: endpoint.url + base, query: 'up{node="$(NODE)"}+1' }));
    expect(endpoint.received.map(({ path }) => path)).toEqual([
      `${start}query=up%7Bnode%3D%22node-1.lab%22%7D%2B1`,
    ]);
  });
});

it.each<[Partial<PoolCall>, string]>([
  [
    {},
    'The update of node node-1.lab in pool gpu is about to start. No other node is out of service.',
  ],
  [
    { when: 'after', outcome: 'updated', target: 'v2', othersAway: 1 },
    'The update of node node-1.lab in pool gpu to v2 has finished. 1 other node is out of service.',
  ],
  [
    { when: 'after', outcome: 'failed', othersAway: 2 },
    'The update of node node-1.lab in pool gpu has failed. 2 other nodes are out of service.',
  ],
])('a hook posts %j', async (facts, text) => {
  expect(await ask(checkOf({ url: endpoint.url }, { kind: 'hook', ...facts }))).toBe(
    'passes: answered 200',
  );
  expect(endpoint.received).toMatchObject([
    { method: 'POST', headers: { 'content-type': 'application/json' } },
  ]);
  const usual = { hook: 'mine', when: 'before', pool: 'gpu', node: 'node-1.lab', othersAway: 0 };
  expect(JSON.parse(endpoint.received[0]!.body)).toEqual({ ...usual, ...facts, text });
});

describe('credentials', () => {
  const secret = 'ops/hidden';
  it.each([
    [{ token: 'abc\n' }, 'Bearer abc'],
    [{ username: 'me\n', password: 'a b \n' }, 'Basic bWU6YSBiIA=='],
  ])('%j are sent as %s', async (keys, authorization) => {
    await ask(checkOf({ url: endpoint.url, secret }), keys);
    expect(endpoint.received).toMatchObject([{ headers: { authorization } }]);
  });

  it.each<[Parameters<typeof withSecret>[0], string]>([
    [403, 'could not read its Secret (403)'],
    [0, 'could not read its Secret'],
    [
      { Token: 'abc' },
      'found none of the keys token, username, password, ca.crt, tls.crt, tls.key, url in its Secret',
    ],
    [{ token: '\n' }, 'found an empty token in its Secret'],
    [{ token: 'a\nb' }, 'found a token with white space or other than ASCII in its Secret'],
    [
      { 'ca.crt': btoa(certificates.authority) },
      'found a ca.crt without a PEM certificate in its Secret',
    ],
    [{ password: 'abc' }, 'found only one of username and password in its Secret'],
    [{ 'tls.key': 'abc' }, 'found only one of tls.crt and tls.key in its Secret'],
    [
      { token: 'a', username: 'b', password: 'c' },
      'found both a token and a username in its Secret',
    ],
  ])('%j fail the call before it is sent', async (keys, detail) => {
    expect([await ask(checkOf({ url: endpoint.url, secret }), keys), endpoint.received]).toEqual([
      `fails: ${detail}`,
      [],
    ]);
  });

  it('supply the address unless the policy has one', async () => {
    const keys = { url: `${endpoint.url}/secret/$(NODE)\n` };
    await ask(checkOf({ secret }), keys);
    await ask(checkOf({ secret, url: `${endpoint.url}/policy` }), keys);
    expect(endpoint.received.map(({ path }) => path)).toEqual(['/secret/node-1.lab', '/policy']);
    expect([
      await ask(checkOf({ secret }), { token: 'abc' }),
      await ask(checkOf({ secret }), { url: 'chat/hooks/abc' }),
      await ask(checkOf({ secret }), { url: endpoint.url.replace('//', '//me:abc@') }),
    ]).toEqual([
      'fails: has no url, neither in the policy nor with its credentials',
      'fails: has a url that is not an http or https address',
      'fails: has a url with a user or password; use the keys username and password',
    ]);
  });

  it('never travel over plain http, although other requests take the proxy', async () => {
    jest.replaceProperty(process, 'env', { HTTP_PROXY: endpoint.url });
    const url = 'http://monitoring.invalid/ready';
    expect(await ask(checkOf({ url, secret }), { token: 'abc' })).toBe(
      'fails: would send credentials over plain http; use https',
    );
    expect(await ask(checkOf({ url }))).toBe('passes: answered 200');
    expect(endpoint.received.map(({ path }) => path)).toEqual([url]);
  });

  it('are read from a directory for each call', async () => {
    const secretDirectory = await mkdtemp(join(tmpdir(), 'credentials-'));
    const call = checkOf({ url: endpoint.url, secretDirectory });
    for (const token of ['old', 'new']) {
      await writeFile(join(secretDirectory, 'token'), token).then(() => ask(call));
    }
    await mkdir(join(secretDirectory, 'ca.crt'));
    const withFolder = await ask(call);
    await rm(secretDirectory, { recursive: true });
    expect([
      endpoint.received.map(({ headers }) => headers.authorization),
      withFolder,
      await ask(call),
    ]).toEqual([
      ['Bearer old', 'Bearer new'],
      'fails: needs a file of at most 1 MiB for ca.crt',
      'fails: could not read its secretDirectory (ENOENT)',
    ]);
  });

  it.each([
    ['UTF-16', Buffer.from('\uFEFFabc\r\n', 'utf16le'), 'passes: answered 200'],
    [
      'Windows-1252',
      Buffer.from('Müller', 'latin1'),
      'fails: could not read its token: the encoding is neither UTF-8 nor UTF-16 with a byte order mark',
    ],
  ])('in %s are decoded strictly', async (_, token, expected) => {
    const secretDirectory = await mkdtemp(join(tmpdir(), 'credentials-'));
    await writeFile(join(secretDirectory, 'token'), token);
    const answer = await ask(checkOf({ url: endpoint.url, secretDirectory }));
    await rm(secretDirectory, { recursive: true });
    expect(answer).toBe(expected);
  });

  const { authority, server, serverKey, client, clientKey } = certificates;
  it.each([
    [
      'an unknown authority',
      { token: 'abc' },
      /^fails: could not connect \(\w*(SELF_SIGNED|UNABLE_TO_VERIFY)\w*\)$/,
    ],
    ['no client certificate', { 'ca.crt': authority }, /^fails: could not connect \(\w+\)$/],
    [
      'a broken key',
      { 'ca.crt': authority, 'tls.crt': client, 'tls.key': 'abc' },
      /^fails: could not connect \(\w+\)$/,
    ],
    ['an authority without its root', { 'ca.crt': server, token: 'abc' }, /^passes: answered 200$/],
    [
      'both',
      { 'ca.crt': authority, 'tls.crt': client, 'tls.key': clientKey },
      /^passes: answered 200$/,
    ],
  ])('for TLS: %s', async (_, keys, expected) => {
    await endpoint.stop();
    endpoint = await startEndpoint(undefined, {
      cert: server,
      key: serverKey,
      ca: authority,
      requestCert: !('token' in keys),
    });
    expect(await ask(checkOf({ url: endpoint.url, secret }), keys)).toMatch(expected);
  });
});
