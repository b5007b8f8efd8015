import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { parseAllDocuments } from 'yaml';
import { runCommand } from '../run-command.js';

interface Printed {
  readonly kind: string;
  readonly metadata: { readonly annotations?: object };
  readonly spec: {
    readonly selector: object;
    readonly template: { readonly metadata: { readonly labels: object } };
  };
}

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'network-policies-'));
  await writeFile(join(folder, 'ca.crt'), rootCertificates[0] ?? '');
});
afterAll(() => rm(folder, { recursive: true }));

async function manifests(words: string, config: object = {}) {
  const ofWebhook = words.startsWith('webhook')
    ? ['--kubernetes-version', '1.36.2', '--ca-file', join(folder, 'ca.crt')]
    : [];
  const all = ['manifests', ...words.split(' '), ...ofWebhook, '--image', 'own:1', '--config', '-'];
  const { code, stdout, stderr } = await runCommand(all, {
    stdin: JSON.stringify({ logLevel: 'info', ...config }),
  });
  if (code !== 0) throw new Error(stderr);
  const objects = parseAllDocuments(stdout).map((document) => document.toJS() as Printed);
  return { stderr, find: (kind: string) => objects.find((object) => object.kind === kind) };
}

const target = '--target-user inplace --target-secret access';
const toHost = {
  'networking.gardener.cloud/to-dns': 'allowed',
  'networking.gardener.cloud/to-runtime-apiserver': 'allowed',
};
const inGarden = {
  ...toHost,
  'networking.resources.gardener.cloud/to-virtual-garden-kube-apiserver-tcp-443': 'allowed',
};
const inControlPlane = {
  ...toHost,
  'networking.resources.gardener.cloud/to-kube-apiserver-tcp-443': 'allowed',
};

describe('the manifests, in namespaces where Gardener denies all traffic', () => {
  it.each([
    [`webhook -n garden ${target}`, inGarden],
    ['webhook -n garden', inGarden],
    [`webhook -n shoot--dev--demo ${target}`, inControlPlane],
    [`controller -n shoot--dev--demo ${target}`, inControlPlane],
    ['controller -n garden-dev', {}],
    ['webhook -n hooks', {}],
  ])(
    'let the pods reach DNS and the API servers, and keep the immutable selector: %s',
    async (words, expected) => {
      const { spec } = (await manifests(words)).find('Deployment') ?? {};
      const name = { 'app.kubernetes.io/name': expect.any(String) };
      expect(spec?.template.metadata.labels).toEqual({ ...name, ...expected });
      expect(spec?.selector).toEqual({ matchLabels: name });
    },
  );

  it.each([
    [`webhook -n garden ${target}`, {}, 'from-all-webhook-targets-allowed-ports', 9443],
    [
      `webhook -n shoot--dev--demo ${target}`,
      { port: 10250 },
      'from-all-webhook-targets-allowed-ports',
      10250,
    ],
    ['webhook -n garden', {}, 'from-world-to-ports', 9443],
  ])(
    "let the API server reach the webhook on the pods' port: %s with %j",
    async (words, config, annotation, port) => {
      expect((await manifests(words, config)).find('Service')?.metadata.annotations).toEqual({
        [`networking.resources.gardener.cloud/${annotation}`]: `[{"protocol":"TCP","port":${port}}]`,
      });
    },
  );

  it.each([
    [`webhook -n hooks ${target}`, {}, true],
    [`webhook -n hooks ${target} --for target`, { questions: ['cloudprofiles'] }, true],
    [`webhook -n shoot--dev--demo ${target}`, { questions: ['declared-features', 'shoots'] }, true],
    [`webhook -n shoot--dev--demo ${target}`, { questions: ['declared-features'] }, false],
    [`webhook -n garden ${target}`, {}, false],
    ['webhook -n hooks', {}, false],
  ])(
    'come with a warning if a virtual garden could not reach the webhook: %s with %j',
    async (words, config, isWarned) => {
      expect((await manifests(words, config)).stderr.includes('-n garden')).toBe(isWarned);
    },
  );
});
