import { startTestCluster } from '@gardener-inplace/test-cluster';
import { describe, expect, it } from '@jest/globals';
import {
  createInformer,
  createKubeClient,
  createManualClock,
  type KubeFetch,
} from '../../src/index.js';
import { failureOf } from '../support/failure-of.js';
import { nodes } from '../support/resources.js';
import { until } from '../support/until.js';

const never = () => new Promise<never>(() => undefined);

describe('a client that sends through a function', () => {
  it('writes, lists and watches', async () => {
    const cluster = await startTestCluster();
    const client = await createKubeClient({
      fetch: (path, request) => fetch(cluster.url + path, request),
      userAgent: 'spec/1',
    });
    const informer = createInformer(client, nodes);
    const stopping = new AbortController();
    const stopped = informer.start(stopping.signal);
    await informer.synced;
    await client.create(nodes, { metadata: { name: 'late' } });
    await until(() => informer.get('late') !== undefined);
    stopping.abort();
    await stopped;
    await until(() => cluster.watches.count === 0);
    await cluster.stop();
    expect(informer.health().totals).toMatchObject({ lists: 1, failures: 0 });
  });

  it.each<[string, KubeFetch, object]>([
    [
      'answers with a status and a body',
      async () => ({ status: 409, text: async () => '' }),
      { code: 409, reason: 'Conflict' },
    ],
    [
      'passes on Retry-After',
      async () => new Response('', { status: 429, headers: { 'Retry-After': '7' } }),
      { retryAfterSeconds: 7 },
    ],
    [
      'rejects',
      () => Promise.reject(new Error('no route')),
      { reason: 'ClientNetwork', message: expect.stringContaining('no route') },
    ],
    [
      'resolves to the parsed body',
      async () => ({ kind: 'Node' }) as never,
      { reason: 'ClientResponse' },
    ],
    ['never answers', never, { reason: 'ClientTimeout' }],
    [
      'never ends its answer',
      async () => ({ status: 200, text: never }),
      { reason: 'ClientTimeout' },
    ],
  ])('fails with a KubeError if the function %s', async (_, send, facts) => {
    const clock = createManualClock();
    const client = await createKubeClient({ fetch: send, userAgent: 'spec/1', clock });
    const failure = failureOf(client.get(nodes, { name: 'a' }));
    await clock.advance(30_000);
    expect(await failure).toMatchObject({ ...facts });
  });

  it('ends running and later requests when it is closed', async () => {
    const client = await createKubeClient({ fetch: never, userAgent: 'spec/1' });
    const running = failureOf(client.get(nodes, { name: 'a' }));
    await client.close();
    expect([await running, await failureOf(client.list(nodes))]).toMatchObject([
      { reason: 'ClientClosed' },
      { reason: 'ClientClosed' },
    ]);
  });

  it('cannot be opened with something else', async () => {
    expect(
      await failureOf(createKubeClient({ fetch: {} as never, userAgent: 'spec/1' })),
    ).toMatchObject({ reason: 'ClientConfiguration' });
  });
});
