// Results of agents that only set a label. Such a label does not say which update it belongs to.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { formatAttempt } from '@gardener-inplace/node-state/agent';
import {
  hasOpenAttempt,
  isReadyMarkCurrent,
  hasAttemptEndedSinceClaim,
  timeoutMessage,
} from '@gardener-inplace/node-state/internal';
import { isoTime, parseTime } from '../../objects/time.js';
import { annotateNode, decide, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../../core/node.js';
import { markNode, type UpdateContext } from '../../core/steps/driver.js';
import { hasOutdatedClaim } from '../../core/steps/update.js';

/**
 * Node annotation, set by `planNodes`. The targets that timed out or were replaced while the node
 * was marked ready and showed no attempt, separated by spaces. The node's next success label may
 * belong to one of them.
 */
const unansweredAnnotation = 'inplace.gardener.cloud/unanswered-targets';

const unansweredTargets = (node: Node): readonly string[] =>
  annotationsOf(node)[unansweredAnnotation]?.split(' ') ?? [];

/** What the node has to show before its result is acted on. */
export function planBareResult(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const claimed = member.marks.claim?.target;
  if (claimed === undefined) return undefined;
  if (member.phase === 'Failed' && member.marks.failureMessage === timeoutMessage) {
    return expectLateResult(member, claimed);
  }
  if (member.phase === 'Failed') return forgetLastUpdate(member, claimed);
  if (member.phase !== 'Succeeded') return undefined;
  return (
    settleUnanswered(rollout, member, claimed) ??
    confirmSuccess(member, rollout.now) ??
    forgetLastUpdate(member, claimed)
  );
}

/**
 * An uncordon removes the ready mark, and with it the last sign that an agent may be installing a
 * replaced target.
 */
export const planReplacedTarget = (member: RolloutNode): Decision | undefined =>
  member.phase === 'Ready' && hasOutdatedClaim(member)
    ? expectLateResult(member, member.marks.claim!.target)
    : undefined;

function expectLateResult(member: RolloutNode, claimed: string): Decision | undefined {
  const { name, node, marks: nodeMarks } = member;
  const targets = unansweredTargets(node);
  if (nodeMarks.attempt?.target === claimed || targets.includes(claimed)) {
    return forgetLastUpdate(member, claimed);
  }
  const write = annotateNode(node, { [unansweredAnnotation]: [...targets, claimed].join(' ') });
  return decide('configure', `Node/${name}`, 'its agent may still be at work', [write]);
}

/** Without its ready mark, a bare success is rejected, and the agent is asked again. */
function settleUnanswered(
  rollout: UpdateContext,
  member: RolloutNode,
  claimed: string,
): Decision | undefined {
  const { name, node, marks: nodeMarks } = member;
  const targets = unansweredTargets(node);
  if (targets.length === 0) return undefined;
  if (nodeMarks.ready && targets.some((target) => target !== claimed)) {
    return decide(
      'acknowledge',
      `Node/${name}`,
      'the success may answer an earlier target',
      markNode(rollout, member, ['close gate']),
    );
  }
  return decide('configure', `Node/${name}`, 'its agent has answered', [
    annotateNode(node, { [unansweredAnnotation]: null }),
  ]);
}

/**
 * The agent of GEP-0031 only sets a label. A ready mark is written only to a node without a result,
 * so a success beside the current ready mark belongs to that mark. The mark is about to be removed,
 * so the attempt is recorded on the agent's behalf.
 */
function confirmSuccess(
  { name, node, target, marks: nodeMarks }: RolloutNode,
  now: string,
): Decision | undefined {
  const { claim, attempt, readySince } = nodeMarks;
  if (claim === undefined) return undefined;
  // The phase goes by the label's presence, but `false` must not pass for a success.
  const saysYes = ['true', ''].includes(node.metadata?.labels?.[marks.updateSuccessful] ?? 'true');
  const isAnswer = saysYes && claim.target === target && isReadyMarkCurrent(nodeMarks);
  const isForAnotherTarget =
    (attempt?.target ?? target) !== target &&
    (hasOpenAttempt(nodeMarks) || hasAttemptEndedSinceClaim(nodeMarks));
  const isNamed = attempt?.ended !== undefined && attempt.target === target;
  if (!isAnswer || isForAnotherTarget || isNamed) return undefined;
  const bootID = node.status?.nodeInfo?.bootID || 'unknown';
  const claimedAt = parseTime(claim.since) ?? 0;
  const ended = Date.parse(now) > claimedAt ? now : isoTime(claimedAt + 1);
  const text = formatAttempt({
    target: claim.target,
    bootID,
    started: readySince ?? claim.since,
    ended,
  });
  return decide('configure', `Node/${name}`, 'its agent has set the success label', [
    annotateNode(node, { [marks.attempt]: text }),
  ]);
}

/**
 * Without an attempt, nothing else would show that the node may no longer run the target that it
 * had reached.
 */
function forgetLastUpdate(
  { name, node, marks: nodeMarks }: RolloutNode,
  claimed: string,
): Decision | undefined {
  const { attempt } = nodeMarks;
  const reached = annotationsOf(node)[marks.reachedTarget];
  const isAboutLastUpdate =
    attempt === undefined ||
    (attempt.target === reached &&
      attempt.ended !== undefined &&
      !hasAttemptEndedSinceClaim(nodeMarks));
  if (reached === undefined || reached === claimed || !isAboutLastUpdate) return undefined;
  const write = annotateNode(node, { [marks.reachedTarget]: null, [marks.attempt]: null });
  return decide('configure', `Node/${name}`, `it may no longer run ${reached}`, [write]);
}
