// Handles the results of agents that only set a label, and record no attempt. Such a bare result
// does not say which update it belongs to. So before the core acts on the result, the steps in this
// file note on the node which targets it may be for. For example, the update to A times out, the
// node is claimed for B, and then the label appears. A is noted as *unanswered*, so that this late
// success does not count for B.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import type { Claim, NodeMarks } from '@gardener-inplace/node-state';
import {
  formatAttempt,
  hasAttemptEndedSinceClaim,
  hasOpenAttempt,
  isReadyMarkCurrent,
  timeoutMessage,
} from '@gardener-inplace/node-state/internal';
import { isoTime, parseTime } from '../../objects/time.js';
import { annotateNode, decide, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../../core/node.js';
import { markNode, type UpdateContext } from '../../core/steps/driver.js';
import { hasOutdatedClaim } from '../../core/steps/update.js';
import { annotateReachedTarget, reachedTargetOf } from './reached-targets.js';

/**
 * Node annotation, set by `planNodes`. The targets that timed out or were replaced while the node
 * was marked ready and showed no attempt, separated by spaces. The node's next success label may
 * belong to one of them.
 */
const unansweredAnnotation = 'inplace.gardener.cloud/unanswered-targets';

/**
 * Decides what has to be written to a node before the core acts on its result.
 *
 * @param id that of the snapshot, under which the rollout notes what its nodes have reached
 */
export function planBareResult(
  rollout: UpdateContext,
  member: RolloutNode,
  id?: string,
): Decision | undefined {
  const { claim, failureMessage } = member.marks;
  if (claim === undefined) return undefined;

  if (member.phase === 'Failed') {
    const hasTimedOut = failureMessage === timeoutMessage;
    return hasTimedOut ? expectLateResult(member, claim, id) : forgetLastUpdate(member, claim, id);
  }
  if (member.phase !== 'Succeeded') return undefined;

  return (
    settleUnansweredTargets(rollout, member, claim) ??
    confirmSuccess(member, claim, rollout.now) ??
    forgetLastUpdate(member, claim, id)
  );
}

/**
 * Notes that the agent may be installing a target which the pool has replaced. The ready mark is
 * the last sign of that, and an uncordon would remove it.
 */
export function planReplacedTarget(member: RolloutNode, id?: string): Decision | undefined {
  const { claim } = member.marks;
  if (member.phase !== 'Ready' || claim === undefined) return undefined;

  return hasOutdatedClaim(member) ? expectLateResult(member, claim, id) : undefined;
}

/** Adds the claim's target to the unanswered ones, unless it is listed or an attempt names it. */
function expectLateResult(member: RolloutNode, claim: Claim, id?: string): Decision | undefined {
  const { name, node } = member;
  const unanswered = readUnansweredTargets(node);

  const isNoted =
    member.marks.attempt?.target === claim.target || unanswered.includes(claim.target);
  if (isNoted) return forgetLastUpdate(member, claim, id);

  const targets = [...unanswered, claim.target].join(' ');
  const write = annotateNode(node, { [unansweredAnnotation]: targets });
  return decide('configure', `Node/${name}`, 'its agent may still be at work', [write]);
}

function readUnansweredTargets(node: Node): readonly string[] {
  return annotationsOf(node)[unansweredAnnotation]?.split(' ') ?? [];
}

/** Handles a success on a node that has unanswered targets, and then removes their list. */
function settleUnansweredTargets(
  rollout: UpdateContext,
  member: RolloutNode,
  claim: Claim,
): Decision | undefined {
  const { name, node } = member;
  const unanswered = readUnansweredTargets(node);
  if (unanswered.length === 0) return undefined;

  // Once the ready mark is removed, a bare success is rejected, and the agent is asked again.
  const mayBeForEarlierTarget = unanswered.some((target) => target !== claim.target);
  if (member.marks.ready && mayBeForEarlierTarget) {
    const why = 'the success may answer an earlier target';
    return decide('acknowledge', `Node/${name}`, why, markNode(rollout, member, ['close gate']));
  }

  const write = annotateNode(node, { [unansweredAnnotation]: null });
  return decide('configure', `Node/${name}`, 'its agent has answered', [write]);
}

/**
 * Records a finished attempt on behalf of an agent that only sets a label, as the agent of GEP-0031
 * does. Until then only the ready mark ties the success to its target, and that mark is about to be
 * removed.
 */
function confirmSuccess(member: RolloutNode, claim: Claim, now: string): Decision | undefined {
  const { name, node, target, marks: nodeMarks } = member;
  if (claim.target !== target || !hasSuccessForReadyMark(member)) return undefined;
  if (hasAttemptAtOtherTarget(nodeMarks, target)) return undefined;

  const isRecorded = nodeMarks.attempt?.ended !== undefined && nodeMarks.attempt.target === target;
  if (isRecorded) return undefined;

  const attempt = formatAttempt({
    target,
    bootID: node.status?.nodeInfo?.bootID || 'unknown',
    started: nodeMarks.readySince ?? claim.since,
    ended: chooseAttemptEnd(claim, now),
  });
  const write = annotateNode(node, { [marks.attempt]: attempt });
  return decide('configure', `Node/${name}`, 'its agent has set the success label', [write]);
}

/**
 * Whether the node's success answers its current ready mark. A ready mark is written only to a node
 * without a result, so a success beside it cannot be left over from an earlier update.
 */
function hasSuccessForReadyMark({ node, marks: nodeMarks }: RolloutNode): boolean {
  // The phase only asks whether the label is present, but `false` must not pass for a success.
  // Gardener's agent uses another label, so this one may be absent.
  const value = node.metadata?.labels?.[marks.updateSuccessful] ?? 'true';
  const isSuccess = value === 'true' || value === '';
  return isSuccess && isReadyMarkCurrent(nodeMarks);
}

/** Whether an attempt names another target, and is not left over from a finished update. */
function hasAttemptAtOtherTarget(nodeMarks: NodeMarks, target: string): boolean {
  const attemptedTarget = nodeMarks.attempt?.target ?? target;
  if (attemptedTarget === target) return false;

  return hasOpenAttempt(nodeMarks) || hasAttemptEndedSinceClaim(nodeMarks);
}

/** Returns now, or else the first time after the claim, as `hasAttemptEndedSinceClaim` requires. */
function chooseAttemptEnd(claim: Claim, now: string): string {
  const claimedAt = parseTime(claim.since) ?? 0;
  return Date.parse(now) > claimedAt ? now : isoTime(claimedAt + 1);
}

/**
 * Removes the note of the target that the node had reached before this update. Without an attempt,
 * nothing else would show that the node may no longer run that target.
 */
function forgetLastUpdate(member: RolloutNode, claim: Claim, id?: string): Decision | undefined {
  const { name, node, marks: nodeMarks } = member;
  const reached = reachedTargetOf(node, id);
  if (reached === undefined || reached === claim.target) return undefined;
  if (hasAttemptAfterUpdateTo(nodeMarks, reached)) return undefined;

  const withoutNote = annotateReachedTarget(node, id, undefined);
  const write = annotateNode(node, { ...withoutNote, [marks.attempt]: null });
  return decide('configure', `Node/${name}`, `it may no longer run ${reached}`, [write]);
}

/** Whether the node has an attempt other than the one with which it reached that target. */
function hasAttemptAfterUpdateTo(nodeMarks: NodeMarks, reached: string): boolean {
  const { attempt } = nodeMarks;
  if (attempt === undefined) return false;

  const endedBeforeClaim = attempt.ended !== undefined && !hasAttemptEndedSinceClaim(nodeMarks);
  return attempt.target !== reached || !endedBeforeClaim;
}
