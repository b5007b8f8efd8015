// Finds the pods for which a node waits before its drain. drain/pod-holds.ts judges a single pod.
// A node waits in one of three ways:
//
// - For jobs, it gets a turn in which it is closed to new pods: closing.ts. The pool's first jobs
//   share one timeout: first-jobs.ts.
// - For other pods with a timeout, it goes last, and shares that timeout with its like: this file.
// - For a pod that shows no sign of ending and has no timeout, it leaves the line: long-waits.ts.
//
// A drain continues the wait for a pod that has come too late for these: steps/drain-holds.ts.
import { marks, type Node } from '@gardener-inplace/api';
import {
  isUnlimited,
  type PodHold,
  type PodHoldRules,
  readPodHold,
} from '../../drain/pod-holds.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { nameOf, podName } from '../../objects/helpers.js';
import { formatTime, timestamp } from '../../objects/time.js';
import { hasManualSelection, hasRunningUpdate, type RolloutNode } from '../node.js';
import { findJobWaitStart } from '../record/job-waits.js';
import type { PodWait } from '../record/track.js';
import type { RolloutContext, StartContext } from '../types.js';

type HoldContext = Pick<
  StartContext,
  'kind' | 'rules' | 'time' | 'podsOn' | 'podSelector' | 'progress'
>;

/** Lists the holds of a node's pods, including those of jobs that have had their shared timeout. */
export function readHolds(context: HoldContext, nodeName: string): readonly PodHold[] {
  const holdRules: PodHoldRules = {
    scope: context.kind.podHoldScope,
    timeout: context.rules.podHoldTimeout,
    selector: context.rules.podHoldSelector,
    drainPodSelector: context.podSelector,
    time: context.time,
  };
  const holds: PodHold[] = [];
  for (const pod of context.podsOn(nodeName)) {
    const hold = readPodHold(pod, holdRules);
    if (hold !== undefined) holds.push(hold);
  }
  return holds;
}

/** Lists the holds of a node's pods. That of a first job expires with the shared timeout. */
export function listRunningHolds(context: HoldContext, nodeName: string): readonly PodHold[] {
  const holds = readHolds(context, nodeName);
  const jobWaits = context.progress?.jobWaits;
  if (jobWaits === undefined) return holds;

  const withSharedTimeout = (hold: PodHold): PodHold => {
    const since = hold.isJob ? findJobWaitStart(jobWaits, hold.pod) : undefined;
    return since === undefined ? hold : { ...hold, expiresAt: endOfHolds([hold], since) };
  };
  return holds.map(withSharedTimeout).filter(({ expiresAt }) => expiresAt > context.time);
}

/** Whether a user has selected a waiting node of a Shoot, and so has chosen its time. */
export function isWaitWaived({ kind }: Pick<HoldContext, 'kind'>, node: Node): boolean {
  return !kind.selectedNodesWait && node.metadata?.labels?.[marks.selected] !== undefined;
}

/** Lists the holds for which a node waits before it gets its slot. */
export function listHolds(context: HoldContext, node: Node): readonly PodHold[] {
  return isWaitWaived(context, node) ? [] : listRunningHolds(context, nameOf(node));
}

/** The same as `listHolds`, for code outside the gates that has a whole rollout. */
export function listHoldsInRollout(
  rollout: RolloutContext,
  member: RolloutNode,
): readonly PodHold[] {
  return mayWaitForPods(rollout, member) ? listHolds(holdContextOf(rollout), member.node) : [];
}

/** No node of a Shoot's manual pool waits for a pod. */
export const mayWaitForPods = ({ kind }: RolloutContext, member: RolloutNode): boolean =>
  kind.selectedNodesWait || !hasManualSelection(member);

export function holdContextOf(rollout: RolloutContext): HoldContext {
  return {
    kind: rollout.kind,
    rules: rollout.rules(),
    time: Date.parse(rollout.now),
    podsOn: rollout.podsOn,
    podSelector: rollout.disruptions.facts.podSelector,
    progress: rollout.record?.progress,
  };
}

export const listJobs = (context: HoldContext, node: Node): readonly PodHold[] =>
  listHolds(context, node).filter(({ isJob }) => isJob);

export const hasJobs = (context: HoldContext, node: Node): boolean =>
  listJobs(context, node).length > 0;

/** Returns when the last of the holds is over, in milliseconds, if the wait began at `since`. */
export function endOfHolds(holds: readonly PodHold[], since: string): number {
  const start = Date.parse(since);
  const ends = holds.map(({ timeout, expiresAt }) => Math.min(start + timeout, expiresAt));
  return Math.max(0, ...ends);
}

/** Returns when a hold is over, if its node continues an earlier wait at `since`. */
export function endOfContinuedHold(hold: PodHold, earlier: PodWait, since: string): number {
  const earlierSince = hold.isJob ? earlier.jobsSince : earlier.servicesSince;
  return Math.min(endOfHolds([hold], earlierSince ?? since), endOfHolds([hold], since));
}

/** Names the pod, and says why it is waited for. */
export const describeHoldingPod = ({ pod, why }: PodHold): string => `pod ${podName(pod)} ${why}`;

export const othersFirstBlocker = (hold: PodHold): Blocker =>
  blocked('HELD_BY_POD', `${describeHoldingPod(hold)}, so other nodes go first`);

// Services, which do not end by themselves and are evicted after a timeout

const listServices = (context: HoldContext, node: Node): readonly PodHold[] =>
  listHolds(context, node).filter((hold) => !hold.isJob && !isUnlimited(hold));

/**
 * Decides from when the timeout of the services runs. Undefined while it does not run.
 *
 * The timeout starts when the holds begin to delay the rollout. Counted from the start of the
 * rollout, it could pass before a window opens.
 *
 * @param hasRoom whether a node could leave now if it had no pod to wait for
 */
export function serviceHoldStart(
  context: StartContext,
  waiting: readonly RolloutNode[],
  storedSince: string | undefined,
  hasRoom: boolean,
): string | undefined {
  if (!waiting.some(({ node }) => listServices(context, node).length > 0)) return undefined;
  if (storedSince !== undefined) return storedSince;

  const startable = waiting.filter(
    ({ node }) => !context.isBlocked(node) || context.isSurplus(node),
  );
  if (!hasRoom || startable.length === 0) return undefined;

  // While an update runs, a blocked node may only be waiting for its end, and can still go first.
  const inLine = hasRunningUpdate(context) ? waiting : startable;
  return inLine.every(({ node }) => listHolds(context, node).length > 0) ? context.now : undefined;
}

/**
 * Blocks a node that waits for a service. Such a node goes last, and then waits for the timeout.
 *
 * @param since when that timeout began, as `serviceHoldStart` decides
 */
export function serviceHoldGate(
  context: StartContext,
  node: Node,
  since: string | undefined,
): Blocker | undefined {
  const services = listServices(context, node);
  const [first] = services;
  if (first === undefined) return undefined;

  if (since === undefined) return othersFirstBlocker(first);

  const end = endOfHolds(services, since);
  if (context.time >= end) return undefined;

  const until = timestamp(end);
  const release = first.cause === 'annotation' ? 'lose the annotation' : 'be deleted';
  const help = `the node waits for the pod to ${release}, until ${formatTime(until)} at most`;
  return blocked('HELD_BY_POD', describeHoldingPod(first), { help, until });
}
