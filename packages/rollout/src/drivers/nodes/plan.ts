// `planNodes`, and the part of a plan that InPlacePools share with it: the next record, and the
// decisions in the order of their steps.
import { requireTimestamp } from '@gardener-inplace/api/internal';
import { strayWarnings } from '../../core/status/warnings.js';
import { annotateNode, decide, decideEach, type Decision } from '../../objects/write.js';
import { requireValidPolicy } from '../../policy/check.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { dropConflictingDecisions, requeueDelay } from '../../core/finish-plan.js';
import type { RolloutNode } from '../../core/node.js';
import { formatWithStallClock } from '../../core/record/stall.js';
import { planCandidates } from '../../core/steps/candidates.js';
import { planClosings, planOpenings } from '../../core/steps/closing.js';
import type { UpdateContext } from '../../core/steps/driver.js';
import { planCanceledDrains, planCancellationsByHold } from '../../core/steps/give-back.js';
import { findReachedTarget, planReleases } from '../../core/steps/release.js';
import { planRepairs } from '../../core/steps/repair.js';
import type { Selection } from '../../core/steps/select.js';
import { planSoftTaints } from '../../core/steps/soft-taints.js';
import { planStaging } from '../../core/steps/staging.js';
import { planUpdates } from '../../core/steps/update.js';
import { planBareResult, planReplacedTarget } from './bare-results.js';
import { planDepartures, withClosedDepartedNodes } from './departed-nodes.js';
import { createNodesRollout, type NodesRollout } from './driver.js';
import { requireValidInput } from './input.js';
import { planAdoptions, planYielding, respectOtherRollouts } from './other-rollouts.js';
import { annotateReachedTarget } from './reached-targets.js';
import { formatNodesRecord, type NodesRecord } from './record.js';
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
  const summary = summarizePool(nodesRollout);
  const poolStatus = summary.status();
  const report = summary.report();
  const actions = buildNodesPlan(nodesRollout, snapshot, summary);

  return {
    ...report,
    warnings: [...report.warnings, ...strayWarnings(snapshot)],
    isComplete: summary.isComplete,
    blocker: poolStatus.blocker,
    poolStatus,
    ...actions,
    // The policy is valid here, so only a record that exists can make the pool unreadable.
    record: actions.record!,
  };
}

/** The part of a plan that the caller has to carry out. */
interface PlanActions extends Pick<NodesPlan, 'decisions' | 'reliesOn' | 'calls' | 'requeueAfter'> {
  /** Undefined for an invalid InPlacePool that has no record yet. */
  readonly record: string | undefined;
}

/**
 * Builds the next record, the decisions and the calls of a plan.
 *
 * @param poolFields the fields of the record that only an InPlacePool has
 */
export function buildNodesPlan(
  nodesRollout: NodesRollout,
  snapshot: Pick<NodesSnapshot, 'target' | 'record'>,
  summary: Summary,
  poolFields?: Pick<NodesRecord, 'completed' | 'queued' | 'onlyRequests'>,
): PlanActions {
  const { rollout } = nodesRollout;
  const { selection } = summary;
  const requeueAfter = requeueDelay(rollout.cluster, !isRolloutOver(rollout, summary), rollout.now);

  // If the record or the policy cannot be read, the record stays as it is. The plan then only
  // cancels the drains that a hold asks to cancel.
  if (rollout.driver.unreadable !== undefined) {
    const decisions = dropConflictingDecisions(rollout, planCancellationsByHold(rollout));
    const reliesOn = collectNodesReliedOn(selection, decisions);
    return { record: snapshot.record, decisions, reliesOn, requeueAfter };
  }

  const next = { ...buildNextRecord(nodesRollout, snapshot.target, summary), ...poolFields };
  const record = formatWithStallClock(
    summary.clock,
    nodesRollout.record?.stall,
    (stall) => formatNodesRecord({ ...next, stall }, rollout.isAuto),
    (text) => text === snapshot.record,
  );
  const decisions = planNodeDecisions(nodesRollout, selection);
  const { calls } = rollout.starts();

  return {
    record,
    decisions,
    reliesOn: collectNodesReliedOn(selection, decisions),
    ...(calls.length > 0 && { calls }),
    requeueAfter,
  };
}

function isRolloutOver({ slots }: UpdateContext, { isComplete, isEmpty }: Summary): boolean {
  return (isComplete || isEmpty) && slots.size === 0;
}

/** Builds the next record, without its stall clock and the fields of an InPlacePool. */
function buildNextRecord(
  { rollout, record, departed }: NodesRollout,
  target: string,
  summary: Summary,
): NodesRecord {
  const { selection } = summary;
  const isOver = isRolloutOver(rollout, summary);
  const progress = withClosedDepartedNodes(rollout, selection.progress);

  // A slot that is being closed stays in the record until its node shows that, because the caller
  // stores the record before it sends the write that closes the slot.
  const closingSlots = [...rollout.slots].filter(
    ([name]) => selection.closing.get(name)?.verb === 'patch',
  );

  // A node that has left or is set aside may be a candidate although the rollout is over.
  const mayHaveCandidates = !isOver || departed.length > 0 || rollout.setAside.size > 0;
  const needsMemory = rollout.kind.isRecurring && progress === undefined;

  return {
    templateHash: target,
    selected: { ...Object.fromEntries(closingSlots), ...selection.selected },
    ...(progress && { progress }),
    startedAt: isOver ? undefined : (record?.startedAt ?? rollout.now),
    id: mayHaveCandidates ? rollout.id : undefined,
    memory: needsMemory ? rollout.starts().memory : undefined,
  };
}

function planNodeDecisions(nodesRollout: NodesRollout, selection: Selection): readonly Decision[] {
  const { rollout, id, departed, takesBareSuccess } = nodesRollout;
  const judgedByLabel = takesBareSuccess ? rollout.nodes : [];

  const decisions = [
    ...decideEach(judgedByLabel, (member) => planReplacedTarget(member, id)),
    ...planRepairs(rollout),
    ...planDepartures(rollout, departed),
    ...planOpenings(rollout),
    ...planYielding(nodesRollout),
    ...planCandidates(rollout),
    ...planCanceledDrains(rollout),
    ...decideEach(judgedByLabel, (member) => planBareResult(rollout, member, id)),
    ...planUpdates(rollout),
    ...decideEach(rollout.nodes, (member) => noteReachedTarget(nodesRollout, member)),
    ...planReleases(rollout),
    ...planSlotClosings(selection),
    ...planClaims(selection),
    ...planStaging(rollout),
    ...planClosings(rollout, selection),
    ...planSoftTaints(rollout),
    ...(id === undefined && !rollout.kind.sharesNodes ? [] : planAdoptions(rollout)),
  ];
  return dropConflictingDecisions(rollout, respectOtherRollouts(nodesRollout, decisions));
}

/**
 * Notes on a node which target it has reached. `planReleases` waits for this note, which outlasts
 * the claim, and tells later plans that the node is updated.
 */
function noteReachedTarget(
  { rollout, id }: NodesRollout,
  member: RolloutNode,
): Decision | undefined {
  if (member.isBeingDeleted) return undefined;

  const target = findReachedTarget(rollout, member);
  if (target === undefined || rollout.driver.hasStored(member, target)) return undefined;

  const write = annotateNode(member.node, annotateReachedTarget(member.node, id, target));
  return decide('move', `Node/${member.name}`, `the node has reached ${target}`, [write]);
}

/** Notes on a node that its unused slot has ended, so that a late claim fails with a conflict. */
function planSlotClosings({ closing }: Selection): readonly Decision[] {
  return decideEach([...closing], ([name, write]) => {
    if (write.verb !== 'patch') return undefined;
    return decide('record', `Node/${name}`, 'it was selected, but is not being updated', [write]);
  });
}

function planClaims({ grants }: Selection): readonly Decision[] {
  return decideEach(grants, ({ member, writes }) =>
    decide('select', `Node/${member.name}`, "it is the node's turn, so it is cordoned", writes),
  );
}

function collectNodesReliedOn(
  selection: Selection,
  decisions: readonly Decision[],
): readonly string[] {
  const ofDecisions = decisions.flatMap(({ reliesOn = [] }) => reliesOn);
  return [...new Set([...selection.reliesOn, ...ofDecisions])];
}
