// Records half-finished InPlacePool rollouts under the programs of a release, for test/stored of
// controller and node-update. Names of courses after the checkout record only those.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hostNames, podOn, startPoolCluster } from './pool-cluster.mjs';
import { byKey, openRelease } from './recording.mjs';
import { runIn } from './sandbox.mjs';

const { packages, load, createSeries, store: storeSeries } = await openRelease('record-pools.mjs');
const { marks } = await load('api');
const { candidate, hostReport, selected } = marks;

const week = 7 * 24 * 60 * 60_000;

/** The journal's deadlines count from the boot. */
const uptime = () => Number(process.hrtime.bigint() / 1_000_000n);

const says = (world, reason) =>
  world.pool().status?.conditions.some((each) => each.reason === reason) === true;

const isFirstUpdated = (world) => world.pool().status?.updatedNodes === 1;

const hasInRecord = (world, field) => world.pool().status?.record?.includes(`"${field}"`) === true;

const isNodeCordoned = (world, name) =>
  world
    .nodes()
    .some(({ metadata, spec }) => metadata.name === name && spec?.unschedulable === true);

/**
 * The hosts run `prepare` at the same time, so now and then another one takes the turn of `node-1`.
 */
const requireOrder = (world) => {
  const [first, ...others] = hostNames.map((name) => world.host(name).history.includes('apply'));
  if (!first && others.includes(true)) {
    throw new Error('Another node was updated before node-1. Record this course again.');
  }
};

const changePool = (world, change) => {
  const { metadata, spec, ...pool } = world.pool();
  const changed = {
    ...pool,
    metadata: { ...metadata, generation: metadata.generation + 1 },
    spec: { ...spec, ...change },
  };
  world.cluster.store.put(world.resources.inPlacePools, changed);
};

const runPlugin = (world, ...args) =>
  runIn(packages, [
    process.execPath,
    join(packages, 'cli/dist/bin.js'),
    ...args,
    '--kubeconfig',
    world.kubeconfig,
  ]);

const crashing = (pod) => {
  const container = {
    name: 'web',
    ready: false,
    restartCount: 5,
    state: { waiting: { reason: 'CrashLoopBackOff' } },
    lastState: { terminated: { exitCode: 1 } },
  };
  const status = {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'False' }],
    containerStatuses: [container],
  };
  return { ...pod, status };
};

/**
 * The application crashes on the canary for five minutes, which stops the rollout. Then its pod is
 * deleted.
 */
const crashOnCanary = async (world, until) => {
  await until(() => isFirstUpdated(world));
  const { store } = world.cluster;
  const pod = crashing(podOn('node-1'));
  store.put(world.resources.pods, pod);
  await until(() => hasInRecord(world, 'stands'));
  store.remove(world.resources.pods, pod.metadata);
};

/**
 * As `crashOnCanary`, but a second pod of the application is healthy on the canary, and stays
 * there.
 */
const crashBesideHealthyPod = async (world, until) => {
  await until(() => isFirstUpdated(world));
  const pod = podOn('node-1');
  world.cluster.store.put(world.resources.pods, {
    ...pod,
    metadata: { ...pod.metadata, name: 'web-bystander' },
  });
  await crashOnCanary(world, until);
};

/**
 * The user cancels the drain of `node-1` while its pod is terminating. Evicted pods end only during
 * `until`.
 */
const cancelFirstDrain = async (world, until) => {
  await until(() => world.pods().some(({ metadata }) => metadata.deletionTimestamp !== undefined));
  if (!isNodeCordoned(world, 'node-1')) {
    throw new Error('Another node was drained before node-1. Record this course again.');
  }
  await runPlugin(world, 'hold', 'node-1', '--cancel-drain', '--reason', 'long job');
};

/** A pod of a second application, `cache`. */
const cachePodOn = (nodeName) => {
  const { metadata, ...pod } = podOn(nodeName);
  const ownerReferences = [{ ...metadata.ownerReferences[0], name: 'cache', uid: 'cache' }];
  return { ...pod, metadata: { ...metadata, name: `cache-${nodeName}`, ownerReferences } };
};

/**
 * The application that has stopped `v2` is deleted. A week later the pool gets `v3`, for which the
 * verdict lapses.
 */
const lapse = async (world, until) => {
  await crashOnCanary(world, until);
  for (const { metadata } of world.pods()) {
    world.cluster.store.remove(world.resources.pods, metadata);
  }
  await until(() => hasInRecord(world, 'goneSince'));
  await world.skip(week);
  changePool(world, { target: 'v3' });
  await until(() => hasInRecord(world, 'lapsedAt'));
};

/**
 * All hosts are up to date. The second request comes while the first node runs `apply`, and has to
 * wait.
 */
const requestTwo = async (world, until) => {
  const request = (name) => runPlugin(world, 'request', name, '--reason', 'GPU error', '--yes');
  await until(() => world.isComplete());
  await request('node-1');
  await until(() => world.host('node-1').history.includes('apply'));
  await request('node-2');
  world.remove('node-1', 'held');
};

/**
 * Each course ends half way. The pool is paused until all hosts have answered, so that `node-1`
 * goes first.
 */
const poolCourses = {
  automatic: { spec: {}, isOver: (world) => world.host('node-2').history.includes('boot') },
  soaking: {
    spec: { policy: { canary: 1, soak: '1h' } },
    isOver: (world) => says(world, 'Soaking'),
  },
  failed: {
    spec: { policy: { vocabulary: 'shipped' } },
    files: { broken: '' },
    isOver: (world) => world.pool().status?.failedNodes === 1,
  },
  manual: { spec: { orchestrationType: 'Manual' }, isOver: isFirstUpdated },
  'load-balancers': {
    spec: { policy: { loadBalancerDelay: '20s' } },
    isOver: isFirstUpdated,
    isForAgent: false,
  },
  verdict: {
    spec: { policy: { canary: 1, soak: '1m' } },
    meanwhile: crashOnCanary,
    isOver: () => true,
    isForAgent: false,
  },
  lapsed: {
    spec: { policy: { canary: 1, soak: '1h' } },
    meanwhile: lapse,
    isOver: (world) => says(world, 'Soaking'),
    isForAgent: false,
  },
  requested: {
    spec: { target: 'v1' },
    files: { held: '' },
    meanwhile: requestTwo,
    isOver: (world) => world.host('node-2').history.includes('apply'),
  },
  'canceled-drain': {
    spec: {},
    meanwhile: cancelFirstDrain,
    isOver: (world) => isNodeCordoned(world, 'node-2') || isNodeCordoned(world, 'node-3'),
    isForAgent: false,
  },
  'failed-pods': {
    spec: { policy: { canary: 1, soak: '1m' } },
    meanwhile: crashBesideHealthyPod,
    isOver: () => true,
    isForAgent: false,
  },
  'broken-before': {
    spec: { policy: { canary: 1, soak: '1h' } },
    pods: [crashing(cachePodOn('node-1')), crashing(cachePodOn('node-2')), cachePodOn('node-3')],
    isOver: (world) => says(world, 'Soaking'),
    isForAgent: false,
  },
  'older-names': {
    spec: {
      apply: ['sh', '-c', '. "$INPLACE_ROOT/bin/apply"', '$(NODE)', '$(INPLACE_TARGET)'],
      policy: {
        vocabulary: 'shipped',
        failureBudget: 0,
        drainTimeoutMilliseconds: 600_000,
        updateTimeoutMilliseconds: 1_200_000,
        healthTimeoutMilliseconds: 1_800_000,
      },
    },
    files: { broken: '' },
    isOver: (world) => world.pool().status?.failedNodes === 1,
  },
};

const recordPool = async (
  name,
  { spec, files = {}, pods = [], meanwhile, isOver, isForAgent = true },
  folder,
) => {
  const world = await startPoolCluster(folder, packages, { ...spec, paused: true });
  const forController = createSeries((changes) => ({ now: world.now().toISOString(), changes }));
  const forAgent = createSeries((changes) => ({
    now: world.now().getTime(),
    uptime: uptime(),
    ...changes,
  }));
  const note = () => {
    const pool = world.pool();
    const nodes = world.nodes();
    forController.add(byKey([pool, ...nodes, ...world.pods()]));
    forAgent.add({ spec: pool.spec, node: nodes[0], ...world.host('node-1') });
  };
  const until = (condition) =>
    world.until(() => {
      note();
      requireOrder(world);
      return condition();
    });
  try {
    world.write('node-1', files);
    for (const pod of pods) world.cluster.store.put(world.resources.pods, pod);
    world.cluster.onWrite(note);
    await world.run({ controller: packages, agents: packages });
    await until(() =>
      world.nodes().every(({ metadata }) => metadata.annotations?.[hostReport] !== undefined),
    );
    changePool(world, { paused: false });
    if (spec.orchestrationType === 'Manual') {
      await until(() =>
        world.nodes().every(({ metadata }) => metadata.labels[candidate] !== undefined),
      );
      const [node] = world.nodes();
      world.cluster.store.put(world.resources.nodes, {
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

const named = process.argv.slice(3);
const unknown = named.find((name) => !Object.hasOwn(poolCourses, name));
if (unknown !== undefined) {
  throw new Error(
    `There is no course ${unknown}. The courses are ${Object.keys(poolCourses).join(', ')}.`,
  );
}

for (const courseName of named.length > 0 ? named : Object.keys(poolCourses)) {
  const folder = mkdtempSync(join(tmpdir(), 'gardener-inplace-pool-'));
  await recordPool(courseName, poolCourses[courseName], folder).finally(() =>
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 }),
  );
}
