import { isRecord, marks, nearMisses, requireOptions, requireTimestamp } from '@gardener-inplace/api';
import { annotateNode } from '../../node/patch.js';
import { blocked } from '../../objects/blocker.js';
import { readableMetadata } from '../../objects/read.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import { requireValidPolicy } from '../../policy/check.js';
import { policyWarnings, type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { compatible, requeueDelay } from '../../rollout/create.js';
import { evidenceOf } from '../../rollout/evidence.js';
import { notesOn, phaseReason, recordedReason, selectionStop } from '../../rollout/explain.js';
import { verdictBlocker } from '../../rollout/health/tracks.js';
import { isAboutHealth } from '../../rollout/policy-gates.js';
import { absentNodeReport, lastingSilence, nodeReport, type NodeReport, setAsideWarnings } from '../../rollout/report.js';
import { isLeftOut, setAsideKinds } from '../../rollout/set-aside.js';
import { planCandidates } from '../../rollout/steps/candidates.js';
import { giveBack, planReleases, reachedTarget } from '../../rollout/steps/release.js';
import { planRepairs } from '../../rollout/steps/repair.js';
import { type Selection, selectNodes } from '../../rollout/steps/select.js';
import { planGivenUp, planUpdates } from '../../rollout/steps/update.js';
import type { RolloutContext, RolloutNode } from '../../rollout/types.js';
import { formatNodesRecord, rolloutOfNodes } from './driver.js';
import type { NodesOptions, NodesPlan, NodesSnapshot } from './types.js';

/**
 * Decides what to do next in a pool of nodes that have no Machine: which nodes to drain, when their agents may start, and when they return
 * to service. It follows the same policy, gates and health checks as `planPool`. `maxUnavailable` is 1 by default, and 200 at most.
 *
 * @throws TypeError if a field of the snapshot is missing, or the target, the policy, the time or the answer of a gate is invalid
 * @example
 * const plan = planNodes({ nodes, pods, budgets, target: '1.36.2', record }, { canary: 1, soak: '1h' }, new Date());
 * await store(plan.record);
 * for (const { writes } of plan.decisions) await send(writes);
 */
export function planNodes(snapshot: NodesSnapshot, policy: PoolPolicy, time: string | Date, options: NodesOptions = {}): NodesPlan {
  const now = requireTimestamp(time, 'planNodes: now');
  requireOptions('planNodes', snapshot, ['nodes', 'pods', 'budgets', 'target'], ['record']);
  const [mistake] = mistakesIn(snapshot, options);
  if (mistake !== undefined) throw new TypeError(`planNodes: ${mistake}${mistake.endsWith('?') ? '' : '.'}`);
  requireValidPolicy('planNodes', policy);
  const { rollout, record, left } = rolloutOfNodes(snapshot, resolvePolicy(policy), now, options);
  const { unreadable } = rollout.driver;
  const selection = selectNodes(rollout, unreadable === undefined);
  const report = reportOn(rollout);
  const isOver = (report.isComplete || report.nodes.length === 0) && rollout.slots.size === 0;
  // A closed slot stays until its node shows that, because the caller stores the record before the write that closes it.
  const closed = [...rollout.slots].filter(([name]) => selection.closing.get(name)?.verb === 'patch');
  const next = formatNodesRecord({
    templateHash: snapshot.target,
    selected: { ...Object.fromEntries(closed), ...selection.selected },
    ...(selection.progress && { progress: selection.progress }),
    startedAt: isOver ? undefined : (record?.startedAt ?? now),
  });
  return {
    ...report,
    record: unreadable === undefined ? next : snapshot.record!,
    decisions: unreadable === undefined ? decisionsOf(rollout, selection, left) : [],
    reliesOn: selection.reliesOn,
    requeueAfter: requeueDelay(rollout.cluster, !isOver, now),
  };
}

const optionalFields: readonly (keyof NodesSnapshot)[] = ['otherNodes', 'evictions', 'volumes', 'replicas', 'shootInfo', 'setAside'];

function* mistakesIn(snapshot: NodesSnapshot, options: NodesOptions): Generator<string> {
  const { target, record, otherNodes = [], setAside = {} } = snapshot;
  const { gates = [], isUpdated, ...unknown } = options;
  yield* nearMisses(snapshot, optionalFields, 'field');
  if (typeof target !== 'string' || !/^[!-~]{1,200}$/.test(target)) yield '"target" must be 1 to 200 ASCII characters without spaces';
  if (record !== undefined && typeof record !== 'string') yield '"record" must be the string of the last plan';
  // A node that is left out would let the rollout look complete.
  if (Array.isArray(snapshot.nodes) && !snapshot.nodes.every((node) => readableMetadata(node).name))
    yield 'each of "nodes" must be a Node with a name';
  if (!Array.isArray(otherNodes)) yield '"otherNodes" must be an array';
  if (!isRecord(setAside) || !Object.values(setAside).every((entry) => Object.hasOwn(setAsideKinds, entry?.as)))
    yield `each entry of "setAside" needs "as", one of ${Object.keys(setAsideKinds).join(', ')}`;
  if (!Array.isArray(gates) || gates.some((gate) => typeof gate !== 'function')) yield '"gates" must be an array of functions';
  if (isUpdated !== undefined && typeof isUpdated !== 'function') yield '"isUpdated" must be a function';
  // A misspelt option would drop the caller's gates without notice.
  for (const key of Object.keys(unknown)) yield `"${key}" is not an option; the options are gates and isUpdated`;
}

function decisionsOf(
  rollout: RolloutContext,
  { closing, grants }: Selection,
  left: readonly Pick<RolloutNode, 'node' | 'phase'>[],
): readonly Decision[] {
  return compatible(rollout, [
    ...planRepairs(rollout),
    // Pods must not return while the agent is at work.
    ...decideEach(left, ({ node, phase }) => (phase === 'Updating' ? undefined : giveBack(rollout, node, 'the node left the pool'))),
    ...planGivenUp(rollout),
    ...planUpdates(rollout),
    ...decideEach(rollout.nodes, (each) => noteTarget(rollout, each)),
    ...planReleases(rollout),
    ...planCandidates(rollout),
    ...decideEach([...closing], ([name, write]) =>
      decide('record', `Node/${name}`, 'its slot is not used', write.verb === 'patch' ? [write] : []),
    ),
    ...decideEach(grants, ({ node, writes }) => decide('select', `Node/${node.name}`, 'the node has a slot', writes)),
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

function reportOn(rollout: RolloutContext): Pick<NodesPlan, 'isComplete' | 'blocker' | 'nodes' | 'warnings'> {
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
  // With nothing to select, the blocker of a candidate says why.
  const waiting = reports.find(({ phase, node }) => phase === 'Candidate' && !isLeftOut(setAside, node));
  const blocker = stop?.code === 'NOTHING_TO_SELECT' ? waiting?.blocker : stop;
  return {
    isComplete: isDone && nodes.length > 0,
    blocker: isDone ? (nodes.length > 0 ? undefined : emptyPool) : blocker,
    nodes: [...reports, ...lost].sort((a, b) => (a.node < b.node ? -1 : 1)),
    warnings: [...lastingSilence(rollout), ...policyWarnings(rollout.policy, 'nodes'), ...setAsideWarnings(setAside, names)],
  };
}
