// Builds the report on a pool with Machines, with its status and what each node waits for.
import { requireTimestamp } from '@gardener-inplace/api/internal';
import type { Leader } from '@gardener-inplace/node-state';
import { unreleasedSlotBlocker } from '../../core/observe/unreleased-slots.js';
import { type PoolWarning, setAsideWarnings } from '../../core/status/warnings.js';
import type { Blocker } from '../../objects/blocker.js';
import { compareStrings, countWhere } from '../../objects/helpers.js';
import type { Unreadable } from '../../objects/read.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { CheckResult } from '../../core/record/calls.js';
import { type SelectionStop, selectionStops } from '../../core/gates/gates.js';
import { createBlockerEvidence } from '../../core/status/evidence.js';
import { whyNoNodeIsSelected } from '../../core/status/explain.js';
import {
  absentNodeReport,
  countUnavailableNodes,
  type NodeReport,
} from '../../core/status/report.js';
import type { PoolStatus } from '../../core/status/status.js';
import { poolVersions, type PoolVersions, soleVersion } from '../../core/status/versions.js';
import type { Starts } from '../../core/outcome.js';
import type { Budget } from '../../core/types.js';
import type { StepContext } from './context.js';
import { getOrCreateContext } from './driver.js';
import { whyManagerSelectsNoNode } from './explain-manager.js';
import { buildMachineReport } from './machine-report.js';
import { planMachineDecisions } from './plan.js';
import type { SnapshotInput } from './snapshot.js';
import { judgeMachines } from './status.js';
import { templateVersionOf } from './template.js';
import { isLedByManager, type Member, memberNodeName, type PoolView } from './view.js';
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

/** By node name: the slots of nodes that are degraded or lost, or have not passed their checks. */
type UnreleasedSlots = Starts['unreleasedSlots'];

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
  const progress = view.record?.progress;

  // `starts()` runs the selection, and returns the progress that the next plan would store. That is
  // undefined once the rollout has ended.
  const starts = isLedByManager(view) || progress === undefined ? undefined : context.starts();
  const unreleasedSlots: UnreleasedSlots = starts?.unreleasedSlots ?? new Map();

  const selection = whySelectionStops(context);
  const { status, explainMember } = judgeMachines(context);
  const poolStatus = status();
  const isRolloutOver = poolStatus.state === 'done' && starts?.progress === undefined;

  return {
    budget: countUnavailableNodes(unreleasedSlots, context),
    updated: countUpdated(view, unreleasedSlots),
    failed: poolStatus.counts.failed,
    isComplete: isRolloutOver && view.members.every(hasNothingLeftToDo),
    poolStatus,
    ...findMachineVersions(view),
    ...(progress?.checks && { checks: progress.checks }),
    selection,
    warnings: listWarnings(context, poolStatus),
    nodes: listNodeReports(context, unreleasedSlots, explainMember),
    next: describeNextDecisions(context),
    unreadable: view.unreadable,
    leader: view.snapshot.leader,
  };
}

/**
 * Returns only the `poolStatus` of `explain`, which costs less. Use it in a controller, for metrics
 * and Events.
 *
 * @example statusOfPool(snapshot, policy, now).needsPerson?.detail
 */
export const statusOfPool = (
  pool: SnapshotInput,
  policy: PoolPolicy,
  time: string | Date,
): PoolStatus => {
  const now = requireTimestamp(time, 'statusOfPool: now');
  return judgeMachines(getOrCreateContext(pool, policy, now)).status();
};

function whySelectionStops(context: StepContext): SelectionStop | undefined {
  if (isLedByManager(context.view)) return whyManagerSelectsNoNode(context.view);

  const stop = whyNoNodeIsSelected(context);
  if (stop === undefined) return undefined;
  if (stop.code === 'RECORD_UNREADABLE') return 'UNREADABLE';

  // The type of the pool's gates limits them to the codes in `selectionStops`, so any other code
  // comes from the policy.
  return selectionStops.find((code) => code === stop.code) ?? 'POLICY';
}

function countUpdated({ members }: PoolView, unreleasedSlots: UnreleasedSlots): number {
  return countWhere(
    members,
    (member) => isUpdatedAndReleased(member) && !unreleasedSlots.has(memberNodeName(member)),
  );
}

function isUpdatedAndReleased({ isUpdated, holdsSlot }: Member): boolean {
  return isUpdated && !holdsSlot;
}

function hasNothingLeftToDo({ node, isUpdated, phase }: Member): boolean {
  // The machine of a node that is gone for good may stay.
  if (node === undefined) return true;
  return isUpdated && phase === 'Idle';
}

function findMachineVersions(view: PoolView): Pick<PoolReport, 'versions'> {
  const { members, deployments, snapshot } = view;
  const oldNodes = members.flatMap(({ node, phase, isUpdated }) =>
    node === undefined || isUpdated ? [] : { node, phase },
  );
  const updatedNodes = members.filter(isUpdatedAndReleased).flatMap(({ node }) => node ?? []);
  const targetVersion =
    snapshot.expected?.kubeletVersion ??
    soleVersion(deployments.map(({ object }) => templateVersionOf(object)));
  return poolVersions(oldNodes, updatedNodes, targetVersion);
}

function listWarnings(context: StepContext, status: PoolStatus): readonly PoolWarning[] {
  const { view } = context;
  const gateWarnings = isLedByManager(view) ? undefined : context.starts().warnings;
  return [
    ...listMachinePoolWarnings(context, status),
    ...(gateWarnings ?? []),
    ...setAsideWarnings(context.setAside, view.members.map(memberNodeName)),
  ];
}

/** Lists an entry for each machine, and for each node with an unreleased slot and no machine. */
function listNodeReports(
  context: StepContext,
  unreleasedSlots: UnreleasedSlots,
  explainMember: (member: Member) => Blocker,
): readonly NodeReport[] {
  const { members } = context.view;
  const evidence = createBlockerEvidence(context.cluster);
  const reports = members.map((member) =>
    buildMachineReport(context, evidence, {
      member,
      reason: explainMember(member),
      hasUnreleasedSlot: unreleasedSlots.has(memberNodeName(member)),
    }),
  );

  for (const [name, slot] of unreleasedSlots) {
    if (members.some((member) => memberNodeName(member) === name)) continue;
    reports.push(absentNodeReport(name, unreleasedSlotBlocker(name, slot)));
  }
  return reports.sort((a, b) => compareStrings(a.node, b.node));
}

function describeNextDecisions(context: StepContext): readonly string[] {
  const decisions = planMachineDecisions(context);
  return decisions.map(({ kind, subject, why }) => `${kind} ${subject}: ${why}`);
}
