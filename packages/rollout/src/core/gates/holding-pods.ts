// Finds the pods for which a node waits before its drain. drain/pod-holds.ts judges a single pod.
// A node waits in one of three ways:
//
// - For jobs, it gets a turn in which it is closed to new pods: closing.ts.
// - For other pods with a timeout, it goes last, and shares that timeout with its like: this file.
// - For a pod that shows no sign of ending and has no timeout, it leaves the line: long-waits.ts.
import { marks, type Node } from '@gardener-inplace/api';
import {
  describeHold,
  isUnlimited,
  type PodHold,
  type PodHoldRules,
  readPodHold,
} from '../../drain/pod-holds.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { nameOf, podName } from '../../objects/helpers.js';
import { formatTime, timestamp } from '../../objects/time.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { hasManualSelection, hasRunningUpdate, type RolloutNode } from '../node.js';
import type { RolloutContext, StartContext } from '../types.js';

type HoldContext = Pick<StartContext, 'kind' | 'rules' | 'time' | 'podsOn' | 'podSelector'>;

/** Lists the holds of the pods that the node's drain would evict. */
export function listHolds(context: HoldContext, node: Node): readonly PodHold[] {
  // A user who has selected the node has chosen its time.
  if (node.metadata?.labels?.[marks.selected] !== undefined) return [];

  const { kind, rules, time, podSelector } = context;
  const holdRules: PodHoldRules = { scope: kind.podHoldScope, timeout: rules.podHoldTimeout, time };
  const holds: PodHold[] = [];
  for (const pod of context.podsOn(nameOf(node))) {
    const hold = readPodHold(pod, holdRules);
    if (hold !== undefined && selectedPods([pod], podSelector).length > 0) holds.push(hold);
  }
  return holds;
}

/** The same as `listHolds`, for code outside the gates that has a whole rollout. */
export function listHoldsInRollout(
  { kind, rules, now, podsOn, disruptions }: RolloutContext,
  member: RolloutNode,
): readonly PodHold[] {
  if (hasManualSelection(member)) return [];

  const context = {
    kind,
    rules: rules(),
    time: Date.parse(now),
    podsOn,
    podSelector: disruptions.facts.podSelector,
  };
  return listHolds(context, member.node);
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

/** Names the pod, and says why it is waited for. */
export const describeHoldingPod = (hold: PodHold): string =>
  `pod ${podName(hold.pod)} ${describeHold(hold)}`;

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
  const release = first.mark === undefined ? 'be deleted' : 'lose the annotation';
  const help = `the node waits for the pod to ${release}, until ${formatTime(until)} at most`;
  return blocked('HELD_BY_POD', describeHoldingPod(first), { help, until });
}
