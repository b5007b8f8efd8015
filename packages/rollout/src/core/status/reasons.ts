import type { Pod } from '@gardener-inplace/api';
import { isAdmissionDenial } from '@gardener-inplace/node-state/internal';
import { makeRoomHelp } from '../../drain/budget-help.js';
import { describeDrainBlocker } from '../../drain/budgets.js';
import { isUnreachable } from '../../drain/force.js';
import { permanentDrainBlocker } from '../../drain/override.js';
import type { EvictionAnswer } from '../../drain/plan-types.js';
import { isLeftForLast } from '../../drain/pod-step.js';
import { clockSkewMilliseconds, podsToDrain } from '../../drain/pods.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { holdBlocker } from '../../node/hold.js';
import {
  advice,
  because,
  blocked,
  type Blocker,
  type BlockerCode,
  retryAdvice,
} from '../../objects/blocker.js';
import { listed, own, podName } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import { shownTime, parseTimeout, timestamp } from '../../objects/time.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { timeText } from '../../policy/time-zones.js';
import { quorumBlocker, rebootBlocker, rebootRequest } from '../gates/control-plane.js';
import { unplacedClause } from '../gates/canceled-drains.js';
import type { RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import { startupAllowance } from '../observe/pods.js';
import { isJustBack } from '../observe/unreleased-slots.js';
import { whyUpdateIsUnwanted } from '../steps/cancel-drain.js';
import { choosePodToBlame, describeStuckPod, type Drain, planDrainStep } from '../steps/drain.js';
import { drainedNodeBlocker } from '../steps/drained-node.js';
import type { RolloutContext } from '../types.js';
import { allAwaitTheirTurn, inTurnAdvice } from './budget-turns.js';

// What a node waits for at the steps that look the same under every orchestrator.

/** The end of a wait, unless it has passed or is not known. */
export function futureDeadline(
  since: string | undefined,
  milliseconds: number,
  now: string,
): string | undefined {
  const end = Date.parse(since ?? '') + milliseconds;
  return end > Date.parse(now) && end < Date.UTC(9999, 0) ? timestamp(end) : undefined;
}

/** A retry would wait for ever for a host that now has another Node. */
const unreachableAdvice = (node: string) =>
  advice({
    type: 'give-up',
    node,
    intro: 'bring the node back and retry the update; if it is gone, or back under another name,',
  });

/** What a node waits for from its ready mark until its agent succeeds. */
export function updateReason(
  { name, node, phase, marks }: Pick<RolloutNode, 'name' | 'node' | 'phase' | 'marks'>,
  timeoutMilliseconds: number,
  now: string,
  updater = 'the node agent',
): Blocker {
  const { attempt, failureMessage, results, reason } = marks;
  const isReported = results.includes('failed') || reason === 'UpdateFailed';
  if (phase === 'Failed') {
    const failure = failureReason(
      name,
      failureMessage ?? (isReported ? `${updater} reported a failure` : undefined),
    );
    return isUnreachable(node)
      ? blocked('FAILED', failure.cause, unreachableAdvice(name))
      : failure;
  }
  // gardener-node-agent does not record when it starts, so a node in phase `Ready` may already be
  // updating.
  const cause =
    phase === 'Updating' && attempt
      ? `${updater} has been updating since ${shownTime(attempt.started)}`
      : `waiting for ${updater}`;
  const until = futureDeadline(readyMarkSince(marks), timeoutMilliseconds, now);
  // Whatever obeys the ready label records its start within moments.
  const isLate =
    phase === 'Ready' &&
    reason !== 'ReadyForUpdate' &&
    futureDeadline(marks.readySince, startupAllowance, now) === undefined;
  return blocked('AGENT', cause, {
    until,
    shownAs: until === undefined || isLate ? undefined : 'UPDATING',
  });
}

/** A node that has reported success and is not Ready. */
export const notReadyReason = (member: Pick<RolloutNode, 'marks'>, now: string): Blocker =>
  isJustBack(member, Date.parse(now)) ? reasons.starting : reasons.notReady;

/** The same where the driver knows the node's own timeout. */
export const updateReasonIn = (rollout: RolloutContext, member: RolloutNode): Blocker =>
  (member.phase === 'Updating' && rebootRequest(member) !== undefined
    ? rebootBlocker(rollout, member)
    : undefined) ??
  updateReason(
    member,
    parseTimeout(member.settings.updateTimeout, rollout.policy.updateTimeoutMilliseconds),
    rollout.now,
    rollout.driver.updater,
  );

/**
 * A wait for a machine controller's drain, with the drain's deadline unless it has an end of its
 * own.
 */
export function untilDrained(
  { policy, now }: RolloutContext,
  { marks, settings }: RolloutNode,
  blocker: Blocker,
): Blocker {
  const timeout = parseTimeout(settings.drainTimeout, policy.drainTimeoutMilliseconds);
  const until =
    blocker.until ?? futureDeadline(marks.claim?.since ?? marks.reasonSince, timeout, now);
  return until === undefined ? blocker : { ...blocker, until };
}

export const failureReason = (
  name: string,
  message = 'the update did not finish in time',
): Blocker => blocked('FAILED', message, retryAdvice(name));

/**
 * Why the pool starts no node, as the reason of one that waits. It is not the waiting node that is
 * degraded or lost.
 */
export const waitReason = (blocker: Blocker): Blocker =>
  blocker.code === 'NODE_WORSE' || blocker.code === 'NODE_LOST'
    ? { ...blocker, code: 'NO_FREE_SLOT' }
    : blocker;

/** What a node waits for while we drain it. What does not move is named before what does. */
export function drainReason(rollout: RolloutContext, member: RolloutNode): Blocker {
  const drain = planDrainStep(rollout, member);
  if (drain === undefined) return blocked('SLOT', 'its selection is about to be stored');
  const unwanted = whyUpdateIsUnwanted(rollout, member);
  if (unwanted !== undefined) return blocked('DRAIN', `${unwanted}, so it is uncordoned next`);
  const { plan, deadline, loadBalancers } = drain;
  if (loadBalancers !== undefined) return loadBalancerReason(rollout, loadBalancers.until);
  if (plan.isUnreachable && !isUnreachable(member.node)) return rollout.silenceOn(member.name)!;
  if (plan.isUnreachable) {
    return blocked(
      'NODE_UNREACHABLE',
      'the node is unreachable, and its pods may still be running',
      {
        help: 'repair it, or power it off and add the taint node.kubernetes.io/out-of-service',
      },
    );
  }
  if (plan.givenUp !== undefined) return blocked('DRAIN_GIVEN_UP', plan.givenUp);
  if (plan.isDrained && member.target === undefined && member.selection !== 'handed-over') {
    return member.isPaused
      ? reasons.paused
      : blocked('START', 'drained, and about to get the new target');
  }
  if (plan.isDrained) {
    return quorumBlocker(rollout, member) ?? drainedNodeBlocker(rollout, member) ?? reasons.drained;
  }
  const until = futureDeadline(rollout.now, deadline - Date.parse(rollout.now), rollout.now);
  return { ...(until !== undefined && { until }), ...podsReason(rollout, member, drain) };
}

function loadBalancerReason({ policy }: RolloutContext, until: string | undefined): Blocker {
  if (until === undefined) return blocked('DRAIN', 'it leaves its load balancers next');
  return blocked(
    'LEAVING_LOAD_BALANCERS',
    `leaving its load balancers until ${timeText(until, policy.timeZone)}`,
    { until },
  );
}

function podsReason(rollout: RolloutContext, member: RolloutNode, drain: Drain): Blocker {
  const { plan, stuck, refusal } = drain;
  const force =
    rollout.policy.onDrainTimeout === 'force'
      ? '; without progress, the pod is deleted after the timeout'
      : '';
  const ordinary = allAwaitTheirTurn(rollout, member, drain) ? inTurnAdvice : undefined;
  const end =
    plan.asksUntil === undefined || ordinary !== undefined
      ? force
      : `; without progress, the drain is canceled at ${shownTime(plan.asksUntil)}`;
  const refused = plan.force === undefined ? refusal : undefined;
  const blamed = choosePodToBlame(rollout, stuck);
  const blocker = plan.force === undefined ? blamed?.eviction?.blocker : undefined;
  if (blocker !== undefined) {
    const help = unplacedClause(rollout, blamed!.eviction) === '' ? blocker.help : makeRoomHelp;
    return blocked(
      blocker.code,
      `${describeStuckPod(rollout, blamed!, refused)}${end}`,
      ordinary ?? { help },
    );
  }
  if (refused !== undefined) {
    const code = isAdmissionDenial(refused.detail)
      ? refusals.blocked
      : (own(refusals, refused.outcome) ?? refusals.error);
    return blocked(code, `pod ${refused.pod}: ${refused.detail}${end}`, ordinary);
  }
  const returned = returnedPod(rollout, member);
  if (returned !== undefined) {
    const help = 'remove spec.nodeName from its workload, or let its pods tolerate the cordon';
    return blocked(
      'PODS_LEAVING',
      `pod ${podName(returned)}: it came back despite the cordon${end}`,
      { help },
    );
  }
  if (plan.evict.length > 0) return blocked('DRAIN', `${podsAre(plan.evict.length)} evicted next`);
  const deleted = plan.end.length + plan.remove.length;
  if (deleted > 0) return blocked('DRAIN', `${podsAre(deleted)} deleted next`);
  const [leaving] = plan.waiting;
  const last = rollout
    .podsOn(member.name)
    .filter((pod) => isLeftForLast(plan, pod))
    .map(podName);
  const isOnlyCritical = last.length === plan.waiting.length;
  const then = last.length === 0 ? '' : `; critical pods leave last: ${listed(last, 3)}`;
  if (leaving !== undefined && !(isOnlyCritical && plan.volumes.length > 0)) {
    return blocked(
      'PODS_LEAVING',
      `pod ${leaving.pod}: ${leaving.why}${isOnlyCritical ? '' : then}`,
    );
  }
  const [volume = ''] = plan.volumes;
  return blocked(
    'VOLUMES',
    `volume ${volume} is still ${member.node.status?.volumesInUse?.includes(volume) ? 'in use' : 'attached'}${then}`,
  );
}

/**
 * A pod that has to leave although it was created after the cordon. The scheduler does not place
 * such a pod, so its workload did.
 */
function returnedPod(
  { podsOn, disruptions }: RolloutContext,
  member: RolloutNode,
): Pod | undefined {
  const since = drainStartOf(member);
  const cordonedAt = Date.parse(since ?? '') + clockSkewMilliseconds;
  const leaving = podsToDrain(
    selectedPods(podsOn(member.name), disruptions.facts.podSelector),
    since,
  );
  return leaving.find(({ metadata }) => Date.parse(metadata?.creationTimestamp ?? '') > cordonedAt);
}

/** Throttling and missing permissions must not be blamed on a disruption budget. */
const refusals: Readonly<Record<Exclude<EvictionAnswer['outcome'], 'accepted'>, BlockerCode>> = {
  blocked: 'EVICTION_BLOCKED',
  throttled: 'EVICTION_THROTTLED',
  'several-budgets': 'SEVERAL_BUDGETS',
  forbidden: 'EVICTION_FORBIDDEN',
  error: 'EVICTION_ERROR',
};

const podsAre = (count: number): string => (count === 1 ? '1 pod is' : `${count} pods are`);

/** A disruption budget that blocks the node's drain however long it waits. */
export function budgetReason({ disruptions }: RolloutContext, name: string): Blocker | undefined {
  const blocker = disruptions.on(name).map(permanentDrainBlocker).find(Boolean);
  return blocker && blocked(blocker.code, describeDrainBlocker(blocker), { help: blocker.help });
}

/** A node that is up to date, with whatever would get in the way of its next update. */
export function doneReason(rollout: RolloutContext, { name, node }: RolloutNode): Blocker {
  const hold = holdBlocker(node, rollout.now);
  if (hold !== undefined) return because('DONE', `up to date, and ${hold.cause}`, hold);
  const stall = budgetReason(rollout, name);
  return stall === undefined
    ? blocked('DONE', 'up to date')
    : because('DONE', `up to date, but its next drain may stall on ${stall.cause}`, stall);
}
