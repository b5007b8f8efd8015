import { describe, expect, it } from '@jest/globals';
import { type Machine, type MachinePhase, marks, type Node } from '@gardener-inplace/api';
import { formatRecord } from '../../../src/core/record/record.js';
import { poolNameOf } from '../../../src/public/machines.js';
import { poolSnapshots, type PoolObjects, type PoolSnapshot } from '../../../src/index.js';
import { ownedBy } from '../../support/builders.js';
import { pod, poolBeforeUpdate } from '../../support/pool-builder.js';

/** Objects of several pools as one list each. */
const together = (...pools: readonly PoolSnapshot[]): PoolObjects => ({
  deployments: pools.flatMap(({ deployments }) => deployments),
  machineSets: pools.flatMap(({ machineSets }) => machineSets),
  machines: pools.flatMap(({ machines }) => machines),
  nodes: pools.flatMap(({ nodes }) => nodes),
  pods: pools.flatMap(({ pods = [] }) => pods),
});

const namesOf = (
  objects: readonly { readonly metadata?: { readonly name?: string } }[] | undefined,
): readonly (string | undefined)[] => (objects ?? []).map(({ metadata }) => metadata?.name);

describe('objects sorted into pools', () => {
  it('follow owners from the deployment to machines, and labels on to nodes and pods', () => {
    const objects = together(poolBeforeUpdate({ nodes: 2, zones: 2 }));
    const pools = poolSnapshots({
      ...objects,
      pods: [pod('here', 'node-02'), pod('elsewhere', 'node-99')],
    });
    expect(pools.map(({ namespace, name }) => [namespace, name])).toEqual([
      ['shoot', 'pool-z1'],
      ['shoot', 'pool-z2'],
    ]);
    const [, second] = pools;
    expect(namesOf(second?.snapshot.machineSets)).toEqual(['pool-z2-old']);
    expect(namesOf(second?.snapshot.machines)).toEqual(['machine-02']);
    expect(namesOf(second?.snapshot.nodes)).toEqual(['node-02']);
    expect(namesOf(second?.snapshot.pods)).toEqual(['here']);
  });

  it('are one pool where deployments bear the same label', () => {
    const { deployments, ...rest } = together(poolBeforeUpdate({ nodes: 4, zones: 2 }));
    const labelled = deployments.map((deployment) => ({
      ...deployment,
      metadata: { ...deployment.metadata, labels: { 'worker.gardener.cloud/pool': 'pool' } },
    }));
    const pools = poolSnapshots({ ...rest, deployments: labelled });
    expect(pools.map(({ name }) => name)).toEqual(['pool']);
    expect(namesOf(pools[0]?.snapshot.nodes)).toEqual(['node-01', 'node-03', 'node-02', 'node-04']);
  });

  it('are told apart by namespace', () => {
    const { deployments, ...rest } = together(poolBeforeUpdate({ nodes: 1 }));
    const elsewhere = deployments.map((deployment) => ({
      ...deployment,
      metadata: { ...deployment.metadata, namespace: 'other', uid: 'other' },
    }));
    const pools = poolSnapshots({ ...rest, deployments: [...deployments, ...elsewhere] });
    expect(pools.map(({ namespace, snapshot }) => [namespace, snapshot.machines.length])).toEqual([
      ['other', 0],
      ['shoot', 1],
    ]);
  });

  it.each<[string, object, MachinePhase, readonly string[] | undefined]>([
    ['is updated', {}, 'InPlaceUpdating', ['node-01']],
    [
      'failed',
      { 'node.machine.sapcloud.io/update-result': 'failed' },
      'InPlaceUpdating',
      undefined,
    ],
    ['was not done in time', {}, 'InPlaceUpdateFailed', undefined],
  ])(
    'name the node of another pool that %s, if it will be back by itself',
    (_, result, phase, expected) => {
      const objects = together(poolBeforeUpdate({ nodes: 2, zones: 2 }));
      const labels = {
        'node.machine.sapcloud.io/candidate-for-update': '',
        'node.machine.sapcloud.io/selected-for-update': 'true',
        ...result,
      };
      const since = '2026-11-30T12:00:00Z';
      const annotations = {
        'inplace.gardener.cloud/target': 't',
        'inplace.gardener.cloud/selected-since': since,
        'inplace.gardener.cloud/ready-for': `t@${since}`,
        'inplace.gardener.cloud/ready-since': since,
      };
      const ready = {
        type: 'InPlaceUpdate',
        status: 'True' as const,
        reason: 'ReadyForUpdate',
        lastTransitionTime: since,
      };
      const [first, ...nodes] = objects.nodes as [Node, ...Node[]];
      const [machine, ...machines] = objects.machines as [Machine, ...Machine[]];
      const pools = poolSnapshots({
        ...objects,
        nodes: [
          {
            ...first,
            metadata: { ...first.metadata, labels, annotations },
            status: { conditions: [ready] },
          },
          ...nodes,
        ],
        machines: [{ ...machine, status: { currentStatus: { phase } } }, ...machines],
      });
      expect(pools.map(({ snapshot }) => snapshot.awayElsewhere)).toEqual([undefined, expected]);
    },
  );

  it('have the nodes that no machine names and that the label or the record gives to the pool', () => {
    const start = poolBeforeUpdate({ nodes: 4 });
    const label = (node: Node, pool: string): Node => ({
      ...node,
      metadata: { ...node.metadata, labels: { 'worker.gardener.cloud/pool': pool } },
    });
    const [first, second, third, fourth] = start.nodes as [Node, Node, Node, Node];
    const selected = { 'node-04': { uid: 'uid-node-04', target: 't', since: 's' } };
    const deployments = start.deployments.map((deployment) => ({
      ...deployment,
      metadata: {
        ...deployment.metadata,
        annotations: {
          'inplace.gardener.cloud/pool-record': formatRecord({ templateHash: 't', selected }),
        },
      },
    }));
    const nodes = [first, label(second, 'pool-z1'), label(third, 'another'), fourth];
    const [pool] = poolSnapshots({
      ...together(start),
      deployments,
      nodes,
      machines: start.machines.slice(0, 1),
    });
    expect(namesOf(pool?.snapshot.nodes)).toEqual(['node-01', 'node-04', 'node-02']);
  });

  it('leave out deployments that are not updated in place', () => {
    const { deployments, ...rest } = together(poolBeforeUpdate({ nodes: 1 }));
    const rolled = deployments.map((deployment) => ({
      ...deployment,
      spec: { ...deployment.spec, strategy: { type: 'RollingUpdate' as const } },
    }));
    expect(poolSnapshots({ ...rest, deployments: rolled })).toEqual([]);
  });
});

describe('the objects outside a pool in its snapshot', () => {
  interface Case {
    readonly title: string;
    /** The metadata of the pool's only node, `node-01`, whose pod is a replica of `web`. */
    readonly metadata?: Node['metadata'];
    readonly budgetNamespace?: string;
    readonly expected: { readonly nodes: readonly string[]; readonly pods: readonly string[] };
  }

  const labels = { [marks.controlPlane]: '' };
  const ofWeb = { metadata: ownedBy('ReplicaSet', 'web') };
  const pods = [
    pod('web-1', 'node-01', ofWeb),
    pod('web-2', 'worker', ofWeb),
    pod('batch', 'worker'),
    pod('etcd', 'master'),
  ];

  it.each<Case>([
    { title: 'are only the pods of its workloads', expected: { nodes: [], pods: ['web-2'] } },
    {
      title: 'include the other control plane nodes and their pods, if the pool has one',
      metadata: { labels },
      expected: { nodes: ['master'], pods: ['web-2', 'etcd'] },
    },
    {
      title: 'include all nodes if a disruption budget may cover one of its pods',
      budgetNamespace: 'default',
      expected: { nodes: ['worker', 'master'], pods: ['web-2'] },
    },
    {
      title: 'include all nodes while one of its own is claimed',
      metadata: { annotations: { [marks.target]: 'v2' } },
      expected: { nodes: ['worker', 'master'], pods: ['web-2'] },
    },
  ])('$title', ({ metadata, budgetNamespace = 'elsewhere', expected }) => {
    const nodes = [
      { metadata: { name: 'node-01', ...metadata } },
      { metadata: { name: 'worker' } },
      { metadata: { name: 'master', labels } },
    ];
    const budgets = [{ metadata: { name: 'web', namespace: budgetNamespace } }];

    const [pool] = poolSnapshots({ ...poolBeforeUpdate({ nodes: 1 }), nodes, pods, budgets });

    expect({
      nodes: namesOf(pool?.snapshot.otherNodes),
      pods: namesOf(pool?.snapshot.otherPods),
    }).toEqual(expected);
  });

  it("include the other pools' records, if the pool has a control plane node", () => {
    const objects = poolBeforeUpdate({ nodes: 2, zones: 2 });
    const deployments = objects.deployments.map((deployment, index) => ({
      ...deployment,
      metadata: { ...deployment.metadata, annotations: { [marks.poolRecord]: `record ${index}` } },
    }));
    const nodes = [{ metadata: { name: 'node-01', labels } }];

    const [first, second] = poolSnapshots({ ...objects, deployments, nodes });

    expect({
      first: first?.snapshot.otherRecords,
      second: second?.snapshot.otherRecords,
    }).toEqual({ first: ['record 1'], second: undefined });
  });
});

describe('the name of a pool', () => {
  const [deployment] = poolBeforeUpdate({ nodes: 1 }).deployments;
  const label = { 'worker.gardener.cloud/pool': 'labelled' };

  it.each([
    [
      'the label of the deployment',
      { ...deployment!, metadata: { name: 'own', labels: label } },
      'labelled',
    ],
    [
      'the label of its template',
      {
        ...deployment!,
        spec: {
          ...deployment!.spec,
          template: { metadata: { labels: label }, spec: deployment!.spec.template.spec },
        },
      },
      'labelled',
    ],
    ['its own name where no label tells', deployment!, 'pool-z1'],
  ])('is %s', (_, given, expected) => {
    expect(poolNameOf(given)).toBe(expected);
  });
});
