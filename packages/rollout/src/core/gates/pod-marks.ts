import type { Node, Pod } from '@gardener-inplace/api';
import {
  findDoNotDisturbAnnotation,
  hasOurDoNotDisturbAnnotation,
} from '../../drain/do-not-disturb.js';
import { staysBecause } from '../../drain/pods.js';
import { nameOf, podName } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { StartContext } from '../types.js';

type PodMarkContext = Pick<StartContext, 'rules' | 'time' | 'podsOn'>;

/**
 * Marks that were set for an autoscaler must not slow down a pool whose owner has not asked for
 * that.
 */
const asksToStay = (pod: Pod, { rules, time }: PodMarkContext): boolean =>
  rules.policy.podHoldTimeout === undefined
    ? hasOurDoNotDisturbAnnotation(pod)
    : findDoNotDisturbAnnotation(pod, time) !== undefined;

/** Whether the drain would evict a pod although it asks not to be. */
const isMarkedPod = (pod: Pod, context: PodMarkContext): boolean =>
  context.rules.podHold > 0 &&
  asksToStay(pod, context) &&
  pod.metadata?.deletionTimestamp === undefined &&
  staysBecause(pod) === undefined;

export const markedPod = (context: StartContext, node: Node): Pod | undefined =>
  context.podsOn(nameOf(node)).find((pod) => isMarkedPod(pod, context));

/** Why a node that has a marked pod waits. */
export function markCause(context: StartContext, node: Node): string {
  const pod = markedPod(context, node)!;
  const { key, value } = findDoNotDisturbAnnotation(pod)!;
  return `pod ${podName(pod)} has the annotation ${key}=${value}`;
}

/** The pods of Jobs and other batch systems are never restarted once they have succeeded. */
const podEndsByItself = (pod: Pod): boolean =>
  (pod.spec?.restartPolicy ?? 'Always') !== 'Always' ||
  findDoNotDisturbAnnotation(pod)!.end < Infinity;

/** Whether the node has marked pods, and all of them end by themselves. */
export function hasOnlyJobs(context: PodMarkContext, node: Node): boolean {
  const marked = context.podsOn(nameOf(node)).filter((pod) => isMarkedPod(pod, context));
  return marked.length > 0 && marked.every(podEndsByItself);
}

/**
 * When the last mark on a node ends by itself, in milliseconds: `Infinity` for most marks, and 0
 * without any.
 */
export const markEnd = (context: StartContext, node: Node): number =>
  context
    .podsOn(nameOf(node))
    .reduce(
      (end, pod) =>
        isMarkedPod(pod, context) ? Math.max(end, findDoNotDisturbAnnotation(pod)!.end) : end,
      0,
    );

/**
 * The timeout starts when the marks begin to cost time. Counted from the start of the rollout, it
 * could pass before a window opens.
 */
export function podHoldStart(
  context: StartContext,
  waiting: readonly RolloutNode[],
  since: string | undefined,
  room: number,
): string | undefined {
  const isMarked = ({ node }: RolloutNode): boolean => markedPod(context, node) !== undefined;
  if (since !== undefined) return waiting.some(isMarked) ? since : undefined;
  const startable = waiting.filter(({ node }) => !context.isBlocked?.(node));
  // While an update runs, a blocked node may only be waiting for its end.
  const others = context.nodes.some(({ state }) => state === 'updating') ? waiting : startable;
  return room > 0 && startable.length > 0 && others.every(isMarked) ? context.now : undefined;
}
