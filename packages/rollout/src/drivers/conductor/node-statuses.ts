// Builds the `nodes` of a conductor's plan: the state of each node, and what is wrong with it.
import type { Node } from '@gardener-inplace/api';
import { nodeBlocker } from '../../core/gates/candidates.js';
import { listClosedNodes } from '../../core/gates/closing.js';
import { unreleasedSlotBlocker } from '../../core/observe/unreleased-slots.js';
import type { UnreleasedSlot } from '../../core/outcome.js';
import { type BlockerEvidence, createBlockerEvidence } from '../../core/status/evidence.js';
import { planDrainStep } from '../../core/steps/drain.js';
import { readAgentProblems } from '../../node/agent-problems.js';
import { withFacts, type Blocker } from '../../objects/blocker.js';
import { byName, quoted } from '../../objects/helpers.js';
import { asConducted, type ConductedNode } from './conducted-nodes.js';
import { type ConductorRollout, drainsFirst } from './driver.js';
import { isWaiting, type ObservedNode } from './observe.js';
import { findUpdateFailure } from './slot-failure.js';
import type { ConductorNode } from './types.js';
import { type ConductorView, takesSlot } from './view.js';

/**
 * Describes every node as it will be once the plan is applied. That includes the nodes that have
 * disappeared and still have a slot.
 */
export function describeNodes(
  view: ConductorView,
  rollout: ConductorRollout,
): readonly ConductorNode[] {
  const starts = rollout.starts();
  const nodes = new Map(
    rollout.nodes.map((member) => [member.name, describeMember(view, rollout, member)]),
  );

  // What the gates have decided overrides what the nodes show so far.
  for (const [name, slot] of starts.unreleasedSlots) {
    nodes.set(name, describeUnreleasedSlot(name, nodes.get(name)?.zone, slot));
  }
  for (const name of listClosedNodes(starts.progress, rollout.now)) {
    nodes.set(name, { ...nodes.get(name)!, isAway: true });
  }
  for (const name of starts.start) {
    const state = drainsFirst(rollout) ? 'draining' : 'selected';
    nodes.set(name, { name, zone: nodes.get(name)?.zone, state, isAway: true });
  }

  return [...nodes.values()].sort(byName);
}

function describeMember(
  view: ConductorView,
  rollout: ConductorRollout,
  member: ConductedNode,
): ConductorNode {
  const status = describeProgress(view, member, findWhySkipped(rollout, member));
  const stuckPod = planDrainStep(rollout, member)?.stuck[0];
  return stuckPod === undefined ? status : { ...status, detail: stuckPod.cause };
}

/** Returns why the node does not start. Of two reasons, it picks the more useful one. */
function findWhySkipped(rollout: ConductorRollout, member: ConductedNode): Blocker | undefined {
  // `obstacle` is what is wrong with the node itself. `skipped` is why the policy passes it over.
  const gateBlocker = isWaiting(member) ? nodeBlocker(rollout, member) : undefined;
  const obstacle = gateBlocker && asConducted(gateBlocker, member);
  const skipped = rollout.starts().skipped.get(member.name);

  // `skipped` comes first, unless it ends by itself: a pod's request not to be disturbed expires,
  // and a window opens. Neither helps a node that has an obstacle too.
  const endsByItself = skipped?.code === 'HELD_BY_POD' || skipped?.code === 'WINDOW_CLOSED';
  return endsByItself ? (obstacle ?? skipped) : (skipped ?? obstacle);
}

/** Describes how far the node's update is, according to its marks and its slot. */
function describeProgress(
  view: ConductorView,
  observed: ObservedNode,
  blocker: Blocker | undefined,
): ConductorNode {
  const { name, zone, step, isCandidate, outOfService } = observed;
  const base = { name, zone, isAway: takesSlot(view, observed) };
  if (blocker?.code === 'SET_ASIDE') return { ...base, state: 'waiting', blocker };

  const slot = view.started.get(name);
  const failure = findUpdateFailure(slot, observed);
  if (failure !== undefined) return { ...base, state: 'failed', detail: failure };
  if (step !== undefined) return { ...base, state: step };

  if (slot !== undefined) {
    return { ...base, state: isCandidate ? 'selected' : 'returning', detail: outOfService };
  }
  if (isCandidate) return { ...base, state: 'waiting', detail: outOfService, blocker };
  return { ...base, state: 'done', detail: outOfService };
}

/** Describes a node that keeps its slot because it is degraded (`NODE_WORSE`) or lost. */
function describeUnreleasedSlot(
  name: string,
  zone: string | undefined,
  slot: UnreleasedSlot,
): ConductorNode {
  const stateUntilFailure = slot.code === 'NODE_WORSE' ? 'returning' : 'updating';
  return {
    name,
    zone,
    state: slot.isFailed ? 'failed' : stateUntilFailure,
    isAway: true,
    detail: `it ${slot.cause}`,
    blocker: unreleasedSlotBlocker(name, slot),
  };
}

/**
 * Adds what is wrong with each unavailable node. The pods of a disruption budget are left out,
 * because they change too often for a plan. `explainNodePool` lists them.
 */
export function withEvidence(
  view: ConductorView,
  statuses: readonly ConductorNode[],
): readonly ConductorNode[] {
  const allNodes = [...view.nodes.map(({ node }) => node), ...view.otherNodes];
  const evidence = createBlockerEvidence({ nodes: allNodes });

  return statuses.map((status) => {
    const node = status.isAway ? view.byName.get(status.name)?.node : undefined;
    return node === undefined ? status : withNodeEvidence(status, node, evidence);
  });
}

function withNodeEvidence(
  status: ConductorNode,
  node: Node,
  evidence: BlockerEvidence,
): ConductorNode {
  const { state, detail, blocker } = status;

  // If the agent has reported a failure, its message is in `detail` already.
  const agentProblems = state === 'failed' ? [] : readAgentProblems(node).slice(0, 1);
  const facts = [
    ...evidence.describeNode({ node }),
    ...agentProblems.map((problem) => `its agent reports: ${quoted(problem.detail)}`),
  ];
  if (facts.length === 0) return status;

  const details = detail === undefined ? facts : [detail, ...facts];
  return {
    ...status,
    detail: details.join('; '),
    ...(blocker && { blocker: withFacts(blocker, facts) }),
  };
}
