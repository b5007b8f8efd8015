import type { Node, Pod } from '@gardener-inplace/api';
import { doNotDisturbMark, hasOwnMark, staysBecause } from '../drain/pods.js';
import { nameOf } from '../objects/helpers.js';
import type { Rules } from '../policy/rules.js';
import type { NodeProgress, StartContext } from './start-types.js';

/** Marks that were set for an autoscaler must not slow down a pool whose owner has not asked for that. */
const asksToStay = (pod: Pod, { policy }: Rules): boolean =>
  policy.podHoldTimeout === undefined ? hasOwnMark(pod) : doNotDisturbMark(pod) !== undefined;

/** A pod that the drain would evict although it asks not to be. */
export const markedPod = ({ podsOn, rules }: StartContext, node: Node): Pod | undefined =>
  rules.podHold === 0
    ? undefined
    : podsOn(nameOf(node)).find(
        (pod) => asksToStay(pod, rules) && pod.metadata?.deletionTimestamp === undefined && staysBecause(pod) === undefined,
      );

/** The timeout starts when the marks begin to cost time. Counted from the start of the rollout, it could pass before a window opens. */
export function podHoldStart(
  context: StartContext,
  waiting: readonly NodeProgress[],
  since: string | undefined,
  room: number,
): string | undefined {
  const isMarked = ({ node }: NodeProgress): boolean => markedPod(context, node) !== undefined;
  if (since !== undefined) return waiting.some(isMarked) ? since : undefined;
  const startable = waiting.filter(({ isBlocked }) => isBlocked !== true);
  // While an update runs, a blocked node may only be waiting for its end.
  const others = context.nodes.some(({ state }) => state === 'updating') ? waiting : startable;
  return room > 0 && startable.length > 0 && others.every(isMarked) ? context.now : undefined;
}
