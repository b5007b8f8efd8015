import { setImmediate } from 'node:timers/promises';
import { createKubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { runInPlacePools } from '../src/in-place-pools/controller.js';

it('logs an object that a cache cannot handle, and keeps running', async () => {
  const malformed = { metadata: { name: 'gpu' }, spec: { devices: [null] } };
  const client = await createKubeClient({
    fetch: async (path) => {
      if (path.includes('watch=true')) return new Response(new ReadableStream());
      const items = path.includes('/resourceslices') ? [malformed] : [];
      return Response.json({ metadata: { resourceVersion: '1' }, items });
    },
    userAgent: 'test',
  });
  const errors: unknown[] = [];
  const stopping = new AbortController();
  let findProblem = (): string | undefined => 'not started';

  const running = runInPlacePools(
    {
      client,
      namespace: 'inplace-system',
      log: { ...silentLogger, error: (...line) => errors.push(line) },
      onWatching: (check) => {
        findProblem = check;
      },
    },
    stopping.signal,
  );
  while (findProblem() !== undefined) await setImmediate();
  stopping.abort();
  await running;

  expect(errors).toEqual([[{ err: expect.anything() }, 'Object could not be handled']]);
});
