// Records half-finished InPlacePool rollouts under the programs of a release, for test/stored of controller and node-agent.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPoolCluster } from './pool-cluster.mjs';
import { byKey, openRelease } from './recording.mjs';

const { packages, load, createSeries, store: storeSeries } = await openRelease('record-pools.mjs');
const { marks } = await load('api');
const { candidate, hostReport, selected } = marks;

const says = (world, reason) => world.pool().status?.conditions.some((each) => each.reason === reason) === true;

/** Each course ends half way. The pool is paused until all hosts have answered, so that `node-1` goes first. */
const courses = {
  automatic: { spec: {}, isOver: (world) => world.host('node-2').history.includes('boot') },
  soaking: { spec: { policy: { canary: 1, soak: '1h' } }, isOver: (world) => says(world, 'Soaking') },
  failed: { spec: { policy: { vocabulary: 'shipped' } }, files: { broken: '' }, isOver: (world) => world.pool().status?.failedNodes === 1 },
  manual: { spec: { orchestrationType: 'Manual' }, isOver: (world) => world.pool().status?.updatedNodes === 1 },
};

const record = async (name, { spec, files = {}, isOver }, folder) => {
  const world = await startPoolCluster(folder, packages, { ...spec, paused: true });
  const forController = createSeries((changes) => ({ now: new Date().toISOString(), changes }));
  // The journal's deadlines count from the boot.
  const forAgent = createSeries((changes) => ({ now: Date.now(), uptime: Number(process.hrtime.bigint() / 1_000_000n), ...changes }));
  const note = () => {
    const [pool, nodes] = [world.pool(), world.nodes()];
    forController.add(byKey([pool, ...nodes, ...world.pods()]));
    forAgent.add({ spec: pool.spec, node: nodes[0], ...world.host('node-1') });
  };
  try {
    world.write('node-1', files);
    world.cluster.onWrite(note);
    await world.run({ controller: packages, agents: packages });
    await world.until(() => (note(), world.nodes().every(({ metadata }) => metadata.annotations?.[hostReport] !== undefined)));
    const { store } = world.cluster;
    const pool = world.pool();
    store.put(world.resources.inPlacePools, {
      ...pool,
      metadata: { ...pool.metadata, generation: 2 },
      spec: { ...pool.spec, paused: false },
    });
    if (spec.orchestrationType === 'Manual') {
      await world.until(() => (note(), world.nodes().every(({ metadata }) => metadata.labels[candidate] !== undefined)));
      const [node] = world.nodes();
      store.put(world.resources.nodes, {
        ...node,
        metadata: { ...node.metadata, labels: { ...node.metadata.labels, [selected]: 'true' } },
      });
    }
    await world.until(() => (note(), isOver(world)));
  } finally {
    await world.stop();
  }
  storeSeries('controller', `pool-${name}`, forController);
  storeSeries('node-agent', `pool-${name}`, forAgent);
};

for (const [name, course] of Object.entries(courses)) {
  const folder = mkdtempSync(join(tmpdir(), 'gardener-inplace-pool-'));
  await record(name, course, folder).finally(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
}
