import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  checkDrain,
  explainNodePool,
  forecastPool,
  type NodeObjects,
  nodePools,
  planNodes,
} from '../../src/index.js';
import { withSharedReading } from '../../src/objects/shared-reading.js';

const now = '2026-11-30T12:00:00Z';
const poolNames = ['a', 'b', 'c', 'd'];

const nodeOf = (pool: string): Node => ({
  metadata: { name: pool, labels: { [marks.pool]: pool, [marks.candidate]: 'true' } },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
});

const podOf = (app: string): Pod => ({
  metadata: {
    name: app,
    namespace: 'shop',
    labels: { app },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: app, uid: app, controller: true },
    ],
  },
  spec: { nodeName: app, containers: [] },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

/** It has no status, so that one is estimated from the pods. */
const budgetOf = (app: string, maxUnavailable = 1): PodDisruptionBudget => ({
  metadata: { name: app, namespace: 'shop' },
  spec: { selector: { matchLabels: { app } }, maxUnavailable },
});

type Cluster = NodeObjects & Required<Pick<NodeObjects, 'pods' | 'budgets'>>;

/** Each pool has one node. The last pod and the last budget belong to none, and count reads. */
function countingCluster() {
  const counter = { reads: 0 };
  const counting = <T extends object>(object: T): T =>
    new Proxy(object, {
      get(target, key) {
        counter.reads += 1;
        return Reflect.get(target, key);
      },
    });

  const pod = podOf('elsewhere');
  const budget = budgetOf('elsewhere');
  const cluster: Cluster = {
    nodes: poolNames.map(nodeOf),
    pods: [...poolNames.map(podOf), { ...pod, status: counting(pod.status!) }],
    budgets: [
      ...poolNames.map((name) => budgetOf(name)),
      { ...budget, spec: counting(budget.spec!) },
    ],
  };
  return { cluster, counter };
}

const poolIn = (cluster: Cluster, name: string) =>
  nodePools(cluster).find((pool) => pool.name === name)!;

const calls: readonly { name: string; call: (cluster: Cluster, pool: string) => unknown }[] = [
  {
    name: 'explainNodePool',
    call: (cluster, pool) => explainNodePool(poolIn(cluster, pool), { now }),
  },
  { name: 'forecastPool', call: (cluster, pool) => forecastPool(poolIn(cluster, pool), { now }) },
  { name: 'checkDrain', call: (cluster, pool) => checkDrain(cluster, { nodeNames: [pool] }) },
  {
    name: 'planNodes',
    call(cluster, pool) {
      const nodes = [{ ...nodeOf(pool), metadata: { name: pool } }];
      return planNodes({ ...cluster, nodes, target: '2', record: undefined }, {}, now).nodes;
    },
  },
];

describe.each(calls)('$name', ({ call }) => {
  it('reads the objects outside its pool only for the first pool of a shared reading', () => {
    const { cluster, counter } = countingCluster();
    const shared = withSharedReading(cluster);
    const reads = poolNames.map((pool) => {
      counter.reads = 0;
      call(shared, pool);
      return counter.reads;
    });
    expect(reads[0]).toBeGreaterThan(0);
    expect(reads.slice(1)).toEqual([0, 0, 0]);
  });

  it('answers the same with a shared reading as without', () => {
    const { cluster } = countingCluster();
    const shared = withSharedReading(cluster);
    expect(poolNames.map((pool) => call(shared, pool))).toEqual(
      poolNames.map((pool) => call(cluster, pool)),
    );
  });

  it('sees a list that has replaced one of a shared reading', () => {
    const { cluster } = countingCluster();
    const shared = withSharedReading(cluster);
    const budgets = [budgetOf('a', 0)];
    const before = call(shared, 'a');
    const after = call({ ...shared, budgets }, 'a');
    expect(after).not.toEqual(before);
    expect(after).toEqual(call({ ...cluster, budgets }, 'a'));
  });

  it('sees an object that has changed in place, without a shared reading', () => {
    const budget = budgetOf('a');
    const cluster = { ...countingCluster().cluster, budgets: [budget] };
    const before = call(cluster, 'a');
    Object.assign(budget, budgetOf('a', 0));
    expect(call(cluster, 'a')).not.toEqual(before);
  });
});
