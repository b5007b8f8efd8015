// Implements `Pool` for a pool that the user's own program updates with `runNodeRollout`. That
// program describes the pool in a Lease.
import { marks, type Node, resources, type Result } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { listed } from '@gardener-inplace/api/internal';
import { decodeNode } from '@gardener-inplace/node-state';
import {
  forecastPool,
  type NodePool,
  nodePools,
  type NodesPlan,
  type NodesSnapshot,
  planNodes,
  type PoolPolicy,
  rolloutHistory,
  type SetAside,
  setAsideWrite,
  type Timeline,
  type Write,
} from '@gardener-inplace/rollout';
import {
  createForeignNodeCheck,
  type OpenCall,
  passReadingOn,
  waveLimitOfPolicy,
  withSilentCalls,
} from '@gardener-inplace/rollout/internal';
import type { LeasedPool } from '@gardener-inplace/rollout/nodes';
import { policyUnlessEmpty } from '../../files/read-policy.js';
import { summarizePlan } from '../../output/pool-report.js';
import { Problem } from '../../problem/problem.js';
import type { ClusterObjects, LapsedLease } from '../cluster-objects.js';
import type { Absence, Doubt, Pause, Pool, PoolFigures, PoolMember } from '../pool.js';
import { emptyPool } from './nodes-alone.js';
import { uncheckedPodNotes } from './unchecked-pods.js';

export interface LeasedSource extends LeasedPool {
  readonly namespace: string;
  readonly name: string;
  readonly lease: Pause['objects'][number];
  /** Set if the program has stopped renewing the Lease that it holds while it calls `update`. */
  readonly lapsed?: LapsedLease | undefined;
  /** The calls of `update` that have not ended, by node name. */
  readonly openCalls?: ReadonlyMap<string, OpenCall>;
}

/** A leased pool in the forms that the rollout library reads. */
interface LeasedState {
  readonly source: LeasedSource;
  readonly objects: ClusterObjects;
  readonly snapshot: NodesSnapshot;
  /** What the nodes alone show, read in the same way as for a pool of Gardener. */
  readonly nodePool: NodePool;
}

export function buildLeasedPool(source: LeasedSource, objects: ClusterObjects): Pool {
  const { name, namespace, options } = source;
  const snapshot = buildSnapshot(source, objects);
  const state: LeasedState = { source, objects, snapshot, nodePool: readAsNodePool(source) };

  const pool: Pool = {
    name,
    kind: 'lease',
    namespace,
    isAuto: isAutomatic(source),
    mayBeConducted: false,
    policy: (userPolicy) => effectivePolicy(source, userPolicy),
    members: () => listMembers(pool, source),
    unknowns: (call) => uncheckedPodNotes(call, objects),
    report: (policy, now) => buildFigures(state, effectivePolicy(source, policy), now),
    history: (policy, now) => buildHistory(state, effectivePolicy(source, policy), now),
    forecast: (_call, forecastOptions) =>
      forecastPool({ ...snapshot, policy: source.policy, options }, forecastOptions),
    waveLimit: (policy) =>
      waveLimitOfPolicy(policy, source.nodes.length, pool.isAuto ? 'controller' : 'user'),
    plan: (_call, policy, now) =>
      planNodes(snapshot, effectivePolicy(source, policy), now, options),
    pause: () => describePause(source),
    setAside: (subject, decision, { now }) => planSetAside(source, subject, decision, now),
  };
  return pool;
}

const nodesOf = (source: LeasedSource): readonly Node[] => source.nodes as readonly Node[];

const isAutomatic = ({ options }: LeasedSource): boolean =>
  options.updateStrategy !== 'ManualInPlaceUpdate';

const effectivePolicy = (source: LeasedSource, userPolicy: PoolPolicy): PoolPolicy =>
  policyUnlessEmpty(userPolicy) ?? source.policy;

function buildSnapshot(source: LeasedSource, objects: ClusterObjects): NodesSnapshot {
  const { id, nodes, target, record, setAside, steering } = source;
  const { pods = [], budgets = [], volumes, replicas, shootInfo, resourceSlices } = objects;
  return {
    ...passReadingOn(objects),
    nodes,
    otherNodes: objects.nodes,
    pods,
    budgets,
    volumes,
    replicas,
    shootInfo,
    resourceSlices,
    id,
    target,
    record,
    setAside,
    steering,
  };
}

/** `nodePools` groups nodes by Gardener's pool label, so it gets copies that have this label. */
function readAsNodePool(source: LeasedSource): NodePool {
  const labelledNodes = nodesOf(source).map((node) => ({
    ...node,
    metadata: { ...node.metadata, labels: { ...node.metadata?.labels, [marks.pool]: source.name } },
  }));
  return nodePools({ nodes: labelledNodes })[0] ?? emptyPool(source.name);
}

function listMembers(pool: Pool, source: LeasedSource): readonly PoolMember[] {
  const isForeign = createForeignNodeCheck(source);
  return nodesOf(source).map((node) => {
    const { phase, marks: nodeMarks } = decodeNode(node);
    return {
      name: nameOf(node),
      pool,
      node,
      phase: isForeign(node) ? 'Idle' : phase,
      marks: nodeMarks,
      isAuto: pool.isAuto,
      target: nodeMarks.claim?.target,
      drainPolicy: (policy) => pool.policy(policy),
    };
  });
}

function buildFigures(state: LeasedState, policy: PoolPolicy, now: string): PoolFigures {
  const { source, objects, snapshot, nodePool } = state;
  const { target, labels, lapsed, options, openCalls = new Map() } = source;
  const doubt = findDoubt(source, objects.nodes);
  const absence = lapsed ? describeProgramAbsence(lapsed) : undefined;
  const plan = withHelpForLabels(planNodes(snapshot, policy, now, options), source);
  const report = summarizePlan(withSilentCalls(plan, openCalls, Date.parse(now)), absence ?? doubt);

  const manualMaximum = isAutomatic(source) ? undefined : policy.manualMaximumParallel;
  const limit = manualMaximum ?? policy.maxUnavailable ?? 1;
  const unavailableCount = nodePool.members.filter(({ away }) => away).length;
  return {
    report: { ...report, isComplete: report.isComplete && doubt === undefined },
    doubt,
    target,
    absence,
    unseenProgram: 'its program',
    moreData: () => ({ nodeRollout: { target, labels } }),
    total: report.nodes.length,
    unavailable: unavailableCount,
    limit,
    limitLines: [`limit: ${limit}; unavailable: ${unavailableCount}`],
    cells: {},
  };
}

function buildHistory(state: LeasedState, policy: PoolPolicy, now: string): Timeline {
  const { total, report } = buildFigures(state, policy, now);
  return {
    ...rolloutHistory(state.nodePool, { policy, now }),
    note: `${report.updated} of ${total} up to date.`,
  };
}

function describePause({ name, steering, lease }: LeasedSource): Pause {
  if (steering === undefined) throw readsNoDecisions(name);
  return { store: 'target', resource: resources.leases, objects: [lease] };
}

function planSetAside(
  source: LeasedSource,
  subject: string,
  decision: SetAside | undefined,
  now: string,
): Result<Write | undefined> {
  const { name, lease, setAside = {}, steering } = source;
  const result = setAsideWrite(source, subject, decision, { lease, now });

  if (Object.hasOwn(setAside, subject)) {
    throw notSupported(name, `sets ${subject} aside itself`, 'change its option setAside');
  }
  if (steering === undefined && result.ok) throw readsNoDecisions(name);
  return result;
}

const readsNoDecisions = (pool: string): Problem =>
  notSupported(
    pool,
    'reads no decisions from its Lease',
    'upgrade its libraries, or hold its nodes',
  );

const notSupported = (pool: string, reason: string, help: string): Problem =>
  new Problem('NOT_SUPPORTED', {
    where: `pool ${pool}`,
    detail: `the pool's program ${reason}`,
    help,
  });

function describeProgramAbsence({ namespace, name, since }: LapsedLease): Absence & Doubt {
  const summary = "the pool's program is not active";
  const detail = `${summary}: it began an update, and last renewed the Lease ${namespace}/${name} at ${since}`;
  return { summary, detail, help: 'start it again, or read its log' };
}

/** Replaces the planner's help for an empty pool, which is meant for the author of a program. */
function withHelpForLabels(plan: NodesPlan, { labels }: LeasedPool): NodesPlan {
  const { poolStatus } = plan;
  if (plan.nodes.length > 0 || poolStatus.blocker?.code !== 'NOTHING_TO_SELECT') return plan;

  const selector = Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',');
  const help = `check that nodes have the labels ${selector}`;
  const blocker = { ...poolStatus.blocker, help, detail: `${poolStatus.blocker.cause}; ${help}` };
  return {
    ...plan,
    poolStatus: { ...poolStatus, blocker, needsPerson: poolStatus.needsPerson && blocker },
  };
}

function findDoubt({ doubt, labels }: LeasedPool, allNodes: readonly Node[]): Doubt | undefined {
  if (doubt !== undefined) {
    return {
      detail: doubt,
      help: 'check that its program is running, and upgrade it and kubectl inplace',
    };
  }

  // The program leaves out the nodes that Gardener updates, even if they have the pool's labels.
  const gardenerNodes = allNodes.filter(({ metadata }) => {
    const nodeLabels = metadata?.labels ?? {};
    const hasPoolLabels = Object.entries(labels).every(([key, value]) => nodeLabels[key] === value);
    return hasPoolLabels && marks.pool in nodeLabels;
  });
  if (gardenerNodes.length === 0) return undefined;
  return {
    detail: `Gardener updates ${listed(gardenerNodes.map(nameOf))}, so the pool is never complete`,
    help: 'choose labels that match only nodes without a Machine',
  };
}
