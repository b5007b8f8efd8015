// An InPlacePool, which holds its own policy and record.
import { judgeInPlacePool } from '@gardener-inplace/admission-handlers';
import { type InPlacePool, type InPlacePoolStatus, resources } from '@gardener-inplace/api';
import { findCondition, nameOf, own } from '@gardener-inplace/api/helpers';
import { decodeNode } from '@gardener-inplace/node-state';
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
import { planInPlacePool } from '@gardener-inplace/rollout/nodes';
import type { Call } from '../../command-line/command.js';
import { commandsFor } from '../../output/advised-commands.js';
import { limitLines, summarizePlan } from '../../output/pool-report.js';
import { shorten, writeLine } from '../../output/sanitize.js';
import { knownChanges } from '../../output/versions.js';
import { type ClusterObjects, ifGiven, uncheckedPods } from '../find-pool.js';
import { lostFeatures } from '../in-place-facts.js';
import type { Absence, Doubt, Pool, PoolFigures } from '../pool.js';

/** How long a leader may still write after the last renewal of its Lease. */
const lastWritesMilliseconds = 15_000;

export function inPlacePool(stored: InPlacePool, objects: ClusterObjects): Pool {
  const name = nameOf(stored);
  const isAuto = stored.spec.orchestrationType !== 'Manual';
  const absence = findControllerAbsence(stored, objects);
  const snapshotWith = (policy?: PoolPolicy) => buildSnapshot(stored, objects, policy);
  function drainPolicy(given: PoolPolicy): PoolPolicy | undefined {
    const policy = checkPolicy(ifGiven(given) ?? stored.spec.policy ?? {});
    return policy.ok ? policy.value : undefined;
  }
  const pool: Pool = {
    name,
    kind: 'inplacepool',
    namespace: '',
    isAuto,
    mayBeConducted: false,
    policy: (given) => drainPolicy(given) ?? {},
    members: () =>
      objects.nodes.flatMap((node) => {
        const { obeyed = [] } = assignmentOf(node, objects.inPlacePools ?? []);
        if (!obeyed.includes(stored)) return [];
        const { phase: shown, marks } = decodeNode(node);
        // The marks of a shared node may be those of another pool.
        const isClaimedBy = (other: InPlacePool): boolean =>
          marks.claim?.target.startsWith(`pool:${nameOf(other)}:`) === true;
        const isNeedless =
          marks.claim === undefined &&
          obeyed.length > 1 &&
          hostReportOf(poolView(node, name).node)?.state !== 'outdated';
        const phase =
          isNeedless || obeyed.some((other) => other !== stored && isClaimedBy(other))
            ? 'Idle'
            : shown;
        return {
          name: nameOf(node),
          pool,
          node,
          phase,
          marks,
          isAuto,
          target: marks.claim?.target,
          drainPolicy,
        };
      }),
    unknowns: (call) => uncheckedPods(call, objects),
    report: (policy, now) => buildInPlacePoolFigures(snapshotWith(policy), isAuto, absence, now),
    history: (policy, now) => rolloutHistory(snapshotWith(policy), { now }),
    forecast(call, options) {
      warnAhead(call, snapshotWith(options.policy), absence);
      return forecastInOrder(stored, objects, options, call.positionals.length === 0);
    },
    plan(call, policy, now) {
      const snapshot = snapshotWith(policy);
      const { status, decisions, blocker } = planInPlacePool(snapshot, now);
      warnAhead(call, snapshot, absence);
      if (blocker?.code === 'POOL_INVALID') {
        writeLine(call.stderr, `warning: pool ${name}: ${shorten(blocker.detail)}`);
      }
      return { decisions: [...recording(stored, status), ...decisions] };
    },
    pause: () => ({ store: 'target', resource: resources.inPlacePools, objects: [stored] }),
    setAside: (...request) => setAsideWrite(snapshotWith(), ...request),
  };
  return pool;
}

type Snapshot = ReturnType<typeof buildSnapshot>;

/** What the controller would plan with. A policy that is not empty replaces the pool's own. */
function buildSnapshot(stored: InPlacePool, objects: ClusterObjects, policy: PoolPolicy = {}) {
  const {
    inPlacePools = [],
    nodes,
    pods = [],
    budgets = [],
    volumes,
    replicas,
    resourceSlices,
    serverVersion,
  } = objects;
  const pool = ifGiven(policy)
    ? { ...stored, spec: { ...stored.spec, policy: { ...policy } } }
    : stored;
  const pools = inPlacePools.map((each) => (each === stored ? pool : each));
  const review = judgeInPlacePool(pool, { pools, nodes, serverVersion });
  const errors = review.errors.length > 0 || pool !== stored ? review.errors : errorsInStatus(pool);
  return {
    pool,
    pools,
    nodes,
    pods,
    budgets,
    volumes,
    replicas,
    resourceSlices,
    review: { ...review, errors },
  };
}

/** Only the controller knows its namespace, and so which Secrets the checks and hooks may name. */
function errorsInStatus(
  pool: InPlacePool,
): readonly { readonly field: string; readonly detail: string }[] {
  const blocked = findCondition(pool, 'Blocked');
  const policy = checkPolicy(pool.spec.policy ?? {});
  const hasCalls = policy.ok && (policy.value.checks ?? policy.value.hooks) !== undefined;
  const isRefused =
    hasCalls && blocked?.reason === 'PoolInvalid' && findGenerationDoubt(pool) === undefined;
  return isRefused
    ? [{ field: 'status', detail: `the controller reports "${blocked.message}"` }]
    : [];
}

function findGenerationDoubt({ metadata, status }: InPlacePool): Doubt | undefined {
  const observedGeneration = status?.observedGeneration;
  // Only a manifest that has not been applied has no generation.
  if (
    metadata?.generation === undefined ||
    (observedGeneration !== undefined && observedGeneration >= metadata.generation)
  ) {
    return undefined;
  }
  const detail = `no controller has seen ${observedGeneration === undefined ? '' : 'the last change of '}this pool`;
  return {
    detail,
    help: 'check that gardener-inplace-controller is running with inPlacePools: true',
    isStale: true,
  };
}

function findControllerAbsence(
  { status }: InPlacePool,
  { lapsedController: lease }: ClusterObjects,
): (Absence & Doubt) | undefined {
  if (lease === undefined) return undefined;
  // A controller without leader election may have followed the one that left the Lease behind.
  const isAfterLease = (time = ''): boolean =>
    Date.parse(time) > Date.parse(lease.since) + lastWritesMilliseconds;
  if (status?.conditions?.some(({ lastTransitionTime }) => isAfterLease(lastTransitionTime))) {
    return undefined;
  }
  const summary = 'no controller is active';
  const detail = `${summary}: the Lease ${lease.namespace}/${lease.name} was last renewed at ${lease.since}`;
  return { summary, detail, help: 'find out why', namespace: lease.namespace };
}

function buildInPlacePoolFigures(
  snapshot: Snapshot,
  isAuto: boolean,
  absence: (Absence & Doubt) | undefined,
  now: string,
): PoolFigures {
  const { pool, review } = snapshot;
  const plan = planInPlacePool(snapshot, now);
  const { budget, versions, checks, nodes } = plan;
  const doubt = findGenerationDoubt(pool);
  const report = {
    budget,
    ...summarizePlan(plan, absence ?? doubt),
    ...(versions && { versions: knownChanges(versions) }),
    ...(checks && { checks }),
  };
  const shown = new Set(nodes.map(({ node }) => node));
  const hostReportEntries = snapshot.nodes.flatMap((node) => {
    const hostReport = shown.has(nameOf(node))
      ? hostReportOf(poolView(node, nameOf(pool)).node)
      : undefined;
    return hostReport
      ? [
          [
            nameOf(node),
            {
              ...hostReport,
              isCurrent: hostReport.revision === assignmentOf(node, [pool]).revision,
            },
          ] as const,
        ]
      : [];
  });
  const byNode = Object.fromEntries(hostReportEntries);
  const remarks = review.warnings.filter(
    (warning) => !report.warnings.some(({ detail }) => warning.includes(detail)),
  );
  const limit = isAuto ? budget.maxUnavailable + budget.surge : '';
  return {
    report,
    doubt,
    absence,
    moreData(node) {
      const hostReports = Object.fromEntries(
        hostReportEntries.filter(([name]) => name === (node ?? name)),
      );
      return { inPlacePool: { target: pool.spec.target, warnings: review.warnings, hostReports } };
    },
    // It also counts the nodes that it has lost, or shares with another pool.
    total: nodes.length,
    away: budget.selected + budget.down,
    limit,
    limitLines: limitLines(report, limit),
    target: pool.spec.target ?? '',
    remarks,
    cells: {
      AGENT: ({ node }) =>
        own(byNode, node)?.isCurrent === false ? 'superseded' : (own(byNode, node)?.state ?? ''),
    },
    nodeLine({ node }) {
      const hostReport = own(byNode, node);
      if (hostReport === undefined) return 'agent: no report';
      const about = hostReport.isCurrent ? '' : ', for another target or other commands';
      return `agent: reported ${hostReport.state} at ${hostReport.at}${about}${hostReport.detail ? `: ${shorten(hostReport.detail)}` : ''}`;
    },
  };
}

/**
 * For commands that look ahead: whether a controller is at work, what the rules warn of, and which
 * pods the new kubelets would affect.
 */
function warnAhead(call: Call, snapshot: Snapshot, absence: Doubt | undefined): void {
  const { stderr } = call;
  const { pool, review } = snapshot;
  const doubt = findGenerationDoubt(pool);
  const note = absence?.detail ?? (doubt && `${doubt.detail}; ${doubt.help}`);
  if (note !== undefined) writeLine(stderr, `note: pool ${nameOf(pool)}: ${note}`);
  const refused = review.versionErrors.map(({ field, detail }) => `${field}: ${detail}`);
  for (const warning of [
    ...refused,
    ...review.warnings,
    ...lostFeatures(snapshot, commandsFor(call, '')),
  ]) {
    writeLine(stderr, `warning: pool ${nameOf(pool)}: ${warning}`);
  }
}

/**
 * Forecasts the pool after those that go before it. They keep their own policy unless `isForAll`.
 */
function forecastInOrder(
  last: InPlacePool,
  objects: ClusterObjects,
  given: ForecastPoolOptions,
  isForAll: boolean,
): PoolForecast {
  const ends = new Map<string, number>();
  function forecastEndTime(name: string): number {
    const pool = objects.inPlacePools?.find((each) => nameOf(each) === name);
    if (pool !== undefined && !ends.has(name)) {
      forecast(pool, isForAll ? given : { ...given, policy: undefined, changes: undefined });
    }
    return ends.get(name) ?? Infinity;
  }
  function forecast(pool: InPlacePool, options: ForecastPoolOptions): PoolForecast {
    // A pool that is still being forecast waits for itself.
    ends.set(nameOf(pool), Infinity);
    const end = Math.max(...(pool.spec.after ?? []).map(forecastEndTime));
    const afterEndsAt =
      Number.isFinite(end) && end > new Date(options.now).getTime() ? new Date(end) : undefined;
    const result = forecastPool(buildSnapshot(pool, objects, options.policy), {
      ...options,
      afterEndsAt,
    });
    if (result.rollout.isComplete) {
      ends.set(nameOf(pool), Date.parse(result.rollout.endsAt ?? result.rollout.now));
    }
    return result;
  }
  return forecast(last, given);
}

/**
 * The controller stores the record before any other write. For a control plane node, that is all
 * that the first plan does.
 */
function recording(pool: InPlacePool, status: InPlacePoolStatus): readonly Decision[] {
  if (status.record === pool.status?.record) return [];
  const address = {
    store: 'target',
    resource: resources.inPlacePools,
    object: { name: nameOf(pool) },
    subresource: 'status',
  } as const;
  const writes: readonly Write[] = [{ ...address, verb: 'patch', type: 'merge', body: { status } }];
  return [
    {
      kind: 'record',
      subject: `InPlacePool/${nameOf(pool)}`,
      why: 'the state of the rollout changed',
      writes,
    },
  ];
}
