// Describes the state of a pool without Machines: what each node waits for, and whether the rollout
// is complete.
import type { Node } from '@gardener-inplace/api';
import { isClosedBy } from '../../node/closed.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { lazy, nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../../core/node.js';
import { createBlockerEvidence } from '../../core/status/evidence.js';
import { phaseReason, recordedReason, whyNoNodeIsSelected } from '../../core/status/explain.js';
import { createStatusLine, lostLines, type StatusLine } from '../../core/status/lines.js';
import { listDrainNotes, nodeReport, type NodeReport } from '../../core/status/report.js';
import {
  judgePool,
  type PoolJudgment,
  type PoolStatus,
  withNodeInText,
} from '../../core/status/status.js';
import type { StatusInput } from '../../core/status/wait.js';
import {
  closedWarnings,
  nothingStartsWarnings,
  type PoolWarning,
  setAsideWarnings,
} from '../../core/status/warnings.js';
import type { UpdateContext } from '../../core/steps/driver.js';
import { type Selection, selectNodes } from '../../core/steps/select.js';
import { policyWarnings } from '../../policy/warnings.js';
import { type DepartedNodes, describeDepartureWait } from './departed-nodes.js';
import type { NodesRollout } from './driver.js';
import { findTurnBlocker } from './other-rollouts.js';
import type { NodesPlan } from './types.js';

/** The selection of a plan, and the state of the pool that follows from it. */
export interface Summary extends PoolJudgment {
  readonly selection: Selection;
  /** The pool has no node, not even one that is lost or left alone. */
  readonly isEmpty: boolean;
  /** Returns the reports of the nodes, and the warnings. They are computed on the first call. */
  readonly report: () => Pick<NodesPlan, 'nodes' | 'warnings'>;
  /** Returns the blocker to show in place of the pool's. See `explainQueue` below. */
  readonly explainQueue: (blocker: Blocker | undefined) => Blocker | undefined;
}

/** What an InPlacePool adds to the summary. */
interface Remarks extends Pick<StatusInput, 'alert' | 'isPlanned' | 'isEdited'> {
  /** Says why a node is neither updated nor about to be, even if the core sees it differently. */
  readonly whyNotUpdated: (member: RolloutNode) => Blocker | undefined;
  /** The nodes that the pool selects but leaves alone, each with the reason. */
  readonly leftAlone: readonly (readonly [Node, Blocker])[];
  /** The blocker of the pool while it has no nodes. */
  readonly whenEmpty: Blocker;
}

type SummarizedPool = Pick<NodesRollout, 'rollout' | 'departed' | 'others'>;

/** The nodes that the pool selects but leaves alone, by name. */
type LeftAloneNodes = ReadonlyMap<string, { readonly node: Node; readonly reason: Blocker }>;

/** An empty pool is not complete: a wrong label selector must not look like a finished rollout. */
const emptyPool = blocked('NOTHING_TO_SELECT', 'the pool has no nodes', {
  help: 'check which nodes you pass as "nodes"',
});

/** Selects the next nodes, and describes the pool. Only an InPlacePool passes `remarks`. */
export function summarizePool(pool: SummarizedPool, remarks?: Remarks): Summary {
  const { rollout, departed } = pool;
  const selection = selectNodes(rollout, { mayGrant: rollout.driver.unreadable === undefined });
  const starts = rollout.starts();
  const selectionBlocker = chooseSelectionBlocker(pool);

  const leftAlone: LeftAloneNodes = new Map(
    remarks?.leftAlone.map(([node, reason]) => [nameOf(node), { node, reason }]),
  );
  const lines = [
    ...describeMembers(pool, selectionBlocker, remarks),
    ...describeLeftAlone(leftAlone),
    ...lostLines(starts, rollout.nodes),
  ];

  const judgment = judgePool(rollout, {
    lines,
    starts,
    starting: selection.grants.map(({ member }) => member.name),
    ...describePoolWait(rollout, departed, selectionBlocker, remarks),
  });

  return {
    ...judgment,
    explainQueue: (blocker) => explainQueue(lines, blocker),
    selection,
    isEmpty: lines.length === 0,
    report: lazy(() => ({
      nodes: reportNodes(rollout, lines, leftAlone),
      warnings: listWarnings(rollout, judgment.status()),
    })),
  };
}

/** Another rollout's turn explains why no slot is free, or why no node is a candidate. */
function chooseSelectionBlocker({ rollout, others }: SummarizedPool): Blocker | undefined {
  const own = whyNoNodeIsSelected(rollout)?.blocker;
  const isOnlyWaiting = own?.code === 'NO_FREE_SLOT' || own?.code === 'NOTHING_TO_SELECT';
  if (others.blocker === undefined || !isOnlyWaiting) return own;
  return rollout.nodes.some(({ state }) => state === 'waiting') ? others.blocker : own;
}

function describeMembers(
  pool: SummarizedPool,
  selectionBlocker: Blocker | undefined,
  remarks: Remarks | undefined,
): readonly StatusLine[] {
  const { rollout } = pool;
  return rollout.nodes.map((member) => {
    const whyNotUpdated = remarks?.whyNotUpdated(member) ?? whyNotItsTurn(pool, member);
    // The first reason wins: the pool's, the record's, the InPlacePool's, and then the phase's.
    const reason = (): Blocker =>
      rollout.driver.unreadable ??
      recordedReason(rollout, rollout.starts(), member.name, member) ??
      whyNotUpdated ??
      phaseReason(rollout, member, selectionBlocker);
    return createStatusLine(member, reason, whyNotUpdated);
  });
}

/** Says why an outdated node is not even a candidate, if another rollout is the reason. */
function whyNotItsTurn(
  { rollout, others }: SummarizedPool,
  member: RolloutNode,
): Blocker | undefined {
  if (member.isUpdated || member.phase !== 'Idle') return undefined;
  return findTurnBlocker(others, member.node, rollout.now);
}

function describeLeftAlone(leftAlone: LeftAloneNodes): readonly StatusLine[] {
  return [...leftAlone].map(([name, { reason }]) => ({
    name,
    phase: 'Idle',
    state: 'waiting',
    reason: () => reason,
    driverBlocker: reason,
  }));
}

/** Says what the pool as a whole waits for, apart from the waits of its members. */
function describePoolWait(
  rollout: UpdateContext,
  departed: DepartedNodes,
  selectionBlocker: Blocker | undefined,
  remarks: Remarks | undefined,
): Omit<StatusInput, 'lines' | 'starts' | 'starting'> {
  const { alert, isPlanned, isEdited, whenEmpty = emptyPool } = remarks ?? {};
  const emptyPoolBlocker = rollout.nodes.length === 0 ? whenEmpty : undefined;
  const departures = describeDepartureWait(rollout, departed);

  // A departed node keeps its slot while its agent is at work, which explains the lack of slots.
  const waitsForDepartedSlot =
    selectionBlocker?.code === 'NO_FREE_SLOT' && departures?.isAgentAtWork === true;

  return {
    selectionBlocker: waitsForDepartedSlot ? departures.blocker : selectionBlocker,
    completionBlocker: departures?.blocker ?? emptyPoolBlocker,
    pendingCleanup: departures?.pendingCleanup,
    alert: alert ?? departures?.alert,
    isPlanned: waitsForDepartedSlot || isPlanned === true,
    isEdited: isEdited === true,
  };
}

/**
 * Replaces the blocker `QUEUED` by what the first node that is being updated waits for. That other
 * nodes wait for their turn says little about a pool.
 */
function explainQueue(
  lines: readonly StatusLine[],
  blocker: Blocker | undefined,
): Blocker | undefined {
  if (blocker?.shownAs !== 'QUEUED') return blocker;

  const updating = lines.find(({ state }) => state === 'updating');
  return updating === undefined ? blocker : withNodeInText(updating.reason(), updating.name);
}

function reportNodes(
  rollout: UpdateContext,
  lines: readonly StatusLine[],
  leftAlone: LeftAloneNodes,
): readonly NodeReport[] {
  const evidence = createBlockerEvidence(rollout.cluster);

  const reports = lines.map((line) => {
    const { name, phase, member } = line;
    const notes = member ? listDrainNotes(rollout, member) : [];
    const pods = member ? rollout.podsOn(name) : [];
    const isUpdated = isReportedAsUpdated(rollout, line);

    // Of a lost node, only the name is known.
    const node = member?.node ?? leftAlone.get(name)?.node ?? { metadata: { name } };
    const facts = { machine: '', phase, isUpdated, blocker: line.reason(), notes, pods };
    return nodeReport(node, facts, member && evidence);
  });
  return reports.sort((a, b) => (a.node < b.node ? -1 : 1));
}

/** Whether the node has the target, is `Idle`, keeps no slot, and `whyNotUpdated` has no reason. */
function isReportedAsUpdated(rollout: UpdateContext, line: StatusLine): boolean {
  const { name, phase, member, driverBlocker: whyNotUpdated } = line;
  if (member?.isUpdated !== true || phase !== 'Idle') return false;

  return !rollout.starts().unreleasedSlots.has(name) && whyNotUpdated === undefined;
}

function listWarnings(rollout: UpdateContext, status: PoolStatus): readonly PoolWarning[] {
  const { nodes, policy, setAside } = rollout;
  const names = nodes.map(({ name }) => name);

  // The caller is running, so its own taints are not left over.
  const notClosedByCaller = nodes.filter(({ node }) => !isClosedBy(node, policy.owner));

  return [
    ...nothingStartsWarnings(rollout, status),
    ...(rollout.starts().warnings ?? []),
    ...closedWarnings(notClosedByCaller),
    ...policyWarnings(policy, 'nodes', rollout.isAuto ? 'Auto' : 'Manual'),
    ...setAsideWarnings(setAside, names),
  ];
}
