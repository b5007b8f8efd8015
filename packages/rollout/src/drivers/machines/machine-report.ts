// Builds the entry of one machine in a pool's report: what its node waits for, and what the Machine
// adds to that.
import { type Blocker, withFacts } from '../../objects/blocker.js';
import { nameOf, quoted } from '../../objects/helpers.js';
import type { BlockerEvidence } from '../../core/status/evidence.js';
import {
  absentNodeReport,
  listDrainNotes,
  type NodeReport,
  nodeReport,
} from '../../core/status/report.js';
import type { StepContext } from './context.js';
import { isLedByManager, type Member, memberNodeName } from './view.js';

/** A member, with what the pool's status has found out about it. */
interface ExplainedMember {
  readonly member: Member;
  /** What the member waits for. */
  readonly reason: Blocker;
  /** Its node still has a slot after the update, because it is degraded or lost. */
  readonly hasUnreleasedSlot: boolean;
}

/** The reasons that the last operation of a Machine may explain. */
const codesAboutMachine: readonly string[] = ['NODE_MISSING', 'MACHINE_CONTROLLER', 'DELETION'];

export function buildMachineReport(
  context: StepContext,
  evidence: BlockerEvidence,
  { member, reason, hasUnreleasedSlot }: ExplainedMember,
): NodeReport {
  const machineNode = context.nodeOf(member);
  const blocker = withFacts(reason, [
    ...describeLastOperation(member, reason),
    ...(machineNode === undefined ? describeMissingNode(member, evidence) : []),
  ]);
  const machineFacts = {
    machine: nameOf(member.machine),
    phase: member.phase,
    isUpdated: member.isUpdated && !hasUnreleasedSlot,
    blocker,
  };

  if (machineNode === undefined) {
    const missingNode = memberNodeName(member);
    // The entry's `node` stays empty. If the Machine names a node, that goes into `missingNode`.
    const report = { ...absentNodeReport('', blocker), ...machineFacts };
    return missingNode === '' ? report : { ...report, missingNode };
  }

  const nodeFacts = {
    notes: listDrainNotes(context, machineNode, isLedByManager(context.view)),
    pods: context.podsOn(machineNode.name),
    problemConditions: machineNode.settings.problemConditions,
    leader: context.view.snapshot.leader,
  };
  return nodeReport(machineNode.node, { ...machineFacts, ...nodeFacts }, evidence);
}

/** The machine controller notes on the Machine why it cannot create, drain or delete it. */
function describeLastOperation({ machine }: Member, { code }: Blocker): readonly string[] {
  if (!codesAboutMachine.includes(code)) return [];

  const { state, description } = machine.status?.lastOperation ?? {};
  if (!description || state === 'Successful') return [];
  return [`its Machine reports: ${quoted(description)}`];
}

/** The missing node may have joined under another name, which its provider ID would show. */
function describeMissingNode(member: Member, evidence: BlockerEvidence): readonly string[] {
  const expectedNode = {
    metadata: { name: memberNodeName(member) },
    spec: { providerID: member.machine.spec.providerID ?? '' },
  };
  return evidence.describeNode({ node: expectedNode });
}
