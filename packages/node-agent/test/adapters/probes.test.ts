import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { expect, it } from '@jest/globals';
import {
  createContainerdProbe,
  createContainerdProgram,
} from '../../src/adapters/containerd-program.js';
import { createRegistryProbe } from '../../src/adapters/registry-probe.js';
import { createMemoryNode } from '../../src/index.js';

const { signal } = new AbortController();

it('a mirror is ready if it answers with any status', async () => {
  const server = createServer((request, response) => {
    if (request.url !== '/silent') response.writeHead(401).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const urls = [`http://${address}`, `http://${address}/silent`, `https://${address}`, 'mirror'];
  const answers = await Promise.all(
    urls.map((url) => createRegistryProbe(createMemoryNode().ports.files).probe(url, [], signal)),
  );
  server.close();
  expect(answers).toEqual([
    undefined,
    'no answer within 2 s',
    expect.stringContaining('EPROTO'),
    'Invalid URL',
  ]);
});

it("a mirror is trusted by its own CAs, or once the host's store has its CA", async () => {
  await import('reflect-metadata');
  const { PemConverter, SubjectAlternativeNameExtension, X509CertificateGenerator } =
    await import('@peculiar/x509');
  const signingAlgorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await crypto.subtle.generateKey(signingAlgorithm, true, ['sign', 'verify']);
  const extensions = [new SubjectAlternativeNameExtension([{ type: 'ip', value: '127.0.0.1' }])];
  const notBefore = new Date(Date.UTC(2020, 0));
  const notAfter = new Date(Date.UTC(2120, 0));
  const cert = (
    await X509CertificateGenerator.createSelfSigned({
      name: 'CN=mirror',
      keys,
      signingAlgorithm,
      extensions,
      notBefore,
      notAfter,
    })
  ).toString('pem');
  const key = PemConverter.encode(
    await crypto.subtle.exportKey('pkcs8', keys.privateKey),
    'PRIVATE KEY',
  );
  const server = createSecureServer({ cert, key }, (_, response) => response.end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { files } = createMemoryNode().ports;
  const { probe } = createRegistryProbe(files);
  const answers = [await probe(url, [], signal), await probe(url, [Buffer.from(cert)], signal)];
  await files.write('/etc/ssl/certs/ca-certificates.crt', cert, 0o644);
  answers.push(await probe(url, [], signal));
  server.close();
  expect(answers).toEqual([expect.stringContaining('self-signed'), undefined, undefined]);
});

it('containerd is unhealthy if ctr fails, but not if ctr is missing', async () => {
  const check = (ctr: string) => createContainerdProbe(tmpdir(), [ctr]).check(signal);
  expect([await check('true'), await check('false')]).toMatchObject([
    { healthy: true },
    { healthy: false },
  ]);
  await expect(check('/no/such/ctr')).rejects.toThrow('ENOENT');
});

it('containerd is asked for its default config and its version', async () => {
  const containerd = createContainerdProgram(tmpdir(), ['echo', 'asked']);
  expect([await containerd.defaultConfig(signal), await containerd.version(signal)]).toEqual([
    'asked config default\n',
    'asked --version\n',
  ]);
});

it("a mirror is asked through the environment's proxy", async () => {
  const asked: unknown[] = [];
  const proxy = createServer((request, response) => {
    asked.push(request.url);
    response.end();
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const env = { HTTP_PROXY: `127.0.0.1:${(proxy.address() as AddressInfo).port}` };
  const answer = await createRegistryProbe(createMemoryNode().ports.files, env).probe(
    'http://mirror.test/v2',
    [],
    signal,
  );
  proxy.close();
  expect([answer, asked]).toEqual([undefined, ['http://mirror.test/v2']]);
});
