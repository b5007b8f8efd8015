// Derives the state from which a simulation starts. It is the real state without the problems that
// are assumed to pass: degraded pods and nodes recover unless their time is up, and checks and
// hooks succeed.
//
// A degraded or lost node keeps its slot, which the code calls an unreleased slot. The simulation
// treats such a node in one of three ways:
//
// - It restarts its update, if it was lost, its Node has registered again, and the gates will let
//   it start.
// - Otherwise it has failed for good, if its Node is absent or its time to recover is up.
// - Any other counts as updating.
import type { Node, Pod } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import { passReadingOn, readOnce } from '../../objects/shared-reading.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { resolveRules, type Rules } from '../../policy/rules.js';
import { resolveLimit } from '../gates/limit.js';
import { decideStarts, startContext } from '../gates/starts.js';
import { kindInForecast, kindInSimulation } from '../kinds.js';
import { automaticNodes, type RolloutNode } from '../node.js';
import { type Observation, observe } from '../observation.js';
import { unreleasedSlotBlocker } from '../observe/unreleased-slots.js';
import { proofInForecast } from '../proof/state.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { RolloutProgress } from '../record/progress.js';
import type { ControlPlane, ControlPlaneNode, StartContext, StartLimits } from '../types.js';
import { healthyPod } from './assumptions.js';
import { findEarliestStart, type ForecastGates, noneUnavailable } from './gates.js';
import type { ForecastInput } from './input.js';

export interface StartingPoint {
  /**
   * The pool as its driver reports it, with the real pods, policy and record. Read this for what
   * has happened so far. It lacks the lost nodes that are absent.
   */
  readonly actual: StartContext;
  /**
   * The pool with the assumptions applied, and with a placeholder for each absent lost node. Read
   * this for what will happen.
   */
  readonly simulated: StartContext;
  /** The degraded and lost nodes that never release their slot, by name, each with the reason. */
  readonly failedSlots: ReadonlyMap<string, Blocker>;
  /**
   * The lost nodes that have registered again, by name, each with the time in milliseconds at which
   * its gates open. It then starts in the slot that it has kept.
   */
  readonly restartTimes: ReadonlyMap<string, number>;
}

/** No slot is free, and nothing else holds a node back. Each step of a simulation refines this. */
export const initialLimits: StartLimits = {
  freeSlots: 0,
  isCounted: undefined,
  isBlocked: () => false,
  isSurplus: () => false,
  admit: admitEachNode,
  unavailableNodes: noneUnavailable,
  gates: [],
};

/** It is lazy, because each pick changes the answers of `mayGo`. */
function* admitEachNode(nodes: readonly Node[], mayGo?: (node: Node) => boolean): Iterable<Node> {
  for (const node of nodes) {
    if (mayGo === undefined || mayGo(node)) yield node;
  }
}

export function deriveStartingPoint(input: ForecastInput, now: string): StartingPoint {
  const actual = createActualContext(input, now);
  const observation = observe(actual);
  const policy = { ...input.rules.policy, checks: [], hooks: [] };

  const restartTimes = findRestartTimes(actual, observation, policy, input.simulatedGates);
  const failedSlots = findFailedSlots(actual, observation, restartTimes);

  // Only the list of nodes is taken from the observation's context. Unlike `actual`, it has the
  // absent lost nodes, and shows the unfinished nodes that users have set aside as waiting.
  const nodes = observation.context.nodes.map((member): RolloutNode => {
    if (!observation.unreleasedSlots.has(member.name)) return member;
    return { ...member, state: failedSlots.has(member.name) ? 'failed' : 'updating' };
  });

  const simulated = startContext({
    ...passReadingOn(input),
    ...initialLimits,
    kind: kindInSimulation(input.kind),
    spec: undefined,
    nodes,
    pods: input.pods && readOnce(input, healPods, input.pods),
    podSelector: input.podSelector,
    rules: resolveSimulatedRules(policy, nodes),
    progress: assumeProgress(actual, observation),
    controlPlane: assumeControlPlane(input.controlPlane, nodes, restartTimes),
    shootInfo: input.shootInfo,
    setAside: input.setAside,
    // The observation above has applied the next four to the nodes and to the progress.
    memory: undefined,
    isNewRollout: false,
    isNewRound: false,
    classifyRemoval: () => undefined,
    realPool: undefined,
    now,
  });
  return { actual, simulated, failedSlots, restartTimes };
}

const healPods = (pods: readonly Pod[]): readonly Pod[] => pods.map(healthyPod);

function createActualContext(input: ForecastInput, now: string): StartContext {
  const blockedNodes = new Set(
    input.nodes.filter(({ obstacle }) => obstacle !== undefined).map(({ node }) => node),
  );
  return startContext({
    ...initialLimits,
    ...input,
    kind: kindInForecast(input.kind),
    isBlocked: (node) => blockedNodes.has(node),
    realPool: undefined,
    now,
  });
}

/** Asks the real planner which lost nodes it would restart, and the gates when they allow that. */
function findRestartTimes(
  actual: StartContext,
  { unreleasedSlots }: Observation,
  policy: PoolPolicy,
  gates: ForecastGates,
): ReadonlyMap<string, number> {
  const restartTimes = new Map<string, number>();
  if (unreleasedSlots.size === 0) return restartTimes;

  // A lost node restarts in the slot that it has kept, so the pool's limit must not decide here.
  // `decideStarts` subtracts at most the unreleased slots from the free ones, and restarts no node
  // if the result is negative. With this many, it never is. Other nodes that it starts are ignored.
  const enoughFreeSlots = unreleasedSlots.size;
  const { start } = decideStarts(
    startContext({ ...actual, rules: resolveRules(policy), freeSlots: enoughFreeSlots }),
  );
  for (const name of start) {
    if (!unreleasedSlots.has(name)) continue;
    const opensAt = findEarliestStart(gates, name, actual.now);
    if (opensAt !== undefined) restartTimes.set(name, Date.parse(opensAt));
  }
  return restartTimes;
}

function findFailedSlots(
  actual: StartContext,
  { unreleasedSlots }: Observation,
  restartTimes: StartingPoint['restartTimes'],
): ReadonlyMap<string, Blocker> {
  const failedSlots = new Map<string, Blocker>();
  for (const [name, slot] of unreleasedSlots) {
    if (restartTimes.has(name)) continue;
    const isAbsent = actual.nodeNamed(name) === undefined;
    if (slot.isFailed || isAbsent) failedSlots.set(name, unreleasedSlotBlocker(name, slot));
  }
  return failedSlots;
}

function resolveSimulatedRules(policy: PoolPolicy, nodes: readonly RolloutNode[]): Rules {
  // The steps of a simulation see only a few nodes, so a percentage has to be resolved now.
  const failureBudget = resolveLimit(policy.failureBudget ?? '100%', automaticNodes(nodes).length);
  return resolveRules({ ...policy, failureBudget, compareWithBaseline: false });
}

/**
 * Returns the observed progress without the waits that are assumed to pass. A new field of the
 * progress needs an override here only if it makes nodes wait for something that the simulation
 * does not play out, such as a pod's recovery or a hook's answer.
 */
function assumeProgress(actual: StartContext, { progress, stops }: Observation): RolloutProgress {
  // What was stored for a former target says nothing about the soak of this one.
  const storedProgress = actual.isNewRollout ? undefined : actual.progress;
  return {
    ...progress,
    // A soak that has begun keeps its start, and the next trial passes.
    ...proofInForecast(progress, storedProgress),
    // The pods that the last wave has evicted are ready again.
    workloads: [],
    // The list of unhealthy nodes is empty.
    ill: undefined,
    // Failing workloads recover. Only the stops remain for which no end is in sight.
    failedWorkloads: stops.filter((stop) => !isExpectedToEnd(stop, actual)),
    // No hook is due.
    hooks: undefined,
    tracked: selectSimulatedTracks(progress),
  };
}

/**
 * A stop outlasts the pods that failed, so it does not end just because pods are assumed to be
 * healthy. Either the workload has really recovered, or a fix may come: the pool has a new target,
 * or a node on which the workload has failed is not done yet.
 */
function isExpectedToEnd(stop: FailedWorkload, actual: StartContext): boolean {
  const isAlreadyHealthy = Boolean(stop.wellSince);
  if (isAlreadyHealthy || stop.hasNewTarget) return true;

  return stop.nodes.some((name) => {
    const member = actual.nodeNamed(name);
    return member !== undefined && member.state !== 'done';
  });
}

/**
 * A simulation keeps the tracks of the canaries, and those of the nodes that wait for another
 * update. The latter lose their baseline, so that the node is not found to be degraded against it.
 */
function selectSimulatedTracks({ tracked, canaries }: RolloutProgress): RolloutProgress['tracked'] {
  return tracked
    ?.filter(({ name, state }) => state === 'waiting' || canaries.includes(name))
    .map((track) => (track.state === 'waiting' ? { ...track, baseline: undefined } : track));
}

/** Keeps only the permanent problems of control plane nodes, unless an update will end them. */
function assumeControlPlane(
  controlPlane: ControlPlane | undefined,
  nodes: readonly RolloutNode[],
  restartTimes: StartingPoint['restartTimes'],
): ControlPlane | undefined {
  if (controlPlane === undefined) return undefined;

  const willFinishUpdate = (name: string): boolean =>
    restartTimes.has(name) ||
    nodes.some((member) => member.name === name && member.state === 'updating');

  const assumed = new Map<string, ControlPlaneNode>();
  for (const [name, { problem, onlyEtcdPeer, goesLast }] of controlPlane) {
    const keepsProblem = problem?.isPermanent === true && !willFinishUpdate(name);
    assumed.set(name, { problem: keepsProblem ? problem : undefined, onlyEtcdPeer, goesLast });
  }
  return assumed;
}
