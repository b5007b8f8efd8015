import { marks, requireOptions, requireTimestamp } from '@gardener-inplace/api';
import {
  closedWarnings,
  isRolloutUnderWay,
  nothingStartsOnNodeWarnings,
  type PoolWarning,
  setAsideWarnings,
} from '../../core/status/warnings.js';
import { findPodRisks, summarizeRisks } from '../../drain/check.js';
import { podsToDrain } from '../../drain/pods.js';
import { closedBy } from '../../node/closed.js';
import type { PoolNode } from '../../node/pool-node.js';
import { policyWarnings, type PoolPolicy } from '../../policy/policy.js';
import type { CheckResult } from '../../core/record/calls.js';
import { isAskedToStage } from '../../core/gates/staging.js';
import { parseProgress } from '../../core/record/progress-format.js';
import { takesNoSlot } from '../../core/record/set-aside.js';
import { type BlockerEvidence, createBlockerEvidence } from '../../core/status/evidence.js';
import { absentNodeReport, type NodeReport, nodeReport } from '../../core/status/report.js';
import type { PoolStatus } from '../../core/status/status.js';
import {
  areAhead,
  hasBegunUpdate,
  poolVersions,
  type PoolVersions,
} from '../../core/status/versions.js';
import type { NodePool } from './node-pools.js';
import { decideConductor } from './plan.js';
import {
  explainNodeWait,
  isOutdated,
  isTimedOut,
  judgeConducted,
  keepsSlot,
  type ReasonContext,
  reasonContext,
} from './reasons.js';
import { type ConductorRecord, readConductorRecord } from './record.js';
import type { ConductorPlan, ConductorSnapshot, DrainingPlan } from './types.js';

/** Options of `explainNodePool`. */
export interface ExplainNodePoolOptions extends Partial<
  Pick<ConductorSnapshot, 'lease' | 'shootInfo' | 'replicas' | 'resourceSlices'>
> {
  /** The current time. */
  readonly now: string | Date;
  /** Default: the policy that a conductor recorded in the Lease, if any. */
  readonly policy?: PoolPolicy | undefined;
}

/** The state of a pool as far as its nodes show it. */
export interface NodePoolReport {
  /** Number of nodes whose update has finished. */
  readonly updated: number;
  /** Number of nodes that count as failed or are overdue, without those that were set aside. */
  readonly failed: number;
  /** Nodes that are unavailable for any reason. */
  readonly away: number;
  /** Nodes need an update or are being updated, or a conducted rollout has not ended. */
  readonly isRolling: boolean;
  /**
   * The pool has had an in-place update, no node needs another, and the last ones have passed the
   * conductor's checks.
   */
  readonly isComplete: boolean;
  /** The pool's status, and whether it needs manual action. */
  readonly poolStatus: PoolStatus;
  /** From which versions to which the pool is updated. Absent if none is known. */
  readonly versions?: PoolVersions;
  /** Maximum number of unavailable nodes, if a conductor or the policy sets one. */
  readonly limit: number | undefined;
  /** What only the Shoot and its machines state. `versions` has the target once a node shows it. */
  readonly unknown: readonly ('strategy' | 'limit' | 'targetVersion' | 'timeouts')[];
  /** The last results of the policy's checks, as the record holds them. Absent if it has none. */
  readonly checks?: readonly CheckResult[];
  /** Settings and states that need attention. */
  readonly warnings: readonly PoolWarning[];
  /** One entry for each node, followed by those that were lost during their update. */
  readonly nodes: readonly NodeReport[];
}

/**
 * Like `explain`, for a pool whose machines are not visible. Every node gets one sentence with the
 * cause and what to do.
 *
 * @example
 * nodePools({ nodes, pods, budgets }).map((pool) => explainNodePool(pool, { now: new Date() }));
 */
export function explainNodePool(pool: NodePool, options: ExplainNodePoolOptions): NodePoolReport {
  requireOptions('explainNodePool', options, ['now']);
  const now = requireTimestamp(options.now, 'explainNodePool: now');
  const { members, cluster } = pool;
  const stored = readConductorRecord(options.lease);
  const record = stored.ok && stored.value?.endedAt === undefined ? stored.value : undefined;
  const policy = {
    ...(record && { maxUnavailable: record.maxUnavailable }),
    ...(options.policy ?? record?.policy),
  };
  const { lease, shootInfo, replicas, resourceSlices } = options;
  // Without a request no conductor may be running, and then a node waits for its selection.
  const stages = members.some(({ node }) => isAskedToStage(node));
  const snapshot = {
    ...cluster,
    otherNodes: [],
    pool: pool.name,
    lease,
    shootInfo,
    replicas,
    resourceSlices,
  };
  const isPlanned = pool.isRolling || record !== undefined || !stored.ok;
  const { plan: conductorPlan, rollout } = decideConductor(snapshot, isPlanned ? policy : {}, now, {
    stages,
  });
  const plan = isPlanned ? conductorPlan : undefined;
  const policyError = options.policy === undefined ? record?.policyError : undefined;
  const isRolling =
    pool.isRolling || policyError !== undefined || (plan !== undefined && plan.state !== 'done');
  const progress = parseProgress(record?.progress);
  const { setAside } = rollout;
  const limit = policy.maxUnavailable === undefined ? undefined : plan?.maxUnavailable;
  const blocker = plan && currentBlocker(plan, limit);
  const context = { ...reasonContext(rollout, plan?.nodes ?? [], blocker), isRolling };
  const isInPlace = isRolling || members.some(({ updatedAt }) => updatedAt !== undefined);
  const names = members.map(({ name }) => name);
  const judged = plan?.nodes.filter(keepsSlot) ?? [];
  const evidence = createBlockerEvidence(cluster);
  const nodes = [
    ...members.map((member) => conductedNodeReport(member, isInPlace, context, evidence)),
    ...judged
      .filter(({ name }) => !names.includes(name))
      .map(({ name, blocker }) => absentNodeReport(name, blocker!)),
  ];
  const counted = (nodeNames: readonly string[]): number =>
    new Set(nodeNames.filter((name) => !takesNoSlot(setAside, name))).size;
  const failed = nodes
    .filter(({ phase, waitsFor }) => phase === 'Failed' || waitsFor === 'OVERDUE')
    .map(({ node }) => node);
  const poolStatus = judgeConducted(rollout, conductorPlan.nodes, blocker).status();
  // Without a conductor, Gardener goes on whatever becomes of the pods.
  const canBeStopped = record === undefined ? isRolling : isRolloutUnderWay(poolStatus);
  return {
    updated: nodes.filter(({ isUpdated }) => isUpdated).length,
    failed: counted([
      ...failed,
      ...judged.filter(({ state }) => state === 'failed').map(({ name }) => name),
    ]),
    away: counted(
      [
        ...members.filter(({ away, node }) => (away ?? closedBy(node)) !== undefined),
        ...judged,
      ].map(({ name }) => name),
    ),
    isRolling,
    isComplete: !isRolling && nodes.every(({ isUpdated }) => isUpdated),
    poolStatus,
    ...conductedPoolVersions(members, record),
    ...(progress?.checks && { checks: progress.checks }),
    limit,
    unknown: [
      'strategy',
      ...(limit === undefined ? ['limit' as const] : []),
      'targetVersion',
      'timeouts',
    ],
    warnings: [
      ...members.flatMap((member) =>
        member.updatedAt === undefined
          ? []
          : nothingStartsOnNodeWarnings(member, member.pods, now, canBeStopped),
      ),
      ...(plan?.warnings ?? []),
      ...closedWarnings(members),
      ...setAsideWarnings(setAside, names),
      ...(policyError === undefined ? [] : [storedPolicyUnreadable(policyError)]),
      ...policyWarnings(policy, 'manual'),
    ],
    nodes,
  };
}

/**
 * A node without marks may not have been labelled yet. Such nodes show the target if they were
 * updated in this rollout, or if each of them is ahead of every waiting node.
 */
function conductedPoolVersions(
  members: readonly PoolNode[],
  record: ConductorRecord | undefined,
): Pick<NodePoolReport, 'versions'> {
  const isPending = (member: PoolNode): boolean => member.phase !== 'Idle' || isOutdated(member);
  const outdated = members.filter(isPending);
  const readReasonTimes = (some: readonly PoolNode[]): readonly number[] =>
    some
      .map(({ marks: nodeMarks }) => Date.parse(nodeMarks.reasonSince ?? ''))
      .filter((time) => !Number.isNaN(time));
  // An earlier candidate, and the record, may be left from the previous rollout.
  const labelled = readReasonTimes(outdated.filter(({ phase }) => phase === 'Candidate'));
  const findEarliestTime = (): number =>
    Math.min(
      ...readReasonTimes(outdated),
      record === undefined ? Infinity : Date.parse(record.startedAt),
    );
  const began = labelled.length > 0 ? Math.max(...labelled) : findEarliestTime();
  const idle = members.filter((member) => !isPending(member));
  const recent = idle.filter(({ updatedAt = '' }) => Date.parse(updatedAt) > began);
  const waiting = outdated.filter((member) => !hasBegunUpdate(member));
  const updated = recent.length === 0 && areAhead(idle, waiting) ? idle : recent;
  return poolVersions(
    outdated,
    updated.map(({ node }) => node),
  );
}

/**
 * A plan describes the pool after its writes, under a default limit of 1. Neither may be reported
 * as a fact.
 */
function currentBlocker(
  { blocker, writes }: DrainingPlan,
  limit: number | undefined,
): ConductorPlan['blocker'] {
  const isAboutLimit = blocker?.code === 'NO_FREE_SLOT' || blocker?.code === 'NODES_FAILED';
  return writes.some(({ purpose }) => purpose === 'select' || purpose === 'cordon') ||
    (isAboutLimit && limit === undefined)
    ? undefined
    : blocker;
}

function conductedNodeReport(
  member: PoolNode,
  isInPlace: boolean,
  context: ReasonContext,
  evidence: BlockerEvidence,
): NodeReport {
  const { node, pods, phase } = member;
  const blocker = explainNodeWait(member, context);
  const isUpdated =
    isInPlace &&
    phase === 'Idle' &&
    !isOutdated(member) &&
    blocker.code !== 'NODE_WORSE' &&
    blocker.code !== 'NODE_LOST';
  const machine = node.metadata?.labels?.[marks.nodeMachineName] ?? '';
  const notes = isUpdated ? [] : summarizeRisks(findPodRisks(podsToDrain(pods), context.facts()));
  return {
    ...nodeReport(node, { machine, phase, isUpdated, blocker, notes, pods }, evidence),
    ...(isTimedOut(member, context) && { isTimedOut: true }),
  };
}

const storedPolicyUnreadable = (error: string): PoolWarning => ({
  code: 'POLICY_UNKNOWN',
  detail: `the policy of the running rollout cannot be read: ${error}`,
  help: 'upgrade, or pass a policy',
});
