// Follows a trial from the start of its drain to its outcome. The node is drained first. The trial
// then waits until the pods on the updated nodes are stable, or until its time is up.
//
// A workload trial (`givesBack`) only tries a failed workload, and does not update its node.
// `record/trial.ts` lists the states of a stored trial, and the fields that each one has.
import { podsToDrain, selectedPods } from '../../drain/pods.js';
import { own } from '../../objects/helpers.js';
import { isWaitingUnstarted, mayBeCanceled, type RolloutNode } from '../node.js';
import { drainStartOf, earliestEvictionTime } from '../observe/nodes.js';
import { loadingAllowance, startupAllowance } from '../observe/pod-problems.js';
import { belongsToNode, isActive } from '../observe/pods.js';
import type { Health } from '../observe/unhealthy-nodes.js';
import type { Finding } from '../observe/workload-health.js';
import type { RolloutProgress } from '../record/progress.js';
import type { Trial } from '../record/trial.js';
import type { StartContext } from '../types.js';
import { isWorkloadTrial, runningTrial } from './state.js';
import { findNodesWithVersion, findTrialProblems, findTriedTemplates } from './trial.js';
import { mustPodsStay } from './workload-trial.js';

/**
 * How long the pods have to be stable. That is long enough for a replacement to be created and
 * scheduled, and for a container to crash right after its start.
 */
const stableMilliseconds = 15_000;

/**
 * How long a trial waits for pods that are not stable. That is longer than a pod may take to load,
 * because the replacement of a StatefulSet's pod is created only after the drain.
 */
const trialTimeoutMilliseconds = loadingAllowance + startupAllowance;

interface TrialFacts {
  readonly context: StartContext;
  /** The stored progress. */
  readonly progress: RolloutProgress;
  readonly health: Health;
  /** Pods have landed on the new version during a trial, and none has started there yet. */
  readonly awaitsFirstPod: boolean;
}

/** Brings the stored fields of the trial up to date. */
export function followTrial(
  context: StartContext,
  progress: RolloutProgress,
  health: Health,
): Pick<RolloutProgress, 'trial' | 'awaitsFirstPod' | 'failedTrials'> {
  const awaitsFirstPod = isFirstPodAwaited(context, progress, health);
  const trial = advanceTrial({ context, progress, health, awaitsFirstPod });

  return {
    trial,
    awaitsFirstPod: awaitsFirstPod ? true : undefined,
    failedTrials: countFailedTrials(progress, trial, health),
  };
}

/**
 * Whether pods have landed on the new version during a trial, and none has started there. This is
 * remembered, because a release or an autoscaler may delete pods that hang. The canary would then
 * look like one on which no pod has landed, and the rollout would continue.
 */
function isFirstPodAwaited(
  context: StartContext,
  progress: RolloutProgress,
  health: Health,
): boolean {
  const nodes = findNodesWithVersion(progress, health);
  const hasLanded = progress.awaitsFirstPod === true || hasPendingTrialPod(progress, health, nodes);
  return hasLanded && !hasMovedPodInPhase(context, nodes, 'Running');
}

/** Whether the canaries are on trial, and a pod of a healthy workload is Pending on these nodes. */
function hasPendingTrialPod(
  progress: RolloutProgress,
  health: Health,
  nodes: readonly RolloutNode[],
): boolean {
  const trial = runningTrial(progress);
  if (trial === undefined || isWorkloadTrial(trial)) return false;

  return findTrialProblems(progress, health).some(
    ({ node, pod, wasHealthy }) =>
      wasHealthy === true && pod?.status?.phase === 'Pending' && nodes.includes(node),
  );
}

/** DaemonSet pods and static pods do not count, because no drain has moved them. */
function hasMovedPodInPhase(
  { podsOn }: StartContext,
  nodes: readonly RolloutNode[],
  phase: 'Pending' | 'Running',
): boolean {
  return nodes.some(({ name }) =>
    podsOn(name).some((pod) => pod.status?.phase === phase && isActive(pod) && !belongsToNode(pod)),
  );
}

/** Returns the trial to store. Undefined drops the trial, so that another can begin. */
function advanceTrial(facts: TrialFacts): Trial | undefined {
  const { rules, nodeNamed } = facts.context;
  const { trial } = facts.progress;
  if (trial === undefined) return undefined;

  // A policy without canaries has only workload trials.
  if (rules.canary === 0 && !isWorkloadTrial(trial)) return undefined;

  const member = nodeNamed(trial.node);
  if (trial.outcome !== undefined) return keepsOutcome(trial, member) ? trial : undefined;

  // A trial ends without an outcome if its node is gone, has failed or was given back.
  if (member === undefined || member.state === 'failed') return undefined;
  if (isWaitingUnstarted(member)) return undefined;
  if (member.state !== 'done') return followDrain(facts, trial, member);

  // An update can be requested for a single node (`isOnRequest`). Such a node is also done when the
  // request is withdrawn, and that does not complete a trial.
  return member.isOnRequest === true ? undefined : endTrial(facts, trial);
}

/** A trial that has ended is kept until its node is given back, or needs another update. */
function keepsOutcome(trial: Trial, member: RolloutNode | undefined): boolean {
  if (member === undefined) return true;

  if (member.isOnRequest === true) {
    // A request makes the node wait again, but does not take back what the canaries have proved.
    if (!isWorkloadTrial(trial)) return true;
    if (member.state === 'done') return false;
  }
  return !isWaitingUnstarted(member);
}

function followDrain(facts: TrialFacts, trial: Trial, member: RolloutNode): Trial {
  const { context, health } = facts;
  const { node, givesBack } = trial;

  // A user has cordoned an updated node or taken the way back, so no more pods are moved.
  if (isWorkloadTrial(trial) && mustPodsStay(context, health)) {
    return { node, givesBack, outcome: 'idle' };
  }

  // A failed trial stays in the record until its node has been given back.
  if (trial.hasFailed === true && mayBeCanceled(member)) return trial;

  if (isDrained(context, member)) return awaitStablePods(facts, trial, member);

  if (isWorkloadTrial(trial) && hasDrainTakenTooLong(context, member)) {
    return { node, givesBack, outcome: 'idle' };
  }
  return { node, givesBack };
}

function isDrained({ podsOn, podSelector }: StartContext, member: RolloutNode): boolean {
  if (member.state === 'waiting') return false;

  const pods = selectedPods(podsOn(member.name), podSelector);
  return podsToDrain(pods, drainStartOf(member)).length === 0;
}

function hasDrainTakenTooLong({ time, now }: StartContext, member: RolloutNode): boolean {
  const evictingSince = earliestEvictionTime(member, drainStartOf(member) ?? now, time);
  return time >= evictingSince + trialTimeoutMilliseconds;
}

/** Follows a trial whose node is empty. */
function awaitStablePods(facts: TrialFacts, trial: Trial, member: RolloutNode): Trial {
  const { time, now } = facts.context;
  const { node, givesBack, drainedAt = now, calmSince = now } = trial;

  const stableSince = arePodsStable(facts) ? calmSince : undefined;
  const waiting = { node, givesBack, drainedAt, calmSince: stableSince };
  const endTime = trialEndTime(waiting);
  const hasWaitEnded = endTime !== undefined && time >= endTime;
  if (!hasWaitEnded) return waiting;

  // The trial of the canaries fails if pods have landed and none has started. Its node is then
  // given back, so a drain that cannot be canceled gets an ordinary outcome instead.
  const hasFailed = facts.awaitsFirstPod && !isWorkloadTrial(trial) && mayBeCanceled(member);
  return hasFailed ? { node, hasFailed } : endTrial(facts, trial);
}

function arePodsStable({ context, progress, health, awaitsFirstPod }: TrialFacts): boolean {
  if (findTrialProblems(progress, health).length > 0) return false;

  // Until the first pod has started, any Pending pod counts, even if it is not a problem.
  return !awaitsFirstPod || !hasMovedPodInPhase(context, health.updated, 'Pending');
}

/** When a trial ends if nothing changes, in milliseconds. Undefined until its node is drained. */
export function trialEndTime({ drainedAt, calmSince }: Trial): number | undefined {
  if (calmSince !== undefined) return Date.parse(calmSince) + stableMilliseconds;
  if (drainedAt !== undefined) return Date.parse(drainedAt) + trialTimeoutMilliseconds;
  return undefined;
}

/** The outcome is `ran` if a workload that a drain has disturbed is ready on the new version. */
function endTrial({ context, progress, health }: TrialFacts, { node, givesBack }: Trial): Trial {
  const templates = [...findTriedTemplates(context, progress, health)];

  // `wasReady` has an entry for each pod template whose ready pods a drain has disturbed.
  const hasRun = templates.some((key) => own(progress.wasReady, key) !== undefined);
  return { node, givesBack, outcome: hasRun ? 'ran' : 'idle' };
}

/**
 * Counts the trials in a row that were dropped while an updated node had failed. The failure of a
 * workload does not count, because it leads to a stop instead. Undefined if there are none.
 */
function countFailedTrials(
  stored: RolloutProgress,
  trial: Trial | undefined,
  health: Health,
): number | undefined {
  if (trial?.outcome !== undefined) return undefined;

  const { failedTrials = 0 } = stored;
  const wasDropped = stored.trial !== undefined && trial === undefined;
  if (wasDropped && findTrialProblems(stored, health).some(isNodeFailure)) return failedTrials + 1;

  return failedTrials > 0 ? failedTrials : undefined;
}

const isNodeFailure = ({ stage, pod }: Finding): boolean => stage === 'failed' && pod === undefined;
