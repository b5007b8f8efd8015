// Simulates the drain of one node. The simulation evicts the pods that the disruption budgets let
// go, schedules their replacements, and repeats that until no pod moves any more.
import type { PodDisruptionBudget } from '@gardener-inplace/api';
import { controllerOf } from '../../objects/helpers.js';
import type { ClusterModel } from './cluster-model.js';
import type { Rejections } from './filter.js';
import type { DrainScenario, PodMove, RefusableMove } from './moves.js';
import { createScheduler, removePod, schedulePod, type Scheduler } from './scheduler.js';

export interface SimulationResult {
  /** The pods whose replacements have found no node. */
  readonly unschedulablePods: readonly UnschedulablePod[];
  /** The pods that cannot leave the node, because their budget waits for such a replacement. */
  readonly blockedPods: readonly BlockedPod[];
}

export type UnschedulablePod = PodMove & { readonly rejections: Rejections };

export interface BlockedPod extends RefusableMove {
  /** Why the replacement that the budget waits for has found no node. */
  readonly rejections: Rejections;
}

interface Simulation {
  readonly scheduler: Scheduler;
  /** The evictions that each budget allows at the moment. */
  readonly allowedEvictions: Map<PodDisruptionBudget, number>;
}

interface EvictionResult {
  readonly evicted: readonly PodMove[];
  readonly refused: readonly RefusableMove[];
}

const maximumSimulations = 16;

/**
 * Simulates a drain up to `maximumSimulations` times. Where room is short, the result depends on
 * the order of the pods and on the nodes that the scheduler chooses. Neither can be known in
 * advance, so each simulation varies both. The series ends early after a simulation in which every
 * scheduled pod had plenty of feasible nodes.
 */
export function simulateVariations(
  cluster: ClusterModel,
  scenario: DrainScenario,
  stepLimit: number,
): readonly SimulationResult[] {
  const random = createSeededRandom();
  const results: SimulationResult[] = [];
  while (results.length < maximumSimulations) {
    const moves = shuffleWithinPriority(scenario.moves, random);
    const scheduler = createScheduler(cluster, {
      drainedNode: scenario.node,
      strategy: { kind: 'highest-score', random },
      stepLimit,
    });
    results.push(simulateDrain(scheduler, { ...scenario, moves }));
    if (!scheduler.hadFewFeasibleNodes) break;
  }
  return results;
}

/** Simulates a drain in the cheapest way: only once, with each pod on its first feasible node. */
export function simulateOnce(
  cluster: ClusterModel,
  scenario: DrainScenario,
  stepLimit: number,
): SimulationResult {
  const scheduler = createScheduler(cluster, {
    drainedNode: scenario.node,
    strategy: { kind: 'first-feasible' },
    stepLimit,
  });
  return simulateDrain(scheduler, scenario);
}

function simulateDrain(scheduler: Scheduler, scenario: DrainScenario): SimulationResult {
  const simulation = { scheduler, allowedEvictions: new Map(scenario.allowedEvictions) };
  let podsToEvict = scenario.moves;
  let unschedulablePods: readonly UnschedulablePod[] = [];

  while (true) {
    const { evicted, refused } = evictPods(simulation, podsToEvict);
    podsToEvict = refused;

    // A pod without a controller is not created again. Pods that found no node are tried again,
    // because the moves since then can change what a topology spread or anti-affinity allows.
    const replacements = evicted.filter(({ pod }) => controllerOf(pod) !== undefined);
    const podsToSchedule = [...unschedulablePods, ...replacements];
    unschedulablePods = schedulePods(simulation, podsToSchedule);

    const hasProgressed = evicted.length > 0 || unschedulablePods.length < podsToSchedule.length;
    if (!hasProgressed) {
      return { unschedulablePods, blockedPods: listBlockedPods(refused, unschedulablePods) };
    }
  }
}

function evictPods(simulation: Simulation, moves: readonly PodMove[]): EvictionResult {
  const { scheduler, allowedEvictions } = simulation;
  const evicted: PodMove[] = [];
  const refused: RefusableMove[] = [];
  for (const move of moves) {
    if (move.isRefusable) {
      const allowed = allowedEvictions.get(move.budget) ?? 0;
      if (allowed <= 0) {
        refused.push(move);
        continue;
      }
      allowedEvictions.set(move.budget, allowed - 1);
    }
    removePod(scheduler, move.pod);
    evicted.push(move);
  }
  return { evicted, refused };
}

/** Schedules the pods in their order, and returns those that have found no node. */
function schedulePods(
  { scheduler, allowedEvictions }: Simulation,
  moves: readonly PodMove[],
): readonly UnschedulablePod[] {
  const unschedulablePods: UnschedulablePod[] = [];
  for (const move of moves) {
    const result = schedulePod(scheduler, move.pod);
    if (result.kind === 'unschedulable') {
      unschedulablePods.push({ ...move, rejections: result.rejections });
    } else if (move.budget !== undefined) {
      // The replacement is assumed to become ready, which gives its budget an eviction back.
      allowedEvictions.set(move.budget, (allowedEvictions.get(move.budget) ?? 0) + 1);
    }
  }
  return unschedulablePods;
}

/**
 * Lists the refused pods whose budget waits for an unschedulable replacement. If a budget refuses
 * for another reason, such as a pod that crashes, more room would not help.
 */
function listBlockedPods(
  refused: readonly RefusableMove[],
  unschedulablePods: readonly UnschedulablePod[],
): readonly BlockedPod[] {
  const blockedPods: BlockedPod[] = [];
  for (const move of refused) {
    const replacement = unschedulablePods.find(({ budget }) => budget === move.budget);
    if (replacement === undefined) continue;
    blockedPods.push({ ...move, rejections: replacement.rejections });
  }
  return blockedPods;
}

/**
 * Orders the pods by descending priority, as kube-scheduler's queue does (plugin PrioritySort).
 * Pods of the same priority get a random order.
 */
function shuffleWithinPriority(
  moves: readonly PodMove[],
  random: () => number,
): readonly PodMove[] {
  // Priorities are integers, so a random fraction only breaks ties.
  return moves
    .map((move) => ({ move, rank: (move.pod.spec?.priority ?? 0) + random() }))
    .toSorted((a, b) => b.rank - a.rank)
    .map(({ move }) => move);
}

/**
 * Creates Park and Miller's generator of pseudorandom numbers between 0 and 1. Its seed is fixed,
 * so that a repeated check gives the same result.
 */
function createSeededRandom(): () => number {
  const modulus = 2 ** 31 - 1;
  const multiplier = 48_271;
  let state = 123_456_789;
  return () => {
    state = (state * multiplier) % modulus;
    return state / modulus;
  };
}
