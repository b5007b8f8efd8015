// When the success that an agent reports on a node without a Machine counts.
import type { Node } from '@gardener-inplace/api';
import type { RolloutNode } from '../../core/node.js';
import type { SuccessVerdict } from '../../core/steps/driver.js';
import type { NodesOptions } from './types.js';

/**
 * What the caller's `isUpdated` returns, or undefined if there is none. A result such as a promise
 * must not be taken for false, because every node would be drained.
 */
export function callerAnswer(node: Node, { isUpdated }: NodesOptions): boolean | undefined {
  if (isUpdated === undefined) return undefined;
  const answer: unknown = isUpdated(node) ?? false;
  if (typeof answer !== 'boolean') {
    throw new TypeError('planNodes: "isUpdated" must return a boolean, and must not be async.');
  }
  return answer;
}

/**
 * A success counts for the target that the agent's attempt names. Without an attempt, only the
 * caller can confirm it.
 */
export function judgeNodeSuccess(
  { node, target, marks: { attempt, claim, ready } }: RolloutNode,
  options: NodesOptions,
): SuccessVerdict {
  const claimed = claim?.target ?? target!;
  const isReported =
    attempt?.ended !== undefined && !(Date.parse(attempt.ended) < Date.parse(claim?.since ?? ''));
  if (isReported && attempt.target !== undefined && attempt.target !== claimed) {
    return { is: 'for another target' };
  }
  // Not by its time: the agent's clock may be behind.
  const isNamed = attempt?.ended !== undefined && attempt.target === claimed;
  if (claimed !== target) {
    return isNamed ? { is: 'confirmed', target: claimed } : { is: 'outdated' };
  }
  if (callerAnswer(node, options) ?? isNamed) return { is: 'confirmed', target: claimed };
  // Without a ready mark, the success is left over from an earlier run, and no agent is going to
  // add to it.
  return { is: isNamed || ready ? 'unconfirmed' : 'for another target' };
}
