import {
  hasSoftTaint,
  hasTaintOfRollout,
  type ExtraEffect,
  taintOwnerOf,
} from '@gardener-inplace/node-state/internal';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import { isLeftOut } from '../record/set-aside.js';
import { markNode, type UpdateContext } from './driver.js';

/**
 * An outdated node has the taint if the rollout is going to drain it. A hold, a pause or a manual
 * pool only delays that.
 */
const needsTaint = (
  { setAside }: UpdateContext,
  { name, isLeaving, settings }: RolloutNode,
): boolean => !isLeaving && (settings.staysTainted === true || !isLeftOut(setAside, name));

/** What the patch that makes a node a candidate does about its taint. */
export function planCandidateTaint(
  rollout: UpdateContext,
  member: RolloutNode,
): readonly ExtraEffect[] {
  // machine-controller-manager taints before it labels. Without an owner, its taint goes with the
  // rollout.
  if (member.settings.isTaintedByManager === true && hasSoftTaint(member.node)) return [];
  return [needsTaint(rollout, member) ? 'add soft taint' : 'suspend soft taint'];
}

/**
 * The taint comes and goes with the candidate label. These are the cases that have no such patch. A
 * taint that someone else removed is not put back, because two programs could undo each other's
 * writes for ever.
 */
export const planSoftTaints = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (member) => {
    const { name, node, phase } = member;
    const change = (why: string, effect: ExtraEffect) =>
      decide('configure', `Node/${name}`, why, markNode(rollout, member, [effect]));
    const owner = taintOwnerOf(node);
    if (phase === 'Idle') {
      return owner === undefined
        ? undefined
        : change('the node no longer waits for an update', 'remove soft taint');
    }
    if (!needsTaint(rollout, member)) {
      return hasTaintOfRollout(node, member.marks)
        ? change('the rollout goes on without the node', 'suspend soft taint')
        : undefined;
    }
    const isDue = phase === 'Candidate' && owner === '' && !hasSoftTaint(node);
    return isDue
      ? change('new pods should avoid a node that waits for its update', 'add soft taint')
      : undefined;
  });
