import {
  type InPlacePool,
  type Machine,
  type MachineDeployment,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import {
  explain,
  nodePools,
  type PoolPolicy,
  poolSnapshots,
  setAsideWrite,
} from '@gardener-inplace/rollout';
import { startEndpoint } from './endpoint.js';
import { inPlacePool, plainLabels, describeOutcome } from './in-place-pool.js';
import { createJudge, type Judge } from './judge.js';
import { deployment, namespace, type Planner, type Pool, poolName, startPool } from './pool.js';
import {
  conductor,
  controller,
  inPlacePools,
  readLease,
  send,
  supervise,
  type ProgramFaults,
} from './programs.js';
import { type Disturbance, type Edit, minute, newImage, soakMinutes, type Story } from './story.js';

interface Run {
  readonly planner: Planner;
  readonly pool: Pool;
  readonly judge: Judge;
  readonly programFaults: ProgramFaults;
  /** Nodes that were deleted after their update, or with their Machine. */
  readonly replaced: Set<string>;
}

interface Step {
  /** In minutes from the change of the pool. */
  readonly at: number;
  run(): Promise<void>;
}

const recoveryMinutes = 5;

const objectsOf = ({ list }: Pool) => ({
  deployments: list<MachineDeployment>(resources.machineDeployments),
  machineSets: list<never>(resources.machineSets),
  machines: list<Machine>(resources.machines),
  nodes: list<Node>(resources.nodes),
  pods: list<never>(resources.pods),
  budgets: [],
});

const hasNode = ({ cluster }: Pool, name: string): boolean =>
  cluster.store.get(resources.nodes, { name }) !== undefined;

const machineOf = (pool: Pool, node: string | undefined): string | undefined =>
  pool
    .list<Machine>(resources.machines)
    .find(({ metadata }) => node && metadata?.labels?.[marks.machineNode] === node)?.metadata?.name;

/** Without Machines, the autoscaler taints the node, and removes it a minute later. */
async function removePlainNode({ pool, judge }: Run, name: string): Promise<boolean> {
  const key = 'ToBeDeletedByClusterAutoscaler';
  const { nodes } = objectsOf(pool);
  const node = nodes.find(({ metadata }) => metadata?.name === name);
  if (
    node === undefined ||
    nodes.length < 2 ||
    nodes.some(({ spec }) => spec?.taints?.some((taint) => taint.key === key))
  ) {
    return false;
  }
  judge.ignoreNode(name);
  const body = { spec: { taints: [...(node.spec?.taints ?? []), { key, effect: 'NoSchedule' }] } };
  await pool.client.patch(resources.nodes, { name }, { type: 'merge', body });
  pool.time.clock.startTimer(minute, () => pool.lose(name));
  return true;
}

/** As the cluster autoscaler does it, which leaves the last node alone. */
async function scaleDown(run: Run, node: string | undefined): Promise<boolean> {
  const { planner, pool, judge } = run;
  if (planner === 'InPlacePool') return removePlainNode(run, node ?? '');
  const machine = machineOf(pool, node);
  const { metadata, spec } = objectsOf(pool).deployments[0]!;
  const { replicas = 0 } = spec;
  if (machine === undefined || replicas < 2 || metadata?.annotations?.[marks.triggerDeletion]) {
    return false;
  }
  const annotations = {
    [marks.triggerDeletion]: `${machine}~${new Date(pool.time.clock.now()).toISOString()}`,
  };
  const body = { metadata: { annotations }, spec: { replicas: replicas - 1 } };
  judge.ignoreNode(node!);
  await pool.client.patch(resources.machineDeployments, deployment, { type: 'merge', body });
  return true;
}

/** Resolves with false if there was nothing to apply it to. */
async function disturb(run: Run, disturbance: Disturbance): Promise<boolean> {
  const { pool, judge, programFaults } = run;
  const last = judge.started.at(-1) ?? '';
  // Nothing deletes a node in the instant in which it turns unhealthy, and no planner could tell
  // that from a scale-down.
  const isUnhealthy = (judge.unhealthyFor(last) ?? 0) >= 1;
  const machine = machineOf(pool, last);
  switch (disturbance.kind) {
    case 'kill':
      programFaults.kill(disturbance.afterWrites, disturbance.minutes);
      return true;
    case 'outage':
      programFaults.cutOff(disturbance.minutes, disturbance.watchLag);
      return true;
    case 'set the clock':
      programFaults.setClock(disturbance.minutesAhead);
      return true;
    case 'scale down a waiting node':
      return scaleDown(
        run,
        pool.names.findLast((node) => !judge.started.includes(node)),
      );
    case 'scale down a healthy node':
      return judge.unhealthyFor(last) === undefined && scaleDown(run, last);
    case 'delete a healthy Node': {
      const name = pool.names[disturbance.index] ?? '';
      if (judge.unhealthyFor(name) !== undefined || !hasNode(pool, name)) return false;
      pool.cluster.store.remove(resources.nodes, { name });
      if (judge.started.includes(name)) run.replaced.add(name);
      return true;
    }
    case 'delete an unhealthy Node':
      return (
        isUnhealthy && pool.cluster.store.remove(resources.nodes, { name: last }) !== undefined
      );
    case 'replace an unhealthy Machine':
      if (!isUnhealthy || machine === undefined) return false;
      pool.cluster.store.remove(resources.machines, { namespace, name: machine });
      run.replaced.add(last);
      return true;
    case 'lose a rebooting host':
      if (isUnhealthy) pool.lose(last);
      return isUnhealthy;
  }
}

/** What happens to the InPlacePool, and at which minute. */
function stepsOf({ pool, judge }: Run, edit: Edit, policy: PoolPolicy): readonly Step[] {
  const step = (at: number, text: string, write: () => Promise<unknown>): Step => ({
    at,
    run: async () => {
      judge.note(text);
      await write();
      await pool.reportHosts();
    },
  });
  const patch = (spec: object) =>
    pool.client.patch(
      resources.inPlacePools,
      { name: poolName },
      { type: 'merge', body: { spec } },
    );
  const { kind, at } = edit;
  if (kind === 'add a flag') {
    return [
      step(at, kind, () => {
        judge.seeEdit(kind, (node) => hasNode(pool, node));
        return patch({ apply: ['update', '--verbose'] });
      }),
    ];
  }
  if (kind === 'mistype the selector') {
    return [
      step(at, kind, () => patch({ nodeSelector: { matchLabels: { pool: 'gup' } } })),
      step(at + edit.minutes, 'correct the selector', () =>
        patch({ nodeSelector: { matchLabels: plainLabels } }),
      ),
    ];
  }
  return [
    step(at, kind, () => {
      judge.seeEdit(kind, (node) => hasNode(pool, node));
      return pool.client.delete(resources.inPlacePools, { name: poolName });
    }),
    step(at + edit.minutes, 'create the pool again', () =>
      pool.client.create(resources.inPlacePools, inPlacePool(policy)),
    ),
  ];
}

/**
 * Limit: the failure of a DaemonSet on updated nodes is ignored only if a node without the update
 * shows it too. If the last such node was started before the tag went wrong, the rollout rightly
 * waits until the tag is corrected.
 */
function correctBlamedTag({ pool, judge }: Run, { noise }: Story): void {
  const wrong = noise.find(({ kind }) => kind === 'wrong tag in a DaemonSet');
  const isAnyOld = pool.names.some((node) => hasNode(pool, node) && !judge.started.includes(node));
  if (wrong === undefined || !('at' in wrong) || isAnyOld || judge.hasStartedAfter(wrong.at)) {
    return;
  }
  if (pool.noise.correctTag()) judge.note('the tag of the DaemonSet is corrected');
}

/**
 * What an operator does. Without Machines, a planner cannot vouch for a new Node that has the name
 * of an updated one.
 */
async function setLostNodesAside({ planner, pool, judge, replaced }: Run): Promise<void> {
  for (const node of pool.names) {
    const isUnproven =
      planner !== 'controller' && replaced.has(node) && judge.started.includes(node);
    if (pool.hasHost(node) && !isUnproven) continue;
    const as = pool.hasHost(node) ? 'accepted' : 'gone';
    const lease = await readLease(pool.client);
    const objects = objectsOf(pool);
    const empty = { name: poolName, members: [], isRolling: false, cluster: objects };
    const pools = pool.list<InPlacePool>(resources.inPlacePools);
    const plain = pools.map((inPlacePool) => ({
      ...objects,
      pool: inPlacePool,
      pools,
      review: { errors: [], refusals: {} },
    }));
    const readSnapshots = () => {
      if (planner === 'controller') return poolSnapshots(objects);
      if (planner === 'conductor') return nodePools(objects);
      return plain;
    };
    const [snapshot = empty] = readSnapshots();
    const write = setAsideWrite(
      snapshot,
      node,
      { as, reason: 'lost' },
      { now: new Date(pool.time.clock.now()), lease },
    );
    if (!write.ok || write.value === undefined) continue;
    judge.ignoreNode(node);
    judge.note(`${node} is set aside as ${as}`);
    await send(pool.client, write.value).catch((error: unknown) => {
      if (!isKubeError(error, 'Conflict')) throw error;
    });
  }
}

/** Plays a story. Resolves with the property that was broken, if any, and with what happened. */
export async function play(
  planner: Planner,
  drawn: Story,
): Promise<Pick<Judge, 'violation' | 'log'>> {
  const story = planner === 'InPlacePool' ? drawn : { ...drawn, asksAt: [], edit: undefined };
  let changedAt = 0;
  const elapsed = (): number => pool.time.clock.monotonic() - changedAt;
  const judge = createJudge(story, planner !== 'conductor', elapsed);
  const pool = await startPool(story, planner, judge.seeHost);
  const endpoint = story.version.check && (await startEndpoint(story, pool, judge));
  const policy: PoolPolicy = {
    ...endpoint?.policy,
    canary: 1,
    soak: `${soakMinutes}m`,
    maxUnavailable: story.maxUnavailable,
    waitForPods: story.waitForPods,
    // Short, so that a story also covers the time after a node has failed.
    recoveryTimeout: `${recoveryMinutes}m`,
    drainTimeout: '5m',
    updateTimeout: '10m',
  };
  let status = '';
  let isSuccess = false;
  const report = (text: string, isDone: boolean): void => {
    if (text !== status) judge.note(`${planner}: ${text}`);
    if (isDone) judge.seeSuccess(!isSuccess);
    status = text;
    isSuccess = isDone;
  };
  let explained = '';
  const explainPool = (): void => {
    const state = `${pool.cluster.store.resourceVersion}/${Math.floor(elapsed() / minute)}`;
    if (planner === 'conductor' || state === explained) return;
    explained = state;
    if (planner === 'InPlacePool') {
      return report(...describeOutcome(pool.list<InPlacePool>(resources.inPlacePools)[0]));
    }
    const { isComplete, selection, failed } = explain(
      objectsOf(pool),
      policy,
      new Date(pool.time.clock.now()).toISOString(),
    );
    report(isComplete ? 'complete' : `${selection ?? 'in progress'}; ${failed} failed`, isComplete);
  };
  const runTo = async (minutes: number, isOver = () => false, isJudged = true): Promise<void> => {
    const timer = pool.time.clock.startTimer(minutes * minute - elapsed(), () => undefined);
    await pool.time.runUntil(() => {
      if (isJudged) explainPool();
      return judge.violation !== undefined || elapsed() >= minutes * minute || isOver();
    });
    timer.cancel();
  };

  try {
    const controllerPolicy = planner === 'controller' ? policy : {};
    // In a manual pool the controller replaces machine-controller-manager, and no faults are
    // injected into it.
    const first = planner === 'InPlacePool' ? inPlacePools : controller(controllerPolicy);
    let programFaults = supervise(pool, first, planner === 'conductor' ? 0 : story.minutesAhead);
    await pool.time.runUntil(pool.isServing);
    if (pool.noise.prepare()) await runTo(elapsed() / minute + 1, undefined, false);
    changedAt = pool.time.clock.monotonic();
    pool.cluster.onWrite(judge.seeWrite);
    pool.cluster.onRequest((request) => {
      judge.seeRequest(request);
      if (judge.violation !== undefined) pool.abort();
    });
    await pool.change(policy);
    pool.noise.start();
    if (planner === 'conductor') {
      await pool.time.runUntil(() =>
        objectsOf(pool).nodes.every(({ metadata }) => metadata?.labels?.[marks.candidate]),
      );
      const program = conductor(policy, endpoint, story.isQuick, ({ state, blocker }) =>
        report(`${state}; ${blocker?.detail ?? ''}`, state === 'done'),
      );
      programFaults = supervise(pool, program, story.minutesAhead);
    }
    const run: Run = { planner, pool, judge, programFaults, replaced: new Set() };
    const firstAsk = story.asksAt.length > 0 ? Math.min(...story.asksAt) : 0;
    let stableAt = Math.max(0, ...story.asksAt) + story.rebootMinutes + story.showsAfter;
    const steps = story.disturbances.map(({ at, ...disturbance }): Step => ({
      at: firstAsk + at,
      run: async () => {
        if (await disturb(run, disturbance)) judge.note(JSON.stringify(disturbance));
        stableAt = Math.max(
          stableAt,
          firstAsk + at + ('minutes' in disturbance ? disturbance.minutes + 3 : 0),
        );
      },
    }));
    for (const step of [...steps, ...(story.edit ? stepsOf(run, story.edit, policy) : [])].toSorted(
      (a, b) => a.at - b.at,
    )) {
      await runTo(step.at);
      if (judge.violation === undefined) await step.run();
      stableAt = Math.max(stableAt, step.at);
    }
    if (story.version.isBad) {
      // A pod that is not ready has 30 minutes to load.
      await runTo(
        stableAt +
          story.rebootMinutes +
          2 * soakMinutes +
          recoveryMinutes +
          (story.version.needsLoad ? 30 : 0),
      );
      judge.seeEnd();
      // A planner that never starts anything would pass too.
      return {
        log: judge.log,
        violation:
          judge.violation ?? (judge.started.length > 0 ? undefined : 'no node was started'),
      };
    }
    await runTo(stableAt);
    // In a pool that has lost all its nodes, `waitForPods` is right to wait.
    const isFinished = (): boolean =>
      (isSuccess || (story.waitForPods && pool.images().length === 0)) &&
      pool.images().every((image) => image === newImage);
    for (
      let minutes = stableAt;
      minutes < stableAt + 180 && !isFinished() && judge.violation === undefined;
      minutes += 10
    ) {
      await setLostNodesAside(run);
      correctBlamedTag(run, story);
      await runTo(minutes + 10, isFinished);
    }
    return {
      log: judge.log,
      violation: judge.violation ?? (isFinished() ? undefined : 'a good version did not finish'),
    };
  } finally {
    await pool.stop().finally(() => endpoint?.stop());
  }
}
