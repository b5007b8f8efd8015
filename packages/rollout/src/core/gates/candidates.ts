// Finds the candidates: the nodes that wait for a slot, and that nothing of their own keeps back.
// Whether one of them starts depends on the pool and the policy: see plan-starts.ts.
import type { Blocker } from '../../objects/blocker.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { needsSlot } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import { budgetBlocker } from './budgets.js';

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
