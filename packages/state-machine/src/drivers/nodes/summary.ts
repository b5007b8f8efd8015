// Where a pool of nodes without Machines stands: what each node waits for, and whether the rollout is complete.
import type { Node } from '@gardener-inplace/api';
import { isClosedBy } from '../../node/closed.js';
import { isAtWork } from '../../node/decode.js';
import type { Phase } from '../../node/phase.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { lazy, listed, nameOf } from '../../objects/helpers.js';
import { policyWarnings } from '../../policy/policy.js';
import { evidenceOf } from '../../rollout/evidence.js';
import { notesOn, phaseReason, recordedReason, selectionStop } from '../../rollout/explain.js';
import { verdictBlocker } from '../../rollout/health/tracks.js';
import { isAboutHealth } from '../../rollout/policy-gates.js';
import { closedWarnings, lastingSilence, nodeReport, setAsideWarnings } from '../../rollout/report.js';
import { isLeftOut } from '../../rollout/set-aside.js';
import type { RolloutContext, RolloutNode } from '../../rollout/types.js';
import type { NodesPlan } from './types.js';

/** The nodes that left the pool and still have our marks. */
export type Leavers = readonly Pick<RolloutNode, 'node' | 'phase' | 'marks'>[];

/** One node of a report. Its reason is costly, and most plans need that of one node only. */
export interface Line {
  readonly name: string;
  readonly node: Node;
  readonly phase: Phase;
  readonly isUpdated: boolean;
  readonly reason: () => Blocker;
  /** Absent if the node is lost, or is not the pool's to update. */
  readonly member?: RolloutNode;
}

export interface Summary extends Pick<NodesPlan, 'isComplete' | 'blocker'> {
  readonly lines: readonly Line[];
  readonly report: () => Pick<NodesPlan, 'nodes' | 'warnings'>;
}

/** What an InPlacePool adds. */
interface Remarks {
  /** Why a node is neither updated nor about to be, whatever the core makes of it. */
  readonly doubtAbout: (each: RolloutNode) => Blocker | undefined;
  /** Nodes that the pool selects and leaves alone. */
  readonly leftAlone: readonly Line[];
  readonly whenEmpty: Blocker;
}

/** A wrong label selector must not look like a finished rollout. */
const emptyPool = blocked('NOTHING_TO_SELECT', 'the pool has no nodes', { help: 'check which nodes you pass as "nodes"' });

/** A caller that stops at the end of the rollout would leave these nodes cordoned. */
export const notGivenBack = (left: Leavers): Blocker =>
  blocked('AGENT', `${listed(left.map(({ node }) => nameOf(node)))} left the pool, and is given back once no agent is at work on it`, {
    help: 'if this lasts, check the log of its agent, or set the node aside',
  });

export function summaryOf(rollout: RolloutContext, left: Leavers, remarks?: Remarks): Summary {
  const { nodes, setAside, podsOn, driver } = rollout;
  const starts = rollout.starts();
  const stop = selectionStop(rollout)?.blocker;
  const evidence = evidenceOf(rollout.cluster);
  const members = nodes.map((member): Line => {
    const { name, node, phase } = member;
    const doubt = remarks?.doubtAbout(member);
    const reason = () => driver.unreadable ?? recordedReason(rollout, starts, name, member) ?? doubt ?? phaseReason(rollout, member, stop);
    const isUpdated = member.isUpdated && phase === 'Idle' && !starts.verdicts.has(name) && doubt === undefined;
    return { name, node, phase, isUpdated, reason, member };
  });
  const lost = [...starts.verdicts]
    .filter(([name]) => !nodes.some((each) => each.name === name))
    .map(([name, verdict]): Line => {
      return { name, node: { metadata: { name } }, phase: 'Idle', isUpdated: false, reason: () => verdictBlocker(name, verdict) };
    });
  const lines = [...members, ...(remarks?.leftAlone ?? []), ...lost];
  const open = lines.filter(({ name, isUpdated }) => !isUpdated && !isLeftOut(setAside, name));
  const isDone = driver.unreadable === undefined && !isAboutHealth(starts.blocker) && open.length === 0;
  const reportOf = ({ name, node, phase, isUpdated, reason, member }: Line) => {
    const [notes, pods] = member ? [notesOn(rollout, member), podsOn(name)] : [[], []];
    return nodeReport(node, { machine: '', phase, isUpdated, blocker: reason(), notes, pods }, member && evidence);
  };
  // With nothing to select, a node that is not finished says why.
  const known = open.filter((line) => !lost.includes(line));
  const waiting = known.find(({ phase }) => phase === 'Candidate') ?? known.find(({ phase }) => phase === 'Failed') ?? known[0];
  const awaited = left.filter((each) => !isAtWork(each) || !isLeftOut(setAside, nameOf(each.node)));
  const byLimit = stop?.code === 'NO_FREE_SLOT' && awaited.some(isAtWork) ? notGivenBack(awaited) : stop;
  const blocker = stop?.code === 'NOTHING_TO_SELECT' ? waiting && reportOf(waiting).blocker : byLimit;
  const last = awaited.length > 0 ? notGivenBack(awaited) : nodes.length === 0 ? (remarks?.whenEmpty ?? emptyPool) : undefined;
  const { manualMaximumParallel: _, ...ofManualPool } = rollout.policy;
  const report = lazy(() => ({
    nodes: lines.map(reportOf).sort((a, b) => (a.node < b.node ? -1 : 1)),
    warnings: [
      ...lastingSilence(rollout),
      ...(starts.warnings ?? []),
      // The caller is running, so its own taints are not left over.
      ...closedWarnings(nodes.filter(({ node }) => !isClosedBy(node, rollout.policy.owner))),
      ...policyWarnings(rollout.isAuto ? rollout.policy : ofManualPool, 'nodes'),
      ...setAsideWarnings(
        setAside,
        nodes.map(({ name }) => name),
      ),
    ],
  }));
  return { isComplete: isDone && last === undefined, blocker: isDone ? last : blocker, lines, report };
}
