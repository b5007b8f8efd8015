import { isClaimOver, isReadyMarkCurrent, isTakenUpElsewhere, toldSince } from '../../node/decode.js';
import type { Effect } from '../../node/transitions.js';
import { type Decision, nameOf } from '../decision.js';
import { hasSlot, type Member } from '../view.js';
import { markNode, type StepContext } from './context.js';
import { decide, decideEach } from './decide.js';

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
    return ['machine-controller-manager finished what our claim was for', ['remember update', 'drop claim', 'uncordon']];
  }
  if (found.ready && !isReadyMarkCurrent(found)) {
    return ['a ready mark of an earlier update stands', [found.results.length > 0 ? 'close gate' : 'start over']];
  }
  if (found.reason === 'ReadyForUpdate' && (phase === 'Idle' || phase === 'Candidate' || phase === 'Selected')) {
    return ['a ready mark stands although nothing was granted', ['close gate']];
  }
  if ((phase === 'Ready' || phase === 'Updating') && Number.isNaN(Date.parse(toldSince(found) ?? ''))) {
    return ['nothing tells since when the agent is waited for', ['add ready']];
  }
  if (deployment.isAuto && found.selected && mayUnselect(context, member)) {
    return ['a machine controller would drain the node by its label', ['start over']];
  }
  const isGivenUp = (phase === 'Idle' || phase === 'Candidate') && found.claim === undefined && !hasSlot(view, { node });
  if (isGivenUp && found.cordonOwner === policy.owner) {
    return ['our cordon stands on a node that no update holds', ['uncordon']];
  }
  if (phase === 'Ready' && found.claim !== undefined && !found.cordoned) {
    return ['someone uncordoned the node: it is emptied again first', ['start over', 'cordon']];
  }
  if (found.claim !== undefined && phase !== 'Succeeded' && !found.cordoned) {
    return ['someone uncordoned the node while it holds a slot', ['cordon']];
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
