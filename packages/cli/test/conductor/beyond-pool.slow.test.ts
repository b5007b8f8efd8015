import { marks, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { namespace, poolFixture } from '../landscape/pools.js';
import {
  candidate,
  gpuNode,
  interruptAt,
  type ShootCluster,
  startShootCluster,
} from './shoot-cluster.js';

let shoot: ShootCluster;
beforeEach(async () => {
  shoot = await startShootCluster(['gpu-1']);
});
afterEach(() => shoot.stop());

const refuse = (resource: string, code = 403) =>
  shoot.cluster.faults.add({ match: { resource }, effect: { type: 'error', code } });

/** One member with a local disk on each of these nodes. One may be unavailable. */
function putStore(nodeNames: readonly string[]): void {
  const { store } = shoot.cluster;
  for (const [index, nodeName] of nodeNames.entries()) {
    const claimName = `data-${index}`;
    store.put(resources.pods, {
      metadata: {
        namespace: 'db',
        name: `store-${index}`,
        labels: { app: 'store' },
        ownerReferences: [
          {
            apiVersion: 'apps/v1',
            kind: 'StatefulSet',
            name: 'store',
            uid: 'store',
            controller: true,
          },
        ],
      },
      spec: { nodeName, volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    });
    const nodeSelectorTerms = [
      { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [nodeName] }] },
    ];
    const spec = {
      claimRef: { namespace: 'db', name: claimName },
      nodeAffinity: { required: { nodeSelectorTerms } },
    };
    store.put(resources.persistentVolumes, { metadata: { name: claimName }, spec });
  }
  store.put(resources.podDisruptionBudgets, {
    metadata: { namespace: 'db', name: 'store' },
    spec: { selector: { matchLabels: { app: 'store' } }, minAvailable: 1 },
  });
}

describe('a node whose drain can only end by force', () => {
  beforeEach(() => {
    putStore(['gpu-1', 'gpu-1']);
    shoot.cluster.store.put(resources.nodes, { metadata: { name: 'spare' } });
  });

  it('is not selected, and explain says why', async () => {
    await shoot.run('roll gpu --yes', interruptAt('pool gpu:'));
    expect([shoot.selections, (await shoot.run('explain gpu-1')).stdout]).toEqual([
      [],
      expect.stringContaining('DRAIN_IMPOSSIBLE'),
    ]);
  });

  it('is tried, but not selected, without the right to read volumes', async () => {
    refuse('persistentvolumes');
    expect([
      (await shoot.run('roll gpu --yes', interruptAt('node/gpu-1 waits: pod db/store-'))).code,
      shoot.selections,
    ]).toEqual([130, []]);
  });
});

it('waits for a node of another pool that has just been selected, which its cache has missed', async () => {
  putStore(['gpu-1', 'cpu-1']);
  shoot.cluster.faults.add({
    match: { resource: 'nodes' },
    effect: { type: 'watch', end: 'silence' },
  });
  shoot.onSelected = () => undefined;
  const other = gpuNode('cpu-1', { ...candidate, [marks.selected]: 'true', [marks.pool]: 'cpu' });
  shoot.cluster.onRequest(
    ({ verb, resource }) =>
      verb === 'watch' && resource === 'nodes' && shoot.cluster.store.put(resources.nodes, other),
  );
  await shoot.run('roll gpu --yes', interruptAt('pool gpu:'));
  expect(shoot.selections).not.toContain('gpu-1');
});

it.each([
  ['machinedeployments', 'gpu-1', []],
  ['machines', 'elsewhere', ['gpu-1']],
])(
  'one 403 for %s does not change whether the pool counts as automatic',
  async (resource, node, selections) => {
    const { deployment, machines } = poolFixture('gpu', 'Auto', 1);
    const metadata = { name: 'one', namespace, labels: { [marks.machineNode]: node } };
    shoot.cluster.store.put(resources.machineDeployments, deployment);
    shoot.cluster.store.put(resources.machines, { ...machines[0], metadata });
    shoot.cluster.faults.add({
      match: { resource },
      effect: { type: 'error', code: 403 },
      times: 1,
    });
    await shoot.run(`roll gpu --yes -n ${namespace}`);
    expect(shoot.selections).toEqual(selections);
  },
);

it.each<[string, 'Auto' | 'Manual', string, number | undefined, number]>([
  ['refuses an automatic pool', 'Auto', 'gpu-1', undefined, 1],
  ['rolls a manual pool', 'Manual', 'gpu-1', undefined, 0],
  [
    "rolls a pool that is named like another Shoot's automatic one",
    'Auto',
    'elsewhere',
    undefined,
    0,
  ],
  ['rolls if the user may not see MachineDeployments', 'Auto', 'gpu-1', 403, 0],
  ['rolls if the cluster has none', 'Auto', 'gpu-1', 404, 0],
])('%s', async (_, type, node, refusal, code) => {
  const { deployment, machines } = poolFixture('gpu', type, 1);
  shoot.cluster.store.put(resources.machineDeployments, deployment);
  shoot.cluster.store.put(resources.machines, {
    ...machines[0],
    metadata: { name: 'one', namespace, labels: { [marks.machineNode]: node } },
  });
  if (refusal !== undefined) refuse('machinedeployments', refusal);
  const outcome = await shoot.run(`roll gpu --yes -n ${namespace}`);
  expect([outcome.code, outcome.stderr.includes('NOT_MANUAL'), shoot.selections]).toEqual(
    code === 0 ? [0, false, ['gpu-1']] : [1, true, []],
  );
});
