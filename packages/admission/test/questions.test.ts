import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { resources } from '@gardener-inplace/api';
import {
  type ClosableKubeClient,
  createKubeClient,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { startWebhook, type Webhook, type WebhookQuestion } from '../src/index.js';
import { admissionAccess } from '../src/questions.js';
import { cloudProfile, review, shoot } from './objects.js';

let cluster: TestCluster;
let client: ClosableKubeClient;
let webhook: Webhook;
let stopping: AbortController;

beforeEach(async () => {
  cluster = await startTestCluster();
  cluster.store.put(resources.cloudProfiles, cloudProfile);
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  stopping = new AbortController();
});
afterEach(async () => {
  stopping.abort();
  await webhook.stopped;
  await client.close();
  await cluster.stop();
});

const refuse = (code: 403 | 404, kinds: readonly string[], times?: number): void =>
  kinds.forEach((resource) => {
    cluster.faults.add({
      match: { resource },
      effect: { type: 'error', code },
      ...(times === undefined ? {} : { times }),
    });
  });

const start = (questions?: readonly WebhookQuestion[]): Webhook => {
  webhook = startWebhook(
    { client, log: silentLogger, server: { version: '1.36.2' }, questions },
    stopping.signal,
  );
  return webhook;
};

/** `yes`, or the reason, by question. */
const answers = (): Readonly<Record<string, string>> =>
  Object.fromEntries(
    webhook
      .questions()
      .map(({ question, isAnswered, reason }) => [question, isAnswered ? 'yes' : (reason ?? 'no')]),
  );

const noProfiles = 'the cluster has no cloudprofiles.core.gardener.cloud';
const gardener = ['cloudprofiles', 'namespacedcloudprofiles'];

describe('a webhook that finds out what it can answer', () => {
  it.each([
    [
      'a garden',
      () => undefined,
      {
        shoots: 'yes',
        cloudprofiles: 'yes',
        namespacedcloudprofiles: 'yes',
        machinedeployments: 'yes',
        'declared-features': 'yes',
      },
    ],
    [
      'a garden without NamespacedCloudProfiles',
      () => refuse(404, ['namespacedcloudprofiles']),
      {
        shoots: 'yes',
        cloudprofiles: 'yes',
        namespacedcloudprofiles: 'the cluster has no namespacedcloudprofiles.core.gardener.cloud',
        machinedeployments: 'yes',
        'declared-features': 'yes',
      },
    ],
    [
      'a seed',
      () => refuse(404, gardener),
      {
        shoots: noProfiles,
        cloudprofiles: noProfiles,
        namespacedcloudprofiles: 'the cluster has no namespacedcloudprofiles.core.gardener.cloud',
        machinedeployments: 'yes',
        'declared-features': 'yes',
      },
    ],
    [
      'a cluster with nothing of Gardener',
      () => refuse(404, [...gardener, 'machinedeployments']),
      {
        shoots: noProfiles,
        cloudprofiles: noProfiles,
        namespacedcloudprofiles: 'the cluster has no namespacedcloudprofiles.core.gardener.cloud',
        machinedeployments: 'the cluster has no machinedeployments.machine.sapcloud.io',
        'declared-features': 'yes',
      },
    ],
    [
      'an account that may read nodes alone',
      () => refuse(403, [...gardener, 'machinedeployments']),
      {
        shoots: 'the account may not list cloudprofiles.core.gardener.cloud',
        cloudprofiles: 'yes',
        namespacedcloudprofiles: 'the account may not list cloudprofiles.core.gardener.cloud',
        machinedeployments: 'yes',
        'declared-features': 'yes',
      },
    ],
    [
      'an account that may not read nodes',
      () => refuse(403, ['nodes']),
      {
        shoots: 'yes',
        cloudprofiles: 'yes',
        namespacedcloudprofiles: 'yes',
        machinedeployments: 'yes',
        'declared-features': 'the account may not list nodes',
      },
    ],
  ])('%s', async (_, prepare, expected) => {
    prepare();
    expect(await start().synced).toBe(true);
    expect(answers()).toEqual(expected);
  });

  it('is not ready where it may read nothing', async () => {
    refuse(403, [...gardener, 'machinedeployments', 'nodes']);
    const { synced } = start();
    await until(() => !Object.values(answers()).some((answer) => answer.endsWith('not known yet')));
    expect(webhook.hasSynced()).toBe(false);
    stopping.abort();
    expect(await synced).toBe(false);
  });

  it('answers a question later, once it may', async () => {
    refuse(403, gardener, 1);
    await start().synced;
    await until(() => answers()['shoots'] === 'yes');
    const moved = review({
      oldObject: shoot('1.35.4', '1443.8.0'),
      object: shoot('1.36.2', '1592.4.0'),
    });
    expect(await webhook.routes['/validate/shoots']!(moved)).toMatchObject({
      code: 200,
      body: { response: { allowed: true } },
    });
  });

  it('stays ready while a server that refused a kind is briefly unavailable', async () => {
    refuse(403, gardener, 1);
    cluster.faults.add({
      match: { resource: 'cloudprofiles' },
      effect: { type: 'error', code: 503 },
    });
    let asked = 0;
    cluster.onRequest(({ resource }) => {
      asked += resource === 'cloudprofiles' ? 1 : 0;
    });
    await start().synced;
    await until(() => asked > 2);
    expect(webhook.hasSynced()).toBe(true);
    expect(answers()['shoots']).toBe('the account may not list cloudprofiles.core.gardener.cloud');
  });

  it('refuses nothing for want of what it can not read', async () => {
    refuse(403, gardener);
    await start().synced;
    const body = review({ operation: 'CREATE', object: shoot('1.36.2', '1592.4.0') });
    expect(await webhook.routes['/validate/shoots']!(body)).toEqual({
      code: 503,
      body: {
        error:
          "shoots can't be checked: the account may not list cloudprofiles.core.gardener.cloud",
      },
    });
  });
});

describe('a webhook that is told what to answer', () => {
  it.each<[readonly WebhookQuestion[], readonly string[]]>([
    [['declared-features'], ['nodes']],
    [['shoots'], ['cloudprofiles', 'namespacedcloudprofiles']],
    [['machinedeployments'], []],
  ])('%j: reads %j and nothing else', async (questions, kinds) => {
    const read = new Set<string>();
    cluster.onRequest(({ resource }) => {
      read.add(resource ?? '');
    });
    expect(await start(questions).synced).toBe(true);
    expect([...read].sort()).toEqual(kinds);
    expect(admissionAccess(questions).flatMap(({ resources: granted }) => granted)).toEqual(kinds);
    expect(webhook.questions()).toEqual(
      questions.map((question) => ({ question, isAnswered: true })),
    );
  });

  it('is not ready before it can answer all of it', async () => {
    refuse(404, gardener);
    start(['shoots', 'declared-features']);
    await until(
      () => answers()['declared-features'] === 'yes' && answers()['shoots'] === noProfiles,
    );
    expect(webhook.hasSynced()).toBe(false);
  });

  it.each([[[]], [['shoot']], ['shoots']])('refuses %j', async (questions) => {
    await start(['machinedeployments']).synced;
    const given = {
      client,
      log: silentLogger,
      server: { version: '1.36.2' },
      questions: questions as readonly WebhookQuestion[],
    };
    expect(() => startWebhook(given, stopping.signal)).toThrow(TypeError);
  });
});

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 20));
}
