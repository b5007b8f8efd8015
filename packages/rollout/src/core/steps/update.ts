import { marks } from '@gardener-inplace/api';
import { isControlPlaneNode, isMoment } from '@gardener-inplace/api/helpers';
import { transitionFor } from '@gardener-inplace/node-state';
import {
  hasRetryRequest,
  isAgentUpdatingHost,
  hasAttemptEndedSinceClaim,
} from '@gardener-inplace/node-state/internal';
import { checkDrained, drainWrites } from '../../drain/writes.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { claimTime } from '../../node/history.js';
import { cancelsDrain } from '../../node/hold.js';
import { annotateNode, decide, decideEach, type Decision } from '../../objects/write.js';
import { minute, parseTimeout } from '../../objects/time.js';
import { awaitedTrial, whyCanceled, whyUnwanted } from './cancel-drain.js';
import { quorumBlocker, rebootBlocker, rebootRequest } from '../gates/control-plane.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { planDrainStep } from './drain.js';
import { isDrainedElsewhere, markNode, mirror, transition, type UpdateContext } from './driver.js';

/** Takes every node that holds a slot one step further: drain, ready mark, deadline, result. */
export const planUpdates = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (member) => {
    if (member.isGoing) return undefined;
    if (member.phase === 'Draining') {
      return whyStopped(rollout, member) === undefined ? drain(rollout, member) : undefined;
    }
    if (member.phase === 'Updating' && rebootRequest(member) !== undefined) {
      return answerReboot(rollout, member);
    }
    if (member.phase === 'Ready' || member.phase === 'Updating') {
      return watchDeadline(rollout, member);
    }
    if (member.phase === 'Failed') {
      return acceptFailure(rollout, member) ?? answerReboot(rollout, member);
    }
    return member.phase === 'Succeeded' ? acceptSuccess(rollout, member) : undefined;
  });

const whyStopped = (rollout: UpdateContext, member: RolloutNode): string | undefined =>
  member.marks.claim === undefined || isDrainedElsewhere(rollout, member)
    ? undefined
    : whyCanceled(rollout, member);

const cancelTransition = () => transitionFor('Draining', 'drain-given-up', 'orchestrator')!;

function cancelDrain(
  rollout: UpdateContext,
  member: RolloutNode,
  cause: string,
): Decision | undefined {
  const effects = cancelTransition().then.filter((effect) => effect !== 'remember refusal');
  return decide(
    'give-up',
    `Node/${member.name}`,
    `${cause}; the node is uncordoned without an update`,
    markNode(rollout, member, effects),
  );
}

/**
 * The only step in a pool whose policy or record cannot be read: a user must still be able to
 * cancel a drain and get the node back.
 */
export const planCancellationsByHold = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (member) => {
    const isOurDrain =
      member.phase === 'Draining' && member.marks.claim !== undefined && !member.isGoing;
    const cause =
      isOurDrain && cancelsDrain(member.node, rollout.now)
        ? whyUnwanted(rollout, member)
        : undefined;
    return cause === undefined ? undefined : cancelDrain(rollout, member, cause);
  });

/**
 * Gives back the nodes whose pods do not leave, or whose drain is canceled: a cordon for nothing
 * only costs capacity.
 */
export const planCanceledDrains = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (member) => {
    if (member.phase !== 'Draining' || member.isGoing || isDrainedElsewhere(rollout, member)) {
      return undefined;
    }
    const cause = whyStopped(rollout, member);
    if (cause !== undefined) return cancelDrain(rollout, member, cause);
    const { plan, canceledDrain } = planDrainStep(rollout, member) ?? {};
    if (canceledDrain === undefined) return undefined;
    const { why, then } = cancelTransition();
    // A user's selection stays, so that the node gets its next turn like any other.
    const effects = then.filter(
      (effect) => effect !== 'remove selected' || !hasManualSelection(member),
    );
    return decide(
      'give-up',
      `Node/${member.name}`,
      `${plan?.givenUp}; ${why}`,
      markNode(rollout, member, effects, canceledDrain),
    );
  });

export const isOutdatedClaim = ({ marks: { claim }, target }: RolloutNode): boolean =>
  claim !== undefined && target !== undefined && claim.target !== target;

function drain(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { name, marks: nodeMarks } = member;
  const { claim } = nodeMarks;
  if (claim === undefined) return undefined;
  // If the pool has returned to the node's version, `planCandidates` cancels the drain.
  if (isOutdatedClaim(member)) return member.isUpdated ? undefined : retarget(rollout, member);
  if (hasAttemptEndedSinceClaim(nodeMarks)) {
    return transition(rollout, member, ['select', 'run-over'], {
      claim: { target: claim.target, since: claimTime(nodeMarks, rollout.now) },
    });
  }
  if (isDrainedElsewhere(rollout, member)) return undefined;
  if (rollout.driver.appliedConfiguration?.(member) === 'wanted') {
    return finishAtOnce(rollout, member);
  }
  if (!nodeMarks.cordoned) return undefined;
  const { plan, before, after, loadBalancers } = planDrainStep(rollout, member)!;
  if (loadBalancers !== undefined) {
    return decide(
      'drain',
      `Node/${name}`,
      'the node leaves its load balancers before its pods go',
      before,
    );
  }
  if (!plan.isDrained) {
    const { why, writes } = drainWrites(plan, rollout.now);
    return decide('drain', `Node/${name}`, why, [...before, ...writes, ...after]);
  }
  // The template has changed, and the claim can follow only once the driver is ready for the new
  // one.
  if (member.target === undefined) return undefined;
  if ((quorumBlocker(rollout, member) ?? awaitedTrial(rollout, member)) !== undefined) {
    return undefined;
  }
  const hasPeers = isControlPlaneNode(member.node) && rollout.controlPlane()!.size > 1;
  const row = transitionFor('Draining', 'drained', 'orchestrator')!;
  const decision = decide('mark-ready', `Node/${name}`, row.why, [
    ...checkDrained(name, claim.since, rollout.policy.drainPodSelector),
    ...mirror(rollout, member, 'drained'),
    ...markNode(rollout, member, hasPeers ? [...row.then, 'ask before reboot'] : row.then),
  ])!;
  return isControlPlaneNode(member.node)
    ? { ...decision, reliesOn: [...rollout.controlPlane()!.keys()] }
    : decision;
}

/** The wait may be long and is not the update's fault, so its timeout starts again afterwards. */
function answerReboot(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const request = rebootRequest(member);
  const { now } = rollout;
  const answer = (why: string, notes: Record<string, string>) =>
    decide('configure', `Node/${member.name}`, why, [annotateNode(member.node, notes)])!;
  if (request === undefined || !isAgentUpdatingHost(member)) return undefined;
  if (!isMoment(request) || Date.parse(request) > Date.parse(now) + minute) {
    return answer('its agent asks to reboot', { [marks.reboot]: `seen ${now}` });
  }
  if (rebootBlocker(rollout, member) !== undefined) return undefined;
  const notes = {
    [marks.reboot]: 'agreed',
    ...(member.marks.readySince && { [marks.readySince]: now }),
  };
  return {
    ...answer('the other control plane nodes are alive, so it may reboot', notes),
    reliesOn: [...(rollout.controlPlane()?.keys() ?? [])],
  };
}

/** An agent never reports a configuration that it has applied before. */
const finishAtOnce = (rollout: UpdateContext, member: RolloutNode): Decision | undefined =>
  transition(rollout, member, ['acknowledge', 'already-updated']);

function watchDeadline(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { policy, driver, now } = rollout;
  const { name, marks: nodeMarks, phase, settings } = member;
  const applied = phase === 'Ready' ? driver.appliedConfiguration?.(member) : undefined;
  if (applied === 'wanted') return finishAtOnce(rollout, member);
  const since = readyMarkSince(nodeMarks);
  if (since === undefined) return undefined;
  const isOver =
    Date.parse(now) - Date.parse(since) >
    parseTimeout(settings.updateTimeout, policy.updateTimeoutMilliseconds);
  if (!isOver || applied === 'stale') return driver.whileUpdating?.(member);
  const row = transitionFor(phase, 'deadline-passed', 'orchestrator')!;
  const recorded = mirror(rollout, member, 'overdue');
  return decide(
    'fail-overdue',
    `Node/${name}`,
    row.why,
    recorded.length > 0 ? recorded : markNode(rollout, member, row.then),
  );
}

function acceptFailure(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  if (!hasManualSelection(member) && isOutdatedClaim(member)) return retarget(rollout, member);
  const retry =
    hasRetryRequest(member.node) && member.marks.claim !== undefined
      ? retarget(rollout, member)
      : undefined;
  if (retry !== undefined) return { ...retry, why: 'a user asked for a retry' };
  // The ready mark of an overdue node stays, so that a late success still counts.
  return member.isOverdue ? undefined : acknowledge(rollout, member, 'failed');
}

function acceptSuccess(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const success = rollout.driver.judgeSuccess(member);
  if (success.is === 'for another target') return reject(rollout, member);
  if (success.is === 'outdated') return retarget(rollout, member);
  return success.is === 'unconfirmed' && member.marks.claim !== undefined
    ? undefined
    : acknowledge(rollout, member, 'succeeded');
}

function acknowledge(
  rollout: UpdateContext,
  member: RolloutNode,
  result: 'failed' | 'succeeded',
): Decision | undefined {
  const row = transitionFor(member.phase, 'acknowledged', 'orchestrator')!;
  const writes = [
    ...mirror(rollout, member, result),
    ...(member.marks.ready ? markNode(rollout, member, row.then) : []),
  ];
  return decide('acknowledge', `Node/${member.name}`, row.why, writes);
}

/**
 * Another run may reach the right target, but after a few the node fails, so that a user notices.
 */
function reject(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { attempt, claim, rejectedResults } = member.marks;
  const event =
    rejectedResults >= rollout.policy.maximumRejectedResults
      ? 'rejected-too-often'
      : 'result-rejected';
  const message = `The agent keeps reporting success for ${attempt?.target ?? 'no target'} instead of ${claim?.target ?? 'no target'}`;
  return transition(rollout, member, ['repair', event], { message });
}

/** Claims the node for the wanted target, and drains it again. */
function retarget(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { target, marks: nodeMarks } = member;
  return target === undefined
    ? undefined
    : transition(rollout, member, ['select', 'retargeted'], {
        claim: { target, since: claimTime(nodeMarks, rollout.now) },
      });
}
