// Decides the `state` and the `blocker` of a conductor's plan, which tell the conductor whether to
// keep running. Unlike in the `PoolStatus`, a wait does not become `stopped` here by lasting long.
// That state means that a user has to act, whether or not the cause is a stop of the version.
import { nodeBlocker } from '../../core/gates/candidates.js';
import { limitUsedUp } from '../../core/gates/limit.js';
import { isAboutHealth } from '../../core/gates/policy.js';
import {
  blocked,
  hasTrait,
  needsManualAction,
  retryAdvice,
  type Blocker,
} from '../../objects/blocker.js';
import { listed } from '../../objects/helpers.js';
import type { ConductedNode } from './conducted-nodes.js';
import type { ConductorRollout } from './driver.js';
import type { ConductorNode, ConductorPlan } from './types.js';
import type { ConductorView } from './view.js';

type Outcome = Pick<ConductorPlan, 'state' | 'blocker'>;

interface ConductorState extends Outcome {
  /** No node of the pool can be selected until a user acts. */
  readonly isSelectionStopped: boolean;
}

/** Blockers about the limit and failed nodes. The conductor reports those with its own messages. */
const replacedCodes: ReadonlySet<string> = new Set([
  'NO_FREE_SLOT',
  'NOTHING_TO_SELECT',
  'FAILURE_BUDGET_SPENT',
]);

const maxListedNodes = 3;

/** Decides whether the conductor can continue, and why it starts no node. */
export function judgeConductorState(
  { maxUnavailable }: ConductorView,
  rollout: ConductorRollout,
  nodes: readonly ConductorNode[],
): ConductorState {
  const selectionBlocker = findSelectionBlocker(rollout);
  if (needsUser(selectionBlocker)) {
    return { state: 'stopped', blocker: selectionBlocker, isSelectionStopped: true };
  }

  const starts = rollout.starts();

  // Of the two blockers, one that needs a user comes first.
  const poolBlocker = needsUser(starts.blocker)
    ? starts.blocker
    : (selectionBlocker ?? starts.blocker);
  if (isStoppedByWorkload(rollout, nodes)) {
    const blocker = poolBlocker ?? starts.alert;
    return { state: 'stopped', blocker, isSelectionStopped: false };
  }

  return { ...judgeByNodes(nodes, maxUnavailable, poolBlocker), isSelectionStopped: false };
}

function findSelectionBlocker(rollout: ConductorRollout): Blocker | undefined {
  const blocker = rollout.selectionBlocker();
  if (blocker === undefined || replacedCodes.has(blocker.code)) return undefined;
  return blocker;
}

function needsUser(blocker: Blocker | undefined): boolean {
  return blocker !== undefined && needsManualAction(blocker);
}

/**
 * Whether a failing workload needs manual action, and nothing is left that a conductor has to
 * finish or to wait for.
 */
function isStoppedByWorkload(rollout: ConductorRollout, nodes: readonly ConductorNode[]): boolean {
  const { recovery, calls, blocker, unreleasedSlots } = rollout.starts();
  if (recovery === undefined || recovery.areWorkloadsRecovering) return false;

  const hasCallsLeft = hasTrait(blocker, 'call') || calls.some(({ kind }) => kind === 'hook');
  if (hasCallsLeft) return false;

  const hasRunningUpdate = nodes.some(
    (node) => isUnderWay(node) && !unreleasedSlots.has(node.name),
  );
  if (hasRunningUpdate) return false;

  // The conductor also waits if a node that may end the failure can start without a user.
  const dueNodes = new Set(recovery.dueNodes);
  return !rollout.nodes.some(
    (member) => dueNodes.has(member.name) && startsByItself(rollout, member),
  );
}

function isUnderWay({ state }: ConductorNode): boolean {
  return state !== 'waiting' && state !== 'done' && state !== 'failed';
}

function startsByItself(rollout: ConductorRollout, member: ConductedNode): boolean {
  const obstacle = nodeBlocker(rollout, member) ?? rollout.starts().skipped.get(member.name);
  return obstacle === undefined || !needsManualAction(obstacle);
}

/**
 * Derives the state of the plan from the states of its nodes.
 *
 * @param poolBlocker why the gates let no node of the pool start
 */
export function judgeByNodes(
  nodes: readonly ConductorNode[],
  limit: number,
  poolBlocker: Blocker | undefined,
): Outcome {
  if (nodes.every(({ state }) => state === 'done')) {
    return { state: poolBlocker === undefined ? 'done' : 'waiting', blocker: poolBlocker };
  }

  const waiting = nodes.filter(({ state }) => state === 'waiting');
  const failed = nodes.filter(({ state }) => state === 'failed');
  const blocker = poolBlocker ?? explainWaitingNodes(waiting, nodes, limit);
  if (nodes.some(isUnderWay)) return { state: 'rolling', blocker };

  // If the conductor ended now, a check or hook would never be called.
  if (hasTrait(poolBlocker, 'call')) return { state: 'waiting', blocker };

  // Even if users have excluded every waiting node, the pool may still have to prove its health.
  const areAllHeld = waiting.every(isHeldOrSetAside);
  if (areAllHeld && failed.length === 0) {
    if (isAboutHealth(poolBlocker)) return { state: 'waiting', blocker };
    return { state: 'held', blocker: skippedNodesBlocker(waiting) };
  }

  if (needsUser(blocker)) return { state: 'stopped', blocker };

  // Failed nodes keep their slots. The pool goes on if they leave one, and a node could take it.
  // With `Math.max`, a limit of 0 is not blamed on failures if there are none.
  const isSlotLeft = failed.length < Math.max(1, limit);
  if (isSlotLeft && !areAllHeld) return { state: 'waiting', blocker };
  return { state: 'stopped', blocker: failedNodesBlocker(failed) };
}

function isHeldOrSetAside({ blocker }: ConductorNode): boolean {
  return blocker?.code === 'HELD' || blocker?.code === 'SET_ASIDE';
}

function explainWaitingNodes(
  waiting: readonly ConductorNode[],
  allNodes: readonly ConductorNode[],
  limit: number,
): Blocker | undefined {
  if (waiting.length === 0) return undefined;
  return usedUpLimitBlocker(allNodes, limit) ?? skippedNodesBlocker(waiting);
}

/** Names the nodes that use up the limit. The result is undefined if a slot is free. */
function usedUpLimitBlocker(nodes: readonly ConductorNode[], limit: number): Blocker | undefined {
  // Under a limit of 0, no node is to blame.
  const unavailable = limit > 0 ? nodes.filter(({ isAway }) => isAway) : [];
  if (unavailable.length < limit) return undefined;

  const down = unavailable.filter(isDownWithoutUpdate).map(nameWithCause);
  const holders = unavailable
    .filter((node) => !isDownWithoutUpdate(node))
    .map(({ name, state, detail = state, blocker }) => ({
      name,
      detail,
      // A failed node that has a blocker is degraded or lost, and a retry does not help it.
      needsRetry: state === 'failed' && blocker === undefined,
    }));
  return limitUsedUp({ maxUnavailable: limit, surge: 0 }, holders, down);
}

/** Whether a node takes no pods although it is not being updated. Its `detail` then says why. */
function isDownWithoutUpdate({ state, detail }: ConductorNode): boolean {
  const hasNoUpdate = state === 'waiting' || state === 'done';
  return hasNoUpdate && detail !== undefined;
}

/** Says why each waiting node is skipped. The result is undefined if one of them is not. */
function skippedNodesBlocker(waiting: readonly ConductorNode[]): Blocker | undefined {
  if (waiting.some(({ blocker }) => blocker === undefined)) return undefined;

  const withOwnCause = waiting.filter(({ blocker }) => blocker?.code !== 'OTHER_ZONE_FIRST');
  if (withOwnCause.length === 0) return undefined;
  return blocked('NODES_SKIPPED', `no node can start: ${listWithCauses(withOwnCause)}`);
}

function failedNodesBlocker(failed: readonly ConductorNode[]): Blocker {
  // If all of them are degraded or lost, a retry would not help. Their blockers say what does.
  const areAllDegradedOrLost = failed.every(({ blocker }) => blocker !== undefined);
  const firstBlocker = failed[0]?.blocker;
  if (areAllDegradedOrLost && firstBlocker !== undefined) return firstBlocker;

  const { action } = retryAdvice();
  return blocked('NODES_FAILED', `the update failed on ${listWithCauses(failed)}`, { action });
}

function listWithCauses(nodes: readonly ConductorNode[]): string {
  return listed(nodes.map(nameWithCause), maxListedNodes);
}

function nameWithCause({ name, state, detail, blocker }: ConductorNode): string {
  return `${name} (${detail ?? blocker?.detail ?? state})`;
}
