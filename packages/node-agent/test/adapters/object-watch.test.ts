import { expect, it } from '@jest/globals';
import { KubeError, type WatchOptions } from '@gardener-inplace/kube-runtime';
import { keepWatching } from '../../src/adapters/object-watch.js';
import { createMemoryNode } from '../../src/index.js';

it.each([
  ['times out is resumed', undefined, ['open at 7']],
  ['has expired starts again', 410, ['unknown', 'open']],
  ['loses its connection starts again', 0, ['unknown', 'open']],
  ['is not authenticated wakes the agent', 401, ['unknown', 'changed', 'open']],
  ['is forbidden is reported, and wakes the agent', 403, ['unknown', 'refused', 'changed', 'open']],
])('a watch that %s', async (_, code, expected) => {
  const stop = new AbortController();
  const events: string[] = [];
  async function* open({ resourceVersion }: WatchOptions) {
    if (events.push(resourceVersion === undefined ? 'open' : `open at ${resourceVersion}`) > 1) return stop.abort();
    yield { type: 'ADDED', object: { metadata: { resourceVersion: '5' } } } as const;
    yield { type: 'BOOKMARK', resourceVersion: '7' } as const;
    if (code !== undefined) throw new KubeError({ code, reason: '', message: '' });
  }
  const watch = {
    open,
    seen: (object: unknown) => events.push(object === undefined ? 'unknown' : 'seen'),
    changed: () => events.push('changed'),
    refused: () => events.push('refused'),
    accepted: () => undefined,
  };
  await keepWatching(watch, createMemoryNode().ports.clock, stop.signal);
  expect(events).toEqual(['open', 'seen', 'changed', ...expected]);
});
