import { marks, type Node, resources } from '@gardener-inplace/api';
import { createKubeClient, createManualClock, systemClock } from '@gardener-inplace/kube-runtime';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { expect, it } from '@jest/globals';
import { beginUpdate } from '../src/node-pools/begin-update.js';
import { createNodeRequests } from '../src/node-pools/node-requests.js';
import { SignsOfLife } from '../src/node-pools/signs-of-life.js';
import type { UpdateContext } from '../src/node-pools/update-context.js';
import { UpdatesLease } from '../src/node-pools/updates-lease.js';

const since = '2026-12-01T12:00:00Z';
const readyFor = (target: string) => ({
  metadata: {
    name: 'a',
    labels: { [marks.readyForUpdate]: 'true' },
    annotations: {
      [marks.target]: target,
      [marks.selectedSince]: since,
      [marks.readyFor]: `${target}@${since}`,
    },
  },
  spec: { unschedulable: true },
});

it('a node that gets a new target just as its update begins is updated to that one', async () => {
  const cluster = await startTestCluster();
  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  const clock = createManualClock();
  const lease = { namespace: 'default', name: 'gpu' };
  const { signal } = new AbortController();
  const context: UpdateContext = {
    client,
    // The pause before a retry ends at once.
    clock: { ...clock, startTimer: (_, run) => systemClock.startTimer(0, run) },
    lease,
    signsOfLife: new SignsOfLife(new UpdatesLease(client, lease, clock), clock),
    update: () => undefined,
    timeoutMilliseconds: 600_000,
    drainPodSelector: 'none',
    stop: signal,
    closing: signal,
    onWarning: () => undefined,
    onUpdateFailed: () => undefined,
    isStandingBy: () => false,
    wantedTarget: () => 'v3',
    isForeign: () => false,
    countNodes: () => 1,
  };
  const requests = createNodeRequests(context, 'a');
  const read = async (): Promise<Node | undefined> => {
    const node = await requests.read();
    if (node?.metadata?.annotations?.[marks.target] === 'v2') await requests.patch(readyFor('v3'));
    return node;
  };

  try {
    cluster.store.put(resources.nodes, readyFor('v2'));
    expect(await beginUpdate(context, { ...requests, read })).toMatchObject({ target: 'v3' });
  } finally {
    await client.close();
    await cluster.stop();
  }
});
