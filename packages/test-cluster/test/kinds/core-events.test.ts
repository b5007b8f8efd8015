import { resources } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { cluster, send, watch } from '../cluster.js';

const path = '/api/v1/namespaces/default/events';

async function withEvents() {
  const server = await cluster();
  for (const name of ['a', 'b']) {
    const event = {
      metadata: { name, namespace: 'default' },
      regarding: { kind: 'Node', name },
      note: `${name} failed`,
    };
    server.store.put(resources.events, event);
  }
  return server;
}

describe('Events in the core API', () => {
  it('are selected and shown by the older names of their fields', async () => {
    const { body } = await send(
      await withEvents(),
      'GET',
      '/api/v1/events?fieldSelector=involvedObject.kind=Node,involvedObject.name=b',
    );
    expect(body).toMatchObject({
      apiVersion: 'v1',
      kind: 'EventList',
      items: [{ involvedObject: { name: 'b' }, message: 'b failed' }],
    });
  });

  it('can be watched', async () => {
    const events = await watch(await withEvents(), path);
    expect(await events.next()).toMatchObject({
      type: 'ADDED',
      object: { apiVersion: 'v1', kind: 'Event', message: 'a failed' },
    });
    events.close();
  });

  it.each([
    ['GET', `${path}?fieldSelector=regarding.name=a`, 400],
    ['DELETE', `${path}/a`, 404],
  ])('refuse %s %s with %d', async (method, url, code) =>
    expect((await send(await withEvents(), method, url)).status).toBe(code),
  );
});
