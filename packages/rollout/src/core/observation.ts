// Compares the stored progress with what the nodes and pods show now. Every gate reads the result.
// Nothing here decides whether a node may start.
//
// The `follow...` functions each take a part of the stored progress, and return its next value.
import type { Pod } from '@gardener-inplace/api';
import { sortByNamespaceAndName } from '../objects/read.js';
import { followAffectedNodes } from './observe/affected-nodes.js';
import { withEffectiveStates } from './observe/effective-states.js';
import {
  findWaveProblem,
  followUnseenSince,
  type RecoveryProblem,
} from './observe/evicted-workloads.js';
import { dropFinishedTracks } from './observe/kept-tracks.js';
import { createKnownVersions } from './observe/known-versions.js';
import { shouldBeReady } from './observe/pods.js';
import { followProvenWorkloads } from './observe/proven.js';
import { carryOver } from './observe/rollout-change.js';
import { followRunningNodes } from './observe/running-nodes.js';
import { trackNodes } from './observe/tracks.js';
import { type Health, observeHealth } from './observe/unhealthy-nodes.js';
import { createWorkloadHealth, type WorkloadHealth } from './observe/workload-health.js';
import { followProof } from './proof/canaries.js';
import { deriveProofRoles, type ProofFacts } from './proof/state.js';
import type { RolloutProgress } from './record/progress.js';
import { packTracks } from './record/track.js';
import { packUnhealthyNodes } from './record/unhealthy.js';
import type { StartContext } from './types.js';

/**
 * Keeps code from passing an edited copy of an observation to the gates. A spread drops protected
 * members, so `{ ...observation, findings: [] }` does not compile as an `Observation`.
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
  readonly waveProblem: RecoveryProblem | undefined;
  /**
   * Once every node is done: a pod that a drain has moved, and that may have been waiting for the
   * last node.
   */
  readonly unplaced: Pod | undefined;
}

/** Brings the stored progress up to date with what the nodes show. */
export function observe(input: StartContext): Observation {
  // Begin with the part of the record that still applies.
  const carried = carryOver(input);
  const roles = deriveProofRoles(carried.progress, input.rules);
  const proven = followProvenWorkloads(input, carried.progress, roles.soaking);
  const before = { ...carried.progress, proven };

  // Judge the updated nodes and their pods.
  const versions = createKnownVersions(input, before, carried.tracks);
  const workloadHealth = createWorkloadHealth(input, before, versions);
  const tracking = trackNodes(input, before, carried.tracks, { workloadHealth, roles });
  const health = observeHealth(input, before, tracking);

  // Note which updates have ended, and what the canaries have proved. From here on, a node that
  // keeps its slot counts as updating or failed.
  const context = withEffectiveStates(input, tracking, before.zone);
  const observed = {
    ...followRunningNodes(context, before),
    ...healthToStore(input, before, health),
  };
  const progress = followProof(input, context, observed, { ...tracking, ...health });
  const tracks = dropFinishedTracks(context, progress, tracking);

  // Look for the pods that the drains have moved.
  const waveProblem = findWaveProblem(context, progress, tracks, workloadHealth);
  const unplaced = findUnplacedPod(context, workloadHealth);

  return Object.assign(new Unedited(), tracking, health, {
    tracks,
    context,
    waveProblem,
    unplaced,
    progress: {
      ...progress,
      unseenSince: followUnseenSince(context, before, waveProblem),
      unplacedSince: unplaced === undefined ? undefined : (before.unplacedSince ?? context.now),
      ...packTracks([...tracks.values()]),
    },
  });
}

/**
 * Returns what the record stores about health. `ill` names the unhealthy nodes, and `harms` are the
 * past faults. `exposed` lists the nodes that have the version on which a workload failed, or a
 * later one.
 */
function healthToStore(
  context: StartContext,
  before: RolloutProgress,
  { unhealthyNodes, harms, failedWorkloads, stops }: Health,
): Pick<RolloutProgress, 'ill' | 'harms' | 'failedWorkloads' | 'exposed'> {
  const failingNow = failedWorkloads.filter(({ failingSince }) => failingSince);
  return {
    ill: packUnhealthyNodes(unhealthyNodes),
    harms,
    failedWorkloads: failedWorkloads.length > 0 ? failedWorkloads : undefined,
    exposed: followAffectedNodes(context, before, [...stops, ...failingNow]),
  };
}

/** Once every node is done, returns a pod that a drain has moved and that has no node yet. */
function findUnplacedPod(
  { progress, nodes, pods = [] }: StartContext,
  workloadHealth: WorkloadHealth,
): Pod | undefined {
  const isRolloutEnding = progress !== undefined && nodes.every(({ state }) => state === 'done');
  if (!isRolloutEnding) return undefined;

  const unscheduled = pods.filter((pod) => !pod.spec?.nodeName && shouldBeReady(pod));
  return sortByNamespaceAndName(unscheduled).find(
    (pod) => workloadHealth.isMissed(pod) && !workloadHealth.isIgnored(pod, 'fails'),
  );
}
