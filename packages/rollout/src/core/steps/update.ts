// Takes a selected node through its update: drain it, set the ready mark that lets its agent start,
// wait for the agent, and handle the result. Before that, select.ts claims and cordons the node.
// Afterwards, release.ts returns it to service.
//
// Each plan takes one step. The next plan reads from the node's phase where to continue.
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import type { Claim, Effect } from '@gardener-inplace/node-state';
import {
  type ExtraEffect,
  hasRetryRequest,
  hasAttemptEndedSinceClaim,
} from '@gardener-inplace/node-state/internal';
import { buildDrainedCheck, buildDrainWrites } from '../../drain/writes.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { claimTime } from '../../node/history.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import { parseTimeout } from '../../objects/time.js';
import { quorumBlocker, requireControlPlaneNodes } from '../gates/control-plane.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { type Drain, planDrainStep } from './drain.js';
import { drainedNodeBlocker } from './drained-node.js';
import {
  isDrainLeftToMachineController,
  markNode,
  milestoneWrites,
  planTransition,
  requireTransition,
  type UpdateContext,
} from './driver.js';
import { findCancelReason } from './give-back.js';
import { answerRebootRequest, isWaitingToReboot } from './reboot.js';

/** Plans the next step for each node that has a slot. */
export function planUpdates(rollout: UpdateContext): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => planNextStep(rollout, member));
}

/** Picks the step by the node's phase. A step returns undefined if it has nothing to write now. */
function planNextStep(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  // The node is being deleted, which would cut its update short.
  if (member.isBeingDeleted) return undefined;

  switch (member.phase) {
    case 'Idle':
    case 'Candidate':
    case 'Selected':
      return undefined;

    case 'Draining':
      return continueDrain(rollout, member);

    case 'Ready':
      if (hasTargetConfiguration(rollout, member)) return succeedWithoutAgent(rollout, member);
      return waitForAgent(rollout, member);

    case 'Updating':
      if (isWaitingToReboot(member)) return answerRebootRequest(rollout, member);
      return waitForAgent(rollout, member);

    case 'Succeeded':
      return handleSuccess(rollout, member);

    case 'Failed':
      // If the node has failed by its timeout, its agent may still be running and ask to reboot.
      return handleFailure(rollout, member) ?? answerRebootRequest(rollout, member);
  }
}

// Step 1: drain the node

/** Brings the claim up to date, evicts the node's pods, and then sets the ready mark. */
function continueDrain(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  // Without a claim, Gardener has begun this drain, and we have not taken it over.
  const { claim } = member.marks;
  if (claim === undefined) return undefined;

  // A canceled drain goes no further. `planCanceledDrains` gives the node back.
  if (findCancelReason(rollout, member) !== undefined) return undefined;

  const hasTargetChanged = hasOutdatedClaim(member);
  if (hasTargetChanged) {
    // If the pool has returned to the node's version, `planCandidates` cancels the drain.
    return member.isUpdated ? undefined : claimForCurrentTarget(rollout, member);
  }
  if (hasAttemptEndedSinceClaim(member.marks)) return renewClaim(rollout, member, claim);

  if (isDrainLeftToMachineController(rollout, member)) return undefined;
  if (hasTargetConfiguration(rollout, member)) return succeedWithoutAgent(rollout, member);

  // Evicted pods could come back to a node without a cordon. `planRepairs` restores the cordon.
  if (!member.marks.cordoned) return undefined;

  const drain = planDrainStep(rollout, member);
  if (drain === undefined) return undefined;
  if (drain.loadBalancers !== undefined) return leaveLoadBalancers(member, drain);
  if (!drain.plan.isDrained) return evictPods(rollout, member, drain);

  if (!mayStartUpdate(rollout, member)) return undefined;
  return markReady(rollout, member, claim);
}

function leaveLoadBalancers({ name }: RolloutNode, drain: Drain): Decision | undefined {
  const why = 'the node leaves its load balancers before its pods go';
  return decide('drain', `Node/${name}`, why, drain.before);
}

function evictPods(
  { now }: UpdateContext,
  { name }: RolloutNode,
  drain: Drain,
): Decision | undefined {
  const { why, writes } = buildDrainWrites(drain.plan, now);
  return decide('drain', `Node/${name}`, why, [...drain.before, ...writes, ...drain.after]);
}

// Step 2: let the agent start

/** Whether a drained node may get its ready mark now. If not, it stays cordoned and waits. */
function mayStartUpdate(rollout: UpdateContext, member: RolloutNode): boolean {
  // The pool's template has changed, and the driver cannot name the new target yet. The node would
  // be updated to the old one.
  if (member.target === undefined) return false;

  // etcd cannot spare this control plane node now.
  if (quorumBlocker(rollout, member) !== undefined) return false;

  // The new version may be bad. A trial of it has no stored outcome yet, or a workload has just
  // begun to fail on an updated node.
  return drainedNodeBlocker(rollout, member) === undefined;
}

/**
 * Sets the ready mark, after a check against the API server that the node is still empty. We assume
 * that the scheduler is no further behind than that list of pods.
 */
function markReady(
  rollout: UpdateContext,
  member: RolloutNode,
  claim: Claim,
): Decision | undefined {
  const { why, then } = requireTransition('Draining', 'drained');
  const isControlPlane = isControlPlaneNode(member.node);
  const controlPlaneNodes = isControlPlane ? requireControlPlaneNodes(rollout) : [];

  // Another control plane node may fail during the update, so the agent must ask before it reboots.
  const effects: (Effect | ExtraEffect)[] = [...then];
  const hasPeers = controlPlaneNodes.length > 1;
  if (hasPeers) effects.push('ask before reboot');

  const decision = decide('mark-ready', `Node/${member.name}`, why, [
    ...buildDrainedCheck(member.name, claim.since, rollout.policy.drainPodSelector),
    ...milestoneWrites(rollout, member, 'drained'),
    ...markNode(rollout, member, effects),
  ]);
  if (decision === undefined) return undefined;

  // A cache may lack a pod that holds the node although no drain evicts it, or still show a failed
  // peer as healthy. `reliesOn` makes the caller read them from the API server.
  return { ...decision, reliesOn: isControlPlane ? controlPlaneNodes : [member.name] };
}

/** Whether the node already runs the configuration that its agent would apply. */
function hasTargetConfiguration({ driver }: UpdateContext, member: RolloutNode): boolean {
  return driver.appliedConfiguration?.(member) === 'wanted';
}

/**
 * Reports the success in place of the agent. An agent never reports a configuration that it has
 * applied before, so the node would otherwise wait until its timeout.
 */
function succeedWithoutAgent(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  return planTransition(rollout, member, { kind: 'acknowledge', event: 'already-updated' });
}

// Step 3: wait for the agent

/** Waits for the agent's result, and fails the update if none comes within `updateTimeout`. */
function waitForAgent(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  // The timeout counts from the ready mark. If that time is missing, `planRepairs` writes it.
  const readySince = readyMarkSince(member.marks);
  if (readySince === undefined) return undefined;

  const elapsedMilliseconds = Date.parse(rollout.now) - Date.parse(readySince);
  const timeoutMilliseconds = parseTimeout(
    member.settings.updateTimeout,
    rollout.policy.updateTimeoutMilliseconds,
  );
  const hasTimedOut = elapsedMilliseconds > timeoutMilliseconds;
  if (hasTimedOut && !isWaitingForConfiguration(rollout, member)) {
    return failOverdueUpdate(rollout, member);
  }

  return rollout.driver.whileUpdating?.(member);
}

/**
 * Whether the agent has nothing to apply yet, because the pool's configuration may still be that of
 * the former target. Such a wait is not a failure of the node.
 */
function isWaitingForConfiguration({ driver }: UpdateContext, member: RolloutNode): boolean {
  return member.phase === 'Ready' && driver.appliedConfiguration?.(member) === 'stale';
}

function failOverdueUpdate(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { why, then } = requireTransition(member.phase, 'deadline-passed');

  // If the driver can record the failure on its own objects, the Node's marks stay as they are, so
  // that the agent can still finish.
  const driverWrites = milestoneWrites(rollout, member, 'overdue');
  const writes = driverWrites.length > 0 ? driverWrites : markNode(rollout, member, then);
  return decide('fail-overdue', `Node/${member.name}`, why, writes);
}

// Step 4: handle the result

/** Acknowledges a success, unless the driver finds that the node has not reached its target. */
function handleSuccess(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  switch (rollout.driver.judgeSuccess(member).is) {
    case 'confirmed':
      return acknowledgeResult(rollout, member, 'succeeded');

    case 'unconfirmed':
      // A node that we have claimed keeps its ready mark until its success is confirmed. Without a
      // claim, the success is acknowledged at once, but the release still waits for confirmation.
      if (member.marks.claim !== undefined) return undefined;
      return acknowledgeResult(rollout, member, 'succeeded');

    case 'outdated':
      return claimForCurrentTarget(rollout, member);

    case 'for another target':
      return rejectSuccess(rollout, member);
  }
}

/**
 * Discards a success for the wrong target, and drains the node again. The next attempt may reach
 * the right target. After too many rejections the update fails instead, so that a user notices.
 */
function rejectSuccess(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { attempt, claim, rejectedResults } = member.marks;
  const isLimitReached = rejectedResults >= rollout.policy.maximumRejectedResults;
  if (!isLimitReached) {
    return planTransition(rollout, member, { kind: 'repair', event: 'result-rejected' });
  }

  const reportedTarget = attempt?.target ?? 'no target';
  const claimedTarget = claim?.target ?? 'no target';
  const message = `The agent keeps reporting success for ${reportedTarget} instead of ${claimedTarget}`;
  return planTransition(rollout, member, { kind: 'repair', event: 'rejected-too-often', message });
}

/** Retries a failed update for a new target or on a user's request. Otherwise it stays failed. */
function handleFailure(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  // A new target may fix the failure. In a manual pool, the retry is left to the user.
  if (!hasManualSelection(member) && hasOutdatedClaim(member)) {
    return claimForCurrentTarget(rollout, member);
  }

  if (hasRetryRequest(member.node) && member.marks.claim !== undefined) {
    const retry = claimForCurrentTarget(rollout, member);
    if (retry !== undefined) return { ...retry, why: 'a user asked for a retry' };
  }

  // The ready mark of an overdue node stays, so that a late success still counts.
  if (member.isOverdue) return undefined;
  return acknowledgeResult(rollout, member, 'failed');
}

/** Lets the driver record the result, and removes the ready mark so that no new attempt starts. */
function acknowledgeResult(
  rollout: UpdateContext,
  member: RolloutNode,
  result: 'failed' | 'succeeded',
): Decision | undefined {
  const { why, then } = requireTransition(member.phase, 'acknowledged');

  const writes = [...milestoneWrites(rollout, member, result)];
  if (member.marks.ready) writes.push(...markNode(rollout, member, then));
  return decide('acknowledge', `Node/${member.name}`, why, writes);
}

// Back to step 1: a new claim starts the drain again, and the node keeps its slot

/** Whether the pool's target has changed since the node was claimed. */
export function hasOutdatedClaim({ marks: { claim }, target }: RolloutNode): boolean {
  if (claim === undefined || target === undefined) return false;
  return claim.target !== target;
}

/** Claims the node for the pool's current target, as soon as the driver can name that target. */
function claimForCurrentTarget(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { target } = member;
  if (target === undefined) return undefined;

  const claim = { target, since: claimTime(member.marks, rollout.now) };
  return planTransition(rollout, member, { kind: 'select', event: 'retargeted', claim });
}

/**
 * Claims the node again for the same target, after the result of its attempt was removed. A claim
 * allows only one attempt, so a ready mark for the old claim would count as stale.
 */
function renewClaim(
  rollout: UpdateContext,
  member: RolloutNode,
  { target }: Claim,
): Decision | undefined {
  const claim = { target, since: claimTime(member.marks, rollout.now) };
  return planTransition(rollout, member, { kind: 'select', event: 'run-over', claim });
}
