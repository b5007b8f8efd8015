// Derives the state from which a simulation starts. It is the real state without the problems that
// are assumed to pass: degraded pods and nodes recover unless their time is up, and checks and
// hooks succeed. A lost node does not come back.
import type { Blocker } from '../../objects/blocker.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { resolveRules, type Rules } from '../../policy/rules.js';
import { resolveLimit } from '../gates/limit.js';
import { decideStarts, startContext } from '../gates/starts.js';
import { automaticNodes, type RolloutNode } from '../node.js';
import { type Observation, observe } from '../observation.js';
import { unreleasedSlotBlocker } from '../observe/unreleased-slots.js';
import { proofInForecast } from '../proof/state.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { RolloutProgress } from '../record/progress.js';
import type { ControlPlane, ControlPlaneNode, StartContext } from '../types.js';
import { healthyPod } from './assumptions.js';
import { findEarliestStart, type ForecastGates } from './gates.js';
import type { ForecastInput } from './input.js';

export interface StartingPoint {
  /** The pool as it really is. */
  readonly actual: StartContext;
  /** The pool as the simulation assumes it to be. It includes the lost nodes. */
  readonly context: StartContext;
  /** The degraded and lost nodes that never release their slot, by name, each with the reason. */
  readonly failedSlots: ReadonlyMap<string, Blocker>;
  /**
   * The lost nodes that have registered again, by name, each with the time in milliseconds at which
   * its gates open. It then starts in the slot that it has kept.
   */
  readonly restartTimes: ReadonlyMap<string, number>;
}

export function deriveStartingPoint(input: ForecastInput, now: string): StartingPoint {
  const actual = createActualContext(input, now);
  const observation = observe(actual);
  const policy = { ...input.rules.policy, checks: [], hooks: [] };

  const restartTimes = findRestartTimes(actual, observation, policy, input.simulatedGates);
  const failedSlots = findFailedSlots(actual, observation, restartTimes);
  const nodes = observation.context.nodes.map((member): RolloutNode => {
    if (!observation.unreleasedSlots.has(member.name)) return member;
    return { ...member, state: failedSlots.has(member.name) ? 'failed' : 'updating' };
  });

  const context = startContext({
    nodes,
    pods: input.pods?.map(healthyPod),
    rules: resolveSimulatedRules(policy, nodes),
    progress: assumeProgress(actual, observation),
    controlPlane: assumeControlPlane(input.controlPlane, nodes, restartTimes),
    shootInfo: input.shootInfo,
    setAside: input.setAside,
    isTargetKnown: input.isTargetKnown,
    freeSlots: 0,
    now,
  });
  return { actual, context, failedSlots, restartTimes };
}

function createActualContext(input: ForecastInput, now: string): StartContext {
  const blockedNodes = new Set(
    input.nodes.filter(({ obstacle }) => obstacle !== undefined).map(({ node }) => node),
  );
  return startContext({ ...input, isBlocked: (node) => blockedNodes.has(node), freeSlots: 0, now });
}

function findRestartTimes(
  actual: StartContext,
  { unreleasedSlots }: Observation,
  policy: PoolPolicy,
  gates: ForecastGates,
): ReadonlyMap<string, number> {
  const restartTimes = new Map<string, number>();
  if (unreleasedSlots.size === 0) return restartTimes;

  // `decideStarts` subtracts the unreleased slots from the free ones, and restarts no node if the
  // result is negative.
  const { start } = decideStarts(
    startContext({ ...actual, rules: resolveRules(policy), freeSlots: unreleasedSlots.size }),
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
    const isLost = actual.nodeNamed(name) === undefined;
    if (slot.isFailed || isLost) failedSlots.set(name, unreleasedSlotBlocker(name, slot));
  }
  return failedSlots;
}

function resolveSimulatedRules(policy: PoolPolicy, nodes: readonly RolloutNode[]): Rules {
  // The steps of a simulation see only a few nodes, so a percentage has to be resolved now.
  const failureBudget = resolveLimit(policy.failureBudget ?? '100%', automaticNodes(nodes).length);
  return resolveRules({ ...policy, failureBudget, compareWithBaseline: false });
}

/** Returns the progress without what would make a simulation wait for pods, nodes or hooks. */
function assumeProgress(actual: StartContext, { progress, stops }: Observation): RolloutProgress {
  const storedProgress = actual.isNewRollout ? undefined : actual.progress;
  return {
    ...progress,
    ...proofInForecast(progress, storedProgress),
    workloads: [],
    ill: undefined,
    failedWorkloads: stops.filter((stop) => !isExpectedToEnd(stop, actual)),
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

/** A simulation follows only the canaries, and the nodes that a former target left behind. */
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

  const willComeBack = (name: string): boolean =>
    restartTimes.has(name) ||
    nodes.some((member) => member.name === name && member.state === 'updating');

  const assumed = new Map<string, ControlPlaneNode>();
  for (const [name, { problem, onlyEtcdPeer, goesLast }] of controlPlane) {
    const keepsProblem = problem?.isPermanent === true && !willComeBack(name);
    assumed.set(name, { problem: keepsProblem ? problem : undefined, onlyEtcdPeer, goesLast });
  }
  return assumed;
}
