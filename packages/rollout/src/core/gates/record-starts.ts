// Builds the progress that is stored together with the new slots: what was observed, what the gates
// want to remember, and the nodes that start now.
import { byName } from '../../objects/helpers.js';
import type { Observation } from '../observation.js';
import { addEvictedWorkloads } from '../observe/workloads.js';
import { withRoles } from '../proof/canaries.js';
import { noProgress, type RolloutProgress } from '../record/progress.js';
import { packTracks, type Track } from '../record/track.js';
import type { StartContext } from '../types.js';
import type { CallGate } from './calls.js';
import type { Queue } from './queue.js';
import { graceOn } from './window.js';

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
    lateSince: queue.lateSince(started.length),
  };
  const running = addRunningNodes(context, progress, started);
  const healthBefore = rememberWorkloadHealth(observation, started);
  if (started.length === 0) return { ...progress, ...healthBefore, running };

  const withNewRoles = withRoles(observation, progress, started, queue.isWorkloadTrial === true);
  const keptTracks = keepTracks(observation, withNewRoles.canaries, started);
  return {
    ...withNewRoles,
    running,
    lastWave: resetLastWave(context, progress, started),
    ...listAwaitedWorkloads(context, progress, queue, started),
    unseenSince: undefined,
    ...healthBefore,
    ...packTracks([...keptTracks, ...newTracks]),
  };
}

function addRunningNodes(
  context: StartContext,
  { running }: RolloutProgress,
  started: readonly string[],
): RolloutProgress['running'] {
  const added = started.map((name) => ({
    name,
    since: context.now,
    // The queue picks only nodes of this context.
    grace: graceOn(context, context.nodeNamed(name)!)?.time,
  }));

  // The list is sorted, so that the order in which the server lists nodes causes no write.
  return [...running, ...added].sort(byName);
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
  const adopted = [...tracks.values()]
    .map(({ name }) => name)
    .filter((name) => !alreadyTracked.has(name) && context.nodeNamed(name)?.isUntouched);

  const disturbed = [...started, ...adopted];
  return disturbed.length === 0 ? {} : workloadHealth.remember(disturbed);
}

/**
 * Once further nodes start, a node that is back is no longer tracked, unless it is a canary. A node
 * that starts gets a new track.
 */
function keepTracks(
  { tracks }: Observation,
  canaries: readonly string[],
  started: readonly string[],
): readonly Track[] {
  return [...tracks.values()].filter(({ name, state }) => {
    if (started.includes(name)) return false;
    return state !== 'back' || canaries.includes(name);
  });
}

function resetLastWave(
  { rules }: StartContext,
  { lastWave }: RolloutProgress,
  started: readonly string[],
): readonly string[] {
  if (rules.hasWaves) return [];

  // One finished node is kept. If it needs an update again, a new rollout has begun.
  return lastWave.filter((name) => !started.includes(name)).slice(-1);
}

/** With `waitForPods`, the next wave waits for the workloads whose pods this one evicts. */
function listAwaitedWorkloads(
  { policy, podsOn, pods = [] }: StartContext,
  progress: RolloutProgress,
  { selectionBlocker }: Queue,
  started: readonly string[],
): Pick<RolloutProgress, 'workloads' | 'workloadFacts'> {
  // A fix may start while pods of the last wave are still missing. Those stay on the list.
  const earlier = selectionBlocker?.code === 'PODS_NOT_READY' ? progress : noProgress;

  if (policy.waitForPods !== true) return addEvictedWorkloads([], [], earlier);
  return addEvictedWorkloads(started.flatMap(podsOn), pods, earlier);
}
