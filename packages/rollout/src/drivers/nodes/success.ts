// When the success that an agent reports on a node without a Machine counts.
import { marks, type Node } from '@gardener-inplace/api';
import { formatAttempt } from '@gardener-inplace/node-state/agent';
import { isReadyMarkCurrent, isRunOver } from '@gardener-inplace/node-state/internal';
import { hasOpenAttempt } from '../../node/history.js';
import { isoTime, timeOf } from '../../objects/time.js';
import { annotateNode, decide, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../../core/node.js';
import type { Success } from '../../core/steps/driver.js';
import type { NodesOptions } from './types.js';

/** Undefined without `isUpdated`. An answer such as a promise must not pass for "no": every node would be drained. */
export function callerAnswer(node: Node, { isUpdated }: NodesOptions): boolean | undefined {
  if (isUpdated === undefined) return undefined;
  const answer: unknown = isUpdated(node) ?? false;
  if (typeof answer !== 'boolean') throw new TypeError('planNodes: "isUpdated" must return a boolean, and must not be async.');
  return answer;
}

/** A success counts for the target that the agent's attempt names. Without an attempt, only the caller can confirm it. */
export function judgeSuccess({ node, target, marks: { attempt, claim, ready } }: RolloutNode, options: NodesOptions): Success {
  const claimed = claim?.target ?? target!;
  const isReported = attempt?.ended !== undefined && !(Date.parse(attempt.ended) < Date.parse(claim?.since ?? ''));
  if (isReported && attempt.target !== undefined && attempt.target !== claimed) return { is: 'for another target' };
  // Not by its time: the agent's clock may be behind.
  const isNamed = attempt?.ended !== undefined && attempt.target === claimed;
  if (claimed !== target) return isNamed ? { is: 'confirmed', target: claimed } : { is: 'outdated' };
  if (callerAnswer(node, options) ?? isNamed) return { is: 'confirmed', target: claimed };
  // Without a ready mark, the success is left over from an earlier run, and no agent is going to add to it.
  return { is: isNamed || ready ? 'unconfirmed' : 'for another target' };
}

/**
 * The agent of GEP-0031 only sets a label. A ready mark is written only to a node without a result, so a success beside the current one
 * answers it. The mark is about to go, and so the attempt is recorded for the agent.
 */
export function confirmBareSuccess({ name, node, phase, target, marks: found }: RolloutNode, now: string): Decision | undefined {
  const { claim, attempt, readySince } = found;
  if (phase !== 'Succeeded' || claim === undefined) return undefined;
  // The phase goes by the label's presence, but `false` must not pass for a success.
  const saysYes = ['true', ''].includes(node.metadata?.labels?.[marks.updateSuccessful] ?? 'true');
  const isAnswer = saysYes && claim.target === target && isReadyMarkCurrent(found);
  const isForAnotherTarget = (attempt?.target ?? target) !== target && (hasOpenAttempt(found) || isRunOver(found));
  const isNamed = attempt?.ended !== undefined && attempt.target === target;
  if (!isAnswer || isForAnotherTarget || isNamed) return undefined;
  const bootID = node.status?.nodeInfo?.bootID || 'unknown';
  const ended = isoTime(Math.max(Date.parse(now), (timeOf(claim.since) ?? 0) + 1));
  const text = formatAttempt({ target: claim.target, bootID, started: readySince ?? claim.since, ended });
  return decide('configure', `Node/${name}`, 'its agent has set the success label', [annotateNode(node, { [marks.attempt]: text })]);
}

/** After a result without an attempt, nothing else would show that the node may no longer run the target that it had reached. */
export function forgetReachedTarget({ name, node, phase, marks: { claim, attempt } }: RolloutNode): Decision | undefined {
  if (claim === undefined || (phase !== 'Failed' && phase !== 'Succeeded')) return undefined;
  const reached = node.metadata?.annotations?.[marks.reachedTarget];
  if (reached === undefined || reached === claim.target || (attempt?.target ?? reached) !== reached) return undefined;
  return decide('configure', `Node/${name}`, `it may no longer run ${reached}`, [annotateNode(node, { [marks.reachedTarget]: null })]);
}
