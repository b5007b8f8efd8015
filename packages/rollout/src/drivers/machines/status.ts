// The status of a pool with Machines.
import { createStatusLine, lostLines, type StatusLine } from '../../core/status/lines.js';
import { blocked, type Blocker, createBlocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import { phaseReason, recordedReason, whyNoNodeIsSelected } from '../../core/status/explain.js';
import { judgePool } from '../../core/status/status.js';
import { isFailedAndKept, type StepContext } from './context.js';
import { managerReason, whyNoNode } from './explain-manager.js';
import { whyPreserved } from './preservation.js';
import { judgeMemberHealth } from './steps/health.js';
import { type Member, memberNodeName } from './view.js';
import { isPolicyMissing } from './warnings.js';

const incomplete = blocked(
  'NODE_MISSING',
  'the pool has too few or too many machines, or a machine has no node',
);
const rolloutNotOver = blocked(
  'POLICY',
  "the controller's stored state shows that the rollout is not over",
  {
    help: "pass the controller's policy",
  },
);

/** @param starting the nodes that get their slot with this plan */
export function judgeMachines(context: StepContext, starting?: readonly string[]) {
  const { view } = context;
  const isManaged = view.snapshot.leader === 'machine-controller-manager';
  const isIdle =
    view.record?.progress === undefined &&
    view.members.every(({ isUpdated, phase }) => isUpdated && phase === 'Idle');
  const starts = isManaged || isIdle ? undefined : context.starts();
  const stop = isManaged || isIdle ? undefined : whyNoNodeIsSelected(context)?.blocker;
  const explainMember = (member: Member): Blocker =>
    isManaged
      ? managerReason(member, context)
      : (recordedReason(context, starts, memberNodeName(member), context.nodeOf(member)) ??
        memberReason(member, context, stop));
  const members = view.members.map((member, index): StatusLine => {
    const machineNode = context.memberNodes[index];
    const reason = (): Blocker => explainMember(member);
    if (machineNode !== undefined) return createStatusLine(machineNode, reason);
    return {
      name: memberNodeName(member) || nameOf(member.machine),
      phase: member.phase,
      state: member.isUpdated ? 'done' : 'waiting',
      reason,
    };
  });
  const isOver =
    starts === undefined ||
    view.record?.progress === undefined ||
    !isPolicyMissing(view, context.policy);
  const missingProof = isOver ? undefined : rolloutNotOver;
  const unfinished = view.members.length === view.replicas ? missingProof : incomplete;
  const input = {
    lines: [...members, ...lostLines(starts, members)],
    stop: isManaged ? reasons.nothingToSelect : stop,
    starts,
    starting,
    unfinished,
  };
  // Nothing keeps the clock under machine-controller-manager.
  return {
    ...judgePool(isManaged ? { ...context, record: undefined } : context, input),
    explainMember,
  };
}

/** What the Machine shows comes before what the node does. */
function memberReason(member: Member, context: StepContext, stop: Blocker | undefined): Blocker {
  const replacement = judgeMemberHealth(context, member)?.blocked;
  if (replacement !== undefined) return blocked('REPLACEMENT_BLOCKED', replacement);
  if (isFailedAndKept(context, member) && !member.holdsSlot) {
    return createBlocker(whyPreserved(member));
  }
  const machineNode = context.nodeOf(member);
  if (machineNode === undefined) return whyNoNode(member);
  return member.isGoing ? reasons.deleted : phaseReason(context, machineNode, stop);
}
