import { marks, type Node, requireTimestamp } from '@gardener-inplace/api';
import { isAgentUpdatingHost, readMarks } from '@gardener-inplace/node-state/internal';
import { dropConflictingDecisions, requeueDelay } from '../../core/finish-plan.js';
import { planCanceledDrains, planCancellationsByHold } from '../../core/steps/give-back.js';
import { isClosedBy } from '../../node/closed.js';
import { isExclusionLeftOver } from '../../node/load-balancers.js';
import { annotateNode, decide, decideEach, type Decision } from '../../objects/write.js';
import { nameOf } from '../../objects/helpers.js';
import { requireValidPolicy } from '../../policy/check.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import type { RolloutNode } from '../../core/node.js';
import { noProgress, type RolloutProgress } from '../../core/record/progress.js';
import { formatWithStallClock, type Stall } from '../../core/record/stall.js';
import { planCandidates } from '../../core/steps/candidates.js';
import { planClosings, planNodeOpening, planOpenings } from '../../core/steps/closing.js';
import { markNode, type UpdateContext } from '../../core/steps/driver.js';
import { findReachedTarget, planReleases, releaseInAnyPhase } from '../../core/steps/release.js';
import { planRepairs } from '../../core/steps/repair.js';
import type { Selection } from '../../core/steps/select.js';
import { planSoftTaints } from '../../core/steps/soft-taints.js';
import { planStaging } from '../../core/steps/staging.js';
import { planUpdates } from '../../core/steps/update.js';
import type { RolloutContext } from '../../core/types.js';
import { planBareResult, planReplacedTarget } from './bare-results.js';
import {
  createNodesRollout,
  formatNodesRecord,
  type NodesRecord,
  type NodesRollout,
} from './driver.js';
import { requireValidInput } from './input.js';
import { summarizePool, type Summary } from './summary.js';
import type { NodesOptions, NodesPlan, NodesSnapshot } from './types.js';

/** Lets the compiler find the caller's type for a Node. */
type SnapshotOf<N> = NodesSnapshot & { readonly nodes: readonly N[] };

/** An empty list or one of type `any` says nothing about the caller's type for a Node. */
type KnownNodeType<N> = [N] extends [never] ? unknown : unknown extends N ? unknown : N;

/**
 * Decides what to do next in a pool of nodes that have no Machine: which nodes to drain, when their
 * agents may start, and when they return to service. It follows the same policy, gates and health
 * checks as `planPool`. `maxUnavailable` is 1 by default, and 200 at most.
 *
 * @throws TypeError if a field of the snapshot is missing or malformed, or the policy, the time or
 *   the result of a gate is invalid
 * @example
 * const plan = planNodes(
 *   { nodes, pods, budgets, target: '1.36.2', record },
 *   { canary: 1, soak: '1h' },
 *   new Date(),
 * );
 * await store(plan.record);
 * for (const { writes } of plan.decisions) await send(writes);
 */
export function planNodes<N = unknown>(
  snapshot: NodesSnapshot | SnapshotOf<N>,
  policy: PoolPolicy,
  time: string | Date,
  options?: NodesOptions<KnownNodeType<N>>,
): NodesPlan;
export function planNodes(
  snapshot: NodesSnapshot,
  policy: PoolPolicy,
  time: string | Date,
  options: NodesOptions = {},
): NodesPlan {
  const now = requireTimestamp(time, 'planNodes: now');
  requireValidInput(snapshot, options);
  requireValidPolicy('planNodes', policy);
  const nodesRollout = createNodesRollout(snapshot, resolvePolicy(policy), now, options);
  const summary = summarizePool(nodesRollout.rollout, nodesRollout.left);
  const poolStatus = summary.status();
  return {
    ...summary.report(),
    isComplete: summary.isComplete,
    blocker: poolStatus.blocker,
    poolStatus,
    ...buildNodesPlan(nodesRollout, snapshot, summary),
  };
}

/**
 * The record and the writes of a plan.
 *
 * @param ofPool for the record of an InPlacePool
 */
export function buildNodesPlan(
  nodesRollout: NodesRollout,
  snapshot: Pick<NodesSnapshot, 'target' | 'record'>,
  summary: Summary,
  ofPool?: Pick<NodesRecord, 'completed' | 'queued' | 'onlyRequests'>,
) {
  const { rollout, record, left } = nodesRollout;
  const { now } = rollout;
  const { unreadable } = rollout.driver;
  const { selection } = summary;
  const calls = unreadable === undefined ? rollout.starts().calls : [];
  const isOver = (summary.isComplete || summary.isEmpty) && rollout.slots.size === 0;
  // A closed slot stays in the record until its node shows that the slot is closed, because the
  // caller stores the record before the write that closes it.
  const closed = [...rollout.slots].filter(
    ([name]) => selection.closing.get(name)?.verb === 'patch',
  );
  const progress = withClosedDepartedNodes(rollout, selection.progress);
  const format = (stall: Stall | undefined): string =>
    formatNodesRecord(
      {
        templateHash: snapshot.target,
        selected: { ...Object.fromEntries(closed), ...selection.selected },
        ...(progress && { progress }),
        startedAt: isOver ? undefined : (record?.startedAt ?? now),
        // A node that has left or is set aside may be a candidate although the rollout is over.
        id: isOver && left.length === 0 && rollout.setAside.size === 0 ? undefined : rollout.id,
        ...ofPool,
        memory:
          rollout.driver.isRecurring && progress === undefined
            ? rollout.starts().memory
            : undefined,
        stall,
      },
      rollout.isAuto,
    );
  const next = formatWithStallClock(
    summary.clock,
    record?.stall,
    format,
    (text) => text === snapshot.record,
  );
  const decisions =
    unreadable === undefined
      ? planNodeDecisions(nodesRollout, selection)
      : dropConflictingDecisions(rollout, planCancellationsByHold(rollout));
  return {
    record: unreadable === undefined ? next : snapshot.record!,
    decisions,
    reliesOn: [
      ...new Set([...selection.reliesOn, ...decisions.flatMap(({ reliesOn = [] }) => reliesOn)]),
    ],
    ...(calls.length > 0 && { calls }),
    requeueAfter: requeueDelay(rollout.cluster, !isOver, now),
  };
}

/**
 * Other pools may have the same owner, so only the record shows that the taint on a node outside
 * the pool is ours.
 */
const closedDepartedNodes = ({ record, nodes, cluster, policy }: RolloutContext): readonly Node[] =>
  (record?.progress?.closed ?? [])
    .filter(({ name }) => !nodes.some((each) => each.name === name))
    .flatMap(({ name }) =>
      cluster.nodes.filter((node) => nameOf(node) === name && isClosedBy(node, policy.owner)),
    );

/**
 * They stay in the record until they are open, because the caller stores it before it sends that
 * write.
 */
function withClosedDepartedNodes(
  rollout: RolloutContext,
  progress: RolloutProgress | undefined,
): RolloutProgress | undefined {
  const names = closedDepartedNodes(rollout).map(nameOf);
  const kept = rollout.record?.progress?.closed?.filter(({ name }) => names.includes(name)) ?? [];
  return kept.length === 0
    ? progress
    : { ...(progress ?? noProgress), closed: [...(progress?.closed ?? []), ...kept] };
}

/**
 * A failed node that has left the pool and is set aside keeps its marks, and a user uncordons it.
 */
function rejoinings(rollout: UpdateContext): readonly Decision[] {
  const { setAside, cluster, nodes } = rollout;
  const excluded =
    setAside.size === 0
      ? []
      : cluster.nodes.filter((node) => setAside.has(nameOf(node)) && isExclusionLeftOver(node));
  return decideEach(excluded, (node) => {
    if (nodes.some(({ name }) => name === nameOf(node))) return undefined;
    const writes = markNode(rollout, { node, marks: readMarks(node) }, ['rejoin load balancers']);
    return decide('configure', `Node/${nameOf(node)}`, 'the node is back in service', writes);
  });
}

function planNodeDecisions(
  { rollout, left, takesBareSuccess }: NodesRollout,
  { closing, grants, progress }: Selection,
): readonly Decision[] {
  const judgedByLabel = takesBareSuccess ? rollout.nodes : [];
  return dropConflictingDecisions(rollout, [
    ...decideEach(judgedByLabel, planReplacedTarget),
    ...planRepairs(rollout),
    // Pods must not return while the agent is at work.
    ...decideEach(left, (each) =>
      isAgentUpdatingHost(each)
        ? undefined
        : releaseInAnyPhase(rollout, each.node, 'the node left the pool'),
    ),
    ...rejoinings(rollout),
    ...decideEach(closedDepartedNodes(rollout), (node) => planNodeOpening(rollout, node)),
    ...planOpenings(rollout),
    ...planCandidates(rollout),
    ...planCanceledDrains(rollout),
    ...decideEach(judgedByLabel, (each) => planBareResult(rollout, each)),
    ...planUpdates(rollout),
    ...decideEach(rollout.nodes, (each) => noteTarget(rollout, each)),
    ...planReleases(rollout),
    ...decideEach([...closing], ([name, write]) =>
      decide(
        'record',
        `Node/${name}`,
        'it was selected, but is not being updated',
        write.verb === 'patch' ? [write] : [],
      ),
    ),
    ...decideEach(grants, ({ member, writes }) =>
      decide('select', `Node/${member.name}`, "it is the node's turn, so it is cordoned", writes),
    ),
    ...planStaging(rollout),
    ...planClosings(rollout, { progress, grants }),
    ...planSoftTaints(rollout),
  ]);
}

/** The note outlives the claim, and is how the next plans know that the node is updated. */
function noteTarget(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const target = member.isBeingDeleted ? undefined : findReachedTarget(rollout, member);
  if (target === undefined || rollout.driver.hasStored(member, target)) return undefined;
  return decide('move', `Node/${member.name}`, `the node has reached ${target}`, [
    annotateNode(member.node, { [marks.reachedTarget]: target }),
  ]);
}
