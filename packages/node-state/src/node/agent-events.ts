// The patches that `transitionNode` returns for the events of a node's agent. The caller passes no
// attempt, so it is derived from the node.
import type { Node } from '@gardener-inplace/api';
import { attemptPatch, resultPatch } from './agent.js';
import type { Attempt } from './attempt.js';
import { attemptAtOtherTarget } from './decode.js';
import type { EncodeContext } from './encode.js';
import type { Claim, NodeMarks } from './marks.js';

interface ReportContext extends Pick<EncodeContext, 'vocabulary' | 'now' | 'message'> {
  /** The target that the agent names, if any. */
  readonly target?: string | undefined;
}

/** Builds the body of a merge patch. */
export type Report = (node: Node, nodeMarks: NodeMarks, context: ReportContext) => object;

export const reportStart: Report = (node, nodeMarks, context) => {
  const target = context.target ?? nodeMarks.claim?.target;
  return attemptPatch(node, withTarget(beginAttempt(node, context.now), target));
};

export const reportSuccess: Report = (node, nodeMarks, context) => {
  const attempt = endAttempt(node, nodeMarks, context);
  return resultPatch(node, context.vocabulary, { result: 'successful', attempt });
};

export const reportFailure: Report = (node, nodeMarks, context) => {
  const { vocabulary, message = 'The update failed' } = context;
  const attempt = endAttempt(node, nodeMarks, context);
  return resultPatch(node, vocabulary, { result: 'failed', attempt, message });
};

function beginAttempt(node: Node, now: string): Attempt {
  return { bootID: node.status?.nodeInfo?.bootID || 'unknown', started: now };
}

function withTarget(attempt: Attempt, target: string | undefined): Attempt {
  return target === undefined ? attempt : { ...attempt, target };
}

/** Ends the attempt that the result belongs to. If the node shows none, a new one is recorded. */
function endAttempt(node: Node, nodeMarks: NodeMarks, context: ReportContext): Attempt {
  const { claim } = nodeMarks;
  const attempt = findAttemptOfResult(nodeMarks) ?? beginAttempt(node, context.now);
  const target = context.target ?? attempt.target ?? claim?.target;

  return { ...withTarget(attempt, target), ended: chooseEndTime(target, claim, context.now) };
}

/**
 * Finds the recorded attempt that a result belongs to. That is the running attempt, even if the
 * node has been given another target since. An ended attempt counts only if it was for another
 * target, so that a repeated result is not credited to the current one.
 */
function findAttemptOfResult(nodeMarks: NodeMarks): Attempt | undefined {
  const { attempt } = nodeMarks;
  return attempt?.ended === undefined ? attempt : attemptAtOtherTarget(nodeMarks);
}

/**
 * Dates a late result for another target after the new claim, even if the agent's clock is behind.
 * Otherwise the attempt could be mistaken for that of the last finished update.
 */
function chooseEndTime(target: string | undefined, claim: Claim | undefined, now: string): string {
  if (claim === undefined || target === claim.target) return now;

  const claimedAt = Date.parse(claim.since);
  if (Date.parse(now) > claimedAt) return now;
  // `toJSON` returns null for a time that a Date cannot hold.
  return new Date(claimedAt + 1).toJSON() ?? now;
}
