import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import {
  type Blocker,
  explain,
  explainNodePool,
  nodePools,
  planConductor,
  planNodes,
  type PoolPolicy,
  type PoolSnapshot,
} from '../../src/index.js';
import { poolBeforeUpdate } from './pool-builder.js';

/** A pool whose nodes carry the pool's label, so that every driver can read it. */
export function labelledPool(options: Parameters<typeof poolBeforeUpdate>[0]): PoolSnapshot {
  const pool = poolBeforeUpdate(options);
  const label = <T extends Pick<Node, 'metadata'>>(object: T): T => ({
    ...object,
    metadata: {
      resourceVersion: '1',
      ...object.metadata,
      labels: { ...object.metadata?.labels, [marks.pool]: 'gpu' },
    },
  });
  return { ...pool, deployments: pool.deployments.map(label), nodes: pool.nodes.map(label) };
}

export interface Objects {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
}

export const objectsOf = ({ nodes, pods = [], budgets = [] }: PoolSnapshot): Objects => ({
  nodes,
  pods,
  budgets,
});

type Explainer = (
  pool: PoolSnapshot,
  policy: PoolPolicy,
  now: string,
) => Readonly<Record<string, Blocker | undefined>>;

const byNode = (reports: readonly { readonly node: string; readonly blocker: Blocker }[]) =>
  Object.fromEntries(reports.map(({ node, blocker }) => [node, blocker]));

/** The blocker of each node, as each explainer gives it. */
export const explainers = {
  explain: (pool, policy, now) => byNode(explain(pool, policy, now).nodes),
  'explain under machine-controller-manager': (pool, policy, now) =>
    byNode(explain({ ...pool, leader: 'machine-controller-manager' }, policy, now).nodes),
  explainNodePool: (pool, policy, now) =>
    byNode(explainNodePool(nodePools(objectsOf(pool))[0]!, { policy, now }).nodes),
  planNodes: (pool, policy, now) =>
    byNode(planNodes({ ...objectsOf(pool), target: 'v2', record: undefined }, policy, now).nodes),
  planConductor: (pool, policy, now) =>
    Object.fromEntries(
      planConductor({ ...objectsOf(pool), pool: 'gpu', lease: undefined }, policy, now).nodes.map(
        ({ name, blocker }) => [name, blocker],
      ),
    ),
} satisfies Readonly<Record<string, Explainer>>;
