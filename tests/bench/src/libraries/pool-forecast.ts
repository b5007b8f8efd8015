import { poolOf } from '@gardener-inplace-tests/mixed-clusters/machine-pool';
import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import type { PoolPolicy, PoolSnapshot, RolloutForecast } from '@gardener-inplace/rollout';
import { forecastConductor, planRollout } from '@gardener-inplace/rollout/internal';
import { type Effort, timeAgainst } from '../measure.js';
import type { Ceiling } from '../row.js';

export const forecastRow = 'forecast of 1000 nodes';

const assumptions = { now: '2026-11-30T12:00:00Z', minutesPerNode: 10 };
const podsPerNode = 10;
/**
 * The limit for ten times the nodes. Linear growth is 10, and quadratic growth is 100. With many
 * workloads it is about 16: each start copies the rollout's record of ready counts, which grows
 * until it holds 1,000 workloads.
 */
const growthLimit = 30;

interface Case {
  readonly input: string;
  readonly policy: PoolPolicy;
  /**
   * The replicas of each workload with a disruption budget, by the size of the pool. Default: no
   * pods.
   */
  readonly replicas?: (nodes: number) => number;
}

const schedule: PoolPolicy = { canary: 2, soak: '1h', window: { start: '22:00', end: '04:00' } };
const cases: readonly Case[] = [
  { input: 'one at a time', policy: { maxUnavailable: 1 } },
  {
    input: '10% at a time, pods and budgets',
    policy: { maxUnavailable: '10%' },
    replicas: () => 5,
  },
  {
    input: 'pods and budgets, canary, soak and windows',
    policy: { maxUnavailable: 3, ...schedule },
    replicas: () => 5,
  },
  {
    input: 'one budget on every node',
    policy: { maxUnavailable: '10%' },
    replicas: (nodes) => nodes,
  },
];

/** A rollout would take each pod without a controller for a workload of its own. */
const replicaOf = (app: string, name: string, nodeName: string): Pod => ({
  metadata: {
    name,
    namespace: 'apps',
    uid: name,
    labels: { app },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: app, uid: app, controller: true },
    ],
  },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

/** A tenth of the pods has a disruption budget that allows one eviction. */
function workloads(nodes: number, replicas: number): Pick<PoolSnapshot, 'pods' | 'budgets'> {
  const pods = Array.from({ length: nodes * podsPerNode }, (_, index) =>
    replicaOf(`app-${Math.floor(index / replicas)}`, `pod-${index}`, `node-${(index * 7) % nodes}`),
  );
  const budgets = Array.from({ length: nodes / replicas }, (_, index): PodDisruptionBudget => ({
    metadata: { name: `app-${index}`, namespace: 'apps', generation: 1 },
    spec: { selector: { matchLabels: { app: `app-${index}` } }, maxUnavailable: 1 },
    status: {
      observedGeneration: 1,
      expectedPods: replicas,
      currentHealthy: replicas,
      desiredHealthy: replicas - 1,
      disruptionsAllowed: 1,
    },
  }));
  return { pods, budgets };
}

const asCandidate = (node: Node): Node => ({
  ...node,
  metadata: {
    ...node.metadata,
    labels: { ...node.metadata?.labels, [marks.pool]: 'pool', [marks.candidate]: 'true' },
  },
});

/** A forecast that leaves nodes out would be fast for the wrong reason. */
const complete = (forecast: () => RolloutForecast) => (): RolloutForecast => {
  const result = forecast();
  if (!result.isComplete) throw new Error(`The forecast leaves out ${result.left.length} nodes.`);
  return result;
};

function forecastsOf(size: number, { policy, replicas }: Case) {
  const pool = poolOf(size);
  const cluster = {
    nodes: pool.nodes.map(asCandidate),
    pods: [],
    budgets: [],
    ...(replicas && workloads(size, replicas(size))),
  };
  const parsed = JSON.parse(JSON.stringify(cluster)) as {
    nodes: Node[];
    pods: Pod[];
    budgets: PodDisruptionBudget[];
  };
  return {
    withMachines: complete(() => planRollout({ ...pool, ...parsed }, policy, assumptions)),
    fromNodes: complete(() =>
      forecastConductor({ pool: 'pool', lease: undefined, ...parsed }, policy, assumptions),
    ),
  };
}

/**
 * The forecast of a pool in three zones: with Machines against the same pool seen from its nodes
 * alone, and against a tenth of the pool.
 */
export function* poolForecast(effort: Effort): Generator<Ceiling> {
  for (const scenario of cases) {
    const { withMachines, fromNodes } = forecastsOf(1_000, scenario);
    const withoutMachines = { name: 'the same pool without Machines', work: fromNodes };
    const tenth = { name: '100 nodes', work: forecastsOf(100, scenario).withMachines };
    const row = { name: forecastRow, input: scenario.input };
    yield { ...row, ...timeAgainst(withMachines, withoutMachines, effort), limit: 5 };
    yield { ...row, ...timeAgainst(withMachines, tenth, effort), limit: growthLimit };
  }
}
