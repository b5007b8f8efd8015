import { until } from '@gardener-inplace-tests/cluster/until';
import { resources } from '@gardener-inplace/api';
import {
  createInformer,
  createKubeClient,
  createManualClock,
  type KubeClient,
  type KubeObject,
  keyOf,
  waitForSync,
} from '@gardener-inplace/kube-runtime';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import type { Ceiling } from '../row.js';

export const slowListRow = 'a first list that outlasts its continue token';

const pods = 10_000;
const pageSize = 50;
const pageSeconds = 5;
const historySeconds = 300;

const podAt = (index: number, state = 'old') => ({
  metadata: {
    namespace: 'default',
    name: `pod-${String(index).padStart(5, '0')}`,
    labels: { state },
  },
  spec: { containers: [{ name: 'main' }] },
});

/**
 * The requests that a slow first list needs until the cache equals the server, beside those of a
 * quick one.
 */
export async function slowList(): Promise<Ceiling> {
  const quick = await requestsUntilCurrent(0);
  const slow = await requestsUntilCurrent(pageSeconds);
  const input = `${pods / pageSize} pages of ${pageSeconds} s, a history of ${historySeconds} s, pods that change meanwhile`;
  return {
    name: slowListRow,
    input,
    unit: 'requests',
    ours: slow,
    baseline: { name: 'a quick list', value: quick },
    limit: 1.05,
  };
}

/** Infinity if the cache never gets there. The informer's clock is simulated. */
async function requestsUntilCurrent(secondsPerPage: number): Promise<number> {
  const cluster = await startTestCluster();
  const { store } = cluster;
  for (let index = 0; index < pods; index += 1) store.put(resources.pods, podAt(index));
  let requests = 0;
  cluster.onRequest(() => {
    requests += 1;
  });
  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'bench/1' });
  const clock = createManualClock();
  const stopping = new AbortController();
  const list: KubeClient['list'] = async (resource, options) => {
    if (requests > (3 * pods) / pageSize) stopping.abort();
    // This pod was on an earlier page.
    store.put(resources.pods, podAt(requests, 'new'));
    await clock.advance(secondsPerPage * 1000);
    if (secondsPerPage > 0 && clock.monotonic() % (historySeconds * 1000) === 0) store.compact();
    return client.list(resource, options);
  };
  const informer = createInformer({ ...client, list }, resources.pods, { pageSize, clock });
  const stopped = informer.start(stopping.signal);
  const isCached = (pod: KubeObject): boolean =>
    informer.get(keyOf(pod))?.metadata?.resourceVersion === pod.metadata?.resourceVersion;
  const isCurrent = (): boolean => store.list(resources.pods).every(isCached);
  const deadline = setTimeout(() => stopping.abort(), 60_000);
  try {
    if (!(await waitForSync([informer], { clock, signal: stopping.signal }).catch(() => false))) {
      return Infinity;
    }
    await until('a current cache', () => isCurrent() || stopping.signal.aborted, {
      seconds: Infinity,
      pauseMilliseconds: 20,
    });
    return isCurrent() ? requests : Infinity;
  } finally {
    clearTimeout(deadline);
    stopping.abort();
    await stopped;
    await client.close();
    await cluster.stop();
  }
}
