import { marks } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { transitionFor } from '@gardener-inplace/node-state';
import { hasGardenerBegunDrain } from '@gardener-inplace/node-state/internal';
import { findCondition } from '../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import { isDrainedElsewhere, markNode, transition, type UpdateContext } from './driver.js';
import { staysProtected } from './release.js';
import { planCandidateTaint } from './soft-taints.js';

/**
 * Makes outdated nodes candidates, and lets those go that turn out to need no update before theirs
 * has started.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export const planCandidates = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (member) => {
    const { name, marks: nodeMarks, phase, target } = member;
    if (target === undefined) return undefined;
    if (!member.isUpdated) {
      return phase === 'Idle' && !member.isPaused && !member.isLeaving
        ? markCandidate(rollout, member)
        : undefined;
    }
    // machine-controller-manager protects updated nodes from the autoscaler too. What it left
    // behind goes with the rollout.
    if (phase === 'Idle' && !staysProtected(rollout, member)) {
      return decide(
        'release',
        `Node/${name}`,
        'the node is no longer being updated',
        markNode(rollout, member, ['release autoscaler']),
      );
    }
    const hasNotStarted = phase === 'Candidate' || phase === 'Selected' || phase === 'Draining';
    // A drain that a machine controller has begun cannot be canceled.
    if (
      !hasNotStarted ||
      nodeMarks.claim?.target === target ||
      isDrainedElsewhere(rollout, member)
    ) {
      return undefined;
    }
    if (!hasGardenerBegunDrain(nodeMarks)) return letGo(rollout, member);
    const why = 'the machine controller would otherwise keep draining the node';
    return decide(
      'repair',
      `Node/${name}`,
      why,
      markNode(rollout, member, ['cordon', 'start over']),
    );
  });

/**
 * The owner of a node that was rebooted outside its window has to learn that the pool did not do
 * it.
 */
function letGo(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const decision = transition(rollout, member, ['release', 'template-reverted']);
  if (decision === undefined || rollout.driver.isRecurring !== true) return decision;
  const changedAt = findCondition(member.node, 'Ready')?.lastTransitionTime ?? '';
  const wasDown =
    Date.parse(changedAt) > Date.parse(annotationsOf(member.node)[marks.waitingSince] ?? '');
  const cause = wasDown
    ? "it has been down meanwhile, so something else may have rebooted it without a drain, such as the host's own updater"
    : 'a request was withdrawn, the pool has changed, or something else has updated or rebooted the host';
  return {
    ...decision,
    why: `the node is up to date although the pool has not updated it: ${cause}`,
  };
}

function markCandidate(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { why, then } = transitionFor('Idle', 'template-changed', 'orchestrator')!;
  const queue = rollout.driver.isRecurring === true ? (['join queue'] as const) : [];
  return decide(
    'candidate',
    `Node/${member.name}`,
    why,
    markNode(rollout, member, [...then, ...queue, ...planCandidateTaint(rollout, member)]),
  );
}
