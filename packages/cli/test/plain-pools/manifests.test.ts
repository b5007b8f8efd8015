import { rootCertificates } from 'node:tls';
import { expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';

const manifests = (words: string, stdin = rootCertificates[0] ?? '') =>
  runCommand(['manifests', ...words.split(' '), '--image', 'own:1', '-n', 'ops', '-o', 'json'], {
    stdin,
  });

async function objectsOf(words: string, kind: string): Promise<readonly object[]> {
  const { items } = JSON.parse((await manifests(`${words} --in-place-pools`)).stdout) as {
    items: { kind: string }[];
  };
  return items.filter((each) => each.kind === kind);
}

it("the controller gets the CRD, none of Gardener's resources, and no right to write a pool", async () => {
  expect(await objectsOf('controller', 'CustomResourceDefinition')).toMatchObject([
    { spec: { names: { kind: 'InPlacePool' } } },
  ]);
  const rules = (await objectsOf('controller', 'ClusterRole')).flatMap(
    (role) => (role as { rules: { apiGroups: string[] }[] }).rules,
  );
  expect(rules.filter(({ apiGroups }) => /gardener|sapcloud/.test(apiGroups.join()))).toMatchObject(
    [
      { resources: ['inplacepools'], verbs: ['get', 'list', 'watch'] },
      { resources: ['inplacepools/status'], verbs: ['patch'] },
    ],
  );
});

it.each(['controller', 'webhook --kubernetes-version 1.34.3 --ca-file -'])(
  '%s can do without a pod network',
  async (words) => {
    const env = expect.arrayContaining([{ name: 'KUBERNETES_SERVICE_HOST', value: '192.0.2.1' }]);
    expect(
      await objectsOf(`${words} --host-network --api-server https://192.0.2.1:6443`, 'Deployment'),
    ).toMatchObject([
      { spec: { template: { spec: { hostNetwork: true, containers: [{ env }] } } } },
    ]);
  },
);

it.each([
  ['agent', 'install'],
  ['agent --uninstall', 'uninstall'],
])("the DaemonSet of %s runs %s, outside Gardener's pools", async (words, verb) => {
  const [daemonSet] = await objectsOf(words, 'DaemonSet');
  expect(daemonSet).toMatchObject({
    spec: {
      template: { spec: { initContainers: [{ command: ['node', expect.any(String), verb] }] } },
    },
  });
  expect(JSON.stringify(daemonSet)).toContain(
    '{"key":"worker.gardener.cloud/pool","operator":"DoesNotExist"}',
  );
});

it.each([
  [
    'controller --in-place-pools --policy -',
    'canary: 1',
    '--policy has no effect with inPlacePools',
  ],
  ['controller --in-place-pools --api-server http://192.0.2.1', '', '--api-server'],
  [
    'agent --in-place-pools --config -',
    'secretName: a',
    'secretName has no effect with inPlacePools',
  ],
  ['agent --uninstall', '', 'are for the DaemonSet of --in-place-pools'],
])('%s is refused', async (words, stdin, text) => {
  expect(await manifests(words, stdin)).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining(text),
  });
});
