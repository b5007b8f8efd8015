import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { resources } from '@gardener-inplace/api';
import {
  type ClosableKubeClient,
  createKubeClient,
  type KubeClient,
  KubeError,
  type WatchOptions,
} from '@gardener-inplace/kube-runtime';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { watchOrList } from '../../src/adapters/object-watch.js';
import { createNodeApi, systemClock } from '../../src/index.js';

const secret = { namespace: 'kube-system', name: 'config' };
const selection = { namespace: 'kube-system', fieldSelector: 'metadata.name=config' };

let cluster: TestCluster;
let client: ClosableKubeClient;
let stop: AbortController;
let requests: string[];

beforeEach(async () => {
  cluster = await startTestCluster();
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'agent/1' });
  stop = new AbortController();
  requests = [];
  cluster.onRequest(({ verb, resource }) => {
    requests.push(`${verb} ${resource}`);
  });
  cluster.store.put(resources.nodes, { metadata: { name: 'node-1' } });
  cluster.store.put(resources.secrets, { metadata: secret });
  cluster.store.put(resources.secrets, { metadata: { ...secret, name: 'other' } });
});

afterEach(async () => {
  stop.abort();
  await client.close();
  await cluster.stop();
});

/** An API server that fails every watch without a version, as it does with 500 on an old etcd. */
const failingWith = (code: number): KubeClient => ({
  ...client,
  async *watch(resource, options) {
    if (options?.resourceVersion === undefined) {
      throw new KubeError({ code, reason: '', message: 'no initial events' });
    }
    yield* client.watch(resource, options);
  },
});

async function firstEvents(through: KubeClient, count: number, options: WatchOptions = {}) {
  const events = [];
  for await (const event of watchOrList(through, resources.secrets, {
    ...selection,
    ...options,
    signal: stop.signal,
  })) {
    events.push(event);
    if (events.length === count) break;
  }
  return events;
}

describe('if the API server cannot begin a watch with the existing objects', () => {
  it.each([
    ['Node', resources.nodes, { name: 'node-1' }],
    ['Secret', resources.secrets, secret],
  ])('the agent lists its %s once, and sees later changes', async (kind, resource, metadata) => {
    const api = createNodeApi(failingWith(500), { nodeName: 'node-1', clock: systemClock });
    const watched = await new Promise((resolve) => {
      const changed = (): void => {
        const object = kind === 'Node' ? api.watchedNode?.() : api.watchedSecret?.('config');
        if (object === undefined || object.metadata?.labels !== undefined) return resolve(object);
        cluster.store.put(resource, { metadata: { ...metadata, labels: { changed: 'true' } } });
      };
      if (kind === 'Node') api.watchNode(changed, stop.signal);
      else api.watchSecret('config', changed, stop.signal);
    });
    expect(watched).toMatchObject({ metadata: { ...metadata, labels: { changed: 'true' } } });
    expect(requests).toEqual([`list ${resource.plural}`, `watch ${resource.plural}`]);
  });

  it('the watch is resumed from the version of the list, which is newer than that of the object', async () => {
    const { resourceVersion } = await client.list(resources.secrets, selection);
    expect(await firstEvents(failingWith(500), 2)).toMatchObject([
      { object: { metadata: secret } },
      { type: 'BOOKMARK', resourceVersion },
    ]);
  });

  it("a role without the right to list leaves the watch's own error", async () => {
    cluster.faults.add({ effect: { type: 'error', code: 403 } });
    await expect(firstEvents(failingWith(500), 1)).rejects.toThrow('no initial events');
  });
});

describe('nothing is listed', () => {
  it('if the watch works', async () => {
    await firstEvents(client, 1);
    expect(requests).toEqual(['watch secrets']);
  });

  it.each([401, 403, 429, 503])('if the watch is answered %i', async (code) => {
    await expect(firstEvents(failingWith(code), 1)).rejects.toMatchObject({ code });
    expect(requests).toEqual([]);
  });

  it('if a resumed watch fails', async () => {
    cluster.faults.add({ effect: { type: 'error', code: 500 } });
    await expect(
      firstEvents(client, 1, { resourceVersion: '1', retry: false }),
    ).rejects.toMatchObject({ code: 500 });
    expect(requests).toEqual(['watch secrets']);
  });
});
