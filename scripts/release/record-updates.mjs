// Records half-finished rollouts of a release's `runNodeRollout` with the option `update`, for
// test/stored of controller.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { hostNames, podOn } from './pool-cluster.mjs';
import { byKey, openRelease } from './recording.mjs';

const { load, createSeries, store: storeSeries } = await openRelease('record-updates.mjs');
const { resources } = await load('api');
const { runNodeRollout } = await load('controller');
const { createKubeClient } = await load('kube-runtime');
const { startTestCluster } = await load('test-cluster');

const limitMilliseconds = 120_000;

const hasNote = (store, word) =>
  JSON.stringify(
    store.get(resources.leases, { namespace: 'kube-system', name: 'firmware-updates' }) ?? {},
  ).includes(word);

/** Ends when its signal aborts, as a flash that can be interrupted does. */
const untilAborted = (signal) => once(signal, 'abort').then(() => Promise.reject(signal.reason));

/**
 * What `update` does, and when the program is stopped. The states that it writes while it stops are
 * recorded too.
 */
const updateCourses = {
  // The last states are those of a stop during the second update.
  stopped: {
    update: ({ name, signal }) => (name === 'node-1' ? sleep(200) : untilAborted(signal)),
    isOver: ({ store, called }) => called.includes('node-2') && hasNote(store, 'runningAt'),
  },
  failed: {
    update: () => Promise.reject(new Error('no answer from the BMC')),
    isOver: ({ plan }) => plan?.poolStatus.needsPerson !== undefined,
  },
  // The update reinstalls the machine, which has not registered again yet.
  reinstalled: {
    update: ({ name, store }) => store.remove(resources.nodes, { name }),
    isOver: ({ store }) => hasNote(store, 'carried'),
  },
};

const recordUpdate = async ({ update, isOver }) => {
  const cluster = await startTestCluster();
  const { store } = cluster;
  for (const name of hostNames) {
    const status = {
      conditions: [{ type: 'Ready', status: 'True' }],
      nodeInfo: { bootID: 'boot-1', systemUUID: `uuid-${name}` },
    };
    store.put(resources.nodes, { metadata: { name, labels: { pool: 'metal' } }, status });
    store.put(resources.pods, podOn(name));
  }
  const series = createSeries((changes) => ({ now: new Date().toISOString(), changes }));
  cluster.onWrite(() =>
    series.add(
      byKey(
        [resources.leases, resources.nodes, resources.pods].flatMap((kind) => store.list(kind)),
      ),
    ),
  );

  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'firmware' });
  const world = { store, called: [], plan: undefined };
  const stopping = new AbortController();
  const options = {
    client,
    labels: { pool: 'metal' },
    lease: { namespace: 'kube-system', name: 'firmware' },
    target: 'v2',
    onApplied: (plan) => {
      world.plan = plan;
    },
    update: ({ metadata: { name } }, _, signal) => {
      world.called.push(name);
      return update({ name, signal, store });
    },
  };
  const running = runNodeRollout(options, stopping.signal);
  for (const end = performance.now() + limitMilliseconds; !isOver(world); await sleep(10)) {
    if (performance.now() > end) {
      throw new Error(`The rollout is stuck: ${JSON.stringify(world.plan?.poolStatus)}`);
    }
    for (const { metadata } of store.list(resources.pods)) {
      if (metadata.deletionTimestamp) store.remove(resources.pods, metadata);
    }
  }
  stopping.abort();
  await running;
  await client.close();
  await cluster.stop();
  return series;
};

for (const [name, course] of Object.entries(updateCourses)) {
  storeSeries('controller', `update-${name}`, await recordUpdate(course));
}
