import { once } from 'node:events';
import { connect } from 'node:tls';
import { resources } from '@gardener-inplace/api';
import {
  createKubeClient,
  type KubeObject,
  silentLogger,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { registerSelfSigned, selfSignedName } from '../src/self-signed.js';
import { openServer } from '../src/server.js';
import { webhookManifests } from '../src/webhook-manifests.js';

const kind = resources.validatingWebhookConfigurations;
const key = { name: selfSignedName };
const options = {
  image: 'inplace:1',
  namespace: 'ops',
  config: { kubernetesVersion: '1.36.2', inPlacePools: true },
  authority: 'self-signed',
};
const registration = webhookManifests(options).control.find((each) => each.kind === kind.kind)!;
const clock = {
  ...systemClock,
  startTimer: (_: number, callback: () => void) => systemClock.startTimer(5, callback),
};

let cluster: TestCluster;
let client: Awaited<ReturnType<typeof createKubeClient>>;
let stopping: AbortController;
beforeEach(async () => {
  cluster = await startTestCluster();
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  stopping = new AbortController();
});
afterEach(async () => {
  stopping.abort();
  await client.close();
  await cluster.stop();
});

const startPod = () => registerSelfSigned(client, silentLogger, stopping.signal, clock);
const trusted = (): string =>
  atob(/"caBundle":"(.*?)"/.exec(JSON.stringify(cluster.store.get(kind, key)))?.[1] ?? '');

it('waits for the registration, and has the certificates of all pods trusted for its Service', async () => {
  const starting = Promise.all([startPod(), startPod()]);
  await client.create<KubeObject>(kind, registration);
  for (const pair of await starting) {
    const server = await openServer(
      { routes: {}, port: 0, host: '127.0.0.1', log: silentLogger },
      pair,
    );
    const socket = connect({
      host: '127.0.0.1',
      port: server.port,
      ca: trusted(),
      servername: 'gardener-inplace-admission.ops.svc',
    });
    await once(socket, 'secureConnect');
    expect(socket.authorized).toBe(true);
    socket.destroy();
    await server.stop();
  }
});

it('adds its certificate again if the registration is replaced', async () => {
  await client.create<KubeObject>(kind, registration);
  const pair = await startPod();
  const restored = new Promise<void>((resolve) =>
    cluster.onWrite(({ after }) => {
      if (JSON.stringify(after ?? '').includes('caBundle')) resolve();
    }),
  );
  cluster.store.put(kind, registration);
  await restored;
  expect(trusted()).toBe(pair?.cert);
});

it('keeps only the latest certificates of pods that have ended', async () => {
  const ended = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
  await client.create<KubeObject>(kind, registration);
  await client.patch(kind, key, {
    type: 'json',
    body: [{ op: 'add', path: '/webhooks/0/clientConfig/caBundle', value: btoa(ended.repeat(30)) }],
  });
  const pair = await startPod();
  expect(trusted()).toBe(`${ended.repeat(19)}${pair?.cert}`);
});

it('gives up when the program stops', async () => {
  const starting = startPod();
  stopping.abort();
  expect(await starting).toBeUndefined();
});

it('is only for InPlacePools, whose webhook fails open', () => {
  expect(() => webhookManifests({ ...options, config: { kubernetesVersion: '1.36.2' } })).toThrow(
    /authority/,
  );
});
