import { markNode, type StepContext } from '../../drivers/machines/context.js';
import { hasSlot, type Member } from '../../drivers/machines/view.js';
import { isClaimOver, isReadyMarkCurrent, isTakenUpElsewhere, toldSince } from '../../node/decode.js';
import type { Effect } from '../../node/transitions.js';
import { nameOf } from '../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';

/**
 * Undoes what others did to a node in our hands, before anything else is decided on it: an open gate of an earlier update, a lost
 * cordon, a lost candidate label, a cordon of ours that nothing else tells of any more.
 */
export function planRepairs(context: StepContext): readonly Decision[] {
  return decideEach(context.view.members, (member) => {
    const repair = repairOf(context, member);
    if (repair === undefined) return undefined;
    const [why, effects] = repair;
    return decide('repair', `Node/${nameOf(member.node!)}`, why, markNode(context, member, effects));
  });
}

type Repair = readonly [why: string, effects: readonly Effect[]];

function repairOf(context: StepContext, member: Member): Repair | undefined {
  const { view, policy } = context;
  const { node, state, phase, isUpdated, deployment } = member;
  if (node === undefined || state === undefined) return undefined;
  const { marks: found } = state;
  if (isClaimOver(found)) {
    return ['machine-controller-manager finished the update', ['remember update', 'drop claim', 'uncordon']];
  }
  if (found.ready && !isReadyMarkCurrent(found)) {
    return ['the ready mark is left over from an earlier update', [found.results.length > 0 ? 'close gate' : 'start over']];
  }
  if (found.reason === 'ReadyForUpdate' && (phase === 'Idle' || phase === 'Candidate' || phase === 'Selected')) {
    return ['the node has a ready mark but no slot', ['close gate']];
  }
  if ((phase === 'Ready' || phase === 'Updating') && Number.isNaN(Date.parse(toldSince(found) ?? ''))) {
    return ['the ready mark has no timestamp', ['add ready']];
  }
  if (deployment.isAuto && found.selected && mayUnselect(context, member)) {
    return ['the selected label would make the machine controller drain the node', ['start over']];
  }
  const isGivenUp = (phase === 'Idle' || phase === 'Candidate') && found.claim === undefined && !hasSlot(view, { node });
  if (isGivenUp && found.cordonOwner === policy.owner) {
    return ['the node is still cordoned although it is not being updated', ['uncordon']];
  }
  if (phase === 'Ready' && found.claim !== undefined && !found.cordoned) {
    return ['the node was uncordoned, so it must be drained again', ['start over', 'cordon']];
  }
  if (found.claim !== undefined && phase !== 'Succeeded' && !found.cordoned) {
    return ['the node was uncordoned during its update', ['cordon']];
  }
  if (found.claim !== undefined && !found.candidate && !isUpdated) {
    return ['the candidate label was removed while the node holds a slot', ['add candidate']];
  }
  return undefined;
}

/**
 * Whether the selected label can be taken off a node of an automatic pool. What a machine controller has begun it finishes; where none
 * runs, a person's choice may wait for its slot.
 */
function mayUnselect({ view }: StepContext, { phase, state }: Member): boolean {
  const isRunning = view.snapshot.isMachineControllerRunning === true;
  if (phase === 'Selected') return isRunning;
  return phase === 'Draining' && state?.marks.claim !== undefined && !(isRunning && isTakenUpElsewhere(state.marks));
}
