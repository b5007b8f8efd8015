import { getHeapStatistics } from 'node:v8';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { operations, resources } from '@gardener-inplace/api';
import {
  type ClosableKubeClient,
  createKubeClient,
  silentLogger as log,
} from '@gardener-inplace/kube-runtime';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import {
  type AdmissionReview,
  type AdmissionServer,
  startAdmissionServer,
  startWebhook,
  type Webhook,
} from '../src/index.js';
import { cloudProfile, review, shoot } from './objects.js';

let cluster: TestCluster;
let client: ClosableKubeClient;
let webhook: Webhook;
let server: AdmissionServer;
const stopping = new AbortController();

beforeAll(async () => {
  cluster = await startTestCluster();
  cluster.store.put(resources.cloudProfiles, cloudProfile);
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  const validation = { featureGates: { InPlaceNodeUpdates: true } };
  webhook = startWebhook(
    { client, log, validation, server: { version: '1.36.2' } },
    stopping.signal,
  );
  await webhook.synced;
  server = await startAdmissionServer({
    routes: webhook.routes,
    port: 0,
    log,
    deadlineMilliseconds: 600_000,
  });
});
afterAll(async () => {
  stopping.abort();
  await Promise.all([server.stop(), webhook.stopped]);
  await client.close();
  await cluster.stop();
});

/** Resolves with 200 if the object is allowed, or with the status of the refusal. */
async function ask(question: string, object: object, oldObject?: object): Promise<number> {
  const body = JSON.stringify(
    review({ operation: oldObject ? 'UPDATE' : 'CREATE', object, oldObject }),
  );
  const answer = await fetch(`${server.url}/validate/${question}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body,
  });
  return ((await answer.json()) as AdmissionReview).response?.status?.code ?? answer.status;
}

const mostEntries = Math.floor(getHeapStatistics().heap_size_limit / 8192);
const many = <T>(count: number, create: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => create(index));
const usual = shoot('1.35.4', '1443.8.0');
const [pool] = usual.spec.provider?.workers ?? [];
const shootWith = (workers: readonly object[], kubernetes: object = {}) => ({
  ...usual,
  spec: {
    ...usual.spec,
    kubernetes: { version: '1.35.4', ...kubernetes },
    provider: { type: 'metal', workers },
  },
});

describe('an object that can be created', () => {
  const profileWith = (kubernetes: object) => ({
    metadata: { name: 'own' },
    spec: { parent: { kind: 'CloudProfile', name: 'metal' }, kubernetes },
  });
  const strategy = { type: 'Recreate' };
  const template = { spec: { class: { kind: 'MachineClass', name: 'a' } } };
  const kinds: Readonly<Record<string, (more: object) => object>> = {
    shoots: (more) => shootWith([pool!], more),
    cloudprofiles: profileWith,
    namespacedcloudprofiles: profileWith,
    machinedeployments: (more) => ({
      metadata: { name: 'a' },
      spec: { replicas: 1, strategy, template, ...more },
    }),
  };

  it.each(Object.entries(kinds))('can be edited: %s', async (question, objectWith) => {
    const outcomes: string[] = [];
    const commas = [1000, 0.9 * mostEntries, 300_000, 450_000, 700_000].map((count) =>
      ','.repeat(count),
    );
    for (const text of [...commas, 'a'.repeat(3_000_000), 'a'.repeat(4_000_000)]) {
      const created = objectWith({ text });
      const edited = objectWith({ text, more: 1 });
      outcomes.push(
        (await ask(question, created)) === 200
          ? `edit: ${await ask(question, edited, created)}`
          : 'refused',
      );
    }
    expect(new Set(outcomes)).toEqual(new Set(['edit: 200', 'refused']));
  });

  it('is not counted again for a CloudProfile, whose old version no rule reads', async () => {
    const stored = profileWith({ text: ','.repeat(mostEntries + 1) });
    const { body } = await webhook.routes['/validate/cloudprofiles']!(
      review({ object: cloudProfile, oldObject: stored }),
    );
    expect(body).toMatchObject({ response: { allowed: true } });
  });
});

describe('a Shoot whose errors might not fit in memory', () => {
  const side = Math.ceil(Math.sqrt(mostEntries));
  const pools = many(side, (index) => ({ ...pool, name: `p${index}`, kubernetes: {} }));

  it('is refused for a long operation', async () => {
    const annotations = { [operations.annotation]: `rollout-workers=${','.repeat(mostEntries)}` };
    const { body } = await webhook.routes['/validate/shoots']!(
      review({ oldObject: usual, object: { ...usual, metadata: { annotations } } }),
    );
    expect(body).toMatchObject({ response: { status: { code: 413 } } });
  });

  it('is refused for many pools that inherit many kubelet settings', async () => {
    const kubelet = {
      featureGates: Object.fromEntries(many(side, (index) => [`Gate${index}`, true])),
    };
    expect(await ask('shoots', shootWith(pools))).toBe(200);
    expect(await ask('shoots', shootWith([pool!], { kubelet }))).toBe(200);
    expect(await ask('shoots', shootWith(pools, { kubelet }))).toBe(413);
  });

  it('is refused for many pools that repeat the name of a large one', async () => {
    const old = shootWith([{ ...pool, zones: many(side, (index) => `z${index}`) }]);
    expect(await ask('shoots', shootWith([pool!, pool!]), old)).toBe(422);
    expect(await ask('shoots', shootWith(many(side, () => pool!)), old)).toBe(413);
  });
});
