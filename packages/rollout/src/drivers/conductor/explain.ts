// Reports on a Shoot's pool from its nodes alone. The report comes from the plan that a conductor
// would make now, without what would only be true after that plan's writes.
import {
  refuseMisspeltOptions,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api/internal';
import { isAskedToStage } from '../../core/gates/staging.js';
import type { CheckResult } from '../../core/record/calls.js';
import { parseProgress } from '../../core/record/progress-format.js';
import { type SetAsideNodes, takesNoSlot } from '../../core/record/set-aside.js';
import type { NodeReport } from '../../core/status/report.js';
import type { PoolStatus } from '../../core/status/status.js';
import type { PoolVersions } from '../../core/status/versions.js';
import {
  closedWarnings,
  isRolloutUnderWay,
  nothingStartsOnNodeWarnings,
  type PoolWarning,
  setAsideWarnings,
} from '../../core/status/warnings.js';
import { closedBy } from '../../node/closed.js';
import type { Blocker } from '../../objects/blocker.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { policyWarnings } from '../../policy/warnings.js';
import type { ConductorRollout } from './driver.js';
import { reportNodes } from './explain-nodes.js';
import { reportVersions } from './explain-versions.js';
import type { NodePool } from './node-pools.js';
import { keepsSlot, type UnreleasedNode } from './node-reasons.js';
import { decideConductor } from './plan.js';
import { judgeConductedPool } from './pool-status.js';
import { createReasonContext } from './reason-context.js';
import { type ConductorRecord, findRunningRecord, readConductorRecord } from './record.js';
import type { ConductorSnapshot, DrainingPlan } from './types.js';

/** Options of `explainNodePool`. */
export interface ExplainNodePoolOptions extends Partial<
  Pick<ConductorSnapshot, 'lease' | 'shootInfo' | 'replicas' | 'resourceSlices'>
> {
  /** The current time. */
  readonly now: string | Date;
  /** Default: the policy that a conductor recorded in the Lease, if any. */
  readonly policy?: PoolPolicy | undefined;
}

/** The keys of `ExplainNodePoolOptions`. */
export const explainOptionNames: readonly (keyof ExplainNodePoolOptions)[] = [
  'now',
  'policy',
  'lease',
  'shootInfo',
  'replicas',
  'resourceSlices',
];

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

/** What a report is built from. */
interface PoolFacts {
  readonly pool: NodePool;
  readonly rollout: ConductorRollout;
  /** Undefined unless the Lease has a rollout that has not ended. */
  readonly record: ConductorRecord | undefined;
  readonly policy: PoolPolicy;
  /** Why the recorded policy cannot be read. Undefined if the caller has passed a policy. */
  readonly policyError: string | undefined;
  /** What a conductor would do now. If there is no rollout, it is planned without the policy. */
  readonly plan: DrainingPlan;
  /** The same plan, or undefined if there is no rollout. */
  readonly rolloutPlan: DrainingPlan | undefined;
  readonly isRolling: boolean;
  readonly limit: number | undefined;
  /** Why no node starts now. */
  readonly blocker: Blocker | undefined;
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
  refuseMisspeltOptions('explainNodePool', options, explainOptionNames);
  const now = requireTimestamp(options.now, 'explainNodePool: now');

  const facts = observePool(pool, options, now);
  const { rollout, record, plan, rolloutPlan, isRolling, limit, blocker } = facts;
  const plannedNodes = rolloutPlan?.nodes ?? [];
  const unreleased = plannedNodes.filter(keepsSlot);
  const context = { ...createReasonContext(rollout, plannedNodes, blocker), isRolling };

  const nodes = reportNodes(pool, unreleased, context);
  const poolStatus = judgeConductedPool(rollout, plan.nodes, blocker).status();
  const checks = parseProgress(record?.progress)?.checks;

  return {
    updated: nodes.filter(({ isUpdated }) => isUpdated).length,
    failed: countAgainstLimit(listFailedNodes(nodes, unreleased), rollout.setAside),
    away: countAgainstLimit(listUnavailableNodes(pool, unreleased), rollout.setAside),
    isRolling,
    isComplete: !isRolling && nodes.every(({ isUpdated }) => isUpdated),
    poolStatus,
    ...reportVersions(pool.members, record),
    ...(checks && { checks }),
    limit,
    unknown: listUnknownSettings(limit),
    warnings: [...listWarnings(facts, poolStatus), ...(pool.skipped ?? [])],
    nodes,
  };
}

function observePool(pool: NodePool, options: ExplainNodePoolOptions, now: string): PoolFacts {
  const stored = readConductorRecord(options.lease);
  const record = findRunningRecord(stored);
  const policyError = options.policy === undefined ? record?.policyError : undefined;
  const policy = {
    ...(record && { maxUnavailable: record.maxUnavailable }),
    ...(options.policy ?? record?.policy),
  };

  // If no node is asked to stage, perhaps no conductor is running. A node then waits for its
  // selection and not for its staging.
  const abilities = { stages: pool.members.some(({ node }) => isAskedToStage(node)) };
  const mayHaveRollout = pool.isRolling || record !== undefined || !stored.ok;
  const snapshot = buildSnapshot(pool, options);
  const plannedPolicy = mayHaveRollout ? policy : {};

  // Without a conductor, a user selects the nodes, and then no node waits for its pods.
  const hasConductor = record !== undefined || options.policy !== undefined;
  const holds = hasConductor ? {} : { podHoldTimeout: '0s' };
  const { plan, rollout } = decideConductor(
    snapshot,
    { ...plannedPolicy, ...holds },
    now,
    abilities,
  );
  const rolloutPlan = mayHaveRollout ? plan : undefined;

  const isUnfinished = rolloutPlan !== undefined && rolloutPlan.state !== 'done';
  const isRolling = pool.isRolling || policyError !== undefined || isUnfinished;

  // Without `maxUnavailable` the plan assumes a limit, which is not reported as the pool's.
  const limit = policy.maxUnavailable === undefined ? undefined : rolloutPlan?.maxUnavailable;
  const blocker = rolloutPlan && findCurrentBlocker(rolloutPlan, limit);

  return {
    pool,
    rollout,
    record,
    policy,
    policyError,
    plan,
    rolloutPlan,
    isRolling,
    limit,
    blocker,
  };
}

function buildSnapshot(
  { name, cluster }: NodePool,
  { lease, shootInfo, replicas, resourceSlices }: ExplainNodePoolOptions,
): ConductorSnapshot {
  return { ...cluster, otherNodes: [], pool: name, lease, shootInfo, replicas, resourceSlices };
}

/** Returns the plan's blocker if it is a fact about the pool as it is now. */
function findCurrentBlocker(
  { blocker, writes }: DrainingPlan,
  limit: number | undefined,
): Blocker | undefined {
  // A plan describes the pool as it will be after its writes. If it starts a node, its blocker is
  // about the node after that one.
  const startsNode = writes.some(({ purpose }) => purpose === 'select' || purpose === 'cordon');
  if (startsNode) return undefined;

  // If no limit is known, the plan has assumed a limit of 1.
  const isAboutLimit = blocker?.code === 'NO_FREE_SLOT' || blocker?.code === 'NODES_FAILED';
  return isAboutLimit && limit === undefined ? undefined : blocker;
}

/** Counts each node once, without those that take no slot because they were set aside. */
function countAgainstLimit(names: readonly string[], setAside: SetAsideNodes): number {
  return new Set(names.filter((name) => !takesNoSlot(setAside, name))).size;
}

/** @param unreleased the nodes that keep their slots because they are degraded or lost */
function listFailedNodes(
  reports: readonly NodeReport[],
  unreleased: readonly UnreleasedNode[],
): readonly string[] {
  const duringUpdate = reports
    .filter(({ phase, waitsFor }) => phase === 'Failed' || waitsFor === 'OVERDUE')
    .map(({ node }) => node);
  const degradedOrLost = unreleased
    .filter(({ state }) => state === 'failed')
    .map(({ name }) => name);
  return [...duringUpdate, ...degradedOrLost];
}

function listUnavailableNodes(
  { members }: NodePool,
  unreleased: readonly UnreleasedNode[],
): readonly string[] {
  const awayOrClosed = members.filter(({ away, node }) => (away ?? closedBy(node)) !== undefined);
  return [...awayOrClosed, ...unreleased].map(({ name }) => name);
}

function listUnknownSettings(limit: number | undefined): NodePoolReport['unknown'] {
  return limit === undefined
    ? ['strategy', 'limit', 'targetVersion', 'timeouts']
    : ['strategy', 'targetVersion', 'timeouts'];
}

function listWarnings(facts: PoolFacts, poolStatus: PoolStatus): readonly PoolWarning[] {
  const { pool, rollout, record, policy, policyError, rolloutPlan, isRolling } = facts;
  const { members } = pool;
  const names = members.map(({ name }) => name);

  // Without a conductor, Gardener continues no matter what happens to the pods.
  const canBeStopped = record === undefined ? isRolling : isRolloutUnderWay(poolStatus);
  const aboutUpdatedNodes = members
    .filter(({ updatedAt }) => updatedAt !== undefined)
    .flatMap((member) =>
      nothingStartsOnNodeWarnings(member, member.pods, rollout.now, canBeStopped),
    );

  return [
    ...aboutUpdatedNodes,
    ...(rolloutPlan?.warnings ?? []),
    ...closedWarnings(members),
    ...setAsideWarnings(rollout.setAside, names),
    ...(policyError === undefined ? [] : [unreadablePolicyWarning(policyError)]),
    ...policyWarnings(policy, 'manual'),
  ];
}

const unreadablePolicyWarning = (error: string): PoolWarning => ({
  code: 'POLICY_UNKNOWN',
  detail: `the policy of the running rollout cannot be read: ${error}`,
  help: 'upgrade, or pass a policy',
});
