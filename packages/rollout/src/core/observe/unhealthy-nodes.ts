// Which of the recently updated nodes are unhealthy. While one is, no other node starts and the
// rollout does not end.
import { holdsSlot } from '@gardener-inplace/node-state';
import { whyBeingRemoved } from '../../node/taints.js';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { own } from '../../objects/helpers.js';
import { shownTime, parseTime, timestamp } from '../../objects/time.js';
import { awaitsVersion, type RolloutNode } from '../node.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { RolloutProgress } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { notReady } from './baseline.js';
import { createAffectedNodeTest } from './affected-nodes.js';
import { followFailedWorkloads, activeStops } from './failed-workloads.js';
import { isLateOutage } from './follow-node.js';
import { followPastFaults, findCurrentFaults } from './past-faults.js';
import { isNodeDown, isRecent } from './known-versions.js';
import { rejectionProblem, startupAllowance } from './pods.js';
import { findRegressions } from './regressions.js';
import type { Tracking } from './tracks.js';
import { belongsToNode, type Finding, type WorkloadHealth } from './workload-health.js';
import { isPodOf } from './workload-names.js';

export interface Health {
  /** The recently updated nodes that are back in service. */
  readonly updated: readonly RolloutNode[];
  readonly findings: readonly Finding[];
  /** Its keys are the names of the unhealthy nodes. */
  readonly ill: RolloutProgress['ill'];
  readonly failedWorkloads: readonly FailedWorkload[];
  /** The active stops: those of `failedWorkloads` that block the version. */
  readonly stops: readonly FailedWorkload[];
  /** The past faults of updated nodes. */
  readonly harms: RolloutProgress['harms'];
  /** A node is unhealthy or a workload blocks the version, so only a fix may start. */
  readonly allowsOnlyFixes: boolean;
}

/** An outage must not fill the record. */
const maximumUnhealthy = 100;

const unfinishedFix = {
  stage: 'slow',
  cause: 'the update that may make it healthy again has not finished',
} as const;

/** @param context without unreleased slots */
export function observeHealth(
  context: StartContext,
  progress: RolloutProgress,
  tracking: Tracking,
): Health {
  const { members = [], setAside, nodeNamed } = context;
  const { tracks, workloadHealth, roles } = tracking;
  const isAffected = createAffectedNodeTest(progress);
  const wasUnhealthy = ({ name }: RolloutNode): boolean => own(progress.ill, name) !== undefined;
  const isWatched = (member: RolloutNode): boolean => {
    if (wasUnhealthy(member) || tracks.has(member.name)) return true;
    return (
      (isAffected(member.name) || isRecent(context, member)) &&
      !isLateOutage(context, progress, roles, member)
    );
  };
  const counts = (member: RolloutNode): boolean =>
    !setAside?.has(member.name) &&
    !member.isGoing &&
    member.isInOtherPool !== true &&
    whyBeingRemoved(member.node) === undefined;
  const isJudged = (member: RolloutNode): boolean => isWatched(member) && counts(member);
  // A forecast has no members, and only its canaries count.
  const judged = (
    members.length > 0 ? members : progress.canaries.flatMap((name) => nodeNamed(name) ?? [])
  ).filter(isJudged);
  const onJudged = judged.flatMap((node): readonly Finding[] => {
    const { name, state, phase } = node;
    const isInUpdate =
      (state === 'updating' || state === 'failed' || holdsSlot(phase)) &&
      !tracking.unreleasedSlots.has(name);
    if (isInUpdate) return wasUnhealthy(node) ? [{ ...unfinishedFix, node }] : [];
    return findingsOn(context, progress, tracking, node).map((each) => ({ ...each, node }));
  });
  const hasMovedPods = context.progress !== undefined && progress.wasReady !== undefined;
  const joined = hasMovedPods
    ? members.filter((each) => workloadHealth.mayBeNew(each) && !isWatched(each) && counts(each))
    : [];
  const allFindings = [...onJudged, ...joined.flatMap((each) => movedPodsOn(each, workloadHealth))];

  const updated = judged.filter(({ state }) => state === 'done');
  const failedWorkloads = followFailedWorkloads(context, progress.failedWorkloads ?? [], {
    findings: allFindings,
    workloadHealth,
    updated,
    isAffected,
    harms: progress.harms ?? [],
    roles,
  });
  const stops = activeStops(context, failedWorkloads);
  // A pod that crashes again and again never shows five minutes of failure by itself.
  const findings = allFindings
    .map((finding): Finding =>
      finding.hasError && stops.some((one) => isPodOf(one, finding.pod))
        ? { ...finding, stage: 'failed' }
        : finding,
    )
    .sort((a, b) => Number(b.stage === 'failed') - Number(a.stage === 'failed'));
  const unhealthy = new Set([
    ...findings
      .filter(({ node, stage }) => stage === 'failed' || (stage === 'slow' && wasUnhealthy(node)))
      .map(({ node }) => node.name),
    ...stops
      .flatMap(({ nodes }) => nodes)
      .filter((name) => judged.some((each) => each.name === name)),
  ]);
  const names = [...unhealthy].sort().slice(0, maximumUnhealthy);
  const currentFaults = findCurrentFaults(context, progress, {
    findings,
    stops,
    failedWorkloads,
    updated,
  });
  return {
    harms: followPastFaults(context, progress, currentFaults, workloadHealth),
    allowsOnlyFixes: unhealthy.size + stops.length > 0,
    updated,
    findings,
    failedWorkloads,
    stops,
    ill: unhealthy.size > 0 ? Object.fromEntries(names.map((name) => [name, ''])) : undefined,
  };
}

/**
 * A node that has joined is not judged. But our drains send pods there, and must not go on while
 * those fail.
 */
const movedPodsOn = (node: RolloutNode, workloadHealth: WorkloadHealth): readonly Finding[] =>
  workloadHealth
    .regressionsOn(node.name)
    .flatMap((each) =>
      each.wasHealthy && workloadHealth.isMissed(each.pod) ? { ...each, node } : [],
    );

function findingsOn(
  context: StartContext,
  progress: RolloutProgress,
  { tracks, unreleasedSlots, workloadHealth }: Tracking,
  member: RolloutNode,
): readonly Omit<Finding, 'node'>[] {
  const { rules, time, isRecurring = false } = context;
  const { name, state } = member;
  const track = tracks.get(name);
  const unreleasedSlot = unreleasedSlots.get(name);
  const wasUnhealthy = own(progress.ill, name) !== undefined;
  const failed = (cause: string | undefined, subjects?: readonly string[]) =>
    cause === undefined ? [] : [{ stage: 'failed', cause, subjects } as const];
  const isCanary = progress.canaries.includes(name);
  const isCompared = rules.isCompared || isCanary;
  // A node is often degraded for a moment after its update, until its own pods have started.
  const degradedFor = time - (parseTime(track?.since) ?? time);
  const isSettled =
    wasUnhealthy ||
    unreleasedSlot?.isFailed === true ||
    (!unreleasedSlot?.isCheck && degradedFor > startupAllowance);
  if (unreleasedSlot?.code === 'NODE_LOST') return [];
  if (isNodeDown(context, member)) {
    return isCompared && (unreleasedSlot === undefined || isSettled) ? failed(notReady.text) : [];
  }
  // Without a memory of the last rollout, its faults cannot be distinguished from older problems.
  if (
    state === 'waiting' &&
    track === undefined &&
    !wasUnhealthy &&
    !isRecurring &&
    progress.exposed === undefined
  ) {
    return [];
  }
  const podRegressions = workloadHealth
    .regressionsOn(name, track)
    .filter(
      ({ pod, stage }) =>
        (isCompared || !belongsToNode(pod)) &&
        (!awaitsVersion(member) || wasUnhealthy || stage === 'failed'),
    );
  const regression =
    track?.state === 'waiting' && wasUnhealthy
      ? findRegressions(context, workloadHealth, track, member)[0]
      : undefined;
  const ofNode =
    isSettled && unreleasedSlot
      ? failed(`it ${unreleasedSlot.cause}`, unreleasedSlot.subjects)
      : failed(regression?.text);
  const rejection =
    isCanary && track
      ? rejectionProblem(workloadHealth.judged(name, track), Date.parse(track.startedAt), time)
      : undefined;
  return [...ofNode, ...failed(rejection), ...podRegressions];
}

/** Reports the finding. A workload that blocks the version has a blocker of its own. */
export function unhealthyNodeBlocker(
  { node: { name }, pod, stage, cause, until }: Finding,
  isCanary = false,
): BlockerOfPolicy {
  const codeOnUpdatedNode = pod === undefined ? 'NODE_WORSE' : 'PODS_NOT_STARTING';
  const code = isCanary ? 'CANARY_UNHEALTHY' : codeOnUpdatedNode;
  const onNode = `on ${isCanary ? 'canary' : 'updated node'} ${name}, ${cause}`;
  const ofNode = `${isCanary ? `canary ${name} is unhealthy` : `${name} has been unhealthy since its update`}: ${cause}`;
  const repair = `repair ${pod === undefined ? 'it' : 'the applications'}, or give the pool a fixed version`;
  const wayOut = advice({
    type: 'accept',
    node: name,
    intro: `${repair}; to go on with the node as it is,`,
  });
  const end = until === undefined ? undefined : timestamp(until);
  const wait = {
    help: `the rollout waits for that${end === undefined ? '' : `, and decides at ${shownTime(end)} at the latest`}`,
    until: end,
  };
  const shownAs = stage === 'starting' ? 'STARTING' : undefined;
  const failureCause = pod === undefined ? ofNode : onNode;
  const blocker: Blocker =
    stage === 'failed'
      ? blocked(code, failureCause, wayOut)
      : blocked(code, onNode, { ...wait, shownAs });
  // The exported types list only the codes that they began with.
  return blocker as BlockerOfPolicy;
}
