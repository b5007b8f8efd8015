// Brings the entry of one failed workload up to date. The entry first adds up for how long the
// workload has failed. After five minutes it becomes a stop, which blocks the version.
//
// In an entry, `stands` marks a stop, and `accused` lists the versions on which the workload
// failed. `hasNewTarget` says that the pool has got another target since, which may be the fix.
import type { Pod } from '@gardener-inplace/api';
import { isReady } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import type { ProofRoles, RolloutNode } from '../node.js';
import type { FailedVersions, FailedWorkload } from '../record/failed-workload.js';
import type { PastFault } from '../record/past-fault.js';
import type { StartContext } from '../types.js';
import { cannotClearVersion } from './lapse.js';
import { followFailedVersions } from './later-versions.js';
import { diagnosePod, showsFailure, startupAllowance } from './pod-problems.js';
import { nodeNameOf } from './pods.js';
import { followUnaffectedPods, isFailedPod } from './unaffected-pods.js';
import type { Finding, WorkloadHealth } from './workload-health.js';
import type { PodRegression } from './workload-regressions.js';

/** What this plan has observed about the pool's updated nodes. */
export interface WorkloadHealthFacts {
  readonly findings: readonly Finding[];
  readonly workloadHealth: WorkloadHealth;
  /** The recently updated nodes that are back in service. */
  readonly updated: readonly RolloutNode[];
  /** Whether the record lists the node as having a version on which a workload has failed. */
  readonly isAffected: (node: string) => boolean;
  /** The past faults of updated nodes. */
  readonly harms: readonly PastFault[];
  readonly roles: ProofRoles;
}

/** A pod's regression, with the updated node on which it was observed. */
export type ObservedRegression = PodRegression & { readonly node: RolloutNode };

/** What the pods show about one workload. */
export interface PodEvidence {
  readonly regressions: readonly ObservedRegression[];
  /** The regressions, without the pods that are only starting or slow. */
  readonly failures: readonly ObservedRegression[];
  /** The pods that can show that the workload runs on the version. */
  readonly podsOnVersion: readonly Pod[];
  /** Its active pods, on any node or on none. */
  readonly allPods: readonly Pod[];
}

/** Returns the next entry of a workload whose stop, if it has one, has not lapsed. */
export function followFailure(
  context: StartContext,
  before: FailedWorkload,
  evidence: PodEvidence,
  facts: WorkloadHealthFacts,
): FailedWorkload {
  const { time, now } = context;
  const entry = followCommonFields(context, before, evidence, facts);

  if (blocksVersion(before, evidence, time)) {
    return { ...entry, stands: true, ...followStop(context, before, entry, evidence, facts) };
  }

  // The time adds up over several failures, so the clock only pauses while no pod fails.
  if (evidence.failures.length === 0) return { ...entry, failedFor: failureTime(before, time) };
  return { ...entry, failedFor: before.failedFor, failingSince: before.failingSince ?? now };
}

/** Returns the fields that an entry has whether or not it blocks the version. */
function followCommonFields(
  { now }: StartContext,
  before: FailedWorkload,
  evidence: PodEvidence,
  facts: WorkloadHealthFacts,
): FailedWorkload {
  // A node that is done has the pool's target, so a failure there shows that this is not the fix.
  const failsOnTarget = evidence.failures.some(({ node }) => node.state === 'done');
  const hasNewTarget = before.hasNewTarget === true && !failsOnTarget;

  return {
    kind: before.kind,
    name: before.name,
    lastingName: before.lastingName,
    witness: before.witness,
    trouble: before.trouble,
    nodes: before.nodes,
    seen: before.seen,
    seenAt: before.seenAt,
    wellSince: seemsHealthy(before, evidence, facts) ? (before.wellSince ?? now) : undefined,
    hasNewTarget: hasNewTarget ? true : undefined,
  };
}

/** Whether the workload runs on the version, and fails on no updated node. */
function seemsHealthy(
  workload: FailedWorkload,
  { regressions, failures, podsOnVersion }: PodEvidence,
  { updated }: WorkloadHealthFacts,
): boolean {
  if (failures.length > 0 || !podsOnVersion.some(isReady)) return false;

  // A pod that is starting again where the workload failed has proved nothing yet.
  if (regressions.some(({ node }) => workload.nodes.includes(node.name))) return false;

  // A failed pod that is still down counts, even if its problem is now ignored due to an outage.
  const stillFails = (pod: Pod): boolean =>
    !isReady(pod) &&
    isFailedPod(workload, pod) &&
    updated.some(({ name }) => name === pod.spec?.nodeName);
  return !podsOnVersion.some(stillFails);
}

/**
 * Whether the entry is a stop. It becomes one when a single pod has been down long enough to count
 * as failed, or when the periods in which any pod failed add up to five minutes.
 */
function blocksVersion(workload: FailedWorkload, { failures }: PodEvidence, time: number): boolean {
  if (workload.stands === true) return true;
  if (failures.length === 0) return false;

  const hasFailedPod = failures.some(({ stage }) => stage === 'failed');
  return hasFailedPod || failureTime(workload, time) >= startupAllowance;
}

/** For how many milliseconds the workload has failed in all. */
export function failureTime({ failedFor = 0, failingSince }: FailedWorkload, time: number): number {
  const since = parseTime(failingSince);
  return since === undefined ? failedFor : failedFor + Math.max(0, time - since);
}

/**
 * Returns the fields that only a stop has.
 *
 * @param entry the common fields, which are already up to date
 */
function followStop(
  context: StartContext,
  before: FailedWorkload,
  entry: FailedWorkload,
  evidence: PodEvidence,
  facts: WorkloadHealthFacts,
): Partial<FailedWorkload> {
  const { time, now } = context;
  const { failures, allPods } = evidence;
  const isOnOldNode = (pod: Pod): boolean => facts.workloadHealth.isOld(nodeNameOf(pod));

  const failedVersions = followFailedVersions(
    context,
    { accused: before.accused, hasNewTarget: entry.hasNewTarget },
    failures.map(({ node }) => node),
    facts.isAffected,
  );
  // While a fix is under way, the fields of the wait are left out, which resets them.
  const waitForFix = isBeingFixed(context, entry, evidence, facts.roles)
    ? {}
    : followWaitForFix(before, failedVersions, now);
  const cannotBeTried = cannotClearVersion(before, allPods, isOnOldNode, time);
  const stop = {
    ...waitForFix,
    accused: failedVersions,
    goneSince: cannotBeTried ? (before.goneSince ?? now) : undefined,
  };

  // No pod has failed on a new target, so any pod that runs on it can end the stop.
  if (entry.hasNewTarget === true) return stop;

  const podsNotOnOldNodes = allPods.filter(
    (pod) => pod.spec?.nodeName !== undefined && !isOnOldNode(pod),
  );
  const failingPods = failures.map(({ pod }) => pod);
  return { ...stop, ...followUnaffectedPods(before, podsNotOnOldNodes, failingPods, time) };
}

/** Whether a node is taking a fix, or the workload is starting on one that has a new target. */
function isBeingFixed(
  context: StartContext,
  { hasNewTarget, nodes }: FailedWorkload,
  { podsOnVersion }: PodEvidence,
  { workloadTrialNode }: ProofRoles,
): boolean {
  // The node of a workload trial is only drained and given back, so it gets no fix.
  const isUpdating = (member: RolloutNode | undefined): boolean =>
    member?.state === 'updating' && member.name !== workloadTrialNode;

  // Without a new target, only the update of a node on which the workload failed counts as a fix.
  if (hasNewTarget !== true) return nodes.map(context.nodeNamed).some(isUpdating);
  if (context.nodes.some(isUpdating)) return true;

  return podsOnVersion.some((pod) => {
    const problem = diagnosePod(pod, context.time, undefined);
    return problem === undefined || !showsFailure(problem);
  });
}

/** Returns the fields that a stop has while no fix is under way. */
function followWaitForFix(
  before: FailedWorkload,
  failedVersions: FailedVersions,
  now: string,
): Pick<FailedWorkload, 'unattendedSince' | 'trials' | 'notified'> {
  // Any host that has been updated since may have the fix, so the trials are counted anew.
  const hasHostBeenUpdated =
    before.accused !== undefined &&
    (before.accused.until !== failedVersions.until ||
      before.accused.isLeft !== failedVersions.isLeft);

  return {
    unattendedSince: before.unattendedSince ?? now,
    trials: hasHostBeenUpdated ? undefined : before.trials,
    notified: before.notified,
  };
}
