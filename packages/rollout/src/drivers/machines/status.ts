// Computes the status of a pool with Machines, and the reason why each of its machines waits.
import { createStatusLine, lostLines, type StatusLine } from '../../core/status/lines.js';
import { blocked, type Blocker, createBlocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import type { Starts } from '../../core/outcome.js';
import { phaseReason, recordedReason, whyNoNodeIsSelected } from '../../core/status/explain.js';
import { judgePool, type PoolJudgment } from '../../core/status/status.js';
import { isFailedAndKept, type StepContext } from './context.js';
import { managerReason, whyNoNode } from './explain-manager.js';
import { whyPreserved } from './preservation.js';
import { judgeMemberHealth } from './steps/health.js';
import { isLedByManager, type Member, memberNodeName, type PoolView } from './view.js';
import { isPolicyMissing } from './warnings.js';

interface MachinesJudgment extends PoolJudgment {
  /** Returns what a machine or its node waits for. */
  readonly explainMember: (member: Member) => Blocker;
}

const wrongMachineCount = blocked(
  'NODE_MISSING',
  'the pool has too few or too many machines, or a machine has no node',
);
const rolloutNotOver = blocked(
  'POLICY',
  "the controller's stored state shows that the rollout is not over",
  { help: "pass the controller's policy" },
);

/**
 * Computes the status of a pool with Machines.
 *
 * @param starting the nodes that get their slot with this plan
 */
export function judgeMachines(
  context: StepContext,
  starting?: readonly string[],
): MachinesJudgment {
  if (isLedByManager(context.view)) return judgeUnderManager(context, starting);

  const isUpToDate = isPoolUpToDate(context.view);
  const starts = isUpToDate ? undefined : context.starts();
  const selectionBlocker = isUpToDate ? undefined : whyNoNodeIsSelected(context)?.blocker;

  // What the record or a user says about a node, such as that it is set aside, comes first.
  const explainMember = (member: Member): Blocker =>
    recordedReason(context, starts, memberNodeName(member), context.nodeOf(member)) ??
    memberReason(member, context, selectionBlocker);

  const judgment = judgePool(context, {
    lines: listStatusLines(context, starts, explainMember),
    selectionBlocker,
    starts,
    starting,
    completionBlocker: whyUnfinished(context, starts),
  });
  return { ...judgment, explainMember };
}

/** Computes the status of a pool that machine-controller-manager manages. */
function judgeUnderManager(
  context: StepContext,
  starting: readonly string[] | undefined,
): MachinesJudgment {
  const explainMember = (member: Member): Blocker => managerReason(member, context);

  // machine-controller-manager does not update the record, so the times in it must not be used.
  const withoutRecord = { ...context, record: undefined };
  const judgment = judgePool(withoutRecord, {
    lines: listStatusLines(context, undefined, explainMember),
    selectionBlocker: reasons.nothingToSelect,
    starts: undefined,
    starting,
    completionBlocker: whyUnfinished(context, undefined),
  });
  return { ...judgment, explainMember };
}

/** Whether no rollout is recorded, and every machine is updated and has no update under way. */
function isPoolUpToDate({ record, members }: PoolView): boolean {
  if (record?.progress !== undefined) return false;
  return members.every(({ isUpdated, phase }) => isUpdated && phase === 'Idle');
}

/** Returns what a member waits for. The state of its Machine comes before that of its node. */
function memberReason(
  member: Member,
  context: StepContext,
  selectionBlocker: Blocker | undefined,
): Blocker {
  const whyNotReplaced = judgeMemberHealth(context, member)?.blocked;
  if (whyNotReplaced !== undefined) return blocked('REPLACEMENT_BLOCKED', whyNotReplaced);
  if (isFailedAndKept(context, member) && !member.holdsSlot) {
    return createBlocker(whyPreserved(member));
  }

  const machineNode = context.nodeOf(member);
  if (machineNode === undefined) return whyNoNode(member);
  return member.isGoing ? reasons.deleted : phaseReason(context, machineNode, selectionBlocker);
}

/** Lists a line for each machine, and one for each lost node that has no machine. */
function listStatusLines(
  { view, memberNodes }: StepContext,
  starts: Starts | undefined,
  explainMember: (member: Member) => Blocker,
): readonly StatusLine[] {
  const memberLines = view.members.map((member, index): StatusLine => {
    const machineNode = memberNodes[index];
    const reason = (): Blocker => explainMember(member);
    if (machineNode !== undefined) return createStatusLine(machineNode, reason);

    return {
      name: memberNodeName(member) || nameOf(member.machine),
      phase: member.phase,
      state: member.isUpdated ? 'done' : 'waiting',
      reason,
    };
  });
  return [...memberLines, ...lostLines(starts, memberLines)];
}

/** Returns why the rollout is not over, even if every node has been updated. */
function whyUnfinished(
  { view, policy }: StepContext,
  starts: Starts | undefined,
): Blocker | undefined {
  if (view.members.length !== view.replicas) return wrongMachineCount;
  if (starts !== undefined && isPolicyMissing(view, policy)) return rolloutNotOver;
  return undefined;
}
