// Compares the stored progress with what the nodes and pods show now. Every gate reads the result.
// Nothing here decides whether a node may start.
import type { Pod } from '@gardener-inplace/api';
import { inOrder } from '../objects/read.js';
import { followAffectedNodes } from './observe/affected-nodes.js';
import { withEffectiveStates } from './observe/effective-states.js';
import { inNewRollout, storedWorkloads } from './observe/failed-workloads.js';
import { knownVersions } from './observe/known-versions.js';
import { faultsInNewRollout } from './observe/past-faults.js';
import { shouldBeReady } from './observe/pods.js';
import { provenWorkloads } from './observe/proven.js';
import { beginsNewRollout, tracksInNewRollout } from './observe/rollout-change.js';
import { followRunningNodes } from './observe/running-nodes.js';
import { type Tracking, trackNodes } from './observe/tracks.js';
import { type Health, observeHealth } from './observe/unhealthy-nodes.js';
import { createWorkloadHealth, type WorkloadHealth } from './observe/workload-health.js';
import { type RecoveryProblem, recoveryProblem } from './observe/workloads.js';
import { followProof } from './proof/canaries.js';
import { deriveProofRoles, type ProofFacts } from './proof/state.js';
import { noProgress, type PoolMemory, type RolloutProgress } from './record/progress.js';
import { packTracks, type Track, unpackTracks } from './record/track.js';
import type { StartContext } from './types.js';

/**
 * A spread drops protected members, so `{ ...observation, findings: [] }` does not compile as an
 * `Observation`.
 */
class Unedited {
  declare protected readonly isUnedited: true;
}

/**
 * What the objects prove about a rollout. Only `observe` makes one. To skip a gate, clear its cell
 * in gates/table.ts.
 */
export interface Observation extends Unedited, ProofFacts {
  /** Why the last wave has not recovered, with `waitForPods`. */
  readonly recovery: RecoveryProblem | undefined;
  /**
   * Once every node is done: a pod that a drain has moved, and that may have been waiting for the
   * last node.
   */
  readonly unplaced: Pod | undefined;
}

/** The maximum length of `lastWave`, and therefore the largest wave with `waitForPods`. */
export const rememberedNodes = 100;

/** Brings the stored progress up to date with what the nodes show. */
export function observe(input: StartContext): Observation {
  // Begin with the part of the record that still applies.
  const carried = carryOver(input);
  const roles = deriveProofRoles(carried.progress, input.rules);
  const proven = provenWorkloads(input, carried.progress, roles.soaking);
  const before = { ...carried.progress, proven };

  // Judge the updated nodes and their pods.
  const versions = knownVersions(input, before, carried.tracks);
  const workloadHealth = createWorkloadHealth(input, before, versions);
  const tracking = trackNodes(input, before, carried.tracks, { workloadHealth, roles });
  const health = observeHealth(input, before, tracking);

  // Note which updates have ended, and what the canaries have proved. From here on, a node that
  // keeps its slot counts as updating or failed.
  const context = withEffectiveStates(input, tracking, before.zone);
  const observed = {
    ...followRunningNodes(context, before, rememberedNodes),
    ...healthToStore(input, before, health),
  };
  const progress = followProof(input, context, observed, { ...tracking, ...health });
  const tracks = dropFinishedTracks(context, progress, tracking);

  // Look for the pods that the drains have moved.
  const recovery = findWaveProblem(context, progress, tracks, workloadHealth);
  const unplaced = findUnplacedPod(context, workloadHealth);

  return Object.assign(new Unedited(), tracking, health, {
    tracks,
    context,
    recovery,
    unplaced,
    progress: {
      ...progress,
      unseenSince: followUnseenSince(context, before, recovery),
      unplacedSince: unplaced === undefined ? undefined : (before.unplacedSince ?? context.now),
      ...packTracks([...tracks.values()]),
    },
  });
}

interface CarriedOver {
  readonly progress: RolloutProgress;
  readonly tracks: readonly Track[];
}

/** Returns what is still valid of the stored progress. A new rollout discards most of it. */
function carryOver(context: StartContext): CarriedOver {
  const { progress: stored = { ...noProgress, ...context.memory }, rules } = context;
  const isNew = beginsNewRollout(context, stored);
  const failedWorkloads = storedWorkloads(context, stored);

  // The measured durations are discarded when a user changes the expected duration of a node.
  const measured = stored.expected === rules.expected ? stored : noProgress;

  const progress = {
    ...(isNew ? resetProgress(context, stored) : stored),
    durations: measured.durations,
    netDurations: measured.netDurations,
    expected: rules.expected,
    failedWorkloads: isNew ? inNewRollout(context, failedWorkloads) : failedWorkloads,
    harms: isNew ? faultsInNewRollout(context, stored) : stored.harms,
    // Earlier releases wrote this field. `storedWorkloads` has read it as a failed workload.
    unproven: undefined,
  };
  return { progress, tracks: isNew ? tracksInNewRollout(context, stored) : unpackTracks(stored) };
}

function resetProgress(context: StartContext, stored: RolloutProgress): RolloutProgress {
  // The pods that the last version took down are still missing, and their absence is no reason to
  // ignore a failure.
  const { workloads, workloadFacts, unseenSince } = stored;
  const memory = extractMemory(context, stored);
  return { ...noProgress, ...memory, workloads, workloadFacts, unseenSince };
}

/** Returns the fields that outlast a new target, and the end of a rollout. */
export function extractMemory(
  { isRecurring }: Pick<StartContext, 'isRecurring'>,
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
    lastEndedAt: isRecurring === true ? lastEndedAt : undefined,
  };
}

function healthToStore(
  context: StartContext,
  before: RolloutProgress,
  { ill, harms, failedWorkloads, stops }: Health,
): Pick<RolloutProgress, 'ill' | 'harms' | 'failedWorkloads' | 'exposed'> {
  const failingNow = failedWorkloads.filter(({ failingSince }) => failingSince);
  return {
    ill,
    harms,
    failedWorkloads: failedWorkloads.length > 0 ? failedWorkloads : undefined,
    exposed: followAffectedNodes(context, before, [...stops, ...failingNow]),
  };
}

/**
 * A node that is back and healthy needs its track only while it is a canary, or while the rollout
 * waits for the pods of its wave.
 */
function dropFinishedTracks(
  { policy }: StartContext,
  { canaries, lastWave }: RolloutProgress,
  { tracks }: Tracking,
): Tracking['tracks'] {
  const awaitedWave = policy.waitForPods === true ? lastWave : [];
  const isNeeded = ({ name, state }: Track): boolean =>
    state !== 'back' || canaries.includes(name) || awaitedWave.includes(name);
  return new Map([...tracks].filter(([, track]) => isNeeded(track)));
}

/** With `waitForPods`, returns why the pods of a finished wave do not count as ready again. */
function findWaveProblem(
  context: StartContext,
  progress: RolloutProgress,
  tracks: Tracking['tracks'],
  workloadHealth: WorkloadHealth,
): RecoveryProblem | undefined {
  if (context.policy.waitForPods !== true) return undefined;
  if (context.nodes.some(({ state }) => state === 'updating')) return undefined;

  const podsWithRegressions = progress.lastWave
    .filter((name) => !context.setAside?.has(name))
    .flatMap((name) => workloadHealth.regressionsOn(name, tracks.get(name)))
    .map(({ pod }) => pod);
  return recoveryProblem(context, progress, podsWithRegressions);
}

/** Once every node is done, returns a pod that a drain has moved and that has no node yet. */
function findUnplacedPod(
  { progress, nodes, pods = [] }: StartContext,
  workloadHealth: WorkloadHealth,
): Pod | undefined {
  const isRolloutEnding = progress !== undefined && nodes.every(({ state }) => state === 'done');
  if (!isRolloutEnding) return undefined;

  const unscheduled = pods.filter((pod) => !pod.spec?.nodeName && shouldBeReady(pod));
  return inOrder(unscheduled).find(
    (pod) => workloadHealth.isMissed(pod) && !workloadHealth.isIgnored(pod, 'fails'),
  );
}

/** Returns since when the wave has waited for missing pods of a workload that cannot be read. */
function followUnseenSince(
  { now }: StartContext,
  before: RolloutProgress,
  recovery: RecoveryProblem | undefined,
): string | undefined {
  if (recovery?.missing === undefined) return undefined;
  if (recovery.missing === 'unseen') return before.unseenSince ?? now;

  // A conductor that can read the workload keeps the stored time. Otherwise it and a conductor that
  // cannot read the workload would overwrite each other's record.
  return before.unseenSince;
}
