// Says what one node of a Shoot's pool waits for, as far as the nodes and the Lease show it.
import { marks } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/internal';
import { isUpdatedByGardenlet } from '@gardener-inplace/node-state/internal';
import { isJustBack } from '../../core/observe/unreleased-slots.js';
import { setAsideBlocker } from '../../core/record/set-aside.js';
import { asReasonOfWaitingNode, notReadyReason, updateReason } from '../../core/status/reasons.js';
import { findPodRisks } from '../../drain/check.js';
import { podsToDrain } from '../../drain/pods.js';
import { holdBlocker } from '../../node/hold.js';
import { conductedSince, readyMarkSince } from '../../node/other-programs.js';
import type { PoolNode } from '../../node/pool-node.js';
import { findStartupTaint } from '../../node/taints.js';
import { advice, blocked, type Blocker, isDegradedOrLost } from '../../objects/blocker.js';
import { reasons, writeFailureBlocker } from '../../objects/reasons.js';
import { gardenerDrainReason, riskReason } from './drain-reasons.js';
import type { ReasonContext } from './reason-context.js';
import type { ConductorNode } from './types.js';

/** A node that keeps its slot, because it is degraded or lost. */
export interface UnreleasedNode extends ConductorNode {
  readonly blocker: Blocker;
}

/** Returns what the node waits for. What the conductor knows takes precedence over the marks. */
export function explainNodeWait(member: PoolNode, context: ReasonContext): Blocker {
  const { name, node, isFailed } = member;
  if (isUpdatedByGardenlet(node)) return reasons.gardenlet;

  const reasonOfConductor =
    setAsideBlocker(context.setAside, name) ??
    healthReason(member, context) ??
    (isFailed ? undefined : writeFailureBlocker(context.unwritable, name));
  if (reasonOfConductor !== undefined) return reasonOfConductor;

  const reason = reasonByPhase(member, context);
  const isOverdue = !isFailed && hasFailedInPlan(member, context);
  return isOverdue ? asOverdue(reason) : reason;
}

/** Returns the reason of a node that is degraded or lost, or whose health the pool waits for. */
function healthReason({ name, phase }: PoolNode, context: ReasonContext): Blocker | undefined {
  const planned = context.plannedNodes.get(name);
  if (planned !== undefined && keepsSlot(planned)) return planned.blocker;

  // Once an unhealthy node is due for its next update, what that update waits for matters more.
  const isUnproven = phase === 'Idle' && context.unproven.has(name);
  return isUnproven ? context.poolBlocker : undefined;
}

export function keepsSlot(node: ConductorNode): node is UnreleasedNode {
  return isDegradedOrLost(node.blocker);
}

function hasFailedInPlan({ name }: PoolNode, { plannedNodes }: ReasonContext): boolean {
  return plannedNodes.get(name)?.state === 'failed';
}

function asOverdue({ cause, help, action }: Blocker): Blocker {
  return blocked('OVERDUE', `not back in service in time: ${cause}`, { help, action });
}

function reasonByPhase(member: PoolNode, context: ReasonContext): Blocker {
  switch (member.phase) {
    case 'Idle':
      return idleReason(member, context);
    case 'Candidate':
      return candidateReason(member, context);
    case 'Selected':
      return blocked('SLOT', 'selected, and the drain starts next', {
        help: "if it does not, check the Shoot's status",
      });
    case 'Draining':
      return conductedSince(member.node) === undefined
        ? gardenerDrainReason(member, context)
        : context.explainDrain(member.name);
    case 'Ready':
    case 'Updating':
    case 'Failed':
      return isTimedOut(member, context)
        ? timeoutReason(member, context)
        : updateReason(member, context.updateTimeoutMilliseconds, context.now, context.updater);
    case 'Succeeded':
      return member.isReady ? reasons.move : notReadyReason(member, context.now);
  }
}

/** Explains a node in the phase `Idle`, which is neither a candidate nor in an update. */
function idleReason(member: PoolNode, context: ReasonContext): Blocker {
  const problem =
    unavailableReason(member, context.now) ??
    holdBlocker(member.node, context.now) ??
    nextDrainReason(member, context);
  if (problem !== undefined) return problem;

  if (hasOutdatedTaint(member)) {
    return blocked('START', 'outdated', {
      help: 'it becomes a candidate next, or is replaced if the pool uses rolling updates',
    });
  }
  return member.updatedAt === undefined
    ? blocked('IDLE', 'no in-place update is pending')
    : reasons.updated;
}

/** Returns why a node in the phase `Idle` counts against the limit, or undefined if it does not. */
function unavailableReason(member: PoolNode, now: string): Blocker | undefined {
  if (member.hasStraySelection) {
    return blocked(
      'SELECTED_WITHOUT_CANDIDATE',
      'selected with no update pending, so the next rollout drains it at once',
      advice({ type: 'deselect', node: member.name }),
    );
  }

  switch (member.away) {
    case 'not-ready':
      return blocked('NOT_READY', 'not Ready, so it counts as unavailable');
    case 'cordoned':
      return blocked('FOREIGN_CORDON', 'cordoned, so it counts as unavailable', {
        help: 'uncordon it when it can take pods',
      });
    case 'starting':
      return blocked('NODE_TAINTED', `the taint ${findStartupTaint(member.node)} keeps pods off`, {
        // Such a taint is expected right after the node's update.
        shownAs: isJustBack(member, Date.parse(now)) ? 'STARTING' : undefined,
        help: "if it stays, check the node's DaemonSet pods",
      });
    default:
      return undefined;
  }
}

/** Warns of a pod that would block the node's next drain, unless a rollout is under way. */
function nextDrainReason({ pods }: PoolNode, context: ReasonContext): Blocker | undefined {
  if (context.isRolling) return undefined;

  const risks = findPodRisks(podsToDrain(pods), context.drainFacts());
  const blockingRisk = risks.find(({ effect }) => effect === 'blocks');
  return blockingRisk && riskReason(blockingRisk, 'the next update may stall because ');
}

/** Whether the node waits for an update or is in the middle of one. */
export function needsUpdate(member: PoolNode): boolean {
  return member.phase !== 'Idle' || hasOutdatedTaint(member);
}

/**
 * Whether machine-controller-manager has tainted the node because its MachineSet is old. It does so
 * before it labels the node, and in rolling updates too.
 */
function hasOutdatedTaint({ node }: PoolNode): boolean {
  return node.spec?.taints?.some(({ key }) => key === marks.preferNoSchedule) === true;
}

function candidateReason({ name, node }: PoolNode, context: ReasonContext): Blocker {
  const { plannedNodes, poolBlocker, now } = context;
  const blocker = holdBlocker(node, now) ?? plannedNodes.get(name)?.blocker ?? poolBlocker;
  if (blocker !== undefined) return asReasonOfWaitingNode(blocker);

  const howToSelect = advice({ type: 'select', intro: 'in a manual pool,' });
  return blocked('SELECTION', 'waiting to be selected', howToSelect);
}

/**
 * Whether the node's agent has not reported a result in time. Gardener records a timeout on the
 * Machine only, so the policy's timeout is used in place of the pool's.
 */
export function isTimedOut(member: PoolNode, context: ReasonContext): boolean {
  const awaitsResult = member.phase === 'Ready' || member.phase === 'Updating';
  if (!awaitsResult) return false;
  if (hasFailedInPlan(member, context)) return true;

  const { now, updateTimeoutMilliseconds } = context;
  const waitingSince = readyMarkSince(member.marks) ?? now;
  return Date.parse(now) - Date.parse(waitingSince) > updateTimeoutMilliseconds;
}

function timeoutReason({ name }: PoolNode, { updateTimeoutMilliseconds }: ReasonContext): Blocker {
  return blocked(
    'AGENT',
    `no result from the node agent in time (assuming ${durationText(updateTimeoutMilliseconds)})`,
    advice({ type: 'retry', node: name, intro: 'check its log, then wait or' }),
  );
}
