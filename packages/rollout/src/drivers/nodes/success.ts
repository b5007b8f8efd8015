// Decides whether the success that an agent reports on a node without a Machine counts, and for
// which target.
import type { Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { poolAnnotation } from '@gardener-inplace/node-state/internal';
import { blocked, type Blocker } from '../../objects/blocker.js';
import type { RolloutNode } from '../../core/node.js';
import type { SuccessVerdict } from '../../core/steps/driver.js';
import type { NodesOptions } from './types.js';

/**
 * Judges a node in the phase `Succeeded`. A success counts for the target that the agent's attempt
 * names. Without an attempt, only the caller's `isUpdated` can confirm it.
 *
 * @param id that of the snapshot
 */
export function judgeNodeSuccess(
  member: RolloutNode,
  options: NodesOptions,
  id?: string,
): SuccessVerdict {
  const { node, target, marks: nodeMarks } = member;
  const { attempt, claim, ready } = nodeMarks;
  const claimed = claim?.target ?? target!;
  if (hasFinishedOtherTarget(nodeMarks, claimed)) return { is: 'for another target' };

  // A rollout that is gone may have had the same name for another target.
  const isTakenOver = id !== undefined && !(poolAnnotation in annotationsOf(node));
  if (isTakenOver && options.isUpdated === undefined) return { is: 'for another target' };

  // The time of this attempt is not compared with the claim's, as the agent's clock may be behind.
  const hasFinishedClaim = attempt?.ended !== undefined && attempt.target === claimed;

  // The pool has moved on, and `isUpdated` answers only for its current target.
  if (claimed !== target) {
    return hasFinishedClaim ? { is: 'confirmed', target: claimed } : { is: 'outdated' };
  }

  const isConfirmed = askCallerIfUpdated(node, options) ?? hasFinishedClaim;
  if (isConfirmed) return { is: 'confirmed', target: claimed };

  // Without a finished attempt at the target or a ready mark, the success is left over from an
  // earlier run, and no agent is going to confirm it.
  const isOfThisUpdate = hasFinishedClaim || ready;
  return { is: isOfThisUpdate ? 'unconfirmed' : 'for another target' };
}

/** Whether a finished attempt names another target, and is not known to predate the claim. */
function hasFinishedOtherTarget({ attempt, claim }: NodeMarks, claimed: string): boolean {
  if (attempt?.ended === undefined || attempt.target === undefined) return false;

  const endedBeforeClaim = Date.parse(attempt.ended) < Date.parse(claim?.since ?? '');
  return attempt.target !== claimed && !endedBeforeClaim;
}

/** Returns what the caller's `isUpdated` says about the node, or undefined without that option. */
export function askCallerIfUpdated(node: Node, { isUpdated }: NodesOptions): boolean | undefined {
  if (isUpdated === undefined) return undefined;

  // A result such as a promise must not be taken for false, because every node would be drained.
  const answer: unknown = isUpdated(node) ?? false;
  if (typeof answer !== 'boolean') {
    throw new TypeError('planNodes: "isUpdated" must return a boolean, and must not be async.');
  }
  return answer;
}

/** Returns the blocker of a node whose success is judged as `unconfirmed`. */
export function explainUnconfirmedSuccess({ marks: { attempt } }: RolloutNode): Blocker {
  const detail =
    attempt?.ended === undefined ? 'without naming its target' : 'but does not run the target yet';
  return blocked('UNCONFIRMED', `it reported success ${detail}`);
}
