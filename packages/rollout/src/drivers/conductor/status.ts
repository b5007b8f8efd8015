import { unreleasedSlotBlocker } from '../../core/observe/unreleased-slots.js';
import { readAgentProblems } from '../../node/agent-problems.js';
import {
  blocked,
  hasTrait,
  needsManualAction,
  retryAdvice,
  withFacts,
} from '../../objects/blocker.js';
import { byName, listed, quoted } from '../../objects/helpers.js';
import { nodeBlocker } from '../../core/gates/candidates.js';
import { listClosedNodes } from '../../core/gates/closing.js';
import { limitUsedUp } from '../../core/gates/limit.js';
import { isAboutHealth } from '../../core/gates/policy.js';
import { createBlockerEvidence } from '../../core/status/evidence.js';
import { planDrainStep } from '../../core/steps/drain.js';
import { asConducted, type ConductedNode, type ConductorRollout } from './driver.js';
import { isWaiting, type ObservedNode } from './observe.js';
import { findUpdateFailure } from './slots.js';
import type { BlockerOfConductor, ConductorNode, ConductorPlan } from './types.js';
import { type ConductorView, takesSlot } from './view.js';

/**
 * Every node as it will be once the plan is applied, and those that have disappeared with their
 * slot.
 */
export function nodeStatuses(
  view: ConductorView,
  rollout: ConductorRollout,
): readonly ConductorNode[] {
  const gate = rollout.starts();
  const { now } = rollout;
  const nodes = new Map(
    rollout.nodes.map((member) => {
      const obstacle = isWaiting(member) ? nodeBlocker(rollout, member) : undefined;
      const status = nodeStatus(
        view,
        member,
        firstCause(gate.skipped.get(member.name), obstacle && asConducted(obstacle, member)),
      );
      const stuck = planDrainStep(rollout, member)?.stuck[0];
      return [member.name, stuck === undefined ? status : { ...status, detail: stuck.cause }];
    }),
  );
  for (const [name, { code, cause, isFailed }] of gate.unreleasedSlots) {
    const activeState = code === 'NODE_WORSE' ? 'returning' : 'updating';
    const state = isFailed ? 'failed' : activeState;
    nodes.set(name, {
      name,
      zone: nodes.get(name)?.zone,
      state,
      isAway: true,
      detail: `it ${cause}`,
      blocker: unreleasedSlotBlocker(name, gate.unreleasedSlots.get(name)!),
    });
  }
  for (const name of listClosedNodes(gate.progress, now)) {
    nodes.set(name, { ...nodes.get(name)!, isAway: true });
  }
  for (const name of gate.start) {
    nodes.set(name, {
      name,
      zone: nodes.get(name)?.zone,
      state: rollout.disruptions.facts.canGiveBack ? 'draining' : 'selected',
      isAway: true,
    });
  }
  return [...nodes.values()].sort(byName);
}

/**
 * Adds what is wrong with each unavailable node. The pods of a budget change too often for a plan;
 * `explainNodePool` lists them.
 */
export function withEvidence(
  view: ConductorView,
  nodes: readonly ConductorNode[],
): readonly ConductorNode[] {
  const { describeNode } = createBlockerEvidence({
    nodes: [...view.nodes.map(({ node }) => node), ...view.otherNodes],
  });
  return nodes.map((status) => {
    const { name, state, isAway, detail, blocker } = status;
    const node = isAway ? view.byName.get(name)?.node : undefined;
    if (node === undefined) return status;
    // The message of a failure is the agent's own.
    const problems = state === 'failed' ? [] : readAgentProblems(node).slice(0, 1);
    const facts = [
      ...describeNode({ node }),
      ...problems.map((problem) => `its agent reports: ${quoted(problem.detail)}`),
    ];
    if (facts.length === 0) return status;
    return {
      ...status,
      detail: [detail ?? [], facts].flat().join('; '),
      ...(blocker && { blocker: withFacts(blocker, facts) }),
    };
  });
}

/**
 * A pod's mark expires and a window opens, which does not help a node that is blocked for another
 * reason too.
 */
const firstCause = (
  skipped: BlockerOfConductor | undefined,
  obstacle: BlockerOfConductor | undefined,
): BlockerOfConductor | undefined =>
  skipped?.code === 'HELD_BY_POD' || skipped?.code === 'WINDOW_CLOSED'
    ? (obstacle ?? skipped)
    : (skipped ?? obstacle);

function nodeStatus(
  view: ConductorView,
  observed: ObservedNode,
  blocker: BlockerOfConductor | undefined,
): ConductorNode {
  const { name, zone, step, isCandidate, outOfService } = observed;
  const slot = view.started.get(name);
  const base = { name, zone, isAway: takesSlot(view, observed) };
  if (blocker?.code === 'SET_ASIDE') return { ...base, state: 'waiting', blocker };
  const failure = findUpdateFailure(slot, observed);
  if (failure !== undefined) return { ...base, state: 'failed', detail: failure };
  if (step !== undefined) return { ...base, state: step };
  if (slot !== undefined) {
    return { ...base, state: isCandidate ? 'selected' : 'returning', detail: outOfService };
  }
  return isCandidate
    ? { ...base, state: 'waiting', detail: outOfService, blocker }
    : { ...base, state: 'done', detail: outOfService };
}

/**
 * Whether the conductor can go on, and why it starts no node. Unlike in the pool's status, a wait
 * without a failure never stops it.
 */
export function judgeConductorState(
  { maxUnavailable }: ConductorView,
  rollout: ConductorRollout,
  nodes: readonly ConductorNode[],
) {
  const poolBlocker = rollout.selectionBlocker();
  // The conductor has always named the limit, and the failures that stop it, in its own words.
  const selectionBlocker = ['NO_FREE_SLOT', 'NOTHING_TO_SELECT', 'FAILURE_BUDGET_SPENT'].includes(
    poolBlocker?.code ?? '',
  )
    ? undefined
    : (poolBlocker as BlockerOfConductor | undefined);
  if (selectionBlocker !== undefined && needsManualAction(selectionBlocker)) {
    return { state: 'stopped', blocker: selectionBlocker, isSelectionStopped: true } as const;
  }
  const { blocker } = rollout.starts();
  const byPolicy =
    blocker !== undefined && needsManualAction(blocker) ? blocker : (selectionBlocker ?? blocker);
  if (isStoppedByWorkload(rollout, nodes)) {
    return {
      state: 'stopped',
      blocker: byPolicy ?? (rollout.starts().alert as BlockerOfConductor),
      isSelectionStopped: false,
    } as const;
  }
  return { ...sumUp(nodes, maxUnavailable, byPolicy), isSelectionStopped: false };
}

/**
 * Whether a failing workload needs manual action, and nothing is left that a conductor has to
 * finish or to wait for.
 */
function isStoppedByWorkload(rollout: ConductorRollout, nodes: readonly ConductorNode[]): boolean {
  const { recovery, calls, blocker, unreleasedSlots, skipped } = rollout.starts();
  if (recovery === undefined || recovery.areWorkloadsRecovering) return false;

  const hasCallsLeft = hasTrait(blocker, 'call') || calls.some(({ kind }) => kind === 'hook');
  const isUnderWay = ({ name, state }: ConductorNode): boolean =>
    !['waiting', 'done', 'failed'].includes(state) && !unreleasedSlots.has(name);
  if (hasCallsLeft || nodes.some(isUnderWay)) return false;

  const dueNodes = new Set(recovery.dueNodes);
  const startsByItself = (member: ConductedNode): boolean => {
    const obstacle = nodeBlocker(rollout, member) ?? skipped.get(member.name);
    return obstacle === undefined || !needsManualAction(obstacle);
  };
  return !rollout.nodes.some((member) => dueNodes.has(member.name) && startsByItself(member));
}

function sumUp(
  nodes: readonly ConductorNode[],
  limit: number,
  byPolicy: BlockerOfConductor | undefined,
): Pick<ConductorPlan, 'state' | 'blocker'> {
  const open = nodes.filter(({ state }) => state !== 'done');
  if (open.length === 0) {
    return { state: byPolicy === undefined ? 'done' : 'waiting', blocker: byPolicy };
  }
  const waiting = open.filter(({ state }) => state === 'waiting');
  const failed = open.filter(({ state }) => state === 'failed');
  const blocker =
    byPolicy ??
    (waiting.length === 0 ? undefined : (describeUsedUpLimit(nodes, limit) ?? skipped(waiting)));
  if (open.length > waiting.length + failed.length) return { state: 'rolling', blocker };
  // A conductor that ended now would leave a call unmade.
  if (hasTrait(byPolicy, 'call')) return { state: 'waiting', blocker };

  const areAllHeld = waiting.every(
    (node) => node.blocker?.code === 'HELD' || node.blocker?.code === 'SET_ASIDE',
  );
  if (areAllHeld && failed.length === 0) {
    return isAboutHealth(byPolicy)
      ? { state: 'waiting', blocker }
      : { state: 'held', blocker: skipped(waiting) };
  }
  if (blocker !== undefined && needsManualAction(blocker)) return { state: 'stopped', blocker };
  if (!areAllHeld && failed.length < Math.max(1, limit)) return { state: 'waiting', blocker };
  const judged = failed.every((node) => node.blocker !== undefined)
    ? failed[0]?.blocker
    : undefined;
  return {
    state: 'stopped',
    blocker:
      judged ??
      blocked('NODES_FAILED', `the update failed on ${listWithCauses(failed)}`, {
        action: retryAdvice().action,
      }),
  };
}

function describeUsedUpLimit(
  nodes: readonly ConductorNode[],
  limit: number,
): BlockerOfConductor | undefined {
  // Under a limit of 0, no node is to blame.
  const unavailable = nodes.filter(({ isAway }) => isAway && limit > 0);
  if (unavailable.length < limit) return undefined;
  const isDown = ({ state, detail }: ConductorNode): boolean =>
    (state === 'waiting' || state === 'done') && detail !== undefined;
  // A retry does not help a node that is lost or degraded.
  const holders = unavailable
    .filter((node) => !isDown(node))
    .map(({ name, state, detail = state, blocker }) => ({
      name,
      detail,
      needsRetry: state === 'failed' && blocker === undefined,
    }));
  return limitUsedUp(
    { maxUnavailable: limit, surge: 0 },
    holders,
    unavailable.filter(isDown).map(withCause),
  );
}

function skipped(waiting: readonly ConductorNode[]): BlockerOfConductor | undefined {
  if (waiting.some(({ blocker }) => blocker === undefined)) return undefined;
  const causes = waiting.filter(({ blocker }) => blocker?.code !== 'OTHER_ZONE_FIRST');
  return causes.length === 0
    ? undefined
    : blocked('NODES_SKIPPED', `no node can start: ${listWithCauses(causes)}`);
}

const withCause = ({ name, state, detail, blocker }: ConductorNode): string =>
  `${name} (${detail ?? blocker?.detail ?? state})`;

const listWithCauses = (nodes: readonly ConductorNode[]): string => listed(nodes.map(withCause), 3);
