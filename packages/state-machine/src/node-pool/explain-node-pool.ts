import { marks, requireOptions, requireTimestamp } from '@gardener-inplace/api';
import { planConductor } from '../conductor/conductor.js';
import { readConductorRecord } from '../conductor/record.js';
import type { ConductorPlan, ConductorSnapshot } from '../conductor/types.js';
import { drainFacts, notesOf, risksOf } from '../drain-check/drain-check.js';
import { isMoving, podName, podsToDrain } from '../drain/pods.js';
import { agentProblemsOf } from '../node/agent-problems.js';
import { lint } from '../node/lint.js';
import { holdsSlot } from '../node/phase.js';
import type { NodeReport } from '../pool/explain.js';
import { failingPods, startMilliseconds } from '../pool/nothing-starts.js';
import { type PoolPolicy, resolvePolicy } from '../pool/policy.js';
import { nothingStarts, type PoolWarning } from '../pool/warnings.js';
import type { NodePool, PoolNode } from './node-pool.js';
import { isOutdated, isTimedOut, type ReasonContext, reasonOf } from './node-reasons.js';

/** Options of `explainNodePool`. */
export interface ExplainNodePoolOptions extends Partial<Pick<ConductorSnapshot, 'lease' | 'shootInfo'>> {
  /** The current time. */
  readonly now: string | Date;
  /** Default: the policy that a conductor recorded in the Lease, if any. */
  readonly policy?: PoolPolicy | undefined;
}

/** The state of a pool as far as its nodes show it. */
export interface NodePoolReport {
  readonly updated: number;
  readonly failed: number;
  /** Nodes that are unavailable for any reason. */
  readonly away: number;
  readonly isRolling: boolean;
  /** The pool has had an in-place update, and no node needs another. */
  readonly isComplete: boolean;
  /** Maximum number of unavailable nodes, if a conductor or the policy sets one. */
  readonly limit: number | undefined;
  /** What only the Shoot and its machines would show. */
  readonly unknown: readonly ('strategy' | 'limit' | 'targetVersion' | 'timeouts')[];
  readonly warnings: readonly PoolWarning[];
  readonly nodes: readonly NodeReport[];
}

/**
 * Like `explain`, for a pool whose machines are not visible. Every node gets one sentence with the cause and what to do.
 *
 * @example nodePools({ nodes, pods, budgets }).map((pool) => explainNodePool(pool, { now: new Date() }))
 */
export function explainNodePool(pool: NodePool, options: ExplainNodePoolOptions): NodePoolReport {
  requireOptions('explainNodePool', options, ['now']);
  const now = requireTimestamp(options.now, 'explainNodePool: now');
  const { members, isRolling, cluster } = pool;
  const stored = readConductorRecord(options.lease);
  const record = stored.ok && stored.value?.endedAt === undefined ? stored.value : undefined;
  const policy = { ...(record && { maxUnavailable: record.maxUnavailable }), ...(options.policy ?? record?.policy) };
  const { lease, shootInfo } = options;
  const plan = isRolling ? planConductor({ ...cluster, pool: pool.name, lease, shootInfo }, policy, now) : undefined;
  const limit = policy.maxUnavailable === undefined ? undefined : plan?.maxUnavailable;
  const { isDrainTimeoutStated, drainTimeoutMilliseconds, updateTimeoutMilliseconds } = resolvePolicy(policy);
  const context: ReasonContext = {
    facts: drainFacts(cluster, isDrainTimeoutStated ? { drainTimeoutMilliseconds } : {}),
    blocker: plan && currentBlocker(plan, limit),
    conducted: new Map(plan?.nodes.map((node) => [node.name, node])),
    updateTimeoutMilliseconds,
    isRolling,
    now,
  };
  const isInPlace = isRolling || members.some(({ updatedAt }) => updatedAt !== undefined);
  const nodes = members.map((member) => nodeReport(member, isInPlace, context));
  return {
    updated: nodes.filter(({ isUpdated }) => isUpdated).length,
    failed: nodes.filter(({ phase, waitsFor }) => phase === 'Failed' || waitsFor === 'OVERDUE').length,
    away: members.filter(({ away }) => away !== undefined).length,
    isRolling,
    isComplete: nodes.every(({ isUpdated }) => isUpdated),
    limit,
    unknown: ['strategy', ...(limit === undefined ? ['limit' as const] : []), 'targetVersion', 'timeouts'],
    warnings: members.flatMap((member) => warningsOn(member, pool, now)),
    nodes,
  };
}

/** A plan describes the pool after its writes, under a default limit of 1. Neither may be reported as a fact. */
function currentBlocker({ blocker, writes }: ConductorPlan, limit: number | undefined): ConductorPlan['blocker'] {
  const isAboutLimit = blocker?.code === 'NO_FREE_SLOT' || blocker?.code === 'NODES_FAILED';
  return writes.some(({ purpose }) => purpose === 'select') || (isAboutLimit && limit === undefined) ? undefined : blocker;
}

function nodeReport(member: PoolNode, isInPlace: boolean, context: ReasonContext): NodeReport {
  const { name, zone, node, pods, phase } = member;
  const [waitsFor, detail] = reasonOf(member, context);
  const agentProblems = agentProblemsOf(node);
  const isUpdated = isInPlace && phase === 'Idle' && !isOutdated(member);
  return {
    node: name,
    machine: node.metadata?.labels?.[marks.nodeMachineName] ?? '',
    zone,
    phase,
    isUpdated,
    waitsFor,
    detail,
    ...(isTimedOut(member, context) && { isTimedOut: true }),
    evacuations: holdsSlot(phase) ? [] : pods.filter(isMoving).map(podName),
    findings: lint(node),
    ...(agentProblems.length > 0 && { agentProblems }),
    notes: isUpdated ? [] : notesOf(risksOf(podsToDrain(pods), context.facts)),
  };
}

function warningsOn({ name, pods, updatedAt }: PoolNode, { cluster }: NodePool, now: string): readonly PoolWarning[] {
  const isOld = (time = now): boolean => Date.parse(now) - Date.parse(time) >= startMilliseconds;
  const failing = isOld(updatedAt) ? failingPods(pods, cluster.pods) : [];
  return failing.some(({ metadata }) => isOld(metadata?.creationTimestamp)) ? [nothingStarts({ node: name, pods: failing.length })] : [];
}
