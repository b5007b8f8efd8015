import { createKubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { runInPlacePools } from '../src/in-place-pools/controller.js';

it('names the signal that a JavaScript caller has left out', async () => {
  const client = await createKubeClient({
    fetch: async () => new Response('{}', { status: 503 }),
    userAgent: 'test',
  });

  const running = runInPlacePools(
    { client, namespace: 'inplace-system', log: silentLogger },
    undefined as never,
  );

  await expect(running).rejects.toMatchObject({
    name: 'ConfigError',
    message: expect.stringContaining('signal'),
  });
});
