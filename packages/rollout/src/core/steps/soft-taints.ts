// Decides which nodes have the soft taint. That is the `PreferNoSchedule` taint of nodes that wait
// for their update. It steers evicted pods to updated nodes, so that they have to move only once.
//
// An annotation on the node says whether the taint is ours. Suspending the taint removes it, but
// keeps the annotation with the value `noTaintOwner`, so that we may set the taint again later.
import {
  type ExtraEffect,
  hasSoftTaint,
  hasTaintOfRollout,
  noTaintOwner,
  taintOwnerOf,
} from '@gardener-inplace/node-state/internal';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import { takesNoSlot } from '../record/set-aside.js';
import { markNode, type UpdateContext } from './driver.js';

interface TaintChange {
  readonly effect: ExtraEffect;
  readonly why: string;
}

/**
 * Corrects the soft taints of the pool's nodes. The taint usually comes and goes in the same patch
 * as the candidate label, so this step covers only the cases in which there is no such patch.
 */
export function planSoftTaints(rollout: UpdateContext): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => {
    const change = chooseTaintChange(rollout, member);
    if (change === undefined) return undefined;

    const writes = markNode(rollout, member, [change.effect]);
    return decide('configure', `Node/${member.name}`, change.why, writes);
  });
}

/** Returns the effects on the soft taint for the patch that makes a node a candidate. */
export function planCandidateTaint(
  rollout: UpdateContext,
  member: RolloutNode,
): readonly ExtraEffect[] {
  // machine-controller-manager taints a node before it labels it, and records no owner. Such a
  // taint is removed with the rollout. `add soft taint` would mark it as foreign, so it would stay.
  if (member.settings.isTaintedByManager === true && hasSoftTaint(member.node)) return [];

  return needsSoftTaint(rollout, member) ? ['add soft taint'] : ['suspend soft taint'];
}

function chooseTaintChange(rollout: UpdateContext, member: RolloutNode): TaintChange | undefined {
  const { node, phase } = member;
  const owner = taintOwnerOf(node);

  // In the phase `Idle`, a node has our annotation only if another program or a user removed its
  // candidate label.
  if (phase === 'Idle') {
    if (owner === undefined) return undefined;
    return { effect: 'remove soft taint', why: 'the node no longer waits for an update' };
  }

  if (!needsSoftTaint(rollout, member)) {
    if (!hasTaintOfRollout(node, member.marks)) return undefined;
    return { effect: 'suspend soft taint', why: 'the rollout goes on without the node' };
  }

  // If someone else has removed our taint, the annotation still names us as its owner. That taint
  // is not put back, because two programs could undo each other's writes for ever.
  const isSuspended = owner === noTaintOwner && !hasSoftTaint(node);
  if (phase !== 'Candidate' || !isSuspended) return undefined;
  return {
    effect: 'add soft taint',
    why: 'new pods should avoid a node that waits for its update',
  };
}

/**
 * Whether an outdated node should have the taint, because the rollout is going to drain it. A hold,
 * a pause or a manual pool only delays the drain, so the node is tainted in those cases too.
 */
function needsSoftTaint({ setAside }: UpdateContext, member: RolloutNode): boolean {
  if (member.isLeaving) return false;

  // gardenlet requires the taint on every outdated node of a Shoot, even on one that is set aside.
  if (member.settings.staysTainted === true) return true;
  return !takesNoSlot(setAside, member.name);
}
