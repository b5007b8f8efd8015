// Reconstructs the timeline of a pool's current or last rollout, for every kind of pool.
// history-rows.ts builds the row of each node.
import {
  refuseMisspeltOptions,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api/internal';
import { soakInterval } from '../core/proof/state.js';
import { parseProgress } from '../core/record/progress-format.js';
import type { RolloutProgress } from '../core/record/progress.js';
import type { NodeReport } from '../core/status/report.js';
import {
  explainNodePool,
  type ExplainNodePoolOptions,
  explainOptionNames,
} from '../drivers/conductor/explain.js';
import type { NodePool } from '../drivers/conductor/node-pools.js';
import { type ConductorRecord, readConductorRecord } from '../drivers/conductor/record.js';
import { explain } from '../drivers/machines/explain.js';
import { type Member, viewPool } from '../drivers/machines/view.js';
import { planInPlacePool } from '../drivers/nodes/in-place-pool/plan.js';
import { createInPlacePoolRollout } from '../drivers/nodes/in-place-pool/rollout.js';
import type { InPlacePoolSnapshot } from '../drivers/nodes/types.js';
import { type PoolNode, readPoolNode } from '../node/pool-node.js';
import { byName, countWhere, nameOf } from '../objects/helpers.js';
import { type Interval, isoTime, minute } from '../objects/time.js';
import type { PoolPolicy } from '../policy/policy.js';
import { resolveRules } from '../policy/rules.js';
import { isAmbiguousZone } from '../policy/time-zones.js';
import { openIntervals } from '../policy/windows.js';
import { buildTimelineRow, type HistoryNode } from './history-rows.js';
import type { NamedPool } from './pool-snapshots.js';
import type { Timeline, TimelineNode } from './timeline.js';

/** How far the clocks of a conductor and a node may differ. */
const clockSkewMilliseconds = minute;

/** What a pool's own objects show. A conductor's record fills the gaps. */
interface PoolFacts {
  readonly name: string;
  readonly members: readonly HistoryNode[];
  readonly reports: readonly NodeReport[];
  readonly limit: number | undefined;
  readonly versions: Timeline['versions'];
  readonly progress?: RolloutProgress | undefined;
  readonly policy?: PoolPolicy;
}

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
  refuseMisspeltOptions('rolloutHistory', options, explainOptionNames);
  const now = requireTimestamp(options.now, 'rolloutHistory: now');

  const facts = readPoolFacts(pool, options, now);
  // Only an InPlacePool has the key `review`, and it never has a conductor.
  const record = readCurrentRecord('review' in pool ? undefined : options.lease, facts.members);
  const progress = facts.progress ?? parseProgress(record?.progress);
  const policy = facts.policy ?? options.policy ?? record?.policy ?? {};

  const nodes = buildRows(facts, record, progress, now);
  const soak = progress && soakInterval(progress, now);
  return {
    pool: facts.name,
    nodes,
    bands: buildBands(nodes, soak, policy, options.shootInfo),
    limit: facts.limit ?? record?.maxUnavailable,
    ...(facts.versions && { versions: facts.versions }),
    now,
    timeZone: isAmbiguousZone(policy.timeZone ?? '') ? undefined : policy.timeZone,
    note: summarize(facts.reports, nodes),
  };
}

function readPoolFacts(
  pool: NamedPool | NodePool | InPlacePoolSnapshot,
  options: ExplainNodePoolOptions,
  now: string,
): PoolFacts {
  if ('review' in pool) return readInPlacePoolFacts(pool, now);
  if ('snapshot' in pool) return readMachinePoolFacts(pool, options);
  return readNodePoolFacts(pool, options);
}

function readInPlacePoolFacts(snapshot: InPlacePoolSnapshot, now: string): PoolFacts {
  const { rollout, leftAlone, record, policy = {} } = createInPlacePoolRollout(snapshot, now);
  const { nodes, budget, versions } = planInPlacePool(snapshot, now);
  const members = [...rollout.nodes.map(({ node }) => node), ...leftAlone]
    .map((node) => readPoolNode(node))
    .sort(byName);
  return {
    name: nameOf(snapshot.pool),
    members,
    reports: nodes,
    versions,
    limit: rollout.isAuto ? budget.maxUnavailable : rollout.driver.manualLimit,
    progress: record?.progress,
    policy,
  };
}

function readMachinePoolFacts(
  { name, snapshot }: NamedPool,
  { policy = {}, now }: ExplainNodePoolOptions,
): PoolFacts {
  const view = viewPool(snapshot);
  const { nodes, budget, versions } = explain(snapshot, policy, now);
  return {
    name,
    members: view.members.flatMap((member) => readHistoryNode(member) ?? []).sort(byName),
    reports: nodes,
    versions,
    limit: view.isAuto ? budget.maxUnavailable : undefined,
    progress: view.record?.progress,
  };
}

/** Reads the node of a Machine, if it has one. Only the Machine shows that an update timed out. */
function readHistoryNode({ node, machine, phase }: Member): HistoryNode | undefined {
  if (node === undefined) return undefined;

  const poolNode = readPoolNode(node);
  const hasTimedOut = phase === 'Failed' && !poolNode.isFailed;
  if (!hasTimedOut) return poolNode;
  return { ...poolNode, phase, timedOutAt: machine.status?.currentStatus?.lastUpdateTime };
}

function readNodePoolFacts(pool: NodePool, options: ExplainNodePoolOptions): PoolFacts {
  const { nodes, limit, versions } = explainNodePool(pool, options);
  return { name: pool.name, members: pool.members, reports: nodes, limit, versions };
}

/**
 * Returns the conductor's record, unless another rollout has begun since it ended. The Lease
 * outlives its rollout, and the next rollout may have no conductor.
 */
function readCurrentRecord(
  lease: ExplainNodePoolOptions['lease'],
  members: readonly PoolNode[],
): ConductorRecord | undefined {
  const stored = readConductorRecord(lease);
  if (!stored.ok) return undefined;

  const endedAt = stored.value?.endedAt;
  const isStale =
    endedAt !== undefined && members.some((member) => isInLaterRollout(member, endedAt));
  return isStale ? undefined : stored.value;
}

const isInLaterRollout = ({ phase, updatedAt = '' }: PoolNode, endedAt: string): boolean =>
  phase !== 'Idle' || Date.parse(updatedAt) > Date.parse(endedAt) + clockSkewMilliseconds;

function buildRows(
  facts: PoolFacts,
  record: ConductorRecord | undefined,
  progress: RolloutProgress | undefined,
  now: string,
): readonly TimelineNode[] {
  // The slots come last, so that a node's running update replaces its finished one.
  const recorded = [...(record?.finished ?? []), ...(record?.slots ?? [])];
  const updates = new Map(recorded.map((update) => [update.node, update]));
  const reports = new Map(facts.reports.map((report) => [report.node, report]));

  return facts.members.map((member) => {
    const row = buildTimelineRow(member, reports.get(member.name), updates.get(member.name), now);
    return progress?.canaries.includes(member.name) ? { ...row, isCanary: true } : row;
  });
}

/** Returns when the window was open, when the canaries were updated, and when they soaked. */
function buildBands(
  nodes: readonly TimelineNode[],
  soak: Interval | undefined,
  policy: PoolPolicy,
  shootInfo: ExplainNodePoolOptions['shootInfo'],
): Timeline['bands'] {
  const soaks = soak === undefined ? [] : [soak];
  const canaries = nodes.filter(({ isCanary }) => isCanary);
  const canaryUpdates = findEnclosingInterval(canaries.flatMap(({ phases }) => phases));
  const wholeRollout = findEnclosingInterval([...nodes.flatMap(({ phases }) => phases), ...soaks]);
  const windows = wholeRollout && openIntervals(resolveRules(policy), wholeRollout, shootInfo);

  return [
    ...toBands('window', windows),
    ...toBands('canary', canaryUpdates && [canaryUpdates]),
    ...toBands('soak', soaks),
  ];
}

function findEnclosingInterval(intervals: readonly Interval[]): Interval | undefined {
  if (intervals.length === 0) return undefined;

  const first = intervals.reduce(
    (earliest, { from }) => Math.min(earliest, Date.parse(from)),
    Infinity,
  );
  const last = intervals.reduce((latest, { to }) => Math.max(latest, Date.parse(to)), first);
  return { from: isoTime(first), to: isoTime(last) };
}

const toBands = (
  kind: Timeline['bands'][number]['kind'],
  intervals: readonly Interval[] = [],
): Timeline['bands'] => intervals.map((interval) => ({ kind, ...interval }));

function summarize(reports: readonly NodeReport[], nodes: readonly TimelineNode[]): string {
  const updated = countWhere(reports, ({ isUpdated }) => isUpdated);
  const summary = `${updated} of ${reports.length} up to date.`;

  const untimed = countWhere(nodes, isOnlyEndKnown);
  if (untimed === 0) return summary;
  return (
    `${summary} For ${untimed} of them only the end is known, ` +
    'so they are not counted as unavailable.'
  );
}

const isOnlyEndKnown = ({ phases: [first] }: TimelineNode): boolean =>
  first?.phase === 'Succeeded' && first.from === first.to;
