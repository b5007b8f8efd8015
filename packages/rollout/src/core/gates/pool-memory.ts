// Decides what a pool remembers while it has no rollout: everything about its health for as long as
// that matters, and afterwards only what the next rollout has to know.
import { successTime } from '../../node/history.js';
import type { Observation } from '../observation.js';
import { isOfLastDay } from '../observe/known-versions.js';
import { extractMemory } from '../observe/rollout-change.js';
import { hasLapsed } from '../record/failed-workload.js';
import { faultsAwaitingCanary } from '../record/past-fault.js';
import type { PoolMemory } from '../record/progress.js';
import { pauseBetweenWaves } from './policy.js';

/**
 * Returns the memory to store, or undefined if there is nothing to remember.
 *
 * @param failedWorkloads replaces the observed list, which lacks the notifications just sent
 */
export function decidePoolMemory(
  observation: Observation,
  failedWorkloads: PoolMemory['failedWorkloads'],
): PoolMemory | undefined {
  const memory = {
    ...extractMemory(observation.context.kind, observation.progress),
    failedWorkloads,
  };

  const kept = needsWholeMemory(observation, memory) ? memory : keepUnresolved(memory);
  return isEmptyMemory(kept) ? undefined : kept;
}

function needsWholeMemory(observation: Observation, memory: PoolMemory): boolean {
  const { context, stops } = observation;
  const members = context.realPool?.members ?? [];

  // A pool without nodes may only have a mistake in its selector.
  if (members.length === 0) return true;

  const hasRecentUpdate = members.some(({ marks }) =>
    isOfLastDay(context, context.memory, successTime(marks)),
  );
  if (hasRecentUpdate) return true;

  const hasUnhealthyNode = memory.ill !== undefined;
  const hasProblem = stops.length > 0 || hasUnhealthyNode;
  return hasProblem || pauseBetweenWaves(observation) !== undefined;
}

/**
 * Keeps the lapsed stops, and the faults that still need a new canary. The other hosts may ask for
 * the same version days later.
 */
function keepUnresolved({ failedWorkloads = [], harms }: PoolMemory): PoolMemory {
  const lapsed = failedWorkloads.filter(hasLapsed);
  const openFaults = faultsAwaitingCanary(harms);
  return {
    ...(lapsed.length > 0 && { failedWorkloads: lapsed }),
    ...(openFaults.length > 0 && { harms: openFaults }),
  };
}

export const isEmptyMemory = (memory: PoolMemory): boolean => !Object.values(memory).some(Boolean);
