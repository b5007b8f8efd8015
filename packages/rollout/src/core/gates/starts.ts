// Decides which nodes of a pool start their update now, and why the others wait. Every driver and
// the forecast decide through `decideStarts`.
import { indexPods } from '../../drain/pods.js';
import type { Blocker } from '../../objects/blocker.js';
import { lazy } from '../../objects/helpers.js';
import { readOnce } from '../../objects/shared-reading.js';
import { timestamp } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import { type Observation, observe } from '../observation.js';
import type { Starts, GateWarning } from '../outcome.js';
import { idleCanaryWarnings } from '../proof/blockers.js';
import { hasSoaked, runningTrial } from '../proof/state.js';
import { createCanaryTrialTest } from '../proof/trial.js';
import type { RolloutProgress } from '../record/progress.js';
import { takesNoSlot } from '../record/set-aside.js';
import type { StartContext, StartInput } from '../types.js';
import { type CallGate, decideCalls } from './calls.js';
import { listClosingTimes } from './closing.js';
import { decideDrainOrders } from './drain-orders.js';
import { findOverdueHold, listLongWaitTimes } from './long-waits.js';
import { nextNodes } from './next-nodes.js';
import { firstUnreleasedSlotBlocker } from './policy.js';
import { decidePoolMemory } from './pool-memory.js';
import type { Queue } from './queue.js';
import { recordStarts } from './record-starts.js';
import { findRecovery } from './recovery.js';
import { addControlPlane, listJudgedNodes } from './relied-on.js';
import { planAlert } from './stop-alerts.js';
import { blockerFor } from './table.js';
import { lapseWarnings, stopChangeTimes } from './version-stop.js';
import { wayBackSteps } from './way-back.js';
import { windowWarnings } from './window.js';

/**
 * Applies a policy to a pool: which nodes start now and in which order, why the others do not, and
 * when to ask again. The caller enforces the pool's limit and stores the slots.
 *
 * @param pool the pool as the driver sees it. `observation.context` is the same pool, except that
 *   a degraded or lost node counts as updating or failed there, and one that is set aside may count
 *   as waiting.
 */
export function decideStarts(pool: StartContext): Starts {
  if (isBetweenRollouts(pool)) {
    return pool.kind.isRecurring ? watchEarlierRounds(observe(pool)) : noStarts;
  }

  // What do the nodes and their pods show?
  const observation = observe(pool);

  // May any node start?
  const freeSlots = pool.freeSlots - countOverlookedSlots(pool, observation);
  const selectionBlocker = findSelectionBlocker(observation, freeSlots);

  // Whose turn is it? A blocked pool is asked too, because a fix or a node that a user has selected
  // may start in spite of the blocker.
  const queue = nextNodes(pool, observation, selectionBlocker, freeSlots);

  // Have the checks and hooks of those nodes passed?
  const callGate = decideCalls(pool, observation, listNextNodes(queue));

  if (isRolloutComplete(observation, queue, callGate)) return endRollout(pool, observation);
  return continueRollout(pool, observation, queue, callGate);
}

/**
 * The `freeSlots` of a pool in which no node may start. With zero free slots, a node that is
 * unavailable already still could.
 */
export const noNodeMayStart = -1;

/** Completes an input with the indexes that the gates need. */
export function startContext(
  input: StartInput,
  podsOn = readOnce(input, indexPods, input.pods ?? []),
): StartContext {
  // Under the default policy, most calls never look up a node by its name.
  const nodesByName = lazy(() => new Map(input.nodes.map((member) => [member.name, member])));
  return {
    ...input,
    policy: input.rules.policy,
    time: Date.parse(input.now),
    nodeNamed: (name) => nodesByName().get(name),
    podsOn,
  };
}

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

const isDone = ({ state }: RolloutNode): boolean => state === 'done';
const isWaiting = ({ state }: RolloutNode): boolean => state === 'waiting';

const isBetweenRollouts = ({ progress, nodes }: StartContext): boolean =>
  progress === undefined && nodes.every(isDone);

/** A recurring pool keeps judging the nodes of its last rounds while it has nothing to start. */
function watchEarlierRounds(observation: Observation): Starts {
  const { alert, calls, failedWorkloads } = planAlert(observation);
  const blocker = blockerFor('idle', observation);
  const memory = decidePoolMemory(observation, failedWorkloads);
  const changeTimes = stopChangeTimes(observation);

  return {
    ...noStarts,
    blocker,
    alert,
    wayBack: wayBackSteps(observation),
    calls,
    memory,
    warnings: lapseWarnings(observation),
    requeueAt: changeTimes.length === 0 ? undefined : timestamp(Math.min(...changeTimes)),
  };
}

/**
 * Counts the slots that degraded or lost nodes keep, and that the caller takes to be free. The
 * caller overlooks a node that seems to be in service (`isWorking`), such as one that is Ready but
 * has lost a GPU. Of the nodes that no longer exist, it has counted only `missingCount`.
 */
function countOverlookedSlots(
  { nodeNamed, realPool }: StartContext,
  { unreleasedSlots }: Observation,
): number {
  let working = 0;
  let missing = 0;
  for (const name of unreleasedSlots.keys()) {
    const member = nodeNamed(name);
    if (member === undefined) missing += 1;
    else if (member.isWorking) working += 1;
  }
  return working + Math.max(0, missing - (realPool?.missingCount ?? 0));
}

/** Says why the next node in line may not start, or why the rollout may not end. */
function findSelectionBlocker(observation: Observation, freeSlots: number): Blocker | undefined {
  const hasWaitingNodes = observation.context.nodes.some(isWaiting);

  const nextNodeBlocker = hasWaitingNodes ? blockerFor('next', observation) : undefined;
  const policyBlocker = nextNodeBlocker ?? lastWaveBlocker(observation);
  if (policyBlocker !== undefined) return policyBlocker;

  // A degraded or lost node does not block the pool while the others can use another slot.
  if (hasWaitingNodes && freeSlots > 0) return undefined;
  return firstUnreleasedSlotBlocker(observation);
}

/**
 * The last wave has to pass what a further wave would wait for. While updates are running, there is
 * nothing to prove yet.
 */
function lastWaveBlocker(observation: Observation): Blocker | undefined {
  const { context, unreleasedSlots } = observation;
  const expectsNoUpdate = (member: RolloutNode): boolean =>
    isDone(member) ||
    unreleasedSlots.has(member.name) ||
    takesNoSlot(context.setAside, member.name);

  return context.nodes.every(expectsNoUpdate) ? blockerFor('end', observation) : undefined;
}

const listNextNodes = (queue: Queue): readonly string[] => [
  ...queue.reregistered,
  ...queue.picked.map(({ name }) => name),
];

function isRolloutComplete({ context }: Observation, queue: Queue, callGate: CallGate): boolean {
  const hasOpenHooks = callGate.stored.hooks !== undefined;
  return queue.selectionBlocker === undefined && !hasOpenHooks && context.nodes.every(isDone);
}

/** The result has no progress, so the caller drops the stored one. Only the memory remains. */
function endRollout(pool: StartContext, observation: Observation): Starts {
  return {
    ...noStarts,
    reliesOn: listJudgedNodes(pool, observation),
    memory: decidePoolMemory(observation, observation.progress.failedWorkloads),
  };
}

/** Records the nodes that start, and reports everything else that the caller has to do or show. */
function continueRollout(
  pool: StartContext,
  observation: Observation,
  queue: Queue,
  callGate: CallGate,
): Starts {
  const { alert, calls: notifications, failedWorkloads } = planAlert(observation);
  const progress = recordStarts(observation, queue, callGate, failedWorkloads);

  // A soaked canary still counts as soaking until a drain has tried it.
  const isTrialDue = awaitsCanaryTrial(observation, progress);
  const areCanariesProven = hasSoaked(progress, pool.rules) && !isTrialDue;

  // Until a recurring pool has stored a progress, it keeps what it knows in its memory.
  const needsMemory = pool.kind.isRecurring && pool.progress === undefined;

  return {
    start: callGate.start,
    skipped: queue.skipped,
    unreleasedSlots: observation.unreleasedSlots,
    calls: [...callGate.calls, ...notifications],
    alert,
    overdueHold: findOverdueHold(observation.context, progress, queue.selectionBlocker),
    recovery: alert === undefined ? undefined : findRecovery(observation),
    wayBack: wayBackSteps(observation),
    soaking: areCanariesProven ? [] : progress.canaries,
    isTrialDue,
    requeueAt: findNextChange(observation, queue, progress),
    progress,
    reliesOn: addControlPlane(pool, listJudgedNodes(pool, observation), callGate.start),
    blocker: chooseShownBlocker(pool, queue, callGate),
    toStage: queue.toStage,
    warnings: collectWarnings(observation),
    memory: needsMemory ? decidePoolMemory(observation, failedWorkloads) : undefined,
    drains: decideDrainOrders(observation),
  };
}

/** Whether a trial of the canaries is due, and is running or possible with a waiting node. */
function awaitsCanaryTrial(observation: Observation, progress: RolloutProgress): boolean {
  const { context } = observation;
  const wouldTryCanaries = createCanaryTrialTest(context, progress, observation);
  if (wouldTryCanaries === undefined) return false;
  if (runningTrial(progress) !== undefined) return true;
  return context.nodes.some((member) => isWaiting(member) && wouldTryCanaries(member.name));
}

/** Returns the first time at which the decision changes even if no object does. */
function findNextChange(
  observation: Observation,
  queue: Queue,
  progress: RolloutProgress,
): string | undefined {
  const { context, unreleasedSlots } = observation;

  const waits = [queue.selectionBlocker, ...queue.skipped.values(), ...unreleasedSlots.values()];
  const endsOfWaits = waits.map((wait) => wait?.until).filter((until) => until !== undefined);
  const deadlines = [
    ...listClosingTimes(progress, context.time),
    ...listLongWaitTimes(context, progress),
    ...stopChangeTimes(observation),
  ];

  const times = [...endsOfWaits, ...deadlines.map(timestamp)];
  return times.sort((a, b) => Date.parse(a) - Date.parse(b))[0];
}

/** Several things may block a pool at once. Users see only one of them. */
function chooseShownBlocker(
  pool: StartContext,
  queue: Queue,
  callGate: CallGate,
): Blocker | undefined {
  if (callGate.unfinished !== undefined) return callGate.unfinished;

  // The selection blocker need not apply to a node that a user has selected, but a check does.
  const hasUserSelection = pool.realPool?.freeForUsers !== undefined;
  if (hasUserSelection && callGate.blocker !== undefined) return callGate.blocker;

  return queue.selectionBlocker ?? callGate.blocker ?? queue.nodeWaitBlocker;
}

const collectWarnings = (observation: Observation): readonly GateWarning[] => [
  ...windowWarnings(observation.context, observation.progress),
  ...idleCanaryWarnings(observation.progress),
  ...lapseWarnings(observation),
];
