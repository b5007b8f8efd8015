import type { KubeClient } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { createLookups } from '../src/lookups.js';
import type { Sources } from '../src/sources.js';

const nineNames = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i'];
const refusal = "the webhook's copy of nodes is out of date, and the read failed";

/** The cache has only the node `cached`. The server has `cached` and `a`. */
async function findNodes(cache: string, server: string, names: readonly string[]) {
  const nodes = ['cached', 'a'].map((name) => ({ metadata: { name } }));
  const reads: string[] = [];
  const client = {
    list: async (_: unknown, { fieldSelector }: { readonly fieldSelector?: string }) => {
      reads.push(fieldSelector?.replace('metadata.name=', '') ?? 'all');
      if (server === 'down') throw new Error('down');
      return { items: nodes, resourceVersion: '1' };
    },
  } as unknown as KubeClient;
  const sources = {
    isCurrent: () => cache === 'current',
    informer: () => ({ get: (name: string) => (name === 'cached' ? nodes[0] : undefined) }),
  } as unknown as Sources;
  const result = await createLookups(client, sources)(
    (lookups) => names.filter((name) => lookups('nodes').get(name)).join(),
    (reason) => reason,
  );
  return { reads, result };
}

it.each([
  ['current', 'up', ['cached'], [], 'cached'],
  ['current', 'up', ['cached', 'a'], ['a'], 'cached,a'],
  ['current', 'up', nineNames, [], ''],
  ['current', 'down', ['cached', 'a'], ['a'], 'cached'],
  ['stale', 'up', ['cached'], ['cached'], 'cached'],
  ['stale', 'up', nineNames, ['all'], 'a'],
  ['stale', 'down', ['cached'], ['cached'], refusal],
  ['stale', 'down', [], [], ''],
])(
  'with a %s cache and a server that is %s, a lookup of %j reads %j',
  async (cache, server, names, reads, result) => {
    expect(await findNodes(cache, server, names)).toEqual({ reads, result });
  },
);
