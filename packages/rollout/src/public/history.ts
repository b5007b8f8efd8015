import { requireOptions, requireTimestamp } from '@gardener-inplace/api';
import { holdsSlot } from '@gardener-inplace/node-state';
import { soakInterval } from '../core/proof/state.js';
import { explain } from '../drivers/machines/explain.js';
import { type Member, viewPool } from '../drivers/machines/view.js';
import { explainNodePool, type ExplainNodePoolOptions } from '../drivers/conductor/explain.js';
import type { NodePool } from '../drivers/conductor/node-pools.js';
import { type ConductedUpdate, readConductorRecord } from '../drivers/conductor/record.js';
import { planInPlacePool } from '../drivers/nodes/plan-pool.js';
import { createInPlacePoolRollout } from '../drivers/nodes/pool.js';
import type { InPlacePoolSnapshot } from '../drivers/nodes/types.js';
import { type PoolNode, readPoolNode } from '../node/pool-node.js';
import { byName, nameOf } from '../objects/helpers.js';
import { type Interval, isoTime } from '../objects/time.js';
import type { PoolPolicy } from '../policy/policy.js';
import { resolveRules } from '../policy/rules.js';
import { isAmbiguousZone } from '../policy/time-zones.js';
import { openIntervals } from '../policy/windows.js';
import { parseProgress } from '../core/record/progress-format.js';
import type { RolloutProgress } from '../core/record/progress.js';
import type { NodeReport } from '../core/status/report.js';
import type { NamedPool } from './pool-snapshots.js';
import type { Timeline, TimelineNode, TimelinePhase } from './timeline.js';

/**
 * Reconstructs a pool's current or last rollout from the times on its nodes and in the conductor's
 * Lease. Gardener's own components keep only the time of a node's last step, so without our
 * controller or a conductor a finished update is a single moment. An InPlacePool brings its own
 * policy and record, so only `now` applies to it.
 *
 * @example nodePools({ nodes }).map((pool) => rolloutHistory(pool, { now: new Date() }))
 */
export function rolloutHistory(
  pool: NamedPool | NodePool | InPlacePoolSnapshot,
  options: ExplainNodePoolOptions,
): Timeline {
  requireOptions('rolloutHistory', options, ['now']);
  const now = requireTimestamp(options.now, 'rolloutHistory: now');
  const facts = readPoolFacts(pool, options, now);
  const stored = readConductorRecord('review' in pool ? undefined : options.lease);
  const record =
    stored.ok && !hasStartedAfter(facts.members, stored.value?.endedAt) ? stored.value : undefined;
  const updates = new Map(
    [...(record?.finished ?? []), ...(record?.slots ?? [])].map((update) => [update.node, update]),
  );
  const progress = facts.progress ?? parseProgress(record?.progress);
  const policy = facts.policy ?? options.policy ?? record?.policy ?? {};

  const reports = new Map(facts.reports.map((report) => [report.node, report]));
  const nodes = facts.members.map((member) => {
    const row = buildTimelineRow(member, reports.get(member.name), updates.get(member.name), now);
    return progress?.canaries.includes(member.name) ? { ...row, isCanary: true } : row;
  });
  const canaries = findEnclosingInterval(
    nodes.filter(({ isCanary }) => isCanary).flatMap(({ phases }) => phases),
  );
  const soak = progress && soakInterval(progress, now);
  const soaks = soak === undefined ? [] : [soak];
  const whole = findEnclosingInterval([...nodes.flatMap(({ phases }) => phases), ...soaks]);
  const bands = [
    ...labelled(
      'window',
      whole.flatMap((range) => openIntervals(resolveRules(policy), range, options.shootInfo)),
    ),
    ...labelled('canary', canaries),
    ...labelled('soak', soaks),
  ];
  const untimed = nodes.filter(
    ({ phases }) => phases[0]?.phase === 'Succeeded' && phases[0].from === phases[0].to,
  ).length;
  const gap =
    untimed === 0
      ? ''
      : ` For ${untimed} of them only the end is known, so they are not counted as unavailable.`;
  const note = `${facts.reports.filter(({ isUpdated }) => isUpdated).length} of ${facts.reports.length} up to date.${gap}`;
  const timeZone = isAmbiguousZone(policy.timeZone ?? '') ? undefined : policy.timeZone;
  const { limit = record?.maxUnavailable, versions } = facts;
  return {
    pool: 'review' in pool ? nameOf(pool.pool) : pool.name,
    nodes,
    bands,
    limit,
    ...(versions && { versions }),
    now,
    timeZone,
    note,
  };
}

interface PastNode extends PoolNode {
  /** When the update timed out. Only the Machine records that. */
  readonly timedOutAt?: string | undefined;
}

interface PoolFacts {
  readonly members: readonly PastNode[];
  readonly reports: readonly NodeReport[];
  readonly limit: number | undefined;
  readonly versions: Timeline['versions'];
  readonly progress?: RolloutProgress | undefined;
  readonly policy?: PoolPolicy;
}

function readPoolFacts(
  pool: NamedPool | NodePool | InPlacePoolSnapshot,
  options: ExplainNodePoolOptions,
  now: string,
): PoolFacts {
  if ('review' in pool) return readInPlacePoolFacts(pool, now);
  if ('snapshot' in pool) return withMachines(pool, options);
  return fromNodes(pool, options);
}

function readInPlacePoolFacts(snapshot: InPlacePoolSnapshot, now: string): PoolFacts {
  const { rollout, leftAlone, record, policy = {} } = createInPlacePoolRollout(snapshot, now);
  const { nodes, budget, versions } = planInPlacePool(snapshot, now);
  const members = [...rollout.nodes.map(({ node }) => node), ...leftAlone]
    .map((node) => readPoolNode(node))
    .sort(byName);
  return {
    members,
    reports: nodes,
    versions,
    limit: rollout.isAuto ? budget.maxUnavailable : undefined,
    progress: record?.progress,
    policy,
  };
}

function withMachines(
  { snapshot }: NamedPool,
  { policy = {}, now }: ExplainNodePoolOptions,
): PoolFacts {
  const view = viewPool(snapshot);
  const { nodes, budget, versions } = explain(snapshot, policy, now);
  const members = view.members.flatMap(pastNode).sort(byName);
  return {
    members,
    reports: nodes,
    versions,
    limit: view.isAuto ? budget.maxUnavailable : undefined,
    progress: view.record?.progress,
  };
}

function pastNode({ node, machine, phase }: Member): PastNode | [] {
  if (node === undefined) return [];
  const poolNode = readPoolNode(node);
  return phase === 'Failed' && !poolNode.isFailed
    ? { ...poolNode, phase, timedOutAt: machine.status?.currentStatus?.lastUpdateTime }
    : poolNode;
}

function fromNodes(pool: NodePool, options: ExplainNodePoolOptions): PoolFacts {
  const { nodes, limit, versions } = explainNodePool(pool, options);
  return { members: pool.members, reports: nodes, limit, versions };
}

/** Allows for the difference between the clocks of a conductor and a node. */
const conductorClockSkew = 60_000;

/** The Lease outlives its rollout, and the next one may not be conducted. */
const hasStartedAfter = (members: readonly PoolNode[], end: string | undefined): boolean =>
  end !== undefined &&
  members.some(
    ({ phase, updatedAt = '' }) =>
      phase !== 'Idle' || Date.parse(updatedAt) > Date.parse(end) + conductorClockSkew,
  );

const labelled = (
  kind: Timeline['bands'][number]['kind'],
  intervals: readonly Interval[],
): Timeline['bands'] => intervals.map((interval) => ({ kind, ...interval }));

function findEnclosingInterval(intervals: readonly Interval[]): readonly Interval[] {
  if (intervals.length === 0) return [];
  const first = intervals.reduce(
    (earliest, { from }) => Math.min(earliest, Date.parse(from)),
    Infinity,
  );
  const last = intervals.reduce((latest, { to }) => Math.max(latest, Date.parse(to)), first);
  return [{ from: isoTime(first), to: isoTime(last) }];
}

function buildTimelineRow(
  member: PastNode,
  report: NodeReport | undefined,
  update: ConductedUpdate | undefined,
  now: string,
): TimelineNode {
  const { name, zone, phase, marks } = member;
  const isRunning = holdsSlot(phase) || phase === 'Selected';
  // The times on a waiting node belong to its previous update.
  if (!isRunning && !report?.isUpdated) return { name, zone, phases: [], note: report?.detail };
  const failure = phase === 'Failed' ? (marks.failureMessage ?? report?.detail) : update?.failure;
  const phases = isRunning ? runningPhases(member, update, now) : finishedPhases(member, update);
  return { name, zone, phases, isCanary: update?.isCanary, failure, note: report?.detail };
}

function runningPhases(
  { phase, marks, timedOutAt }: PastNode,
  update: ConductedUpdate | undefined,
  now: string,
): readonly TimelinePhase[] {
  const { claim, attempt, reason, reasonSince } = marks;
  const since = (...reasons: readonly string[]): string | undefined =>
    reasons.includes(reason ?? '') ? reasonSince : undefined;
  const start = claim?.since ?? update?.startedAt ?? since('SelectedForUpdate', 'DrainSuccessful');
  const ready = marks.readySince ?? since('ReadyForUpdate');
  if (phase === 'Selected' || phase === 'Draining') {
    return chainPhases([['Draining', start ?? now]], now);
  }
  const own = isAfter(attempt?.started, start ?? ready) ? attempt : undefined;
  const result =
    timedOutAt ??
    own?.ended ??
    (phase === 'Failed' ? (since('UpdateFailed') ?? update?.failedAt) : since('UpdateSuccessful'));
  return chainPhases(
    [
      [(ready ?? own) ? 'Draining' : 'Away', start],
      // Gardener's agent does not report that it has begun.
      [own ? 'Ready' : 'Updating', ready],
      ['Updating', own?.started],
      ...(phase === 'Failed' || phase === 'Succeeded' ? [[phase, result ?? now] as const] : []),
    ],
    now,
  );
}

function finishedPhases(
  { marks, updatedAt }: PoolNode,
  update: ConductedUpdate | undefined,
): readonly TimelinePhase[] {
  if (updatedAt === undefined) return [];
  const start = update?.startedAt ?? marks.lastUpdate?.split('@').at(-1);
  const begun = isAfter(marks.attempt?.started, start) ? marks.attempt?.started : undefined;
  const failed = isAfter(update?.failedAt, begun) ? undefined : update?.failedAt;
  return chainPhases(
    [
      [begun && !failed ? 'Draining' : 'Away', start],
      ['Failed', failed],
      ['Updating', begun],
      ['Succeeded', updatedAt],
    ],
    updatedAt,
  );
}

const isAfter = (time = '', other = ''): boolean => Date.parse(time) >= Date.parse(other);

/**
 * Each phase lasts until the next one starts. The times come from different clocks, so none may
 * precede the one before it.
 */
function chainPhases(
  starts: readonly (readonly [TimelinePhase['phase'], string | undefined])[],
  end: string,
): readonly TimelinePhase[] {
  const known = starts
    .map(([phase, time = '']) => ({ phase, time: Date.parse(time) }))
    .filter(({ time }) => !Number.isNaN(time));
  const times = [...known.map(({ time }) => time), Date.parse(end)];
  const boundary = (index: number): string => isoTime(Math.max(...times.slice(0, index + 1)));
  return known.map(({ phase }, index) => ({
    phase,
    from: boundary(index),
    to: boundary(index + 1),
  }));
}
