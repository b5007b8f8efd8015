import { createManualClock, type KubeClient, KubeError } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import type { ClusterCaches } from '../src/loop/cluster-caches.js';
import { HeartbeatReader } from '../src/loop/heartbeats.js';

it.each([
  [403, 'goes on without them'],
  [404, 'goes on without them'],
  [500, 'waits for them'],
])("if the list of the kubelets' Leases gets a %i, a pool %s", async (code, expected) => {
  const error = new KubeError({ code, reason: 'Unknown', message: 'no' });
  const client = { list: () => Promise.reject(error) } as unknown as KubeClient;
  const nodes = {} as ClusterCaches['nodes'];
  const reader = new HeartbeatReader(client, nodes, createManualClock(), () => undefined);

  const outcome = await reader.read(new AbortController().signal).then(
    () => 'goes on without them',
    (thrown: unknown) => (thrown === error ? 'waits for them' : thrown),
  );
  expect(outcome).toBe(expected);
});
