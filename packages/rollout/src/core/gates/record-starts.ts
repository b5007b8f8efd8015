// Builds the progress that is stored together with the new slots: what was observed, what the gates
// want to remember, and the nodes that start now.
import type { Observation } from '../observation.js';
import { listAwaitedWorkloads } from '../observe/evicted-workloads.js';
import { keepTracks } from '../observe/kept-tracks.js';
import { addRunningNodes, resetLastWave } from '../observe/running-nodes.js';
import { assignProofRoles } from '../proof/canaries.js';
import type { RolloutProgress } from '../record/progress.js';
import { packTracks } from '../record/track.js';
import type { CallGate } from './calls.js';
import type { Queue } from './queue.js';
import { computeGraceTime } from './window.js';

/** @param failedWorkloads replaces the observed list, which lacks the notifications just sent */
export function recordStarts(
  observation: Observation,
  queue: Queue,
  callGate: CallGate,
  failedWorkloads: RolloutProgress['failedWorkloads'],
): RolloutProgress {
  const { context } = observation;
  const newTracks = queue.picked.filter(({ name }) => callGate.start.includes(name));
  const started = newTracks.map(({ name }) => name);

  const progress: RolloutProgress = {
    ...observation.progress,
    ...callGate.stored,
    ...queue.stored,
    failedWorkloads,
    lateSince: queue.decideLateSince(started.length),
  };
  // The queue picks only nodes of this context.
  const graceTimeOf = (name: string) => computeGraceTime(context, context.nodeNamed(name)!)?.time;
  const running = addRunningNodes(context, progress, started, graceTimeOf);
  const healthBefore = rememberWorkloadHealth(observation, started);
  if (started.length === 0) return { ...progress, ...healthBefore, running };

  const withNewRoles = assignProofRoles(
    observation,
    progress,
    started,
    queue.isWorkloadTrial === true,
  );
  const keptTracks = keepTracks(observation, withNewRoles.canaries, started);
  return {
    ...withNewRoles,
    running,
    lastWave: resetLastWave(context, progress, started),
    ...listAwaitedWorkloads(context, progress, queue.selectionBlocker, started),
    ...healthBefore,
    ...packTracks([...keptTracks, ...newTracks]),
  };
}

/**
 * Notes how healthy the workloads of a node are before its update disturbs them. That also goes for
 * a node that someone else has started, as long as it still runs the old version.
 */
function rememberWorkloadHealth(
  { context, tracks, workloadHealth }: Observation,
  started: readonly string[],
): Partial<RolloutProgress> {
  const alreadyTracked = new Set(context.progress?.tracked?.map(({ name }) => name));
  const startedByOthers = [...tracks.values()]
    .map(({ name }) => name)
    .filter((name) => !alreadyTracked.has(name) && context.nodeNamed(name)?.runsOldVersion);

  const disturbed = [...started, ...startedByOthers];
  return disturbed.length === 0 ? {} : workloadHealth.remember(disturbed);
}
