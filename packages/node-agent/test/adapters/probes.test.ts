import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { expect, it } from '@jest/globals';
import { createContainerdProbe, createContainerdProgram } from '../../src/adapters/containerd-program.js';
import { registryProbe } from '../../src/adapters/registry-probe.js';

const { signal } = new AbortController();

it('a mirror is ready if it answers with any status', async () => {
  const server = createServer((request, response) => void (request.url === '/silent' || response.writeHead(401).end()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const urls = [`http://${address}`, `http://${address}/silent`, `https://${address}`, 'mirror'];
  const answers = await Promise.all(urls.map((url) => registryProbe.probe(url, [], signal)));
  server.close();
  expect(answers).toEqual([undefined, 'no answer within 2 s', expect.stringContaining('EPROTO'), 'Invalid URL']);
});

it('containerd is unhealthy if ctr fails, but not if ctr is missing', async () => {
  const check = (ctr: string) => createContainerdProbe(tmpdir(), [ctr]).check(signal);
  expect([await check('true'), await check('false')]).toMatchObject([{ healthy: true }, { healthy: false }]);
  await expect(check('/no/such/ctr')).rejects.toThrow('ENOENT');
});

it('containerd is asked for its default config and its version', async () => {
  const containerd = createContainerdProgram(tmpdir(), ['echo', 'asked']);
  expect([await containerd.defaultConfig(signal), await containerd.version(signal)]).toEqual([
    'asked config default\n',
    'asked --version\n',
  ]);
});
