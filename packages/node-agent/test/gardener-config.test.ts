import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { readGardenerConfig } from '../src/config/gardener-config.js';

/** The files are written in this order. */
async function read(files: Readonly<Record<string, string>>) {
  const root = mkdtempSync(join(tmpdir(), 'inplace-gardener-config-'));
  const folder = join(root, 'var/lib/gardener-node-agent');
  for (const [at, [name, text]] of Object.entries(files).entries()) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, name), text);
    utimesSync(join(folder, name), at, at);
  }
  return readGardenerConfig(root).finally(() => rmSync(root, { recursive: true }));
}

it("a node without Gardener's config file has no settings from it", async () => {
  expect(await read({})).toEqual({});
});

it('a file may leave out how often tokens are synced', async () => {
  expect(await read({ 'config.yaml': 'apiServer: { server: "https://api.example" }' })).toEqual({
    apiServer: 'https://api.example',
  });
});

it('the file written last counts, also after a rollback', async () => {
  const text = `
kind: NodeAgentConfiguration
apiServer: { server: "https://api.example", caFile: /ca.crt }
controllers:
  operatingSystemConfig: { secretName: pool, kubernetesVersion: 1.35.4 }
  token: { syncPeriod: 12h0m0s, syncConfigs: [{ secretName: gardener-valitail, path: /token }] }`;
  expect(
    await read({ 'config-v2.yaml': '{}', 'config-v1.yaml': text, 'last-applied-osc.yaml': '{}' }),
  ).toEqual({
    apiServer: 'https://api.example',
    clusterCA: '/ca.crt',
    secretName: 'pool',
    tokens: [{ secretName: 'gardener-valitail', path: '/token' }],
    tokenPeriod: 43_200_000,
  });
});

it.each([
  ['the content must be an object', ''],
  ['is not valid YAML', 'a: ['],
  ['the encoding is neither UTF-8 nor UTF-16', 'a\0:\0'],
  ['is larger than 1 MiB', '#'.repeat(2 ** 20 + 1)],
  [
    'controllers.token.syncConfigs[0].path is required',
    'controllers: { token: { syncConfigs: [{ secretName: a }] } }',
  ],
  [
    'controllers.token.syncPeriod must be a positive duration',
    'controllers: { token: { syncPeriod: 0s } }',
  ],
])('a file is refused: %s', async (why, text) => {
  await expect(read({ 'config.yaml': text })).rejects.toThrow(
    `/var/lib/gardener-node-agent/config.yaml: ${why}`,
  );
});
