// Implements `Pool` for an InPlacePool, which holds its own policy and record.
import {
  type InPlacePool,
  type InPlacePoolStatus,
  type Node,
  resources,
} from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { selectsNode } from '@gardener-inplace/api/internal';
import { decodeNode, type NodeMarks } from '@gardener-inplace/node-state';
import { assignmentOf, hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import {
  checkPolicy,
  type Decision,
  forecastPool,
  type ForecastPoolOptions,
  type PoolForecast,
  type PoolPolicy,
  rolloutHistory,
  setAsideWrite,
  type Write,
} from '@gardener-inplace/rollout';
import { hasMarksOfProgram, waveLimitOfPolicy } from '@gardener-inplace/rollout/internal';
import { planInPlacePool } from '@gardener-inplace/rollout/nodes';
import type { Call } from '../../command-line/command.js';
import { policyUnlessEmpty } from '../../files/read-policy.js';
import { commandsFor } from '../../output/advised-commands.js';
import { shorten, writeLine } from '../../output/sanitize.js';
import type { ClusterObjects } from '../cluster-objects.js';
import { lostFeatureWarnings } from '../in-place-facts.js';
import type { Doubt, Pool, PoolMember, PoolPlan } from '../pool.js';
import { buildInPlacePoolFigures } from './in-place-figures.js';
import {
  buildSnapshot,
  findControllerAbsence,
  findGenerationDoubt,
  isAutomatic,
  type Snapshot,
} from './in-place-snapshot.js';
import { uncheckedPodNotes } from './unchecked-pods.js';

export function buildInPlacePool(stored: InPlacePool, objects: ClusterObjects): Pool {
  const absence = findControllerAbsence(stored, objects);
  const snapshotWith = (policy?: PoolPolicy): Snapshot => buildSnapshot(stored, objects, policy);

  const pool: Pool = {
    name: nameOf(stored),
    kind: 'inplacepool',
    namespace: '',
    isAuto: isAutomatic(stored),
    mayBeConducted: false,
    policy: (userPolicy) => effectivePolicy(stored, userPolicy) ?? {},
    members: () => listMembers(pool, stored, objects),
    unknowns: (call) => uncheckedPodNotes(call, objects),
    report: (policy, now) => buildInPlacePoolFigures(snapshotWith(policy), absence, now),
    history: (policy, now) => rolloutHistory(snapshotWith(policy), { now }),
    forecast(call, options) {
      printWarnings(call, snapshotWith(options.policy), absence);
      return forecastAfterPredecessors(call, stored, objects, options);
    },
    waveLimit: (policy) =>
      waveLimitOfPolicy(policy, pool.members().length, pool.isAuto ? 'controller' : 'user'),
    plan: (call, policy, now) => buildPlan(call, snapshotWith(policy), absence, now),
    pause: () => ({ store: 'target', resource: resources.inPlacePools, objects: [stored] }),
    setAside: (name, decision, options) => setAsideWrite(snapshotWith(), name, decision, options),
  };
  return pool;
}

/** Returns the user's policy, or else that of the pool. Undefined if that policy is invalid. */
function effectivePolicy(stored: InPlacePool, userPolicy: PoolPolicy): PoolPolicy | undefined {
  const policy = checkPolicy(policyUnlessEmpty(userPolicy) ?? stored.spec.policy ?? {});
  return policy.ok ? policy.value : undefined;
}

/** Lists the nodes whose agents obey the pool. */
function listMembers(
  pool: Pool,
  stored: InPlacePool,
  { nodes, inPlacePools = [] }: ClusterObjects,
): readonly PoolMember[] {
  const drainPolicy = (policy: PoolPolicy): PoolPolicy | undefined =>
    effectivePolicy(stored, policy);
  const members: PoolMember[] = [];
  for (const node of nodes.filter((each) => selectsNode(stored, each))) {
    const { obeyed = [] } = assignmentOf(node, inPlacePools);
    if (!obeyed.includes(stored)) continue;

    const { phase, marks } = decodeNode(node);
    const otherPools = obeyed.filter((other) => other !== stored);
    members.push({
      name: nameOf(node),
      pool,
      node,
      phase: areMarksOfOtherPool(node, marks, stored, otherPools) ? 'Idle' : phase,
      marks,
      isAuto: pool.isAuto,
      target: marks.claim?.target,
      drainPolicy,
    });
  }
  return members;
}

/**
 * Whether the marks of a shared node are about one of its other pools. A claim names its pool.
 * Without a claim, the marks count for this pool only if the agent reports the node as outdated for
 * it.
 */
function areMarksOfOtherPool(
  node: Node,
  { claim }: NodeMarks,
  pool: InPlacePool,
  otherPools: readonly InPlacePool[],
): boolean {
  if (hasMarksOfProgram(node)) return true;
  if (otherPools.length === 0) return false;
  if (claim !== undefined) {
    return otherPools.some((other) => claim.target.startsWith(`pool:${nameOf(other)}:`));
  }
  return hostReportOf(poolView(node, nameOf(pool)).node)?.state !== 'outdated';
}

function buildPlan(
  call: Call,
  snapshot: Snapshot,
  absence: Doubt | undefined,
  now: string,
): PoolPlan {
  const { pool } = snapshot;
  const { status, decisions, blocker } = planInPlacePool(snapshot, now);

  printWarnings(call, snapshot, absence);
  if (blocker?.code === 'POOL_INVALID') {
    writeLine(call.stderr, `warning: pool ${nameOf(pool)}: ${shorten(blocker.detail)}`);
  }

  // The controller stores the record before any other write. For a control plane node, that is all
  // that the first plan does.
  const hasNewRecord = status.record !== pool.status?.record;
  return { decisions: hasNewRecord ? [recordDecision(pool, status), ...decisions] : decisions };
}

function recordDecision(pool: InPlacePool, status: InPlacePoolStatus): Decision {
  const write: Write = {
    store: 'target',
    resource: resources.inPlacePools,
    object: { name: nameOf(pool) },
    subresource: 'status',
    verb: 'patch',
    type: 'merge',
    body: { status },
  };
  return {
    kind: 'record',
    subject: `InPlacePool/${nameOf(pool)}`,
    why: 'the state of the rollout changed',
    writes: [write],
  };
}

/**
 * Prints what a user should know before trusting a plan or forecast: whether a controller is
 * working on the pool, what validation warns of, and which pods the new kubelets would affect.
 */
function printWarnings(call: Call, snapshot: Snapshot, absence: Doubt | undefined): void {
  const { stderr } = call;
  const { pool, review } = snapshot;
  const name = nameOf(pool);

  const doubt = findGenerationDoubt(pool);
  if (absence !== undefined) {
    writeLine(stderr, `note: pool ${name}: ${absence.detail}`);
  } else if (doubt !== undefined) {
    writeLine(stderr, `note: pool ${name}: ${doubt.detail}; ${doubt.help}`);
  }

  const warnings = [
    ...review.versionErrors.map(({ field, detail }) => `${field}: ${detail}`),
    ...review.warnings,
    ...lostFeatureWarnings(snapshot, commandsFor(call, '')),
  ];
  for (const warning of warnings) writeLine(stderr, `warning: pool ${name}: ${warning}`);
}

/**
 * Forecasts a pool after the pools that it waits for with `spec.after`. If the command names a
 * pool, the user's policy applies only to that pool.
 */
function forecastAfterPredecessors(
  call: Call,
  requested: InPlacePool,
  objects: ClusterObjects,
  options: ForecastPoolOptions,
): PoolForecast {
  const isForAllPools = call.positionals.length === 0;
  const predecessorOptions = {
    ...options,
    ...(!isForAllPools && { policy: undefined, changes: undefined }),
    explainsDelay: false,
  };
  // The end of each pool's rollout in milliseconds, or Infinity if it has none.
  const endTimes = new Map<string, number>();

  function findEndTime(name: string): number {
    const pool = objects.inPlacePools?.find((each) => nameOf(each) === name);
    if (pool !== undefined && !endTimes.has(name)) forecast(pool, predecessorOptions);
    return endTimes.get(name) ?? Infinity;
  }

  function forecast(pool: InPlacePool, poolOptions: ForecastPoolOptions): PoolForecast {
    // This entry ends the recursion if pools wait for each other in a cycle.
    endTimes.set(nameOf(pool), Infinity);
    const predecessorsEnd = Math.max(...(pool.spec.after ?? []).map(findEndTime));
    const waitsForKnownEnd =
      Number.isFinite(predecessorsEnd) && predecessorsEnd > new Date(poolOptions.now).getTime();

    const result = forecastPool(buildSnapshot(pool, objects, poolOptions.policy), {
      ...poolOptions,
      afterEndsAt: waitsForKnownEnd ? new Date(predecessorsEnd) : undefined,
    });
    const { isComplete, endsAt, now } = result.rollout;
    if (isComplete) endTimes.set(nameOf(pool), Date.parse(endsAt ?? now));
    return result;
  }

  return forecast(requested, options);
}
