// A pool that a program of the user's rolls with `runNodeRollout`. Its Lease describes it.
import { marks, type Node, resources } from '@gardener-inplace/api';
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode } from '@gardener-inplace/node-state';
import {
  forecastPool,
  nodePools,
  type NodesPlan,
  planNodes,
  type PoolPolicy,
  rolloutHistory,
  setAsideWrite,
} from '@gardener-inplace/rollout';
import type { LeasedPool } from '@gardener-inplace/rollout/nodes';
import { summarizePlan } from '../../output/pool-report.js';
import { Problem } from '../../problem/problem.js';
import { type ClusterObjects, ifGiven, type LapsedLease, uncheckedPods } from '../find-pool.js';
import type { Absence, Doubt, Pause, Pool, PoolFigures } from '../pool.js';
import { emptyPool } from './nodes-alone.js';

export interface LeasedSource extends LeasedPool {
  readonly namespace: string;
  readonly name: string;
  readonly lease: Pause['objects'][number];
  /** The Lease that its program renews while it calls `update`. */
  readonly lapsed?: LapsedLease | undefined;
}

export function leasedPool(source: LeasedSource, objects: ClusterObjects): Pool {
  const { namespace, name, target, record, setAside, steering, options, lease } = source;
  const { pods = [], budgets = [], volumes, replicas, shootInfo, resourceSlices } = objects;
  const nodes = source.nodes as readonly Node[];
  const isAuto = options.updateStrategy !== 'ManualInPlaceUpdate';
  const stored = { target, record, setAside, steering };
  const snapshot = {
    nodes,
    otherNodes: objects.nodes,
    pods,
    budgets,
    volumes,
    replicas,
    shootInfo,
    resourceSlices,
    ...stored,
  };
  const planWith = (policy: PoolPolicy, now: string) =>
    planNodes(snapshot, ifGiven(policy) ?? source.policy, now, options);
  // What the nodes alone show is read as in a pool of Gardener's.
  const labelled = nodes.map((node) => ({
    ...node,
    metadata: { ...node.metadata, labels: { ...node.metadata?.labels, [marks.pool]: name } },
  }));
  const [alone = emptyPool(name)] = nodePools({ nodes: labelled });
  const refuse = (
    what = 'reads no decisions from its Lease',
    help = 'upgrade its libraries, or hold its nodes',
  ): never => {
    throw new Problem('NOT_SUPPORTED', {
      where: `pool ${name}`,
      detail: `the pool's program ${what}`,
      help,
    });
  };

  function report(policy: PoolPolicy, now: string): PoolFigures {
    const doubt = findLeasedPoolDoubt(source, objects.nodes);
    const absence = source.lapsed && describeProgramAbsence(source.lapsed);
    const own = summarizePlan(withHelpForLabels(planWith(policy, now), source), absence ?? doubt);
    const unavailableCount = alone.members.filter((each) => each.away).length;
    const limit = isAuto ? ((ifGiven(policy) ?? source.policy).maxUnavailable ?? 1) : '';
    return {
      report: { ...own, isComplete: own.isComplete && doubt === undefined },
      doubt,
      target,
      absence,
      unseenProgram: 'its program',
      moreData: () => ({ nodeRollout: { target, labels: source.labels } }),
      total: own.nodes.length,
      away: unavailableCount,
      limit,
      limitLines: [`limit: ${isAuto ? limit : 'none'}; unavailable: ${unavailableCount}`],
      cells: {},
    };
  }

  const drainPolicy = (policy: PoolPolicy): PoolPolicy => ifGiven(policy) ?? source.policy;
  const pool: Pool = {
    name,
    kind: 'lease',
    namespace,
    isAuto,
    mayBeConducted: false,
    report,
    policy: drainPolicy,
    members: () =>
      nodes.map((node) => {
        const state = decodeNode(node);
        return {
          ...state,
          name: nameOf(node),
          pool,
          node,
          isAuto,
          target: state.marks.claim?.target,
          drainPolicy,
        };
      }),
    unknowns: (call) => uncheckedPods(call, objects),
    history(policy, now) {
      const { total, report: figures } = report(policy, now);
      return {
        ...rolloutHistory(alone, { policy: ifGiven(policy) ?? source.policy, now }),
        note: `${figures.updated} of ${total} up to date.`,
      };
    },
    forecast: (_, given) => forecastPool({ ...snapshot, policy: source.policy, options }, given),
    plan: (_, policy, now) => planWith(policy, now),
    pause: () =>
      steering === undefined
        ? refuse()
        : { store: 'target', resource: resources.leases, objects: [lease] },
    setAside(node, decision, { now }) {
      const result = setAsideWrite(source, node, decision, { lease, now });
      if (setAside !== undefined && Object.hasOwn(setAside, node)) {
        refuse(`sets ${node} aside itself`, 'change its option setAside');
      }
      return steering === undefined && result.ok ? refuse() : result;
    },
  };
  return pool;
}

function describeProgramAbsence({ namespace, name, since }: LapsedLease): Absence & Doubt {
  const summary = "the pool's program is not active";
  const detail = `${summary}: it began an update, and last renewed the Lease ${namespace}/${name} at ${since}`;
  return { summary, detail, help: 'start it again, or read its log' };
}

/** The planner's help for an empty pool is meant for the author of a program. */
function withHelpForLabels(plan: NodesPlan, { labels }: LeasedPool): NodesPlan {
  const { poolStatus } = plan;
  if (plan.nodes.length > 0 || poolStatus.blocker?.code !== 'NOTHING_TO_SELECT') return plan;
  const help = `check that nodes have the labels ${Object.entries(labels)
    .map((label) => label.join('='))
    .join()}`;
  const blocker = { ...poolStatus.blocker, help, detail: `${poolStatus.blocker.cause}; ${help}` };
  return {
    ...plan,
    poolStatus: { ...poolStatus, blocker, needsPerson: poolStatus.needsPerson && blocker },
  };
}

function findLeasedPoolDoubt(
  { doubt, labels }: LeasedPool,
  nodes: readonly Node[],
): Doubt | undefined {
  if (doubt !== undefined) {
    return {
      detail: doubt,
      help: 'check that its program is running, and upgrade it and kubectl inplace',
    };
  }
  const isGardeners = ({ metadata: { labels: has = {} } = {} }: Node): boolean =>
    marks.pool in has && Object.entries(labels).every(([key, value]) => has[key] === value);
  const left = nodes.filter(isGardeners).map(nameOf);
  const help = 'choose labels that match only nodes without a Machine';
  return left.length === 0
    ? undefined
    : { detail: `Gardener updates ${listed(left)}, so the pool is never complete`, help };
}
