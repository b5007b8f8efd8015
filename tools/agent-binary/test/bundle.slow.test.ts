import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { buildAgentBinary } from '../src/build.js';
import { type Bundle, bundleAgent, repository } from '../src/bundle.js';
import { collectLicenses } from '../src/licenses.mjs';

const root = mkdtempSync(join(tmpdir(), 'agent-binary-'));
afterAll(() => rmSync(root, { recursive: true }));

let bundle: Bundle;
beforeAll(async () => {
  bundle = await bundleAgent();
});

function write(path: string, content: string | object): string {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), typeof content === 'string' ? content : JSON.stringify(content));
  return join(root, path);
}

it("starts with the arguments of gardenlet's unit, loads the library for auth providers from its asset, and uses a proxy", async () => {
  const proxy = createServer().listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  write('kubeconfig', {
    clusters: [
      { name: 'c', cluster: { server: `https://${address}`, 'proxy-url': `http://${address}` } },
    ],
    users: [{ name: 'u', user: { 'auth-provider': { name: 'oidc', config: {} } } }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'x',
  });
  const standIns = { systemctl: ['true'], ctr: ['true'], kubeletHealthURL: `http://${address}` };
  write('var/lib/gardener-inplace-node-agent/agent.yaml', {
    nodeName: 'node-1',
    kubeconfig: '/kubeconfig',
    root,
    ...standIns,
  });
  const assets = write(
    'assets.cjs',
    `require('node:sea').getAsset = (name) => (${JSON.stringify(bundle.assets)})[name];`,
  );
  const args = [
    '--require',
    assets,
    write('agent.cjs', bundle.main),
    `--config-dir=${root}/var/lib/gardener-node-agent`,
  ];
  const agent = spawn(process.execPath, args, { stdio: 'ignore' });
  const exited = once(agent, 'exit').then(() => []);
  const [request, socket] = (await Promise.race([once(proxy, 'connect'), exited])) as [
    IncomingMessage?,
    Socket?,
  ];
  socket?.destroy();
  agent.kill('SIGKILL');
  await exited;
  proxy.close();
  expect(request?.url).toBe(address);
});

it('has the licenses of the main script and of the assets', () => {
  const licenses = collectLicenses(bundle.inputs.map((file) => join(repository, file)));
  expect(licenses).toMatch(/===== js-yaml \S+ =====[^=]+Copyright/);
  expect(licenses).toMatch(/===== @kubernetes\/client-node \S+ =====\s+Apache License/);
});

it('refuses a package without a license', () => {
  expect(() =>
    collectLicenses([write('node_modules/a/package.json', { name: 'a', version: '1.0.0' })]),
  ).toThrow('a 1.0.0 has no license');
});

it('refuses a Node with another checksum', async () => {
  write('release/bin/node', 'something else');
  await expect(buildAgentBinary({ node: join(root, 'release') })).rejects.toThrow('its SHA-256 is');
});
