import { marks } from '@gardener-inplace/api';
import { isControlPlaneNode, isMoment } from '@gardener-inplace/api/helpers';
import { transitionFor } from '@gardener-inplace/node-state';
import { hasRetryRequest, isAtWork, isRunOver } from '@gardener-inplace/node-state/internal';
import { checkDrained, drainWrites } from '../../drain/writes.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { claimTime } from '../../node/history.js';
import { cancelsDrain } from '../../node/hold.js';
import { annotateNode, decide, decideEach, type Decision } from '../../objects/write.js';
import { minute, timeoutOf } from '../../objects/time.js';
import { awaitedTrial, whyCanceled, whyUnwanted } from './cancel-drain.js';
import { quorumBlocker, rebootBlocker, rebootRequest } from '../gates/control-plane.js';
import { isSelectedByUser, type RolloutNode } from '../node.js';
import { drainOf } from './drain.js';
import { isDrainedElsewhere, markNode, mirror, transition, type UpdateContext } from './driver.js';

/** Takes every node that holds a slot one step further: drain, ready mark, deadline, result. */
export const planUpdates = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (each) => {
    if (each.isGoing) return undefined;
    if (each.phase === 'Draining') {
      return whyStopped(rollout, each) === undefined ? drain(rollout, each) : undefined;
    }
    if (each.phase === 'Updating' && rebootRequest(each) !== undefined) {
      return answerReboot(rollout, each);
    }
    if (each.phase === 'Ready' || each.phase === 'Updating') return watchDeadline(rollout, each);
    if (each.phase === 'Failed') return acceptFailure(rollout, each) ?? answerReboot(rollout, each);
    return each.phase === 'Succeeded' ? acceptSuccess(rollout, each) : undefined;
  });

const whyStopped = (rollout: UpdateContext, each: RolloutNode): string | undefined =>
  each.marks.claim === undefined || isDrainedElsewhere(rollout, each)
    ? undefined
    : whyCanceled(rollout, each);

const cancelTransition = () => transitionFor('Draining', 'drain-given-up', 'orchestrator')!;

function cancelDrain(
  rollout: UpdateContext,
  each: RolloutNode,
  cause: string,
): Decision | undefined {
  const effects = cancelTransition().then.filter((effect) => effect !== 'remember refusal');
  return decide(
    'give-up',
    `Node/${each.name}`,
    `${cause}; the node is uncordoned without an update`,
    markNode(rollout, each, effects),
  );
}

/**
 * The only step in a pool whose policy or record cannot be read: a user must still be able to
 * cancel a drain and get the node back.
 */
export const planCanceled = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (each) => {
    const isOurDrain = each.phase === 'Draining' && each.marks.claim !== undefined && !each.isGoing;
    const cause =
      isOurDrain && cancelsDrain(each.node, rollout.now) ? whyUnwanted(rollout, each) : undefined;
    return cause === undefined ? undefined : cancelDrain(rollout, each, cause);
  });

/**
 * Gives back the nodes whose pods do not leave, or whose drain is canceled: a cordon for nothing
 * only costs capacity.
 */
export const planCanceledDrains = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (each) => {
    if (each.phase !== 'Draining' || each.isGoing || isDrainedElsewhere(rollout, each)) {
      return undefined;
    }
    const cause = whyStopped(rollout, each);
    if (cause !== undefined) return cancelDrain(rollout, each, cause);
    const { plan, canceledDrain } = drainOf(rollout, each) ?? {};
    if (canceledDrain === undefined) return undefined;
    const { why, then } = cancelTransition();
    // A user's selection stays, so that the node gets its next turn like any other.
    const effects = then.filter(
      (effect) => effect !== 'remove selected' || !isSelectedByUser(each),
    );
    return decide(
      'give-up',
      `Node/${each.name}`,
      `${plan?.givenUp}; ${why}`,
      markNode(rollout, each, effects, canceledDrain),
    );
  });

export const isOutdatedClaim = ({ marks: { claim }, target }: RolloutNode): boolean =>
  claim !== undefined && target !== undefined && claim.target !== target;

function drain(rollout: UpdateContext, each: RolloutNode): Decision | undefined {
  const { name, marks: found } = each;
  const { claim } = found;
  if (claim === undefined) return undefined;
  // If the pool has returned to the node's version, `planCandidates` cancels the drain.
  if (isOutdatedClaim(each)) return each.isUpdated ? undefined : retarget(rollout, each);
  if (isRunOver(found)) {
    return transition(rollout, each, ['select', 'run-over'], {
      claim: { target: claim.target, since: claimTime(found, rollout.now) },
    });
  }
  if (isDrainedElsewhere(rollout, each)) return undefined;
  if (rollout.driver.appliedConfiguration?.(each) === 'wanted') return finishAtOnce(rollout, each);
  if (!found.cordoned) return undefined;
  const { plan, before, after, loadBalancers } = drainOf(rollout, each)!;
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
  if (each.target === undefined) return undefined;
  if ((quorumBlocker(rollout, each) ?? awaitedTrial(rollout, each)) !== undefined) return undefined;
  const hasPeers = isControlPlaneNode(each.node) && rollout.controlPlane()!.size > 1;
  const row = transitionFor('Draining', 'drained', 'orchestrator')!;
  const decision = decide('mark-ready', `Node/${name}`, row.why, [
    ...checkDrained(name, claim.since, rollout.policy.drainPodSelector),
    ...mirror(rollout, each, 'drained'),
    ...markNode(rollout, each, hasPeers ? [...row.then, 'ask before reboot'] : row.then),
  ])!;
  return isControlPlaneNode(each.node)
    ? { ...decision, reliesOn: [...rollout.controlPlane()!.keys()] }
    : decision;
}

/** The wait may be long and is not the update's fault, so its timeout starts again afterwards. */
function answerReboot(rollout: UpdateContext, each: RolloutNode): Decision | undefined {
  const request = rebootRequest(each);
  const { now } = rollout;
  const answer = (why: string, notes: Record<string, string>) =>
    decide('configure', `Node/${each.name}`, why, [annotateNode(each.node, notes)])!;
  if (request === undefined || !isAtWork(each)) return undefined;
  if (!isMoment(request) || Date.parse(request) > Date.parse(now) + minute) {
    return answer('its agent asks to reboot', { [marks.reboot]: `seen ${now}` });
  }
  if (rebootBlocker(rollout, each) !== undefined) return undefined;
  const notes = {
    [marks.reboot]: 'agreed',
    ...(each.marks.readySince && { [marks.readySince]: now }),
  };
  return {
    ...answer('the other control plane nodes are alive, so it may reboot', notes),
    reliesOn: [...(rollout.controlPlane()?.keys() ?? [])],
  };
}

/** An agent never reports a configuration that it has applied before. */
const finishAtOnce = (rollout: UpdateContext, each: RolloutNode): Decision | undefined =>
  transition(rollout, each, ['acknowledge', 'already-updated']);

function watchDeadline(rollout: UpdateContext, each: RolloutNode): Decision | undefined {
  const { policy, driver, now } = rollout;
  const { name, marks: found, phase, settings } = each;
  const applied = phase === 'Ready' ? driver.appliedConfiguration?.(each) : undefined;
  if (applied === 'wanted') return finishAtOnce(rollout, each);
  const since = readyMarkSince(found);
  if (since === undefined) return undefined;
  const isOver =
    Date.parse(now) - Date.parse(since) >
    timeoutOf(settings.updateTimeout, policy.updateTimeoutMilliseconds);
  if (!isOver || applied === 'stale') return driver.whileUpdating?.(each);
  const row = transitionFor(phase, 'deadline-passed', 'orchestrator')!;
  const recorded = mirror(rollout, each, 'overdue');
  return decide(
    'fail-overdue',
    `Node/${name}`,
    row.why,
    recorded.length > 0 ? recorded : markNode(rollout, each, row.then),
  );
}

function acceptFailure(rollout: UpdateContext, each: RolloutNode): Decision | undefined {
  if (!isSelectedByUser(each) && isOutdatedClaim(each)) return retarget(rollout, each);
  const retry =
    hasRetryRequest(each.node) && each.marks.claim !== undefined
      ? retarget(rollout, each)
      : undefined;
  if (retry !== undefined) return { ...retry, why: 'a user asked for a retry' };
  // The ready mark of an overdue node stays, so that a late success still counts.
  return each.isOverdue ? undefined : acknowledge(rollout, each, 'failed');
}

function acceptSuccess(rollout: UpdateContext, each: RolloutNode): Decision | undefined {
  const success = rollout.driver.judgeSuccess(each);
  if (success.is === 'for another target') return reject(rollout, each);
  if (success.is === 'outdated') return retarget(rollout, each);
  return success.is === 'unconfirmed' && each.marks.claim !== undefined
    ? undefined
    : acknowledge(rollout, each, 'succeeded');
}

function acknowledge(
  rollout: UpdateContext,
  each: RolloutNode,
  result: 'failed' | 'succeeded',
): Decision | undefined {
  const row = transitionFor(each.phase, 'acknowledged', 'orchestrator')!;
  const writes = [
    ...mirror(rollout, each, result),
    ...(each.marks.ready ? markNode(rollout, each, row.then) : []),
  ];
  return decide('acknowledge', `Node/${each.name}`, row.why, writes);
}

/**
 * Another run may reach the right target, but after a few the node fails, so that a user notices.
 */
function reject(rollout: UpdateContext, each: RolloutNode): Decision | undefined {
  const { attempt, claim, rejectedResults } = each.marks;
  const event =
    rejectedResults >= rollout.policy.maximumRejectedResults
      ? 'rejected-too-often'
      : 'result-rejected';
  const message = `The agent keeps reporting success for ${attempt?.target ?? 'no target'} instead of ${claim?.target ?? 'no target'}`;
  return transition(rollout, each, ['repair', event], { message });
}

/** Claims the node for the wanted target, and drains it again. */
function retarget(rollout: UpdateContext, each: RolloutNode): Decision | undefined {
  const { target, marks: found } = each;
  return target === undefined
    ? undefined
    : transition(rollout, each, ['select', 'retargeted'], {
        claim: { target, since: claimTime(found, rollout.now) },
      });
}
