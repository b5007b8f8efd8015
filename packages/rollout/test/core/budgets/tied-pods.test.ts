import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  checkDrain,
  explainNodePool,
  forecastPool,
  nodePools,
  planConductor,
  poolSnapshots,
  type PoolPolicy,
} from '../../../src/index.js';
import { candidate, ManualPool, selections } from '../../support/manual-pool.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive } from '../../support/pool-driver.js';
import { begun, budget, member, planners, volume, type Workloads } from './workloads.js';

const volumesOn = (values?: string[], key?: string) =>
  [0, 1].map((index) => volume(`data-store-${index}`, values, key));
const tied: Workloads = {
  pods: [member(0), member(1)],
  budgets: [budget({ most: 1 })],
  volumes: volumesOn(),
};
const cause =
  'its disruption budget lets 1 of its pods be unavailable, but more than that fit on no other node (db/store)';

const cases: readonly (readonly [string, Partial<Workloads>, boolean])[] = [
  ['two local disks under a budget of one', {}, false],
  [
    'disks that a CSI driver ties by its own label',
    { volumes: volumesOn(['node-01'], 'topology.topolvm.io/node') },
    false,
  ],
  ['a budget that allows both', { budgets: [budget({ most: 2 })] }, true],
  ['only one pod that is tied', { volumes: [volume('data-store-0')] }, true],
  ['zonal disks', { volumes: volumesOn(['zone-1'], marks.zone) }, true],
  ['disks with a replica on another node', { volumes: volumesOn(['node-01', 'node-09']) }, true],
  ['volumes that are not known', { volumes: [] }, true],
  ['volumes that are malformed', { volumes: [{ spec: { claimRef: 7, nodeAffinity: [] } }] }, true],
  ['the budget that Rook lifts', { budgets: [budget({ most: 1, name: 'rook-ceph-osd' })] }, true],
];

describe.each(planners)('%s, with pods that are tied to their node', (_, decide) => {
  it.each(cases)('%s', (__, changes, starts) => {
    expect(decide({ ...tied, ...changes })).toMatchObject({ starts, isForecast: starts });
  });

  it('names the cause', () => expect(decide(tied).detail).toContain(cause));

  it.each<[PoolPolicy, boolean]>([
    [{ drainTimeout: '1h' }, false],
    [{ drainDespiteImpossibleBudgets: ['db/other'] }, false],
    [{ drainDespiteImpossibleBudgets: ['db/store'] }, true],
    [{ drainDespiteImpossibleBudgets: true }, true],
  ])('takes %j as a request to go on: %s', (policy, starts) => {
    expect(decide(tied, policy)).toMatchObject({ starts, isForecast: starts });
  });

  it('waits until the budget has room for all of them', () => {
    expect(decide({ ...tied, budgets: [budget({ most: 2, missing: 1 })] })).toMatchObject({
      starts: false,
      detail: expect.stringContaining(
        'db/store does not allow all the pods that are tied to the node to leave now',
      ),
    });
  });
});

describe('the drain check', () => {
  it.each(cases)('%s', (_, changes, starts) => {
    const risks = checkDrain(
      { nodes: [{ metadata: { name: 'node-01' } }], ...tied, ...changes },
      { nodeNames: ['node-01'] },
    );
    expect(risks.filter(({ effect }) => effect === 'blocks').map(({ kind }) => kind)).toEqual(
      starts ? [] : ['IMPOSSIBLE_BUDGET', 'IMPOSSIBLE_BUDGET'],
    );
  });
});

describe('two nodes whose tied pods do not fit into the budget together', () => {
  const nodeOf = (index: number): string => (index < 2 ? 'node-01' : 'node-02');
  const indexes = [0, 1, 2, 3, 4];
  const workloads = {
    pods: indexes.map((index) => member(index, nodeOf(index))),
    budgets: [budget({ most: 3 })],
    volumes: indexes.map((index) => volume(`data-store-${index}`, [nodeOf(index)])),
  };

  it('are not cordoned together by the controller', () => {
    const pool = drive({ ...poolBeforeUpdate({ nodes: 2, maxUnavailable: 2 }), ...workloads });
    while (pool.cordoned().length === 0) pool.writeOnly(100);
    expect(pool.cordoned()).toEqual(['node-01']);
  });

  it('are not selected together by the conductor', () => {
    const snapshot = {
      ...new ManualPool({ 'node-01': candidate, 'node-02': candidate }).snapshot(),
      ...workloads,
    };
    expect(selections(planConductor(snapshot, { maxUnavailable: 2 }, begun))).toEqual(['node-01']);
  });
});

it('the volumes reach every kind of pool', () => {
  const [byNodes] = nodePools({ ...new ManualPool({ 'node-01': candidate }).snapshot(), ...tied });
  const pools = (['Auto', 'Manual'] as const).flatMap((orchestrationType) =>
    poolSnapshots({ ...poolBeforeUpdate({ nodes: 1, orchestrationType }), ...tied }),
  );
  expect(explainNodePool(byNodes!, { now: begun }).nodes[0]?.detail).toContain(cause);
  expect(
    [byNodes!, ...pools].map(
      (pool) => forecastPool(pool, { now: begun, assumeConductor: true }).rollout.left,
    ),
  ).toEqual([['node-01'], ['node-01'], ['node-01']]);
});

it('in a manual pool, a selection does not begin a drain that cannot end', () => {
  const pool = drive({ ...poolBeforeUpdate({ nodes: 1, orchestrationType: 'Manual' }), ...tied });
  pool.settle();
  pool.patchNode('node-01', { metadata: { labels: { [marks.selected]: 'true' } } });
  pool.settle();
  expect(pool.cordoned()).toEqual([]);
});
