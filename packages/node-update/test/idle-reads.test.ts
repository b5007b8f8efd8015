import { expect, it } from '@jest/globals';
import type { Node, Secret } from '@gardener-inplace/api';
import { withIdleReads } from '../src/idle-reads.js';
import { createMemoryNode } from '../src/index.js';
import { plainNode, readyNode } from './fixture.js';

const secret = (resourceVersion: string): Secret => ({
  metadata: { name: 'pool', resourceVersion },
});
const heartbeat: Node = {
  ...plainNode,
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
};

it.each<
  [
    string,
    { node?: Node | undefined; secret?: Secret | undefined; isBusy?: true; patches?: true },
    number,
  ]
>([
  ['nothing changed', {}, 0],
  ['the kubelet wrote its status', { node: heartbeat }, 0],
  ['an order came', { node: readyNode() }, 2],
  ['the Secret changed', { secret: secret('2') }, 2],
  ['the watch of the Node is broken', { node: undefined }, 2],
  ['the watch of the Secret is broken', { secret: undefined }, 2],
  ['the agent is busy', { isBusy: true }, 2],
  ['the watch may lag behind an own write', { patches: true }, 2],
])('live reads when %s', async (_, change, expected) => {
  const watched = { node: plainNode, secret: secret('1'), ...change };
  const reads: unknown[] = [];
  const reading =
    <T>(object: T) =>
    async () => {
      reads.push(object);
      return object;
    };
  const { api, begin } = withIdleReads({
    ...createMemoryNode({ node: plainNode }).ports.api,
    getNode: reading(plainNode),
    getSecret: reading(secret('1')),
    watchedNode: () => watched.node,
    watchedSecret: () => watched.secret,
  });
  const readBoth = async (): Promise<number> => {
    await api.getNode();
    await api.getSecret('pool');
    return reads.splice(0).length;
  };
  await readBoth();
  if (change.patches) await api.patchNode({ metadata: {} });
  begin(change.isBusy !== true);
  expect(await readBoth()).toBe(expected);
  // Within a reconciliation, every further read is live.
  expect(await readBoth()).toBe(2);
});

it('reads live when a second condition is appended', async () => {
  const failure = { type: 'InPlaceUpdate', status: 'True', reason: 'UpdateFailed' } as const;
  const failed: Node = { ...plainNode, status: { conditions: [failure] } };
  const retried: Node = {
    ...plainNode,
    status: { conditions: [failure, { ...failure, reason: 'ReadyForUpdate' }] },
  };
  const live = [failed, retried];
  const { api, begin } = withIdleReads({
    ...createMemoryNode({ node: plainNode }).ports.api,
    getNode: async () => live.shift(),
    getSecret: async () => secret('1'),
    watchedNode: () => retried,
    watchedSecret: () => secret('1'),
  });
  await api.getNode();
  await api.getSecret('pool');
  begin(true);
  await api.getNode();
  expect(live).toEqual([]);
});
