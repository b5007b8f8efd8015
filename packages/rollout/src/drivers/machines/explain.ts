import { requireTimestamp } from '@gardener-inplace/api';
import type { Leader } from '@gardener-inplace/node-state';
import { unreleasedSlotBlocker } from '../../core/observe/unreleased-slots.js';
import { type PoolWarning, setAsideWarnings } from '../../core/status/warnings.js';
import { type Blocker, withFacts } from '../../objects/blocker.js';
import { compareStrings, countWhere, nameOf, quoted } from '../../objects/helpers.js';
import type { Unreadable } from '../../objects/read.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { CheckResult } from '../../core/record/calls.js';
import { type SelectionStop, selectionStops } from '../../core/gates/gates.js';
import { type BlockerEvidence, createBlockerEvidence } from '../../core/status/evidence.js';
import { whyNoNodeIsSelected } from '../../core/status/explain.js';
import {
  absentNodeReport,
  countUnavailableNodes,
  listDrainNotes,
  type NodeReport,
  nodeReport,
} from '../../core/status/report.js';
import type { PoolStatus } from '../../core/status/status.js';
import { poolVersions, type PoolVersions, soleVersion } from '../../core/status/versions.js';
import type { Starts } from '../../core/outcome.js';
import type { Budget } from '../../core/types.js';
import type { StepContext } from './context.js';
import { getOrCreateContext } from './driver.js';
import { managerStop } from './explain-manager.js';
import { planMachineDecisions } from './plan.js';
import type { SnapshotInput } from './snapshot.js';
import { judgeMachines } from './status.js';
import { templateVersionOf } from './template.js';
import { type Member, memberNodeName, type PoolView } from './view.js';
import { listMachinePoolWarnings } from './warnings.js';

/** The state of a pool, with a reason for everything that waits. */
export interface PoolReport {
  /** How many nodes may be unavailable, and how many are. */
  readonly budget: Budget;
  /** Number of nodes that are on the desired template and hold no slot any more. */
  readonly updated: number;
  /** Number of nodes that count as failed, without those that were set aside. */
  readonly failed: number;
  /**
   * Every machine exists, is updated and back in service, and the policy's health checks have
   * passed.
   */
  readonly isComplete: boolean;
  /** The state of the pool, and whether it needs manual action. */
  readonly poolStatus: PoolStatus;
  /** From which versions to which the pool is updated. Absent if none is known. */
  readonly versions?: PoolVersions;
  /** Why no more nodes are selected; undefined while selection continues. */
  readonly selection: SelectionStop | undefined;
  /** The last results of the policy's checks, as the record holds them. Absent if it has none. */
  readonly checks?: readonly CheckResult[];
  /** Settings and states that need attention. */
  readonly warnings: readonly PoolWarning[];
  /** One entry for each machine and each lost node, sorted by node name. */
  readonly nodes: readonly NodeReport[];
  /** What the controller does next, in words. */
  readonly next: readonly string[];
  /**
   * Malformed fields, which were ignored. One in a MachineDeployment stops the pool; see
   * `selection`.
   */
  readonly unreadable: readonly Unreadable[];
  /** Which controller manages the pool; undefined if unknown. */
  readonly leader: Leader | undefined;
}

/**
 * Explains the state of a pool and each of its nodes, using the same logic as `planPool`. Use it
 * whenever the Machines can be read; otherwise use `explainNodePool`.
 *
 * @example explain(snapshot, {}, now).nodes.filter(({ phase }) => phase === 'Draining')
 */
export function explain(pool: SnapshotInput, policy: PoolPolicy, time: string | Date): PoolReport {
  const now = requireTimestamp(time, 'explain: now');
  const context = getOrCreateContext(pool, policy, now);
  const { view } = context;
  const isManaged = view.snapshot.leader === 'machine-controller-manager';
  const starts = isManaged || view.record?.progress === undefined ? undefined : context.starts();
  const unreleasedSlots: Starts['unreleasedSlots'] = starts?.unreleasedSlots ?? new Map();
  // The machine of a node that is gone for good may stay.
  const isOver = ({ node, isUpdated, phase }: Member): boolean =>
    node === undefined || (isUpdated && phase === 'Idle');
  const shown = view.members.map(memberNodeName);
  const stop = isManaged ? undefined : whyNoNodeIsSelected(context);
  const evidence = createBlockerEvidence(context.cluster);
  const { status, explainMember } = judgeMachines(context);
  const poolStatus = status();
  return {
    budget: countUnavailableNodes(unreleasedSlots, context),
    updated: countWhere(
      view.members,
      (member) =>
        member.isUpdated && !member.holdsSlot && !unreleasedSlots.has(memberNodeName(member)),
    ),
    failed: poolStatus.counts.failed,
    isComplete:
      poolStatus.state === 'done' && starts?.progress === undefined && view.members.every(isOver),
    poolStatus,
    ...findMachineVersions(view),
    ...(view.record?.progress?.checks && { checks: view.record.progress.checks }),
    selection: isManaged ? managerStop(view) : stop && toSelectionStop(stop.code),
    warnings: [
      ...listMachinePoolWarnings(context, poolStatus),
      ...((isManaged ? undefined : context.starts().warnings) ?? []),
      ...setAsideWarnings(context.setAside, shown),
    ],
    nodes: [
      ...view.members.map((member) =>
        buildMachineReport(
          member,
          context,
          evidence,
          explainMember(member),
          unreleasedSlots.has(memberNodeName(member)),
        ),
      ),
      ...[...unreleasedSlots]
        .filter(([name]) => !shown.includes(name))
        .map(([name, unreleasedSlot]) =>
          absentNodeReport(name, unreleasedSlotBlocker(name, unreleasedSlot)),
        ),
    ].sort((a, b) => compareStrings(a.node, b.node)),
    next: planMachineDecisions(context).map(
      ({ kind, subject, why }) => `${kind} ${subject}: ${why}`,
    ),
    unreadable: view.unreadable,
    leader: view.snapshot.leader,
  };
}

/**
 * The `poolStatus` of `explain` alone, which costs less. Use it in a controller, for metrics and
 * Events.
 *
 * @example statusOfPool(snapshot, policy, now).needsPerson?.detail
 */
export const statusOfPool = (
  pool: SnapshotInput,
  policy: PoolPolicy,
  time: string | Date,
): PoolStatus =>
  judgeMachines(
    getOrCreateContext(pool, policy, requireTimestamp(time, 'statusOfPool: now')),
  ).status();

/**
 * The type of the pool's gates lets none of them return a code that is missing here. Every other
 * blocker is the policy's.
 */
function toSelectionStop(code: string): SelectionStop {
  if (code === 'RECORD_UNREADABLE') return 'UNREADABLE';
  return selectionStops.find((each) => each === code) ?? 'POLICY';
}

function findMachineVersions({
  members,
  deployments,
  snapshot,
}: PoolView): Pick<PoolReport, 'versions'> {
  return poolVersions(
    members.flatMap(({ node, phase, isUpdated }) =>
      node === undefined || isUpdated ? [] : { node, phase },
    ),
    members.flatMap(({ node, isUpdated, holdsSlot }) =>
      node !== undefined && isUpdated && !holdsSlot ? node : [],
    ),
    snapshot.expected?.kubeletVersion ??
      soleVersion(deployments.map(({ object }) => templateVersionOf(object))),
  );
}

function buildMachineReport(
  member: Member,
  context: StepContext,
  evidence: BlockerEvidence,
  reason: Blocker,
  keepsSlot: boolean,
): NodeReport {
  const { machine, phase } = member;
  const machineNode = context.nodeOf(member);
  // A missing node may be there under another name.
  const absent = {
    metadata: { name: memberNodeName(member) },
    spec: { providerID: machine.spec.providerID ?? '' },
  };
  const blocker = withFacts(reason, [
    ...describeLastOperation(member, reason),
    ...(machineNode === undefined ? evidence.describeNode({ node: absent }) : []),
  ]);
  const facts = {
    machine: nameOf(machine),
    phase,
    isUpdated: member.isUpdated && !keepsSlot,
    blocker,
  };
  if (machineNode === undefined) {
    return {
      ...absentNodeReport('', blocker),
      ...facts,
      ...(memberNodeName(member) !== '' && { missingNode: memberNodeName(member) }),
    };
  }
  const {
    name,
    node,
    settings: { problemConditions },
  } = machineNode;
  const { leader } = context.view.snapshot;
  return nodeReport(
    node,
    {
      ...facts,
      notes: listDrainNotes(context, machineNode, leader === 'machine-controller-manager'),
      pods: context.podsOn(name),
      problemConditions,
      leader,
    },
    evidence,
  );
}

/** The machine controller notes on the Machine why it cannot create, drain or delete it. */
function describeLastOperation({ machine }: Member, { code }: Blocker): readonly string[] {
  const { state, description } = machine.status?.lastOperation ?? {};
  const isAboutMachine =
    code === 'NODE_MISSING' || code === 'MACHINE_CONTROLLER' || code === 'DELETION';
  return isAboutMachine && description && state !== 'Successful'
    ? [`its Machine reports: ${quoted(description)}`]
    : [];
}
