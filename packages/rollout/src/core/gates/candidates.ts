// Finds the candidates: the nodes that wait for a slot, and that nothing of their own keeps back.
// Whether one of them starts depends on the pool and the policy: see plan-starts.ts.
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import type { Blocker } from '../../objects/blocker.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { needsSlot } from '../observe/nodes.js';
import type { RolloutContext, StartInput } from '../types.js';
import { budgetBlocker } from './budgets.js';
import { controlPlaneGate } from './control-plane.js';

export function findCandidates<N extends RolloutNode>(rollout: RolloutContext<N>): readonly N[] {
  return rollout.nodes.filter(
    (member) => isInLine(rollout, member) && nodeBlocker(rollout, member) === undefined,
  );
}

/** Whether the node waits for a slot. If a user has to select it, it does so only after that. */
function isInLine(rollout: RolloutContext, member: RolloutNode): boolean {
  const driverDecision = rollout.driver.isInLine?.(member);
  if (driverDecision !== undefined) return driverDecision;

  const isAutomaticCandidate = member.phase === 'Candidate' && !hasManualSelection(member);
  return (isAutomaticCandidate || member.phase === 'Selected') && needsSlot(rollout, member);
}

/** Says what keeps a waiting node back, whatever the pool and the policy say. */
export function nodeBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  return rollout.obstacleOf(member) ?? budgetBlocker(rollout, member);
}

/**
 * Says why the control plane cannot spare a node that has its slot already. The nodes that start
 * with this plan count as unavailable.
 */
export function controlPlaneBlocker(
  rollout: RolloutContext,
  { node }: RolloutNode,
): Blocker | undefined {
  if (!isControlPlaneNode(node)) return undefined;

  const controlPlane = rollout.controlPlane();
  const tracks = rollout.starts().progress?.tracked ?? [];
  const gate = controlPlaneGate({ controlPlane }, tracks);
  return gate(node);
}

/** Builds the part of the input of `decideStarts` that a rollout and its forecast share. */
export function startInput(rollout: RolloutContext) {
  const { driver, cluster, setAside } = rollout;
  const { progress, memory, isNewRollout, isNewRound, isTargetKnown = true } = rollout.targets();

  return {
    nodes: rollout.nodes.filter(({ state }) => state !== 'leaving'),
    rules: rollout.rules(),
    progress,
    memory,
    isRecurring: driver.isRecurring,
    configuredVersion: driver.configuredVersion,
    statesTarget: driver.statesTarget,
    podSelector: rollout.disruptions.facts.podSelector,
    isNewRollout,
    isNewRound,
    isTargetKnown,
    shootInfo: cluster.shootInfo,
    setAside,
    controlPlane: rollout.controlPlane(),
    classifyRemoval: driver.classifyRemoval,
  } satisfies Partial<StartInput>;
}
