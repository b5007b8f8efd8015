import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, describe, expect, it } from '@jest/globals';
import {
  createKubeClient,
  createManualClock,
  type KubeFetch,
} from '@gardener-inplace/kube-runtime';
import { createPoolList } from '../../src/adapters/pool-list.js';
import { createNodeApi, type NodeApi, systemClock } from '../../src/index.js';

let stop: () => Promise<void>;
afterEach(() => stop());

/** Each watch delivers the current version of its object, and then stays silent. */
async function startAgent(others: 'hang' | 'fail') {
  const cluster = { version: '1' };
  const send: KubeFetch = async (path) => {
    if (!path.includes('watch=true')) {
      return others === 'fail' ? Response.json({}, { status: 500 }) : new Promise(() => undefined);
    }
    const name = path.includes('secrets') ? 'config' : 'node-1';
    const object = { metadata: { name, resourceVersion: cluster.version } };
    const line = Buffer.from(`${JSON.stringify({ type: 'ADDED', object })}\n`);
    return new Response(new ReadableStream({ start: (stream) => stream.enqueue(line) }));
  };
  const clock = createManualClock();
  const client = await createKubeClient({ fetch: send, userAgent: 'test', clock });
  const ended = new AbortController();
  stop = async () => {
    ended.abort();
    await client.close();
  };

  const api = createNodeApi(client, { nodeName: 'node-1', clock: systemClock });
  api.watchNode(() => undefined, ended.signal);
  api.watchSecret('config', () => undefined, ended.signal);
  const versions = () =>
    [api.watchedNode?.(), api.watchedSecret?.('config')].map(
      (object) => object?.metadata?.resourceVersion,
    );
  const untilBothHave = async (wanted: string): Promise<void> => {
    while (!ended.signal.aborted && versions().some((version) => version !== wanted)) {
      await sleep(5);
    }
  };
  await untilBothHave('1');
  return {
    cluster,
    clock,
    api,
    versions,
    untilBothHave,
    listPools: createPoolList(client, ended.signal),
  };
}

type Request = (agent: {
  readonly api: NodeApi;
  readonly listPools: ReturnType<typeof createPoolList>;
}) => Promise<unknown>;

describe.each<[string, Request]>([
  ['a read of the Node', ({ api }) => api.getNode()],
  ['a patch of the Node', ({ api }) => api.patchNode({})],
  ['a list of the pools', ({ listPools }) => listPools('cache')],
])('the silent watches of an agent, after %s', (_, request) => {
  it('has timed out, are replaced and deliver what they missed', async () => {
    const agent = await startAgent('hang');
    agent.cluster.version = '2';
    const failure = request(agent).catch((error: unknown) => error);
    await agent.clock.advance(30_000);
    expect(await failure).toMatchObject({ reason: 'ClientTimeout' });
    await agent.clock.advance(0);
    expect(agent.versions()).not.toContain('1');
    await agent.untilBothHave('2');
  });

  it('was answered with an error, stay open', async () => {
    const agent = await startAgent('fail');
    agent.cluster.version = '2';
    await expect(request(agent)).rejects.toMatchObject({ code: 500 });
    await agent.clock.advance(30_000);
    expect(agent.versions()).toEqual(['1', '1']);
  });
});
