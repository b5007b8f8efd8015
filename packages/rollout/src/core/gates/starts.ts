import { indexPods } from '../../drain/pods.js';
import { successTime } from '../../node/history.js';
import { timestamp } from '../../objects/time.js';
import { type RolloutNode } from '../node.js';
import { extractMemory, type Observation, observe } from '../observation.js';
import { isOfLastDay } from '../observe/known-versions.js';
import { idleCanary } from '../proof/blockers.js';
import { withRoles } from '../proof/canaries.js';
import { hasSoaked, runningTrial } from '../proof/state.js';
import { dueTrial } from '../proof/trial.js';
import { addEvictedWorkloads } from '../observe/workloads.js';
import { hasLapsed } from '../record/failed-workload.js';
import { faultsAwaitingCanary } from '../record/past-fault.js';
import {
  noProgress,
  packTracks,
  type PoolMemory,
  type RolloutProgress,
  type Track,
} from '../record/progress.js';
import { isLeftOut } from '../record/set-aside.js';
import type { BlockerOfPolicy, Starts } from '../outcome.js';
import type { StartContext, StartInput } from '../types.js';
import { decideDrainOrders } from './drain-orders.js';
import { decideCalls } from './calls.js';
import { closingTimes } from './closing.js';
import { nextNodes } from './next-nodes.js';
import { firstUnreleasedSlot, pauseBetweenWaves } from './policy.js';
import { findRecovery } from './recovery.js';
import { blockerFor } from './table.js';
import { planAlert, lapsedStops, stopChangeTimes } from './version-stop.js';
import { wayBackSteps } from './way-back.js';
import { graceOn, windowWarnings } from './window.js';

export function startContext(
  input: StartInput,
  podsOn = indexPods(input.pods ?? []),
): StartContext {
  // Under the default policy, most calls need no index.
  let nodes: ReadonlyMap<string, RolloutNode> | undefined;
  return {
    ...input,
    policy: input.rules.policy,
    time: Date.parse(input.now),
    nodeNamed: (name) => {
      nodes ??= new Map(input.nodes.map((each) => [each.name, each]));
      return nodes.get(name);
    },
    podsOn,
  };
}

const isDone = ({ state }: RolloutNode): boolean => state === 'done';

const noStarts: Starts = {
  start: [],
  blocker: undefined,
  skipped: new Map(),
  unreleasedSlots: new Map(),
  reliesOn: [],
  calls: [],
  soaking: [],
  drains: { fixes: [] },
  requeueAt: undefined,
  progress: undefined,
};

const firstTime = (times: readonly number[]): string | undefined =>
  times.length === 0 ? undefined : timestamp(Math.min(...times));

/** A recurring pool keeps judging the nodes of its last rounds. */
function betweenRollouts(observation: Observation): Starts {
  const { alert, calls, failedWorkloads } = planAlert(observation);
  const blocker = blockerFor('idle', observation);
  const memory = persistentMemory(observation, failedWorkloads);
  return {
    ...noStarts,
    blocker,
    alert,
    wayBack: wayBackSteps(observation),
    calls,
    memory,
    warnings: lapsedStops(observation),
    requeueAt: firstTime(stopChangeTimes(observation)),
  };
}

/**
 * Applies a policy to a pool: which nodes start now and in which order, why the others do not, and
 * when to ask again. Every driver and the forecast decide through it. The limit and its slots are
 * the caller's.
 */
export function decideStarts(given: StartContext): Starts {
  if (given.progress === undefined && given.nodes.every(isDone)) {
    return given.isRecurring ? betweenRollouts(observe(given)) : noStarts;
  }
  const observation = observe(given);
  const { context, progress: observed, unreleasedSlots } = observation;
  const reliesOn = judgedNodes(given, observation);
  const waiting = context.nodes.filter(({ state }) => state === 'waiting');
  const free = given.freeSlots - uncountedSlots(given, observation);
  const byPolicy =
    (waiting.length > 0 ? blockerFor('next', observation) : undefined) ??
    lastWaveBlocker(observation);
  const blocker =
    byPolicy ?? (waiting.length === 0 || free <= 0 ? firstUnreleasedSlot(observation) : undefined);

  const next = nextNodes(given, observation, blocker, free);
  const { again, picked, skipped } = next;
  const {
    start,
    calls,
    stored,
    unfinished,
    blocker: byCheck,
  } = decideCalls(given, observation, [...again, ...picked.map(({ name }) => name)]);
  if (blocker === undefined && stored.hooks === undefined && context.nodes.every(isDone)) {
    return {
      ...noStarts,
      reliesOn,
      memory: persistentMemory(observation, observed.failedWorkloads),
    };
  }

  const { alert, calls: notifications, failedWorkloads } = planAlert(observation);
  const started = picked.filter(({ name }) => start.includes(name));
  const progress = recordStarts(
    observation,
    {
      ...observed,
      ...stored,
      ...next.stored,
      failedWorkloads,
      lateSince: next.lateSince(started.length),
    },
    started,
    {
      arePodsMissed: blocker?.code === 'PODS_NOT_READY',
      isWorkloadTrial: next.isWorkloadTrial === true,
    },
  );
  const ends = [blocker, ...skipped.values(), ...unreleasedSlots.values()].flatMap(
    (each) => each?.until ?? [],
  );
  const times = [...closingTimes(progress, context.time), ...stopChangeTimes(observation)];
  const changes = [...ends, ...times.map(timestamp)].sort((a, b) => Date.parse(a) - Date.parse(b));
  const requeueAt = changes[0];
  const isTrial = dueTrial(context, progress, observation);
  const isTrialDue =
    isTrial !== undefined &&
    (runningTrial(progress) !== undefined || waiting.some(({ name }) => isTrial(name)));
  const soaking = hasSoaked(progress, context.rules) && !isTrialDue ? [] : progress.canaries;
  return {
    start,
    skipped,
    unreleasedSlots,
    calls: [...calls, ...notifications],
    alert,
    recovery: alert && findRecovery(observation),
    wayBack: wayBackSteps(observation),
    soaking,
    isTrialDue,
    requeueAt,
    progress,
    reliesOn: withControlPlane(given, reliesOn, start),
    blocker:
      unfinished ??
      (given.freeForUsers === undefined ? (blocker ?? byCheck) : (byCheck ?? blocker)) ??
      next.blocker,
    toStage: next.toStage,
    warnings: [
      ...windowWarnings(context, observed),
      ...idleCanary(observed),
      ...lapsedStops(observation),
    ],
    memory:
      given.isRecurring && given.progress === undefined
        ? persistentMemory(observation, failedWorkloads)
        : undefined,
    drains: decideDrainOrders(observation),
  };
}

/** A pool without nodes may only have a mistake in its selector. */
function persistentMemory(
  observation: Observation,
  failedWorkloads: PoolMemory['failedWorkloads'],
): PoolMemory | undefined {
  const { members = [] } = observation.context;
  const memory = { ...extractMemory(observation.context, observation.progress), failedWorkloads };
  const isOpen =
    members.length === 0 ||
    members.some((each) =>
      isOfLastDay(observation.context, observation.context.memory, successTime(each.marks)),
    );
  const isKept =
    isOpen ||
    observation.stops.length > 0 ||
    (memory.ill ?? pauseBetweenWaves(observation)) !== undefined;
  if (isKept) return Object.values(memory).some(Boolean) ? memory : undefined;
  // The other hosts may ask for the same version days later.
  const openFaults = faultsAwaitingCanary(memory.harms);
  const lapsed = failedWorkloads?.filter(hasLapsed) ?? [];
  if (openFaults.length + lapsed.length === 0) return undefined;
  return {
    ...(lapsed.length > 0 && { failedWorkloads: lapsed }),
    ...(openFaults.length > 0 && { harms: openFaults }),
  };
}

/** The updated nodes whose health is looked at. */
function judgedNodes(
  { progress = noProgress, policy, nodeNamed }: StartContext,
  { updated }: Observation,
): readonly string[] {
  const {
    tracked = [],
    running,
    canaries,
    lastWave,
    hooks = [],
    failedWorkloads = [],
    harms = [],
  } = progress;
  const isTrying =
    runningTrial(progress) !== undefined ||
    failedWorkloads.some(({ stands, wellSince }) => stands && wellSince);
  const tried = isTrying ? updated.slice(0, 10) : [];
  // A canary that was replaced after its fault is the most likely node to fail again.
  const nodesWithFaults = [...new Set(harms.flatMap(({ node }) => node ?? []))].slice(0, 10);
  const names = [
    ...[...tracked, ...running, ...tried].map(({ name }) => name),
    ...canaries,
    ...nodesWithFaults,
    ...(policy.waitForPods === true ? lastWave : []),
  ];
  return [...new Set([...names, ...hooks.map(({ node }) => node)])].filter(
    (name) => nodeNamed(name)?.state === 'done',
  );
}

/**
 * A plan that is made again from live objects may start a control plane node although this one does
 * not.
 */
function withControlPlane(
  { controlPlane, nodeNamed }: StartContext,
  judged: readonly string[],
  start: readonly string[],
) {
  const names = [...(controlPlane?.keys() ?? [])];
  const mayStart = (name: string): boolean =>
    start.includes(name) ||
    (judged.length + start.length > 0 && nodeNamed(name)?.state === 'waiting');
  return names.some(mayStart) ? [...new Set([...judged, ...names])] : judged;
}

/**
 * The last wave has to pass what a further wave would wait for. While updates run there is nothing
 * to prove yet.
 */
function lastWaveBlocker(observation: Observation): BlockerOfPolicy | undefined {
  const { nodes, setAside } = observation.context;
  const isOver = (member: RolloutNode): boolean =>
    isDone(member) ||
    observation.unreleasedSlots.has(member.name) ||
    isLeftOut(setAside, member.name);
  return nodes.every(isOver) ? blockerFor('end', observation) : undefined;
}

/** The unreleased slots, apart from those that the caller has counted. */
function uncountedSlots(
  { nodeNamed, missingCount = 0 }: StartContext,
  { unreleasedSlots }: Observation,
): number {
  const holders = [...unreleasedSlots.keys()].map(nodeNamed);
  const missing = holders.filter((each) => each === undefined).length;
  return (
    holders.filter((each) => each !== undefined && each.isWorking).length +
    Math.max(0, missing - missingCount)
  );
}

function recordStarts(
  observation: Observation,
  progress: RolloutProgress,
  picked: readonly Track[],
  { arePodsMissed, isWorkloadTrial }: Record<'arePodsMissed' | 'isWorkloadTrial', boolean>,
): RolloutProgress {
  const { context, tracks } = observation;
  const { rules, policy, podsOn, pods = [], now } = context;
  const start = picked.map(({ name }) => name);
  const begun = start.map((name) => ({
    name,
    since: now,
    grace: graceOn(context, context.nodeNamed(name)!)?.time,
  }));
  // Sorted, so that the order of a list from the server causes no write.
  const running = [...progress.running, ...begun].sort((a, b) => (a.name < b.name ? -1 : 1));
  const known = new Set(context.progress?.tracked?.map(({ name }) => name));
  const adopted = [...tracks.values()].filter(
    ({ name }) => !known.has(name) && context.nodeNamed(name)?.isUntouched,
  );
  const disturbed = [...picked, ...adopted].map(({ name }) => name);
  const remembered = disturbed.length === 0 ? {} : observation.workloadHealth.remember(disturbed);
  if (start.length === 0) return { ...progress, ...remembered, running };
  const next = withRoles(observation, progress, start, isWorkloadTrial);
  const { canaries } = next;
  const kept = [...tracks.values()].filter(
    ({ name, state }) => !start.includes(name) && (state !== 'back' || canaries.includes(name)),
  );
  const isWaitedFor = policy.waitForPods === true;
  return {
    ...next,
    running,
    // Without waves, one finished node is kept to recognise a new rollout by.
    lastWave: rules.hasWaves
      ? []
      : progress.lastWave.filter((name) => !start.includes(name)).slice(-1),
    ...addEvictedWorkloads(
      isWaitedFor ? start.flatMap(podsOn) : [],
      isWaitedFor ? pods : [],
      arePodsMissed ? progress : noProgress,
    ),
    unseenSince: undefined,
    ...remembered,
    ...packTracks([...kept, ...picked]),
  };
}
