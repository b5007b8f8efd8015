// Records half-finished InPlacePool rollouts under the programs of a release, for test/stored of controller and node-update.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { podOn, startPoolCluster } from './pool-cluster.mjs';
import { byKey, openRelease } from './recording.mjs';

const { packages, load, createSeries, store: storeSeries } = await openRelease('record-pools.mjs');
const { marks } = await load('api');
const { candidate, hostReport, selected } = marks;

const says = (world, reason) => world.pool().status?.conditions.some((each) => each.reason === reason) === true;

const isFirstUpdated = (world) => world.pool().status?.updatedNodes === 1;

/** The application crashes on the canary for five minutes, which stops the rollout. Then its pod is deleted. */
const crashOnCanary = async (world, until) => {
  await until(() => isFirstUpdated(world));
  const { store } = world.cluster;
  const container = {
    name: 'web',
    ready: false,
    restartCount: 5,
    state: { waiting: { reason: 'CrashLoopBackOff' } },
    lastState: { terminated: { exitCode: 1 } },
  };
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }], containerStatuses: [container] };
  const pod = { ...podOn('node-1'), status };
  store.put(world.resources.pods, pod);
  await until(() => JSON.stringify(world.pool().status).includes('stands'));
  store.remove(world.resources.pods, pod.metadata);
};

/** Each course ends half way. The pool is paused until all hosts have answered, so that `node-1` goes first. */
const courses = {
  automatic: { spec: {}, isOver: (world) => world.host('node-2').history.includes('boot') },
  soaking: { spec: { policy: { canary: 1, soak: '1h' } }, isOver: (world) => says(world, 'Soaking') },
  failed: { spec: { policy: { vocabulary: 'shipped' } }, files: { broken: '' }, isOver: (world) => world.pool().status?.failedNodes === 1 },
  manual: { spec: { orchestrationType: 'Manual' }, isOver: isFirstUpdated },
  'load-balancers': { spec: { policy: { loadBalancerDelay: '20s' } }, isOver: isFirstUpdated, isForAgent: false },
  verdict: { spec: { policy: { canary: 1, soak: '1m' } }, meanwhile: crashOnCanary, isOver: () => true, isForAgent: false },
};

const record = async (name, { spec, files = {}, meanwhile, isOver, isForAgent = true }, folder) => {
  const world = await startPoolCluster(folder, packages, { ...spec, paused: true });
  const forController = createSeries((changes) => ({ now: new Date().toISOString(), changes }));
  // The journal's deadlines count from the boot.
  const forAgent = createSeries((changes) => ({ now: Date.now(), uptime: Number(process.hrtime.bigint() / 1_000_000n), ...changes }));
  const note = () => {
    const [pool, nodes] = [world.pool(), world.nodes()];
    forController.add(byKey([pool, ...nodes, ...world.pods()]));
    forAgent.add({ spec: pool.spec, node: nodes[0], ...world.host('node-1') });
  };
  const until = (condition) =>
    world.until(() => {
      note();
      return condition();
    });
  try {
    world.write('node-1', files);
    world.cluster.onWrite(note);
    await world.run({ controller: packages, agents: packages });
    await until(() => world.nodes().every(({ metadata }) => metadata.annotations?.[hostReport] !== undefined));
    const { store } = world.cluster;
    const pool = world.pool();
    store.put(world.resources.inPlacePools, {
      ...pool,
      metadata: { ...pool.metadata, generation: 2 },
      spec: { ...pool.spec, paused: false },
    });
    if (spec.orchestrationType === 'Manual') {
      await until(() => world.nodes().every(({ metadata }) => metadata.labels[candidate] !== undefined));
      const [node] = world.nodes();
      store.put(world.resources.nodes, {
        ...node,
        metadata: { ...node.metadata, labels: { ...node.metadata.labels, [selected]: 'true' } },
      });
    }
    await meanwhile?.(world, until);
    await until(() => isOver(world));
  } finally {
    await world.stop();
  }
  storeSeries('controller', `pool-${name}`, forController);
  if (isForAgent) storeSeries('node-update', `pool-${name}`, forAgent);
};

for (const [name, course] of Object.entries(courses)) {
  const folder = mkdtempSync(join(tmpdir(), 'gardener-inplace-pool-'));
  await record(name, course, folder).finally(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
}
