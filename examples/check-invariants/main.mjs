// A controller called `hasty` selects two nodes of a pool that allows one unavailable node.
import { createObserver } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';

const cluster = await startTestCluster();
const observer = createObserver([{ name: 'workers', isManual: false, budget: 1 }], {
  controller: 'hasty',
});
cluster.onWrite((write) => observer.see(write));

const labels = { 'worker.gardener.cloud/pool': 'workers' };
const annotations = {
  'inplace.gardener.cloud/target': 'v2',
  'inplace.gardener.cloud/selected-since': new Date(),
};
for (const name of ['worker-1', 'worker-2']) {
  await fetch(`${cluster.url}/api/v1/nodes`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'user-agent': 'hasty/1.0.0' },
    body: JSON.stringify({ metadata: { name, labels, annotations } }),
  });
}
console.log(observer.violations[0].detail);
await cluster.stop();
