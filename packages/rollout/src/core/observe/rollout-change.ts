// Notices that a new rollout has begun since the progress was stored, and says which parts of that
// progress still apply.
import { parseRequestTarget } from '@gardener-inplace/node-state/internal';
import type { PoolKind } from '../kinds.js';
import { awaitsVersion, type RolloutNode } from '../node.js';
import { noProgress, type PoolMemory, type RolloutProgress } from '../record/progress.js';
import { type Track, unpackTracks } from '../record/track.js';
import type { StartContext } from '../types.js';
import { carryWorkloadsToNewRollout, readFailedWorkloads } from './failed-workloads.js';
import { tracksInNewRollout } from './kept-tracks.js';
import { faultsInNewRollout } from './past-faults.js';
import { carryDurations } from './running-nodes.js';

interface CarriedOver {
  readonly progress: RolloutProgress;
  readonly tracks: readonly Track[];
}

/** Returns what is still valid of the stored progress. A new rollout discards most of it. */
export function carryOver(context: StartContext): CarriedOver {
  const { progress: stored = { ...noProgress, ...context.memory } } = context;
  const isNew = beginsNewRollout(context, stored);
  const failedWorkloads = readFailedWorkloads(context, stored);

  const progress = {
    ...(isNew ? resetProgress(context, stored) : stored),
    ...carryDurations(context, stored),
    failedWorkloads: isNew ? carryWorkloadsToNewRollout(context, failedWorkloads) : failedWorkloads,
    harms: isNew ? faultsInNewRollout(context, stored) : stored.harms,
    // `readFailedWorkloads` has read this field as a failed workload.
    unproven: undefined,
  };
  return { progress, tracks: isNew ? tracksInNewRollout(context, stored) : unpackTracks(stored) };
}

function resetProgress(context: StartContext, stored: RolloutProgress): RolloutProgress {
  // The pods that the last version took down are still missing, and their absence is no reason to
  // ignore a failure.
  const { workloads, workloadFacts, unseenSince } = stored;
  const memory = extractMemory(context.kind, stored);

  // The pods that nodes wait for are the same for any version.
  const { jobWaits, longWaits, turnLength } = stored;
  const podWaits = { jobWaits, longWaits, turnLength };
  return { ...noProgress, ...memory, workloads, workloadFacts, unseenSince, ...podWaits };
}

/**
 * Returns what the pool knows about its health, which a new rollout takes over from an unfinished
 * one. Only a recurring pool also keeps it after a rollout has ended, and keeps `lastEndedAt`.
 */
export function extractMemory(
  { isRecurring }: Pick<PoolKind, 'isRecurring'>,
  progress: RolloutProgress,
): PoolMemory {
  const { wasReady, broken, ill, failedWorkloads, exposed, proven, harms, lastEndedAt } = progress;
  return {
    wasReady,
    broken,
    ill,
    failedWorkloads,
    exposed,
    proven,
    harms,
    lastEndedAt: isRecurring ? lastEndedAt : undefined,
  };
}

/**
 * Whether the stored progress belongs to an earlier rollout. Not every driver can report a new
 * target, but a finished node that needs another update also shows that the pool has changed.
 */
function beginsNewRollout(context: StartContext, stored: RolloutProgress): boolean {
  if (context.isNewRollout) return true;

  const isRunning = (name: string): boolean => stored.running.some((entry) => entry.name === name);
  return [...stored.lastWave, ...stored.canaries].some(
    (name) => needsVersionAgain(context.nodeNamed(name)) && !isRunning(name),
  );
}

function needsVersionAgain(member: RolloutNode | undefined): boolean {
  if (member === undefined || !awaitsVersion(member)) return false;

  // The node's last update may only have been requested for this one node, which brings no version.
  // If the pool had another target then (`base`), the node needs the version for the first time.
  const request = parseRequestTarget(member.marks.lastUpdate);
  return request === undefined || request.base === member.target;
}
