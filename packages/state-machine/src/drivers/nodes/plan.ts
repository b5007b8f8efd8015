import { marks, type Node, requireTimestamp } from '@gardener-inplace/api';
import { isClosedBy } from '../../node/closed.js';
import { annotateNode } from '../../node/patch.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { listed, nameOf } from '../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import { requireValidPolicy } from '../../policy/check.js';
import { policyWarnings, type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { compatible, requeueDelay } from '../../rollout/create.js';
import { evidenceOf } from '../../rollout/evidence.js';
import { notesOn, phaseReason, recordedReason, selectionStop } from '../../rollout/explain.js';
import { verdictBlocker } from '../../rollout/health/tracks.js';
import { isAboutHealth } from '../../rollout/policy-gates.js';
import { noProgress, type RolloutProgress } from '../../rollout/progress.js';
import { absentNodeReport, closedWarnings, lastingSilence, nodeReport, type NodeReport, setAsideWarnings } from '../../rollout/report.js';
import { isLeftOut } from '../../rollout/set-aside.js';
import { planCandidates } from '../../rollout/steps/candidates.js';
import { closingsOf, opening, planOpenings } from '../../rollout/steps/closing.js';
import { giveBack, planReleases, reachedTarget } from '../../rollout/steps/release.js';
import { planRepairs } from '../../rollout/steps/repair.js';
import { type Selection, selectNodes } from '../../rollout/steps/select.js';
import { planSoftTaints } from '../../rollout/steps/soft-taints.js';
import { planStaging } from '../../rollout/steps/staging.js';
import { planGivenUp, planUpdates } from '../../rollout/steps/update.js';
import type { RolloutContext, RolloutNode } from '../../rollout/types.js';
import { formatNodesRecord, rolloutOfNodes } from './driver.js';
import { requireValidInput } from './input.js';
import type { NodesOptions, NodesPlan, NodesSnapshot } from './types.js';

/**
 * Decides what to do next in a pool of nodes that have no Machine: which nodes to drain, when their agents may start, and when they return
 * to service. It follows the same policy, gates and health checks as `planPool`. `maxUnavailable` is 1 by default, and 200 at most.
 *
 * @throws TypeError if a field of the snapshot is missing or malformed, or the policy, the time or the answer of a gate is invalid
 * @example
 * const plan = planNodes({ nodes, pods, budgets, target: '1.36.2', record }, { canary: 1, soak: '1h' }, new Date());
 * await store(plan.record);
 * for (const { writes } of plan.decisions) await send(writes);
 */
export function planNodes(snapshot: NodesSnapshot, policy: PoolPolicy, time: string | Date, options: NodesOptions = {}): NodesPlan {
  const now = requireTimestamp(time, 'planNodes: now');
  requireValidInput(snapshot, options);
  requireValidPolicy('planNodes', policy);
  const { rollout, record, left } = rolloutOfNodes(snapshot, resolvePolicy(policy), now, options);
  const { unreadable } = rollout.driver;
  const selection = selectNodes(rollout, unreadable === undefined);
  const report = reportOn(rollout, left);
  const calls = unreadable === undefined ? rollout.starts().calls : [];
  const isOver = (report.isComplete || report.nodes.length === 0) && rollout.slots.size === 0;
  // A closed slot stays until its node shows that, because the caller stores the record before the write that closes it.
  const closed = [...rollout.slots].filter(([name]) => selection.closing.get(name)?.verb === 'patch');
  const progress = withClosedLeavers(rollout, selection.progress);
  const next = formatNodesRecord({
    templateHash: snapshot.target,
    selected: { ...Object.fromEntries(closed), ...selection.selected },
    ...(progress && { progress }),
    startedAt: isOver ? undefined : (record?.startedAt ?? now),
    // A node that has left or is set aside may be a candidate although the rollout is over.
    id: isOver && left.length === 0 && rollout.setAside.size === 0 ? undefined : rollout.id,
  });
  return {
    ...report,
    record: unreadable === undefined ? next : snapshot.record!,
    decisions: unreadable === undefined ? decisionsOf(rollout, selection, left) : [],
    reliesOn: selection.reliesOn,
    ...(calls.length > 0 && { calls }),
    requeueAfter: requeueDelay(rollout.cluster, !isOver, now),
  };
}

/** The nodes that left the pool and still have our marks. */
type Leavers = readonly Pick<RolloutNode, 'node' | 'phase'>[];

/** Other pools may have the same owner, so only the record shows that the taint on a node outside the pool is ours. */
const closedLeavers = ({ record, nodes, cluster, policy }: RolloutContext): readonly Node[] =>
  (record?.progress?.closed ?? [])
    .filter(({ name }) => !nodes.some((each) => each.name === name))
    .flatMap(({ name }) => cluster.nodes.filter((node) => nameOf(node) === name && isClosedBy(node, policy.owner)));

/** They stay in the record until they are open, because the caller stores it before it sends that write. */
function withClosedLeavers(rollout: RolloutContext, progress: RolloutProgress | undefined): RolloutProgress | undefined {
  const names = closedLeavers(rollout).map(nameOf);
  const kept = rollout.record?.progress?.closed?.filter(({ name }) => names.includes(name)) ?? [];
  return kept.length === 0 ? progress : { ...(progress ?? noProgress), closed: [...(progress?.closed ?? []), ...kept] };
}

function decisionsOf(rollout: RolloutContext, { closing, grants, progress }: Selection, left: Leavers): readonly Decision[] {
  return compatible(rollout, [
    ...planRepairs(rollout),
    // Pods must not return while the agent is at work.
    ...decideEach(left, ({ node, phase }) => (phase === 'Updating' ? undefined : giveBack(rollout, node, 'the node left the pool'))),
    ...decideEach(closedLeavers(rollout), (node) => opening(rollout, node)),
    ...planOpenings(rollout),
    ...planCandidates(rollout),
    ...planGivenUp(rollout),
    ...planUpdates(rollout),
    ...decideEach(rollout.nodes, (each) => noteTarget(rollout, each)),
    ...planReleases(rollout),
    ...decideEach([...closing], ([name, write]) =>
      decide('record', `Node/${name}`, 'its slot is not used', write.verb === 'patch' ? [write] : []),
    ),
    ...decideEach(grants, ({ node, writes }) => decide('select', `Node/${node.name}`, 'the node has a slot', writes)),
    ...planStaging(rollout),
    ...closingsOf(rollout, { progress, grants }),
    ...planSoftTaints(rollout),
  ]);
}

/** The note outlives the claim, and is how the next plans know that the node is updated. */
function noteTarget(rollout: RolloutContext, each: RolloutNode): Decision | undefined {
  const target = each.isGoing ? undefined : reachedTarget(rollout, each);
  if (target === undefined || rollout.driver.hasStored(each, target)) return undefined;
  return decide('move', `Node/${each.name}`, `the node has reached ${target}`, [
    annotateNode(each.node, { [marks.reachedTarget]: target }),
  ]);
}

/** A wrong label selector must not look like a finished rollout. */
const emptyPool = blocked('NOTHING_TO_SELECT', 'the pool has no nodes', { help: 'check which nodes you pass as "nodes"' });

/** A caller that stops at the end of the rollout would leave these nodes cordoned. */
const notGivenBack = (left: Leavers): Blocker =>
  blocked('AGENT', `${listed(left.map(({ node }) => nameOf(node)))} left the pool, and is given back once no agent is at work on it`, {
    help: 'if this lasts, check the log of its agent, or set the node aside',
  });

function reportOn(rollout: RolloutContext, left: Leavers): Pick<NodesPlan, 'isComplete' | 'blocker' | 'nodes' | 'warnings'> {
  const { nodes, setAside, podsOn, driver } = rollout;
  const starts = rollout.starts();
  const stop = selectionStop(rollout)?.blocker;
  const names = nodes.map(({ name }) => name);
  const evidence = evidenceOf(rollout.cluster);
  const reports = nodes.map((each) => {
    const { name, node, phase } = each;
    const blocker = driver.unreadable ?? recordedReason(rollout, starts, name, each) ?? phaseReason(rollout, each, stop);
    const isUpdated = each.isUpdated && phase === 'Idle' && !starts.verdicts.has(name);
    return nodeReport(node, { machine: '', phase, isUpdated, blocker, notes: notesOn(rollout, each), pods: podsOn(name) }, evidence);
  });
  const lost = [...starts.verdicts]
    .filter(([name]) => !names.includes(name))
    .map(([name, verdict]) => absentNodeReport(name, verdictBlocker(name, verdict)));
  const isFinished = ({ node, isUpdated }: NodeReport): boolean => isUpdated || isLeftOut(setAside, node);
  const isDone = driver.unreadable === undefined && !isAboutHealth(starts.blocker) && [...reports, ...lost].every(isFinished);
  // With nothing to select, a node that is not finished says why.
  const open = reports.filter((report) => !isFinished(report));
  const waiting = open.find(({ phase }) => phase === 'Candidate') ?? open.find(({ phase }) => phase === 'Failed') ?? open[0];
  const blocker = stop?.code === 'NOTHING_TO_SELECT' ? waiting?.blocker : stop;
  const awaited = left.filter(({ node, phase }) => phase !== 'Updating' || !isLeftOut(setAside, nameOf(node)));
  // The caller is running, so its own taints are not left over.
  const closedByOthers = nodes.filter(({ node }) => !isClosedBy(node, rollout.policy.owner));
  const last = awaited.length > 0 ? notGivenBack(awaited) : nodes.length === 0 ? emptyPool : undefined;
  return {
    isComplete: isDone && last === undefined,
    blocker: isDone ? last : blocker,
    nodes: [...reports, ...lost].sort((a, b) => (a.node < b.node ? -1 : 1)),
    warnings: [
      ...lastingSilence(rollout),
      ...(starts.warnings ?? []),
      ...closedWarnings(closedByOthers),
      ...policyWarnings(rollout.policy, 'nodes'),
      ...setAsideWarnings(setAside, names),
    ],
  };
}
