// Returns nodes to service. A release removes our marks, our cordon and the annotation that
// protects the node from the cluster autoscaler.
//
// If a user cordons a node that we have cordoned already, the two cordons cannot be told apart, and
// the release removes both.
import type { Node } from '@gardener-inplace/api';
import type { Effect } from '@gardener-inplace/node-state';
import { readMarks } from '@gardener-inplace/node-state/internal';
import { hasShownLife } from '../../node/heartbeats.js';
import { findTaintOfUpdate } from '../../node/taints.js';
import { nameOf } from '../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import { hasNodeBaseline, isFitForRelease } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import { markNode, milestoneWrites, requireTransition, type UpdateContext } from './driver.js';

/** Releases each node that has finished its update, once the driver has stored the success. */
export function planReleases(rollout: UpdateContext): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => {
    // A node that is being deleted does not return to service.
    if (member.isBeingDeleted) return undefined;

    const target = findReachedTarget(rollout, member);
    if (target === undefined) return undefined;

    // The release removes the marks that show the success, so the driver must store it first.
    if (!rollout.driver.hasStored(member, target)) return undefined;

    return releaseUpdatedNode(rollout, member);
  });
}

/**
 * Returns the target that a node has reached, or undefined if its update is not finished. The pool
 * may have a newer target by now.
 */
export function findReachedTarget(rollout: UpdateContext, member: RolloutNode): string | undefined {
  // `planUpdates` acknowledges a success by removing the ready mark.
  const hasAcknowledgedSuccess = member.phase === 'Succeeded' && !member.marks.ready;
  if (!hasAcknowledgedSuccess || !hasRecoveredFromUpdate(rollout, member)) return undefined;

  const verdict = rollout.driver.judgeSuccess(member);
  return verdict.is === 'confirmed' ? verdict.target : undefined;
}

/**
 * Whether a node has recovered from its update: it is healthy enough to be uncordoned, its kubelet
 * has run since the update ended, and no new taint delays its release.
 */
export function hasRecoveredFromUpdate(rollout: UpdateContext, member: RolloutNode): boolean {
  return (
    isFitForRelease(rollout, member) &&
    hasShownLife(rollout.cluster.heartbeats, member.node, member.marks) &&
    findAwaitedTaint(rollout, member) === undefined
  );
}

/** Returns the key of a taint that appeared during the update and delays the release, if any. */
export function findAwaitedTaint(rollout: UpdateContext, member: RolloutNode): string | undefined {
  // The claim records when the update began, and which taints the node had before.
  if (member.marks.claim === undefined) return undefined;

  // If the record has the node's state before the update (its baseline), the node does not wait
  // here. It is compared with that state after the release.
  if (hasNodeBaseline(rollout, member)) return undefined;

  return findTaintOfUpdate(member.node, member.marks, member.settings.wantedTaints, rollout.now);
}

function releaseUpdatedNode(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { why, then } = requireTransition('Succeeded', 'move-seen');

  const effects = staysProtectedFromAutoscaler(rollout, member)
    ? then.filter((effect) => effect !== 'release autoscaler')
    : [...then];
  if (rollout.policy.taintAfterUpdate) effects.push('taint');

  return decide('release', `Node/${member.name}`, why, [
    ...milestoneWrites(rollout, member, 'released'),
    ...markNode(rollout, member, effects),
  ]);
}

/** Whether the node must stay protected from the cluster autoscaler although its update is over. */
export function staysProtectedFromAutoscaler(
  { driver, record, starts }: UpdateContext,
  member: RolloutNode,
): boolean {
  if (driver.isProtected?.(member) === true) return true;

  // The record names the canaries. If it cannot be read or trusted, this node may be one of them.
  if (driver.unreadable !== undefined) return true;

  // A soaking canary is empty after its drain, so the autoscaler would remove it first.
  const hasCanaries = (record?.progress?.canaries.length ?? 0) > 0;
  return hasCanaries && starts().soaking.includes(member.name);
}

/**
 * Releases a node in any phase, for example because it has left the pool. The caller must make sure
 * that the node may take pods again.
 */
export function releaseInAnyPhase(
  rollout: Pick<RolloutContext, 'policy' | 'now' | 'id'>,
  node: Node,
  why: string,
): Decision | undefined {
  const marks = readMarks(node);

  // The ready mark is removed first (`close gate`), so that no agent starts on a node that is being
  // uncordoned. The next plan removes the rest.
  const effects: readonly Effect[] = marks.ready
    ? ['close gate']
    : ['clear marks', 'uncordon', 'release autoscaler', 'remember update'];

  const writes = markNode(rollout, { node, marks }, effects);
  return decide('release', `Node/${nameOf(node)}`, why, writes);
}
