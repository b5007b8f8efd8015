import { describe, expect, it } from '@jest/globals';
import { cluster, patch, send } from '../cluster.js';

async function withWorkload(plural: string) {
  const server = await cluster();
  const collection = `/apis/apps/v1/namespaces/default/${plural}`;
  await send(server, 'POST', collection, {
    metadata: { name: 'web', labels: { app: 'web' } },
    spec: { replicas: 4, minReadySeconds: 3 },
  });
  return {
    server,
    path: `${collection}/web/scale`,
    stored: async () => (await send(server, 'GET', `${collection}/web`)).body,
  };
}

describe('the subresource scale', () => {
  it.each(['deployments', 'replicasets', 'statefulsets'])(
    'of %s changes only the replicas',
    async (plural) => {
      const { server, path, stored } = await withWorkload(plural);
      const { body } = await patch(server, 'merge', path, {
        metadata: { labels: { app: 'other' } },
        spec: { replicas: 5 },
      });
      expect(body).toMatchObject({
        apiVersion: 'autoscaling/v1',
        kind: 'Scale',
        spec: { replicas: 5 },
      });
      expect(await stored()).toMatchObject({
        metadata: { generation: 2, labels: { app: 'web' } },
        spec: { replicas: 5, minReadySeconds: 3 },
      });
    },
  );

  it('takes an update once, and reads absent replicas as none', async () => {
    const { server, path, stored } = await withWorkload('deployments');
    const scale = { ...(await send(server, 'GET', path)).body, spec: {} };
    expect((await send(server, 'PUT', path, scale)).status).toBe(200);
    expect((await send(server, 'PUT', path, scale)).status).toBe(409);
    expect((await stored()).spec.replicas).toBe(0);
  });

  it('refuses a negative number and a deletion', async () => {
    const { server, path, stored } = await withWorkload('deployments');
    expect((await patch(server, 'merge', path, { spec: { replicas: -1 } })).status).toBe(422);
    expect((await send(server, 'DELETE', path)).status).toBe(405);
    expect((await stored()).spec.replicas).toBe(4);
  });

  it('is discovered as a Scale', async () => {
    const { body } = await send(await cluster(), 'GET', '/apis/apps/v1');
    expect(body.resources).toContainEqual(
      expect.objectContaining({ name: 'deployments/scale', group: 'autoscaling', kind: 'Scale' }),
    );
  });
});
