import type { Effect } from '@gardener-inplace/node-state';
import {
  hasLostExclusion,
  isClaimOver,
  isReadyMarkCurrent,
  hasGardenerBegunDrain,
  type ExtraEffect,
} from '@gardener-inplace/node-state/internal';
import { isExclusionLeftOver } from '../../node/load-balancers.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { hasSlotInPool } from '../observe/nodes.js';
import { markNode, type UpdateContext } from './driver.js';

/**
 * Undoes what others did to a node that we drive: a stale ready mark, a lost cordon or label, or a
 * cordon of ours without a slot.
 */
export const planRepairs = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (member) => {
    const [why = '', effects = []] = findRepair(rollout, member) ?? [];
    return effects.length === 0
      ? undefined
      : decide('repair', `Node/${member.name}`, why, markNode(rollout, member, effects));
  });

type Repair = readonly [why: string, effects: readonly (Effect | ExtraEffect)[]];

function findRepair(rollout: UpdateContext, member: RolloutNode): Repair | undefined {
  const { marks, phase, isUpdated } = member;
  if (isClaimOver(marks)) {
    return [
      'machine-controller-manager finished the update',
      ['remember update', 'drop claim', 'uncordon'],
    ];
  }
  if (marks.ready && !isReadyMarkCurrent(marks)) {
    return [
      'the ready-for-update label or condition is left over from an earlier update',
      [marks.results.length > 0 ? 'close gate' : 'start over'],
    ];
  }
  if (
    marks.reason === 'ReadyForUpdate' &&
    (phase === 'Idle' || phase === 'Candidate' || phase === 'Selected')
  ) {
    return ['the node shows as ready for update, but is not being updated', ['close gate']];
  }
  if (
    (phase === 'Ready' || phase === 'Updating') &&
    Number.isNaN(Date.parse(readyMarkSince(marks) ?? ''))
  ) {
    return ['the time at which the node became ready for update is missing', ['add ready']];
  }
  if (!hasManualSelection(member) && marks.selected && mayUnselect(rollout, member)) {
    return ['the selected label would make the machine controller drain the node', ['start over']];
  }
  const isNotBeingUpdated =
    (phase === 'Idle' || phase === 'Candidate') &&
    marks.claim === undefined &&
    !hasSlotInPool(rollout, member);
  if (isNotBeingUpdated && marks.cordonOwner === rollout.policy.owner) {
    return ['the node is still cordoned although it is not being updated', ['uncordon']];
  }
  if ((marks.claim === undefined || phase === 'Succeeded') && isExclusionLeftOver(member.node)) {
    return [
      'the node is back in service, but was still excluded from its load balancers',
      ['rejoin load balancers'],
    ];
  }
  if (phase === 'Ready' && marks.claim !== undefined && !marks.cordoned) {
    return ['the node was uncordoned, so it must be drained again', ['start over', 'cordon']];
  }
  if (marks.claim !== undefined && phase !== 'Succeeded' && !marks.cordoned) {
    return ['the node was uncordoned during its update', ['cordon']];
  }
  if (marks.claim !== undefined && !marks.candidate && !isUpdated) {
    return ['the candidate label was removed during the update of the node', ['add candidate']];
  }
  if (hasLostExclusion(member.node)) {
    return [
      'the label that excludes the node from load balancers was changed or removed',
      ['disown exclusion'],
    ];
  }
  return undefined;
}

/**
 * Whether the selected label can be taken off. A machine controller finishes what it has begun;
 * without one, the label may stay.
 */
function mayUnselect(
  { driver: { hasMachineController = false } }: UpdateContext,
  { phase, marks }: RolloutNode,
): boolean {
  if (phase === 'Selected') return hasMachineController;
  return (
    phase === 'Draining' &&
    marks.claim !== undefined &&
    !(hasMachineController && hasGardenerBegunDrain(marks))
  );
}
