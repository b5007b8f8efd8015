// Makes outdated nodes candidates, and releases the nodes that turn out to be up to date before
// their update has started.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import type { Effect } from '@gardener-inplace/node-state';
import { type ExtraEffect, hasGardenerBegunDrain } from '@gardener-inplace/node-state/internal';
import { findCondition } from '../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import {
  isDrainLeftToMachineController,
  markNode,
  planTransition,
  requireTransition,
  type UpdateContext,
} from './driver.js';
import { staysProtectedFromAutoscaler } from './release.js';
import { planCandidateTaint } from './soft-taints.js';

/**
 * Decides which nodes become candidates, and which stop being candidates without an update.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planCandidates(rollout: UpdateContext): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => {
    // Without a target, the driver is not ready to update the node.
    if (member.target === undefined) return undefined;
    return member.isUpdated ? planUpToDateNode(rollout, member) : planOutdatedNode(rollout, member);
  });
}

/** Makes a node in the phase `Idle` a candidate, unless it is paused or is leaving the pool. */
function planOutdatedNode(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  if (member.phase !== 'Idle') return undefined;
  if (member.isPaused || member.isLeaving) return undefined;

  const row = requireTransition('Idle', 'template-changed');
  const effects: (Effect | ExtraEffect)[] = [...row.then];
  // In a recurring pool, each host asks for its own updates. The nodes become outdated at different
  // times, so each one records when it began to wait.
  if (rollout.kind.isRecurring) effects.push('join queue');
  effects.push(...planCandidateTaint(rollout, member));

  return decide('candidate', `Node/${member.name}`, row.why, markNode(rollout, member, effects));
}

/** Removes what an up-to-date node still has of an update that it does not need. */
function planUpToDateNode(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  if (member.phase === 'Idle') return endAutoscalerProtection(rollout, member);
  if (!canDropUpdate(rollout, member)) return undefined;
  if (hasGardenerBegunDrain(member.marks)) return resetGardenerDrain(rollout, member);
  return releaseWithoutUpdate(rollout, member);
}

/**
 * Lets the autoscaler remove a node in the phase `Idle` again. machine-controller-manager protects
 * updated nodes too, until the pool's whole zone is updated. So a rollout that we take over from it
 * leaves such annotations behind.
 */
function endAutoscalerProtection(
  rollout: UpdateContext,
  member: RolloutNode,
): Decision | undefined {
  if (staysProtectedFromAutoscaler(rollout, member)) return undefined;

  const writes = markNode(rollout, member, ['release autoscaler']);
  return decide('release', `Node/${member.name}`, 'the node is no longer being updated', writes);
}

/** Whether the update that an up-to-date node waits for, or is drained for, can be dropped. */
function canDropUpdate(rollout: UpdateContext, member: RolloutNode): boolean {
  const { phase, target } = member;
  const isBeforeReadyMark = phase === 'Candidate' || phase === 'Selected' || phase === 'Draining';
  if (!isBeforeReadyMark) return false;

  // A claim for the current target is for an update that the node still needs. For example, a
  // half-updated node is updated back after a revert, although its Machine counts as up to date.
  if (member.marks.claim?.target === target) return false;

  // A drain that a running machine controller has begun cannot be canceled.
  return !isDrainLeftToMachineController(rollout, member);
}

/**
 * Resets the condition of a drain that Gardener began and no longer runs. A machine controller
 * follows that condition even without the labels, so it would drain the released node again.
 *
 * Only the condition shows that the cordon is Gardener's. So we take the cordon over as well, which
 * lets a later plan remove it when it releases the node.
 */
function resetGardenerDrain(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const why = 'the machine controller would otherwise keep draining the node';
  const writes = markNode(rollout, member, ['cordon', 'start over']);
  return decide('repair', `Node/${member.name}`, why, writes);
}

/**
 * Returns the node to the phase `Idle`. In a recurring pool, the reason also names the likely
 * cause: if a node was rebooted outside its window, its owner needs to know that the pool did not
 * do that.
 */
function releaseWithoutUpdate(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const decision = planTransition(rollout, member, { kind: 'release', event: 'template-reverted' });
  if (decision === undefined || !rollout.kind.isRecurring) return decision;

  const cause = wasDownWhileWaiting(member.node)
    ? "it has been down meanwhile, so something else may have rebooted it without a drain, such as the host's own updater"
    : 'a request was withdrawn, the pool has changed, or something else has updated or rebooted the host';
  return {
    ...decision,
    why: `the node is up to date although the pool has not updated it: ${cause}`,
  };
}

/** Whether the node's condition `Ready` has changed since the node became a candidate. */
function wasDownWhileWaiting(node: Node): boolean {
  const readyChangedAt = findCondition(node, 'Ready')?.lastTransitionTime;
  const waitingSince = annotationsOf(node)[marks.waitingSince];
  if (readyChangedAt === undefined || waitingSince === undefined) return false;

  return Date.parse(readyChangedAt) > Date.parse(waitingSince);
}
