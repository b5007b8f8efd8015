// Decides which nodes are the canaries. At first, they are the nodes that start first. Others take
// their place when a canary leaves, when only control plane nodes have soaked, and after a fault.
//
// A fault is a problem that an updated node has had. The record keeps it in `harms` after the node
// has recovered, because a user may only have repaired that one host. One node is then updated
// alone: the next canary, stored as `successor`. That answers the fault, so it needs no further
// canary.
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import { automaticNodes, awaitsVersion, hasManualSelection, isWaitingUnstarted } from '../node.js';
import { isNodeDown } from '../observe/known-versions.js';
import type { Tracking } from '../observe/tracks.js';
import type { Health } from '../observe/unhealthy-nodes.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { faultsAwaitingCanary, markFaultsAnswered } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { StartContext } from '../types.js';
import { followTrial } from './follow-trial.js';
import { followSoak } from './soak.js';
import {
  beginAgain,
  hasSoaked,
  type ProofFacts,
  runningTrial,
  untriedCanaries,
  workloadTrialNode,
} from './state.js';
import { createCanaryTrialTest, isWorker } from './trial.js';

/**
 * Brings the canaries, their soak and their trial up to date.
 *
 * @param reported the pool as its driver reports it
 * @param context the same pool, in which a node with an unreleased slot is `updating` or `failed`
 */
export function followProof(
  reported: StartContext,
  context: StartContext,
  before: RolloutProgress,
  facts: Tracking & Health,
): RolloutProgress {
  let progress: RolloutProgress = { ...before, ...followTrial(reported, before, facts) };
  progress = followNextCanary(context, progress, facts);

  const remaining = progress.canaries.filter((name) => mayBeCanary(context, progress, facts, name));
  const former = progress.canaries.filter((name) => !remaining.includes(name));
  if (former.some((name) => invalidatesProof(context, facts, name))) {
    progress = beginAgain(progress, remaining, progress.restartedBy);
  }

  // If the driver does not report new targets, only a canary that needs another update shows one.
  // In such a pool, a soak that has passed counts only while one of its canaries remains.
  const wouldNoticeNewTarget = context.kind.isTargetKnown || remaining.length > 0;
  if (hasSoaked(progress, context.rules) && wouldNoticeNewTarget) {
    return { ...progress, canaries: remaining };
  }

  const started = findStartedCandidates(reported, context, progress, facts);
  const canaries = [...new Set([...remaining, ...started])].slice(0, context.rules.canary);
  return followSoak(context, progress, canaries, facts);
}

/**
 * Follows the node that has started alone after a fault. It replaces the canaries only once its own
 * drain has tried them. Otherwise a version that kills nodes under load would get a new canary
 * after each death.
 */
function followNextCanary(
  { rules, nodes, nodeNamed }: StartContext,
  progress: RolloutProgress,
  health: Health,
): RolloutProgress {
  if (progress.successor === undefined) return progress;

  const nextCanary = nodeNamed(progress.successor);

  // The node loses its role if it is gone or was given back, or if no next canary is due any more.
  if (nextCanary === undefined || isWaitingUnstarted(nextCanary) || !needsNextCanary(health)) {
    return { ...progress, successor: undefined };
  }

  // If no soak can follow, it is enough that the node is updated and healthy.
  const isManual = hasManualSelection(nextCanary);
  const areOnlyManualNodesLeft = isManual && !automaticNodes(nodes).some(awaitsVersion);
  if (rules.canary === 0 || areOnlyManualNodesLeft) {
    return nextCanary.state === 'done' ? withFaultsAnswered(progress) : progress;
  }

  // A node that a user has selected never becomes a canary.
  if (isManual) return progress;

  const isPastItsTrial = nextCanary.state !== 'waiting' && runningTrial(progress) === undefined;
  return isPastItsTrial ? beginAgain(withFaultsAnswered(progress), [nextCanary.name]) : progress;
}

/**
 * Whether a fault is over, but still needs a new canary. The next node is then updated alone, as
 * the next canary. `allowsOnlyFixes` holds while a fault lasts: a node is unhealthy, or a workload
 * blocks the version.
 */
export const needsNextCanary = ({ harms, allowsOnlyFixes }: Health): boolean =>
  !allowsOnlyFixes && faultsAwaitingCanary(harms).length > 0;

const withFaultsAnswered = (progress: RolloutProgress): RolloutProgress => ({
  ...progress,
  successor: undefined,
  harms: markFaultsAnswered(progress.harms),
});

/** Whether a node has or gets the new version, and the rollout judges what becomes of it. */
function mayBeCanary(
  { nodeNamed, setAside }: StartContext,
  progress: RolloutProgress,
  { tracks }: Tracking,
  name: string,
): boolean {
  // `tracks` has the nodes that have had a slot, and that the rollout still watches.
  if (!tracks.has(name) || setAside.has(name)) return false;
  if (workloadTrialNode(progress) === name) return false;

  const member = nodeNamed(name);

  // A lost node stays a canary.
  if (member === undefined) return true;

  // A node that was given back has proved nothing, and a requested update brings no new version.
  if (member.state === 'waiting' || member.isOnRequest === true) return false;
  return !hasManualSelection(member);
}

/** Whether the proof has to begin again because this node is no longer a canary. */
const invalidatesProof = (context: StartContext, health: Health, name: string): boolean =>
  wasLastSeenUnhealthy(context, name) || wasNeededForTrial(context, health, name);

/**
 * Whether the stored record shows a problem of a canary. What that canary had passed before does
 * not prove the version.
 */
function wasLastSeenUnhealthy({ progress: stored }: StartContext, name: string): boolean {
  if (stored === undefined) return false;

  const { tracked = [], failedWorkloads = [], failedTrials = 0 } = stored;
  if (failedTrials > 0 || wasUnhealthy(stored, name)) return true;
  if (failedWorkloads.some(({ nodes }) => nodes.includes(name))) return true;

  // `back` means updated and Ready. In the remaining states, the node was degraded, unhealthy or
  // lost, or needed another update.
  return tracked.some(
    (track) => track.name === name && track.state !== 'back' && track.state !== 'updating',
  );
}

/** Whether no drain could try the version without this canary. */
function wasNeededForTrial(context: StartContext, { updated }: Health, name: string): boolean {
  const { progress: stored, nodeNamed } = context;

  // After a fault, only the canaries are known to have the version.
  if (stored?.harms !== undefined && untriedCanaries(stored).includes(name)) return true;

  // The canary was the only updated node, and has gone down.
  const member = nodeNamed(name);
  return updated.length === 0 && member !== undefined && isNodeDown(context, member);
}

/**
 * The nodes whose update has begun, and that could become canaries. A node that someone else has
 * started is as good a canary as one of ours.
 */
function findStartedCandidates(
  reported: StartContext,
  context: StartContext,
  progress: RolloutProgress,
  tracking: Tracking,
): readonly string[] {
  const names = progress.running.map(({ name }) => name);

  return names.filter((name) => {
    if (!mayBeCanary(context, progress, tracking, name)) return false;

    // Nothing shows whether a node that has disappeared was getting the version, or only a
    // requested update.
    if (reported.nodeNamed(name) === undefined) return false;

    // After a fault, a failure that the policy has tolerated must not come back as a failed canary.
    return progress.harms === undefined || context.nodeNamed(name)?.state !== 'failed';
  });
}

/** Whether the next node that starts becomes a canary. */
export function isCanaryNext(facts: ProofFacts): boolean {
  if (facts.context.rules.canary === 0) return false;
  if (needsNextCanary(facts)) return true;

  const missing = countMissingCanaries(facts.context, facts.progress);
  return missing !== undefined && missing > 0;
}

/** How many more canaries may start. Undefined if the rollout is past its canaries or has none. */
export function countMissingCanaries(
  context: StartContext,
  progress: RolloutProgress,
): number | undefined {
  const { rules } = context;
  if (rules.canary === 0) return undefined;
  if (!hasSoaked(progress, rules)) return rules.canary - progress.canaries.length;

  return needsWorkerCanaries(context, progress) ? rules.canary : undefined;
}

/**
 * Whether only control plane nodes have been canaries, and a worker is waiting. A control plane
 * node runs none of the workers' pods and often has other hardware, so it proves little for them.
 */
function needsWorkerCanaries(context: StartContext, { canaries }: RolloutProgress): boolean {
  if (canaries.length === 0 || canaries.some((name) => isWorker(context, name))) return false;
  return context.nodes.some((member) => awaitsVersion(member) && !isControlPlaneNode(member.node));
}

/**
 * Gives the nodes that start now their roles: canary, node of a trial, or next canary.
 *
 * @param started names of nodes of the pool
 */
export function assignProofRoles(
  facts: ProofFacts,
  progress: RolloutProgress,
  started: readonly string[],
  isWorkloadTrial: boolean,
): RolloutProgress {
  const { context } = facts;

  // A node that a user has selected is not a canary, and its drain is not a trial.
  const selectedByUs = started.filter((name) => !hasManualSelection(context.nodeNamed(name)!));
  const [first] = selectedByUs;
  if (isWorkloadTrial && first !== undefined) return withWorkloadTrial(facts, progress, first);

  // A requested update brings no new version, so it proves nothing.
  const getsVersion = (name: string): boolean => context.nodeNamed(name)!.isOnRequest !== true;
  let next = withCanaries(context, progress, selectedByUs.filter(getsVersion));

  const triesCanaries = createCanaryTrialTest(context, progress, facts);
  const trialNode = triesCanaries === undefined ? undefined : selectedByUs.find(triesCanaries);
  if (trialNode !== undefined) next = { ...next, trial: { node: trialNode } };

  if (needsNextCanary(facts)) next = { ...next, successor: started.find(getsVersion) };
  return next;
}

function withWorkloadTrial(
  { stops }: Health,
  progress: RolloutProgress,
  node: string,
): RolloutProgress {
  const trial = { node, givesBack: true };

  // Without a stop, the trial is for an application whose new release crashes on a soaking canary.
  if (stops.length === 0) return { ...progress, trial, hasTriedRelease: true };

  return { ...progress, trial, failedWorkloads: progress.failedWorkloads?.map(countTrial) };
}

/** A trial counts only for the workloads that block the version while no fix is under way. */
function countTrial(workload: FailedWorkload): FailedWorkload {
  const awaitsFix = Boolean(workload.unattendedSince);
  if (!awaitsFix) return workload;
  return { ...workload, trials: (workload.trials ?? 0) + 1 };
}

function withCanaries(
  context: StartContext,
  progress: RolloutProgress,
  started: readonly string[],
): RolloutProgress {
  const takesNoCanaries = countMissingCanaries(context, progress) === undefined;
  if (takesNoCanaries) return progress;

  if (!hasSoaked(progress, context.rules)) {
    return { ...progress, canaries: [...progress.canaries, ...started] };
  }

  // Only control plane nodes have soaked, so the first workers begin a proof of their own.
  const workers = started.filter((name) => isWorker(context, name));
  return workers.length > 0 ? beginAgain(progress, workers) : progress;
}
