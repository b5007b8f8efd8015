import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { runCommand } from './run-command.js';

let folder: string;
let cluster: TestCluster;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'kubeconfig-'));
  cluster = await startTestCluster();
});
afterAll(async () => {
  await cluster.stop();
  await rm(folder, { recursive: true });
});

const kubeconfig = (fields: object = {}, user: object = {}): string =>
  JSON.stringify({
    'current-context': 'a',
    contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
    clusters: [
      { name: 'a', cluster: { server: cluster.url.replace('http:', 'https:'), ...fields } },
    ],
    users: [{ name: 'a', user }],
  });

async function save(name: string, text: string): Promise<string> {
  await writeFile(join(folder, name), text);
  return join(folder, name);
}

async function placeOfError(...paths: readonly string[]): Promise<string | undefined> {
  const { stderr } = await runCommand(['lint'], { env: { KUBECONFIG: paths.join(delimiter) } });
  return /where: (.*)/.exec(stderr)?.[1];
}

it.each([
  ['broken YAML', () => 'clusters: ['],
  ['no context', () => 'clusters: []'],
  ['a server that is not a URL', () => kubeconfig({ server: 'https://' })],
  ['a CA that is not PEM', () => kubeconfig({ 'certificate-authority-data': 'bm8=' })],
  ['a token file that is missing', () => kubeconfig({}, { tokenFile: 'none' })],
])('reports %s at the kubeconfig file', async (_, text) => {
  const path = await save('config', text());
  expect(await placeOfError(path)).toBe(path);
});

it('reports a missing file at its path', async () => {
  expect(await placeOfError(join(folder, 'none'))).toBe(join(folder, 'none'));
});

it('names the broken one of several files', async () => {
  const broken = await save('broken', 'clusters: [');
  expect(await placeOfError(await save('sound', kubeconfig()), broken)).toBe(broken);
});

it('reports a failed handshake at the API server', async () => {
  expect(await placeOfError(await save('sound', kubeconfig()))).toBe('API server');
});
