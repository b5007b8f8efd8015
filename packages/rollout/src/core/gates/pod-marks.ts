// Finds the pods for which a node waits before its drain, and says when that wait ends. A pod is
// "marked" if it has a do-not-disturb annotation that counts under the policy, and the drain would
// evict it.
import type { Node, Pod } from '@gardener-inplace/api';
import {
  findDoNotDisturbAnnotation,
  hasOurDoNotDisturbAnnotation,
} from '../../drain/do-not-disturb.js';
import { staysBecause } from '../../drain/pods.js';
import { isTerminating, nameOf, podName } from '../../objects/helpers.js';
import { hasRunningUpdate, type RolloutNode } from '../node.js';
import type { StartContext } from '../types.js';

type PodMarkContext = Pick<StartContext, 'rules' | 'time' | 'podsOn'>;

/** A marked pod with its annotation. */
interface PodMark {
  readonly pod: Pod;
  readonly key: string;
  readonly value: string;
  /** When the annotation expires, in milliseconds. `Infinity` if it has no known end. */
  readonly end: number;
}

/** Finds the first marked pod of a node. */
export function findMarkedPod(context: StartContext, node: Node): Pod | undefined {
  return findFirstMark(context, node)?.pod;
}

/** Says why a node waits. The node must have a marked pod. */
export function describePodMark(context: StartContext, node: Node): string {
  const mark = findFirstMark(context, node);
  if (mark === undefined) throw new Error(`node ${nameOf(node)} has no do-not-disturb pod`);

  return `pod ${podName(mark.pod)} has the annotation ${mark.key}=${mark.value}`;
}

function findFirstMark(context: PodMarkContext, node: Node): PodMark | undefined {
  for (const pod of context.podsOn(nameOf(node))) {
    const mark = readMark(context, pod);
    if (mark !== undefined) return mark;
  }
  return undefined;
}

function readMark({ rules, time }: PodMarkContext, pod: Pod): PodMark | undefined {
  // `podHoldTimeout: 0s` turns all marks off.
  if (rules.podHoldTimeout <= 0) return undefined;

  // Annotations that were set for an autoscaler must not slow down a pool whose owner has not asked
  // for that.
  const countsOnlyOurs = rules.policy.podHoldTimeout === undefined;
  if (countsOnlyOurs && !hasOurDoNotDisturbAnnotation(pod)) return undefined;

  const annotation = findDoNotDisturbAnnotation(pod, time);
  if (annotation === undefined) return undefined;

  const wouldBeEvicted = !isTerminating(pod) && staysBecause(pod) === undefined;
  return wouldBeEvicted ? { pod, ...annotation } : undefined;
}

/** Whether the node has marked pods, and all their marks end without anyone's help. */
export function hasOnlyJobs(context: PodMarkContext, node: Node): boolean {
  const podMarks = listMarks(context, node);
  return podMarks.length > 0 && podMarks.every(endsByItself);
}

function listMarks(context: PodMarkContext, node: Node): readonly PodMark[] {
  const podMarks: PodMark[] = [];
  for (const pod of context.podsOn(nameOf(node))) {
    const mark = readMark(context, pod);
    if (mark !== undefined) podMarks.push(mark);
  }
  return podMarks;
}

function endsByItself({ pod, end }: PodMark): boolean {
  // The pods of Jobs and other batch systems are never restarted once they have succeeded.
  const runsToCompletion = (pod.spec?.restartPolicy ?? 'Always') !== 'Always';
  return runsToCompletion || Number.isFinite(end);
}

/**
 * Returns when the last mark on a node expires, in milliseconds. Most marks never do, which gives
 * `Infinity`. A node without marks gives 0, so that its wait is always over.
 */
export function lastPodMarkEnd(context: StartContext, node: Node): number {
  return listMarks(context, node).reduce((latest, { end }) => Math.max(latest, end), 0);
}

/**
 * Returns when a node's wait for its marked pods ends, in milliseconds: `podHoldTimeout` after it
 * began, or when the last mark ends, whichever is earlier.
 */
export function podHoldEnd(context: StartContext, node: Node, since: string): number {
  return Math.min(Date.parse(since) + context.rules.podHoldTimeout, lastPodMarkEnd(context, node));
}

/**
 * Decides from when `podHoldTimeout` runs for the marked nodes. Undefined while it does not run.
 *
 * The timeout starts when the marks begin to delay the rollout. Counted from the start of the
 * rollout, it could pass before a window opens.
 *
 * @param room how many nodes may start now
 */
export function podHoldStart(
  context: StartContext,
  waiting: readonly RolloutNode[],
  storedSince: string | undefined,
  room: number,
): string | undefined {
  const isMarked = ({ node }: RolloutNode): boolean => findMarkedPod(context, node) !== undefined;
  if (storedSince !== undefined) return waiting.some(isMarked) ? storedSince : undefined;

  const startable = waiting.filter(({ node }) => !context.isBlocked?.(node));
  if (room <= 0 || startable.length === 0) return undefined;

  // While an update runs, a blocked node may only be waiting for its end, and can still go first.
  const inLine = hasRunningUpdate(context) ? waiting : startable;
  return inLine.every(isMarked) ? context.now : undefined;
}
