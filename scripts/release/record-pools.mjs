// Records half-finished InPlacePool rollouts under the programs of a release, for test/stored of controller and node-agent.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inRoot } from '../stages/root.mjs';
import { startPoolCluster } from './pool-cluster.mjs';
import { writeFiles } from './sandbox.mjs';

const [checkout] = process.argv.slice(2);
if (checkout === undefined) throw new Error('usage: node scripts/release/record-pools.mjs BUILT_CHECKOUT');
const packages = resolve(checkout, 'packages');
const release = execFileSync('git', ['rev-parse', '--short=7', 'HEAD'], { cwd: checkout, encoding: 'utf8' }).trim();
const load = (name) => import(pathToFileURL(join(packages, name, 'dist/index.js')).href);
const [{ mergePatchOf }, { marks }] = await Promise.all([load('kube-runtime'), load('api')]);
const { candidate, hostReport, selected } = marks;

const says = (world, reason) => world.pool().status?.conditions.some((each) => each.reason === reason) === true;

/** Each course ends half way. The pool is paused until all hosts have answered, so that `node-1` goes first. */
const courses = {
  automatic: { spec: {}, isOver: (world) => world.host('node-2').history.includes('boot') },
  soaking: { spec: { policy: { canary: 1, soak: '1h' } }, isOver: (world) => says(world, 'Soaking') },
  failed: { spec: { policy: { vocabulary: 'shipped' } }, files: { broken: '' }, isOver: (world) => world.pool().status?.failedNodes === 1 },
  manual: { spec: { orchestrationType: 'Manual' }, isOver: (world) => world.pool().status?.updatedNodes === 1 },
};

/** Collects states as lines of merge patches, and skips those that differ from the one before only by times and versions. */
const createSeries = (lineOf) => {
  const lines = [];
  let [last, lastSignature] = [{}, ''];
  const add = (state) => {
    const signature = JSON.stringify(state).replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z|"resourceVersion":"\d+"/g, '');
    if (signature === lastSignature) return;
    lines.push(`${JSON.stringify(lineOf(mergePatchOf(last, state)))}\n`);
    [last, lastSignature] = [state, signature];
  };
  return { lines, add };
};

const record = async (name, { spec, files = {}, isOver }, folder) => {
  const world = await startPoolCluster(folder, packages, { ...spec, paused: true });
  const forController = createSeries((changes) => ({ now: new Date().toISOString(), changes }));
  // The journal's deadlines count from the boot.
  const forAgent = createSeries((changes) => ({ now: Date.now(), uptime: Number(process.hrtime.bigint() / 1_000_000n), ...changes }));
  const note = () => {
    const [pool, nodes] = [world.pool(), world.nodes()];
    const keyOf = ({ kind, metadata }) => [kind, metadata.namespace, metadata.name].filter(Boolean).join(' ');
    forController.add(Object.fromEntries([pool, ...nodes, ...world.pods()].map((object) => [keyOf(object), object])));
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
  for (const [program, { lines }] of Object.entries({ controller: forController, 'node-agent': forAgent })) {
    writeFiles(inRoot('packages', program, 'test/stored', release), { [`pool-${name}.golden.jsonl`]: lines.join('') });
    console.log(`${name}: ${lines.length} states for ${program}`);
  }
};

for (const [name, course] of Object.entries(courses)) {
  const folder = mkdtempSync(join(tmpdir(), 'gardener-inplace-pool-'));
  await record(name, course, folder).finally(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
}
