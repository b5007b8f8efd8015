// The state of a pool of nodes without Machines: what each node waits for, and whether the rollout
// is complete.
import type { Node } from '@gardener-inplace/api';
import { isAgentUpdatingHost } from '@gardener-inplace/node-state/internal';
import { unwritableNodes } from '../../core/status/activity.js';
import { createStatusLine, lostLines, type StatusLine } from '../../core/status/lines.js';
import {
  closedWarnings,
  nothingStartsWarnings,
  setAsideWarnings,
} from '../../core/status/warnings.js';
import { isClosedBy } from '../../node/closed.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { lazy, listed, nameOf } from '../../objects/helpers.js';
import { refusedWrites } from '../../objects/reasons.js';
import { policyWarnings } from '../../policy/policy.js';
import type { RolloutNode } from '../../core/node.js';
import { takesNoSlot } from '../../core/record/set-aside.js';
import { createBlockerEvidence } from '../../core/status/evidence.js';
import { phaseReason, recordedReason, whyNoNodeIsSelected } from '../../core/status/explain.js';
import { listDrainNotes, nodeReport } from '../../core/status/report.js';
import { judgePool, withNodeInText } from '../../core/status/status.js';
import type { StatusInput } from '../../core/status/wait.js';
import type { UpdateContext } from '../../core/steps/driver.js';
import { selectNodes } from '../../core/steps/select.js';
import type { RolloutContext } from '../../core/types.js';
import type { NodesPlan } from './types.js';

/** The nodes that left the pool and still have our marks. */
export type DepartedNodes = readonly Pick<RolloutNode, 'node' | 'phase' | 'marks'>[];

/** What an InPlacePool adds. */
interface Remarks extends Pick<StatusInput, 'alert' | 'isPlanned' | 'isEdited'> {
  /** Why a node is neither updated nor about to be, whatever the core makes of it. */
  readonly whyNotUpdated: (member: RolloutNode) => Blocker | undefined;
  /** Nodes that the pool selects and leaves alone, each with the reason. */
  readonly leftAlone: readonly (readonly [Node, Blocker])[];
  readonly whenEmpty: Blocker;
}

/** A wrong label selector must not look like a finished rollout. */
const emptyPool = blocked('NOTHING_TO_SELECT', 'the pool has no nodes', {
  help: 'check which nodes you pass as "nodes"',
});

/** A caller that stops at the end of the rollout would leave these nodes cordoned. */
const notGivenBack = (left: DepartedNodes): Blocker =>
  blocked(
    'AGENT',
    `${listed(left.map(({ node }) => nameOf(node)))} left the pool, and returns to service once its update has ended`,
    {
      help: 'if this lasts, check the log of the program that updates it, or set the node aside',
    },
  );

/** No step fails a node that has left the pool. */
const isOverdue = ({ policy, now }: RolloutContext, departed: DepartedNodes[number]): boolean =>
  isAgentUpdatingHost(departed) &&
  !(
    Date.parse(now) - Date.parse(readyMarkSince(departed.marks) ?? '') <=
    policy.updateTimeoutMilliseconds
  );

/**
 * The selection of a plan, the status that follows from it, and the report, which is computed when
 * it is asked for.
 */
export function summarizePool(rollout: UpdateContext, left: DepartedNodes, remarks?: Remarks) {
  const { nodes, setAside, podsOn, driver, policy } = rollout;
  const selection = selectNodes(rollout, { mayGrant: driver.unreadable === undefined });
  const starts = rollout.starts();
  const stop = whyNoNodeIsSelected(rollout)?.blocker;
  const members = nodes.map((member) => {
    const doubt = remarks?.whyNotUpdated(member);
    const reason = () =>
      driver.unreadable ??
      recordedReason(rollout, starts, member.name, member) ??
      doubt ??
      phaseReason(rollout, member, stop);
    return createStatusLine(member, reason, doubt);
  });
  const leftAlone = new Map(
    remarks?.leftAlone.map(([node, doubt]) => [nameOf(node), { node, doubt }]),
  );
  const others = [...leftAlone].map(([name, { doubt }]): StatusLine => ({
    name,
    phase: 'Idle',
    state: 'waiting',
    reason: () => doubt,
    doubt,
  }));
  const lines = [...members, ...others, ...lostLines(starts, nodes)];
  const awaited = left.filter(
    (each) => !isAgentUpdatingHost(each) || !takesNoSlot(setAside, nameOf(each.node)),
  );
  const overdue = awaited.filter((each) => isOverdue(rollout, each));
  const [refusing] = awaited.flatMap(({ node }) => {
    const refused = refusedWrites(unwritableNodes(rollout), nameOf(node));
    return refused === undefined ? [] : withNodeInText(refused, nameOf(node));
  });
  const isDepartedNodeAtWork = stop?.code === 'NO_FREE_SLOT' && awaited.some(isAgentUpdatingHost);
  const emptyPoolBlocker = nodes.length === 0 ? (remarks?.whenEmpty ?? emptyPool) : undefined;
  const judged = judgePool(rollout, {
    lines,
    starts,
    stop: isDepartedNodeAtWork ? notGivenBack(awaited) : stop,
    starting: selection.grants.map(({ member }) => member.name),
    unfinished: awaited.length > 0 ? notGivenBack(awaited) : emptyPoolBlocker,
    chore:
      awaited.length === 0 || awaited.some(isAgentUpdatingHost)
        ? undefined
        : (refusing ?? notGivenBack(awaited)),
    alert: remarks?.alert ?? (overdue.length > 0 ? notGivenBack(overdue) : undefined),
    isPlanned: isDepartedNodeAtWork || remarks?.isPlanned === true,
    isEdited: remarks?.isEdited === true,
  });
  const report = lazy((): Pick<NodesPlan, 'nodes' | 'warnings'> => {
    const evidence = createBlockerEvidence(rollout.cluster);
    const reports = lines.map(({ name, phase, reason, member, doubt }) => {
      const notes = member ? listDrainNotes(rollout, member) : [];
      const pods = member ? podsOn(name) : [];
      const isUpdated =
        member?.isUpdated === true &&
        phase === 'Idle' &&
        !starts.unreleasedSlots.has(name) &&
        doubt === undefined;
      const node = member?.node ?? leftAlone.get(name)?.node ?? { metadata: { name } };
      return nodeReport(
        node,
        { machine: '', phase, isUpdated, blocker: reason(), notes, pods },
        member && evidence,
      );
    });
    return {
      nodes: reports.sort((a, b) => (a.node < b.node ? -1 : 1)),
      warnings: [
        ...nothingStartsWarnings(rollout, judged.status()),
        ...(starts.warnings ?? []),
        // The caller is running, so its own taints are not left over.
        ...closedWarnings(nodes.filter(({ node }) => !isClosedBy(node, policy.owner))),
        ...policyWarnings(policy, 'nodes', rollout.isAuto ? 'Auto' : 'Manual'),
        ...setAsideWarnings(
          setAside,
          nodes.map(({ name }) => name),
        ),
      ],
    };
  });
  /**
   * Nodes that wait for their turn say little about a pool, so this names what the first node that
   * is being updated waits for.
   */
  function behind(blocker: Blocker | undefined): Blocker | undefined {
    const updating =
      blocker?.shownAs === 'QUEUED' ? lines.find(({ state }) => state === 'updating') : undefined;
    return updating === undefined ? blocker : withNodeInText(updating.reason(), updating.name);
  }
  return { ...judged, behind, selection, isEmpty: lines.length === 0, report };
}

export type Summary = ReturnType<typeof summarizePool>;
