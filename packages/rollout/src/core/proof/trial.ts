// A canary soaks nearly empty. So the next node with pods goes alone, and is updated only once
// those that have landed on updated nodes run. A workload that blocks the version, or may soon
// block it, is tried in the same way, but its node is given back.
import type { Pod } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { podsToDrain } from '../../drain/pods.js';
import { describeNodeOutage } from '../../node/taints.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { controllerOf, isReady, lazy, own } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { hasWayBackCordon, mayBeCanceled, type RolloutNode } from '../node.js';
import { isUnaffectedPod } from '../observe/unaffected-pods.js';
import { hasRecoveredThere } from '../observe/failed-workloads.js';
import { hasLaterVersion } from '../observe/later-versions.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { type RolloutProgress } from '../record/progress.js';
import type { Trial } from '../record/trial.js';
import type { StartContext } from '../types.js';
import type { Health } from '../observe/unhealthy-nodes.js';
import { drainStartOf, earliestEvictionTime } from '../observe/nodes.js';
import {
  isActive,
  isCrashLooping,
  isActiveAndReady,
  loadingAllowance,
  shouldBeReady,
  startupAllowance,
} from '../observe/pods.js';
import type { Tracking } from '../observe/tracks.js';
import { belongsToNode, type Finding, templateKey } from '../observe/workload-health.js';
import { isPodOf, type NamedWorkload, identifyWorkload } from '../observe/workload-names.js';
import { hasSoaked } from './state.js';

/**
 * Long enough for a replacement to be created and scheduled, and for a container to crash right
 * after its start.
 */
const stableMilliseconds = 15_000;
/** The replacement of a StatefulSet's pod is created only after the drain. */
const longestTrial = loadingAllowance + startupAllowance;
/**
 * Something that deletes failing pods, or a canary that dies under load, would have nodes drained
 * for ever.
 */
export const mostTrials = 3;

/** The ready pods that a drain moves to other nodes. */
const podsMovedByDrain = ({ podsOn, podSelector }: StartContext, name: string): readonly Pod[] =>
  podsToDrain(selectedPods(podsOn(name), podSelector)).filter(
    (pod) => shouldBeReady(pod) && isReady(pod) && controllerOf(pod),
  );

/** After a fault, only the canaries are known to have the version. */
function provingNodes(
  { canaries }: RolloutProgress,
  { updated, harms }: Health,
): readonly RolloutNode[] {
  return updated.filter(({ name, isOnRequest }) =>
    harms === undefined ? isOnRequest !== true : canaries.includes(name),
  );
}

const triedWorkloads = (
  context: StartContext,
  progress: RolloutProgress,
  health: Health,
): ReadonlySet<string> =>
  new Set(
    provingNodes(progress, health)
      .flatMap(({ name }) => podsMovedByDrain(context, name))
      .map(templateKey),
  );

/**
 * The problems of pods that have moved to an updated node. During a trial, those pods may also have
 * caused anything else that makes such a node unhealthy, and a canary that takes no pods can prove
 * nothing.
 */
export function findTrialProblems(
  { trial, canaries }: RolloutProgress,
  { findings, updated }: Health,
): readonly Finding[] {
  const isRunning = trial !== undefined && trial.outcome === undefined;
  const counts = ({ node, pod, stage }: Finding): boolean =>
    node.state === 'done' &&
    ((pod !== undefined && !belongsToNode(pod)) || (isRunning && stage === 'failed'));
  const unavailableCanaries = updated.filter(
    (each) => isRunning && canaries.includes(each.name) && (each.marks.cordoned || !each.isReady),
  );
  const tried = updated.find(({ name }) => canaries.includes(name)) ?? updated[0];
  const cause = 'pods were scheduled there, and none has ever started';
  return [
    ...findings.filter(counts),
    ...(trial?.hasFailed === true && tried !== undefined
      ? [{ node: tried, stage: 'failed', cause } as const]
      : []),
    ...unavailableCanaries.map(
      (node) =>
        ({ node, stage: 'failed', cause: `the node is ${describeNodeOutage(node.node)}` }) as const,
    ),
  ];
}

/**
 * Returns a function that says whether a node's drain would try the canary. Undefined if no such
 * trial is due.
 */
export function dueTrial(context: StartContext, progress: RolloutProgress, health: Health) {
  const { trial, canaries } = progress;
  const hasWorker = health.updated.some(({ node }) => !isControlPlaneNode(node));
  // A canary's own drain tries the nodes of an earlier round, and a control plane node has none of
  // the workers' pods.
  const isInformative = (name: string) =>
    !canaries.includes(name) &&
    !(hasWorker && isControlPlaneNode(context.nodeNamed(name)?.node ?? {}));
  const isOver = trial?.outcome !== undefined && isInformative(trial.node);
  if (
    context.rules.canary === 0 ||
    isOver ||
    health.updated.every(({ isOnRequest }) => isOnRequest)
  ) {
    return undefined;
  }
  const tried = lazy(() => triedWorkloads(context, progress, health));
  const untriedOn = (name: string): readonly Pod[] =>
    podsMovedByDrain(context, name).filter((pod) => !tried().has(templateKey(pod)));
  // Pods that cannot stop the rollout only put load on the canary, so they must not use up the
  // trial of those that can.
  const canStopRollout = ({ metadata }: Pod): boolean =>
    context.rules.countsWorkloadsIn(metadata?.namespace);
  const hasPodThatCanStopRollout = lazy(() =>
    context.nodes.some(
      ({ name, state }) => state === 'waiting' && untriedOn(name).some(canStopRollout),
    ),
  );
  // A requested drain before the soak would use up the trial of canaries that are yet to come.
  const isEarly = (name: string): boolean =>
    context.nodeNamed(name)!.isOnRequest === true && !hasSoaked(progress, context.rules);
  return (name: string): boolean =>
    !isEarly(name) &&
    (hasWorker || isControlPlaneNode(context.nodeNamed(name)!.node)) &&
    untriedOn(name).some((pod) => canStopRollout(pod) || !hasPodThatCanStopRollout());
}

/** Whether a node's drain would move a workload that has had a fault. */
export const movesPodsThatFailed = (
  context: StartContext,
  { harms = [] }: Health,
  name: string,
): boolean =>
  harms.length > 0 &&
  podsMovedByDrain(context, name).some((pod) =>
    harms.some(({ subject }) => subject === identifyWorkload(pod).name),
  );

/** A user who has cordoned an updated node wants the pods to stay where they are. */
const arePodsToStay = ({ members = [] }: StartContext, { updated }: Health): boolean =>
  updated.some(({ marks }) => marks.cordoned) || members.some(hasWayBackCordon);

/** Like `dueTrial`, for a trial that gives its node back. */
export function dueWorkloadTrial(
  context: StartContext,
  progress: RolloutProgress,
  facts: Tracking & Health,
) {
  const { stops, updated } = facts;
  const isFree =
    context.canGiveBack === true && !context.nodes.some(({ state }) => state === 'updating');
  if (!isFree || updated.length === 0 || arePodsToStay(context, facts)) return undefined;
  const wanted =
    stops.length > 0 ? absentWorkloads(context, facts) : crashingReleases(context, progress, facts);
  if (wanted.length === 0) return undefined;
  const isSpared = lastReadyPods(context, stops);
  return (name: string): boolean =>
    !isSpared(name) &&
    podsMovedByDrain(context, name).some((pod) => wanted.some((each) => isPodOf(each, pod)));
}

/**
 * Returns a function that says whether a node's drain would send the last ready pods of a workload
 * to a version that breaks it.
 */
function lastReadyPods(
  context: StartContext,
  stops: readonly FailedWorkload[],
): (name: string) => boolean {
  const atRisk = stops.filter((each) => !hasLaterVersion(context, each));
  const nodesWithReadyPods = (workload: FailedWorkload): ReadonlySet<string | undefined> =>
    new Set(
      context.pods
        ?.filter((pod) => isActiveAndReady(pod) && isPodOf(workload, pod))
        .map(({ spec }) => spec?.nodeName),
    );
  const places = atRisk.map(nodesWithReadyPods);
  return (name) => places.some((nodes) => nodes.size === 1 && nodes.has(name));
}

/**
 * The workloads that block the version, unless one of them is on an updated node and so is being
 * tried already.
 */
function absentWorkloads(context: StartContext, { stops, updated, harms = [] }: Health) {
  // Beside a pod that the version has spared, one more that runs would prove nothing. But that pod
  // does not try a later version.
  const isTrying = (pod: Pod, workload: FailedWorkload): boolean =>
    isActive(pod) &&
    isPodOf(workload, pod) &&
    !(isUnaffectedPod(workload, pod) && hasLaterVersion(context, workload));
  const isTriedOn = (node: RolloutNode, workload: FailedWorkload): boolean =>
    context.podsOn(node.name).some((pod) => isTrying(pod, workload)) &&
    !hasRecoveredThere(harms, workload, node);
  const isBeingTried = updated.some((node) => stops.some((each) => isTriedOn(node, each)));
  return isBeingTried ? [] : stops.filter(({ trials = 0 }) => trials < mostTrials);
}

/**
 * New releases land on a soaking canary. If one crashes there, only the release before it can show
 * whether the version is at fault, and that should not take the whole soak. It is tried once.
 */
function crashingReleases(
  { podsOn, rules }: StartContext,
  progress: RolloutProgress,
  { workloadHealth }: Tracking,
): readonly NamedWorkload[] {
  if (
    progress.soakingSince === undefined ||
    hasSoaked(progress, rules) ||
    progress.hasTriedRelease === true
  ) {
    return [];
  }
  const pods = progress.canaries.flatMap(podsOn);
  const crashing = pods
    .filter((pod) => isCrashLooping(pod) && !workloadHealth.isIgnored(pod, 'fails'))
    .map(identifyWorkload);
  return crashing.filter((workload) => !pods.some((pod) => isReady(pod) && isPodOf(workload, pod)));
}

/**
 * Brings the trial up to date, and counts those that a canary does not survive. A workload's
 * failure leads to a stop instead.
 */
export function observeTrials(context: StartContext, progress: RolloutProgress, health: Health) {
  const { trial: before, failedTrials = 0 } = progress;
  const awaitsFirstPod = isFirstPodAwaited(context, progress, health) || undefined;
  const trial = observeTrial(context, { ...progress, awaitsFirstPod }, health);
  const isAboutNode = ({ stage, pod }: Finding): boolean => stage === 'failed' && pod === undefined;
  const hasFailed =
    before !== undefined &&
    trial === undefined &&
    findTrialProblems(progress, health).some(isAboutNode);
  return {
    trial,
    awaitsFirstPod,
    failedTrials:
      trial?.outcome === undefined ? failedTrials + Number(hasFailed) || undefined : undefined,
  };
}

/** Whether a pod that has landed on one of these nodes is in this phase. */
const hasPodIn = (
  phase: string,
  { podsOn }: StartContext,
  nodes: readonly RolloutNode[],
): boolean =>
  nodes.some(({ name }) =>
    podsOn(name).some((pod) => pod.status?.phase === phase && isActive(pod) && !belongsToNode(pod)),
  );

/**
 * A release or an autoscaler may delete pods that hang before their time is up. That must not pass
 * for a canary on which none landed.
 */
function isFirstPodAwaited(
  context: StartContext,
  progress: RolloutProgress,
  health: Health,
): boolean {
  const { trial, awaitsFirstPod = false } = progress;
  const triesCanary =
    trial !== undefined && trial.outcome === undefined && trial.givesBack !== true;
  const proving = provingNodes(progress, health);
  const isPending = ({ node, pod, wasHealthy }: Finding): boolean =>
    wasHealthy === true && pod?.status?.phase === 'Pending' && proving.includes(node);
  const hasLanded = triesCanary && findTrialProblems(progress, health).some(isPending);
  return (awaitsFirstPod || hasLanded) && !hasPodIn('Running', context, proving);
}

function observeTrial(
  context: StartContext,
  progress: RolloutProgress,
  health: Health,
): Trial | undefined {
  const { trial, wasReady, awaitsFirstPod = false } = progress;
  const { rules, nodeNamed, podsOn, podSelector, time, now } = context;
  if (trial === undefined || (rules.canary === 0 && trial.givesBack !== true)) return undefined;
  const member = nodeNamed(trial.node);
  // A request does not take back a trial that has ended, and its withdrawal does not end one.
  const isRequested = member?.isOnRequest === true;
  if (isRequested && trial.outcome !== undefined && trial.givesBack !== true) return trial;
  if (isRequested && member.state === 'done') return undefined;
  if (member?.state === 'waiting' && member.isPending !== true) return undefined;
  if (trial.outcome !== undefined) return trial;
  if (member === undefined || member.state === 'failed') return undefined;
  const { node, givesBack, drainedAt = now, calmSince = now } = trial;
  if (member.state !== 'done') {
    if (givesBack === true && arePodsToStay(context, health)) {
      return { node, givesBack, outcome: 'idle' };
    }
    if (trial.hasFailed === true && mayBeCanceled(member)) return trial;
    const isDrained =
      member.state !== 'waiting' &&
      podsToDrain(selectedPods(podsOn(node), podSelector), drainStartOf(member)).length === 0;
    const isTooSlow =
      givesBack === true &&
      time >= earliestEvictionTime(member, drainStartOf(member) ?? now, time) + longestTrial;
    if (!isDrained) return { node, givesBack, ...(isTooSlow && { outcome: 'idle' }) };
    const isStable =
      findTrialProblems(progress, health).length === 0 &&
      !(awaitsFirstPod && hasPodIn('Pending', context, health.updated));
    const isOver = isStable
      ? time >= Date.parse(calmSince) + stableMilliseconds
      : time >= Date.parse(drainedAt) + longestTrial;
    if (!isOver) return { node, givesBack, drainedAt, calmSince: isStable ? calmSince : undefined };
    if (awaitsFirstPod && givesBack !== true && mayBeCanceled(member)) {
      return { node, hasFailed: true };
    }
  }
  const hasRun = [...triedWorkloads(context, progress, health)].some(
    (key) => own(wasReady, key) !== undefined,
  );
  return { node, givesBack, outcome: hasRun ? 'ran' : 'idle' };
}

function trialEndTime({ drainedAt, calmSince }: Trial): string | undefined {
  if (calmSince !== undefined) return timestamp(Date.parse(calmSince) + stableMilliseconds);
  return drainedAt === undefined ? undefined : timestamp(Date.parse(drainedAt) + longestTrial);
}

export function trialBlocker(trial: Trial, [awaited]: readonly Finding[]): Blocker<'CANARY_TRIAL'> {
  const { node, givesBack } = trial;
  const plan =
    givesBack === true
      ? 'is drained to try its pods on the updated nodes, and is then uncordoned'
      : 'is drained before the other nodes, and is updated once its pods run on the updated nodes';
  const detail = awaited === undefined ? '' : `: on ${awaited.node.name}, ${awaited.cause}`;
  return blocked('CANARY_TRIAL', `${node} ${plan}${detail}`, { until: trialEndTime(trial) });
}
