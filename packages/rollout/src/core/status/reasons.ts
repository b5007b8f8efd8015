// Says what a node waits for at the steps that are the same for every kind of pool: its drain, its
// update, and the time after that.
import type { NodeMarks } from '@gardener-inplace/node-state';
import { describeDrainBlocker } from '../../drain/budgets.js';
import {
  hasForceCondition,
  isUnreachable,
  outOfServiceTaint,
  reportsNotReady,
  reportsReadOnly,
} from '../../drain/force.js';
import { permanentDrainBlocker } from '../../drain/override.js';
import { holdBlocker } from '../../node/hold.js';
import { readyMarkSince } from '../../node/other-programs.js';
import {
  advice,
  blocked,
  type Blocker,
  createBlocker,
  derivedBlocker,
  isDegradedOrLost,
  retryAdvice,
} from '../../objects/blocker.js';
import { isTerminating } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import { farFuture, formatTime, parseTime, parseTimeout, timestamp } from '../../objects/time.js';
import { timeText } from '../../policy/time-zones.js';
import { quorumBlocker, rebootBlocker, rebootRequest } from '../gates/control-plane.js';
import type { RolloutNode } from '../node.js';
import { startupAllowance } from '../observe/pod-problems.js';
import { isJustBack } from '../observe/unreleased-slots.js';
import { whyUpdateIsUnwanted } from '../steps/cancel-drain.js';
import { type Drain, planDrainStep } from '../steps/drain.js';
import { drainedNodeBlocker } from '../steps/drained-node.js';
import type { RolloutContext } from '../types.js';
import { whyNodeIsNotEmpty } from './pod-reasons.js';

type UpdatingNode = Pick<RolloutNode, 'name' | 'node' | 'phase' | 'marks'>;

/** Says what a node waits for while we drain it. */
export function drainReason(rollout: RolloutContext, member: RolloutNode): Blocker {
  const drain = planDrainStep(rollout, member);
  if (drain === undefined) return blocked('SLOT', 'its selection is about to be stored');

  const whyUnwanted = whyUpdateIsUnwanted(rollout, member);
  if (whyUnwanted !== undefined) {
    return blocked('DRAIN', `${whyUnwanted}, so it is uncordoned next`);
  }

  const { plan, deadline, loadBalancers } = drain;
  if (loadBalancers !== undefined) return loadBalancerReason(rollout, loadBalancers.until);
  if (plan.isUnreachable) return silentKubeletReason(rollout, member);
  if (plan.givenUp !== undefined) return blocked('DRAIN_GIVEN_UP', plan.givenUp);
  if (plan.isDrained) return drainedNodeReason(rollout, member);

  const obstacle = whyNodeIsNotEmpty(rollout, member, drain);
  const blocker = isHeldUpByBrokenNode(rollout, member, drain)
    ? createBlocker({ code: obstacle.code, cause: obstacle.cause, help: forceHelp })
    : obstacle;
  const until = formatIfAhead(deadline, rollout.now);
  return until === undefined ? blocker : { until, ...blocker };
}

/** The taint forces a drain in every kind of pool, and Kubernetes detaches the volumes for it. */
const forceHelp =
  'repair the node; to force its drain, power it off and add the taint ' +
  `${outOfServiceTaint}=nodeshutdown:NoExecute`;

/** Whether the node itself keeps pods from leaving, and its drain is not forced without a user. */
function isHeldUpByBrokenNode(
  { isMeltdown }: RolloutContext,
  { node, settings }: RolloutNode,
  { plan, stuck }: Drain,
): boolean {
  if (plan.force !== undefined) return false;
  if (hasForceCondition(node, settings) && !isMeltdown) return false;
  if (reportsNotReady(node)) return true;

  // On a node that is ready, the condition may be old. It counts only if pods fail to terminate.
  return reportsReadOnly(node) && stuck.some(({ pod }) => isTerminating(pod));
}

function loadBalancerReason({ policy }: RolloutContext, until: string | undefined): Blocker {
  if (until === undefined) return blocked('DRAIN', 'it leaves its load balancers next');

  const cause = `leaving its load balancers until ${timeText(until, policy.timeZone)}`;
  return blocked('LEAVING_LOAD_BALANCERS', cause, { until });
}

function silentKubeletReason(rollout: RolloutContext, { name, node }: RolloutNode): Blocker {
  // A kubelet's Lease expires before its node turns unreachable, and the drain waits from then on.
  const silence = isUnreachable(node) ? undefined : rollout.silenceOn(name);
  if (silence !== undefined) return silence;

  return blocked('NODE_UNREACHABLE', 'the node is unreachable, and its pods may still be running', {
    help: `repair it, or power it off and add the taint ${outOfServiceTaint}`,
  });
}

function drainedNodeReason(rollout: RolloutContext, member: RolloutNode): Blocker {
  if (awaitsTarget(member)) {
    if (member.isPaused) return reasons.paused;
    return blocked('START', 'drained, and about to get the new target');
  }
  return quorumBlocker(rollout, member) ?? drainedNodeBlocker(rollout, member) ?? reasons.drained;
}

/**
 * Whether the driver has yet to give the node its target. A node that is handed over to
 * machine-controller-manager needs none from us.
 */
export function awaitsTarget({ target, selection }: RolloutNode): boolean {
  return target === undefined && selection !== 'handed-over';
}

/** Adds the deadline of a machine controller's drain to a blocker that has no end of its own. */
export function withDrainDeadline(
  { policy, now }: RolloutContext,
  { marks, settings }: RolloutNode,
  blocker: Blocker,
): Blocker {
  const timeout = parseTimeout(settings.drainTimeout, policy.drainTimeoutMilliseconds);
  const drainStart = marks.claim?.since ?? marks.reasonSince;
  const until = blocker.until ?? futureDeadline(drainStart, timeout, now);
  return until === undefined ? blocker : { ...blocker, until };
}

/** Like `updateReason`, with the node's own timeout and its wait for permission to reboot. */
export function updateReasonInPool(rollout: RolloutContext, member: RolloutNode): Blocker {
  const { policy, kind, now } = rollout;
  if (member.phase === 'Updating' && rebootRequest(member) !== undefined) {
    const blocker = rebootBlocker(rollout, member);
    if (blocker !== undefined) return blocker;
  }

  const timeout = parseTimeout(member.settings.updateTimeout, policy.updateTimeoutMilliseconds);
  return updateReason(member, timeout, now, kind.updater);
}

/** Says what a node waits for from its ready mark until its agent succeeds. */
export function updateReason(
  member: UpdatingNode,
  timeoutMilliseconds: number,
  now: string,
  updater: string,
): Blocker {
  const { phase, marks } = member;
  if (phase === 'Failed') return failedUpdateReason(member, updater);

  // gardener-node-agent does not record when it starts, so a node in phase `Ready` may already be
  // updating.
  const cause =
    phase === 'Updating' && marks.attempt !== undefined
      ? `${updater} has been updating since ${formatTime(marks.attempt.started)}`
      : `waiting for ${updater}`;

  const until = futureDeadline(readyMarkSince(marks), timeoutMilliseconds, now);
  const isOrdinaryWait = until !== undefined && !isAgentLate(member, now);
  return blocked('AGENT', cause, { until, shownAs: isOrdinaryWait ? 'UPDATING' : undefined });
}

function failedUpdateReason({ name, node, marks }: UpdatingNode, updater: string): Blocker {
  const failure = failureReason(name, findFailureMessage(marks, updater));
  if (!isUnreachable(node)) return failure;

  // A retry would wait forever for a host that now has another Node.
  const intro =
    'bring the node back and retry the update; if it is gone, or back under another name,';
  return blocked('FAILED', failure.cause, advice({ type: 'give-up', node: name, intro }));
}

/** Returns what the agent has reported, or undefined if it has reported no failure. */
function findFailureMessage(marks: NodeMarks, updater: string): string | undefined {
  if (marks.failureMessage !== undefined) return marks.failureMessage;

  const isReported = marks.results.includes('failed') || marks.reason === 'UpdateFailed';
  return isReported ? `${updater} reported a failure` : undefined;
}

/** The reason of a failed update. Without a message, the update is taken to have timed out. */
export function failureReason(
  name: string,
  message = 'the update did not finish in time',
): Blocker {
  return blocked('FAILED', message, retryAdvice(name));
}

/**
 * Whether the agent should have recorded its start by now. One that follows the ready label does so
 * within moments. gardener-node-agent follows the reason `ReadyForUpdate`, and records no start.
 */
function isAgentLate({ phase, marks }: UpdatingNode, now: string): boolean {
  if (phase !== 'Ready' || marks.reason === 'ReadyForUpdate') return false;
  return futureDeadline(marks.readySince, startupAllowance, now) === undefined;
}

/** The reason of a node that has reported its success and is not Ready. */
export function notReadyReason(member: Pick<RolloutNode, 'marks'>, now: string): Blocker {
  return isJustBack(member, Date.parse(now)) ? reasons.starting : reasons.notReady;
}

/** Says that a node is up to date, and what would get in the way of its next update. */
export function doneReason(rollout: RolloutContext, { name, node }: RolloutNode): Blocker {
  const hold = holdBlocker(node, rollout.now);
  if (hold !== undefined) return derivedBlocker('DONE', `up to date, and ${hold.cause}`, hold);

  const stall = budgetReason(rollout, name);
  if (stall === undefined) return reasons.upToDate;
  return derivedBlocker(
    'DONE',
    `up to date, but its next drain may stall on ${stall.cause}`,
    stall,
  );
}

/** Names a disruption budget that blocks the node's drain however long the drain waits. */
export function budgetReason({ disruptions }: RolloutContext, name: string): Blocker | undefined {
  const blocker = disruptions.on(name).map(permanentDrainBlocker).find(Boolean);
  if (blocker === undefined) return undefined;
  return blocked(blocker.code, describeDrainBlocker(blocker), { help: blocker.help });
}

/**
 * Turns the pool's blocker into the reason of a waiting node. If another node is degraded or lost,
 * the waiting node only lacks a free slot.
 */
export function asReasonOfWaitingNode(blocker: Blocker): Blocker {
  const isAboutOtherNode = isDegradedOrLost(blocker);
  return isAboutOtherNode ? { ...blocker, code: 'NO_FREE_SLOT' } : blocker;
}

/** Returns the end of a wait in RFC 3339, or undefined if it has passed or is not known. */
export function futureDeadline(
  since: string | undefined,
  milliseconds: number,
  now: string,
): string | undefined {
  const start = parseTime(since);
  return start === undefined ? undefined : formatIfAhead(start + milliseconds, now);
}

function formatIfAhead(deadline: number, now: string): string | undefined {
  return deadline > Date.parse(now) && deadline < farFuture ? timestamp(deadline) : undefined;
}
