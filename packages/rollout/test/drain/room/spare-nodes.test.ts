import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import { forecastRoom, type RoomForecast, waveLimitOfPolicy } from '../../../src/internal.js';
import { ownedBy, pod } from '../../support/builders.js';

interface Machines {
  readonly count: number;
  /** Default: 10 CPUs, 10Gi and 110 pods. */
  readonly size?: object;
  readonly labels?: Readonly<Record<string, string>>;
  readonly spec?: Node['spec'];
  readonly isDown?: boolean;
  readonly isInOtherPool?: boolean;
  /** The pods on each of the nodes. */
  readonly pods?: readonly Pod[];
}

interface Cluster {
  readonly machines: readonly Machines[];
  readonly policy?: PoolPolicy;
  readonly pendingPods?: readonly Pod[];
  readonly volumes?: readonly object[];
  readonly setAside?: string;
}

const pods = (
  count: number,
  requests: Record<string, string>,
  spec: object = {},
  metadata = {},
): readonly Pod[] =>
  Array.from({ length: count }, () => ({
    metadata,
    spec: { containers: [{ name: 'main', resources: { requests } }], ...spec },
  }));
const cpus = (count: number, spec?: object, metadata?: object) =>
  pods(count, { cpu: '1' }, spec, metadata);

/** The nodes of the first entry are named a0, a1 and so on, and those of the second b0, b1. */
function forecast(cluster: Cluster): RoomForecast {
  const { machines, policy = {}, pendingPods = [], volumes = [], setAside } = cluster;
  const named = machines.flatMap((each, kind) =>
    Array.from({ length: each.count }, (_, at) => ({ ...each, name: `${'abcd'[kind]}${at}` })),
  );
  const nodes = named.map(({ name, size, labels, spec = {}, isDown }): Node => ({
    metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
    spec,
    status: {
      allocatable: { cpu: '10', memory: '10Gi', pods: '110', ...size },
      conditions: [{ type: 'Ready', status: isDown ? 'False' : 'True' }],
    },
  }));
  const place = (node: string, templates: readonly Pod[] = []): readonly Pod[] =>
    templates.map((each, at) =>
      pod(node, {
        ...each,
        metadata: { name: `${node}-${at}`, ...each.metadata },
        status: { phase: node === '' ? 'Pending' : 'Running', ...each.status },
      }),
    );
  const allPods = [
    ...named.flatMap((each) => place(each.name, each.pods)),
    ...place('', pendingPods),
  ];
  const members = named.filter(({ isInOtherPool }) => !isInOtherPool).map(({ name }) => name);
  const decisions = setAside === undefined ? {} : { [setAside]: { as: 'repair' } };
  const annotations = { 'inplace.gardener.cloud/set-aside': JSON.stringify(decisions) };

  return forecastRoom(
    { nodes, pods: allPods, volumes },
    {
      members,
      pending: members,
      policy,
      podHolds: 'all',
      limit: waveLimitOfPolicy(policy, members.length, 'controller'),
      setAsideIn: [{ metadata: { annotations } }],
    },
  );
}

/** Ten nodes that are 80% full. They can spare two. */
const full: Machines = { count: 10, pods: cpus(8) };
const twoMore: Machines = { count: 2, isInOtherPool: true };
const tainted = { taints: [{ key: 'dedicated', effect: 'NoSchedule' }] } as const;
const daemon = ownedBy('DaemonSet', 'agent');
const markedJob = {
  ...ownedBy('Job', 'train'),
  annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' },
};
const gated = {
  conditions: [{ type: 'PodScheduled', status: 'False', reason: 'SchedulingGated' }],
} as const;
const gpu = { 'nvidia.com/gpu': '1' };
const mounts = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
const disk = (key: string, value: string): object => ({
  spec: {
    claimRef: { namespace: 'shop', name: 'data' },
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values: [value] }] }],
      },
    },
  },
});
const zone = (name: string) => ({ [marks.zone]: name });
/** Five nodes that are 80% full of pods that must stay in the zone. They can spare one. */
const zonal = (name: string): Machines => ({
  count: 5,
  labels: zone(name),
  pods: cpus(8, { nodeSelector: zone(name) }),
});

describe('the number of spare nodes', () => {
  it('counts no room on a node of unknown size', () => {
    const unsized = { count: 1, size: { cpu: 'many' }, isInOtherPool: true };
    expect(forecast({ machines: [full, unsized] }).spare).toBe(2);
  });

  it.each<[string, number, readonly Machines[], Partial<Cluster>?]>([
    ['follows from CPU', 2, [full]],
    ['follows from memory', 3, [{ count: 10, pods: pods(7, { cpu: '1m', memory: '1Gi' }) }]],
    ['follows from the limit on pods', 5, [{ count: 10, size: { pods: '4' }, pods: pods(2, {}) }]],
    [
      'follows from GPUs',
      1,
      [{ count: 10 }, { count: 4, size: { 'nvidia.com/gpu': '4' }, pods: pods(3, gpu) }],
    ],
    ['leaves one node in a roomy cluster', 9, [{ count: 10, pods: cpus(1) }]],
    [
      'counts the room of DaemonSet pods, but does not move them',
      5,
      [{ count: 10, pods: [...cpus(2), ...cpus(6, {}, daemon)] }],
    ],
    [
      'does not move pods without a controller',
      10,
      [{ count: 10, pods: cpus(8, {}, { ownerReferences: [] }) }],
    ],
    [
      'does not move pods that the drain leaves',
      10,
      [full],
      { policy: { drainPodSelector: 'none' } },
    ],
    [
      'does not move jobs that their nodes wait for',
      10,
      [{ count: 10, pods: cpus(8, {}, markedJob) }],
    ],
    [
      'moves such jobs if the wait has a limit',
      2,
      [{ count: 10, pods: cpus(8, {}, markedJob) }],
      { policy: { podHoldTimeout: '1h' } },
    ],
    [
      'does not shrink with pods that a queue keeps from the scheduler',
      2,
      [full],
      { pendingPods: cpus(5).map((each) => ({ ...each, status: gated })) },
    ],
    [
      'is 0 if the pods of the fullest node fit nowhere',
      0,
      [
        { count: 1, size: { cpu: '4' }, pods: cpus(2) },
        { count: 1, size: { cpu: '4' }, pods: [...cpus(1), ...pods(1, { cpu: '2' })] },
        { count: 1, size: { cpu: '8' }, pods: cpus(2) },
        {
          count: 1,
          size: { cpu: '8' },
          pods: [...pods(1, { cpu: '3' }), ...pods(1, { cpu: '4' })],
        },
      ],
    ],
    ['grows with the nodes of another pool', 4, [full, twoMore]],
    ['does not grow with cordoned nodes', 2, [full, { ...twoMore, spec: { unschedulable: true } }]],
    ['does not grow with nodes that are down', 2, [full, { ...twoMore, isDown: true }]],
    ['does not grow with tainted nodes', 2, [full, { ...twoMore, spec: tainted }]],
    [
      'grows with tainted nodes that the pods tolerate',
      4,
      [
        { count: 10, pods: cpus(8, { tolerations: [{ key: 'dedicated', operator: 'Exists' }] }) },
        { ...twoMore, spec: tainted },
      ],
    ],
    ['shrinks with pods that wait for a node', 1, [full], { pendingPods: cpus(5) }],
    [
      'does not shrink with a pod that fits nowhere',
      2,
      [full],
      { pendingPods: pods(1, { cpu: '50' }) },
    ],
    [
      'assumes that the largest nodes go',
      1,
      [
        { count: 10, pods: cpus(6) },
        { count: 2, size: { cpu: '40' }, pods: cpus(30) },
      ],
    ],
    ['does not add up gaps that are too small', 0, [{ count: 10, pods: pods(1, { cpu: '6' }) }]],
    [
      'is 0 if one pod fits on no other node',
      0,
      [
        { count: 9, pods: cpus(6) },
        { count: 1, pods: pods(1, { cpu: '5' }) },
      ],
    ],
    [
      'follows from the few nodes that some pods select',
      1,
      [
        { count: 10, pods: cpus(1) },
        { count: 2, labels: { disk: 'ssd' }, pods: cpus(1, { nodeSelector: { disk: 'ssd' } }) },
      ],
    ],
    [
      'mixes pods that need different resources',
      5,
      [
        {
          count: 10,
          pods: [...pods(1, { cpu: '4', memory: '1Gi' }), ...pods(1, { cpu: '1', memory: '4Gi' })],
        },
      ],
    ],
    [
      'follows from a zonal volume',
      1,
      [{ count: 2, labels: zone('a'), pods: cpus(1, mounts) }, twoMore],
      { volumes: [disk(marks.zone, 'a')] },
    ],
  ])('%s', (...[, spare, machines, more]) => {
    expect(forecast({ machines, ...more })).toMatchObject({ spare, unknown: [] });
  });

  it.each<[string, object, readonly object[]]>([
    ['a local volume', mounts, [disk('kubernetes.io/hostname', 'b0')]],
    ['a selector for its node', { nodeSelector: { 'kubernetes.io/hostname': 'b0' } }, []],
    ['a toleration for the cordon', { tolerations: [{ operator: 'Exists' }] }, []],
  ])('leaves out a pod with %s, and says so', (_, spec, volumes) => {
    const machines = [full, { count: 1, size: { cpu: '1' }, pods: cpus(1, spec) }];
    expect(forecast({ machines, volumes })).toMatchObject({ spare: 2, tiedPods: 1 });
  });

  it('is counted only up to the largest limit that a pool can have', () => {
    const { spare, isAtLeast } = forecast({ machines: [{ count: 300, pods: cpus(1) }] });
    expect({ spare, isAtLeast }).toEqual({ spare: 200, isAtLeast: true });
  });

  it('is given for each zone', () => {
    const machines = [zonal('a'), { ...zonal('b'), pods: cpus(4, { nodeSelector: zone('b') }) }];
    expect(forecast({ machines })).toMatchObject({
      spare: 4,
      zones: [
        { zone: 'a', nodes: 5, spare: 1 },
        { zone: 'b', nodes: 5, spare: 3 },
      ],
    });
  });

  it.each<[string, readonly Machines[]]>([
    ['no other node is known', [{ ...full, count: 1 }]],
    ['the requests of no pod are known', [{ count: 10 }]],
    ['the requests of no pod are known', [{ count: 10, pods: pods(1, { cpu: 'much' }) }]],
    ['no node shows status.allocatable', [{ ...full, size: { cpu: 'many' } }]],
  ])('is unknown if %s', (reason, machines) => {
    const { spare, unknown } = forecast({ machines });
    expect({ spare, unknown }).toEqual({ spare: undefined, unknown: [reason] });
  });

  it.each<[string, Machines]>([
    ['the size of 1 node', { count: 1, size: { cpu: 'many' } }],
    ['the requests and rules of 1 pod', { count: 1, pods: pods(1, { cpu: 'much' }) }],
    ['the PersistentVolumes of 1 pod', { count: 1, pods: cpus(1, mounts) }],
    ['nvidia.com/gpu', { count: 1, pods: pods(1, gpu) }],
  ])('comes with a doubt about %s', (doubt, machines) => {
    expect(forecast({ machines: [full, machines] }).unknown).toEqual([
      expect.stringContaining(doubt),
    ]);
  });
});

describe('the warning about a wave', () => {
  const threeZones = [zonal('a'), zonal('b'), zonal('c')];
  const oneDown = [full, { count: 1, isDown: true }];

  it('advises a limit for each zone, because a budget or a pod can upset their order', () => {
    const { warning } = forecast({ machines: threeZones, policy: { maxUnavailable: 3 } });
    expect(warning?.detail).toContain('3 nodes in zone a');
    expect(warning?.help).toContain('set maxUnavailablePer to {topology.kubernetes.io/zone: 1}');
  });

  it.each<[PoolPolicy, string]>([
    [{ maxUnavailable: 3 }, 'maxUnavailable'],
    [{ maxUnavailable: 3, manualMaximumParallel: 3 }, 'manualMaximumParallel'],
  ])('in a manual pool with %j names %s', (policy, key) => {
    expect(waveLimitOfPolicy(policy, 10, 'user').key).toBe(key);
  });

  it('says what is short, and which limit fits', () => {
    expect(forecast({ machines: [full], policy: { maxUnavailable: '50%' } }).warning).toEqual({
      code: 'WAVE_TOO_LARGE',
      detail:
        'maxUnavailable (5) lets 5 nodes be unavailable at once, but only 2 can be spared (too little cpu for pod shop/a0-0)',
      help: 'lower maxUnavailable to 2 or add nodes, or evicted pods may stay Pending until a node is back',
    });
  });

  it.each<[string, Cluster, string]>([
    [
      'one node more than can be spared',
      { machines: [full], policy: { maxUnavailable: 3 } },
      'lets 3 nodes be unavailable',
    ],
    [
      'a full cluster and the default limit',
      { machines: [{ count: 3, pods: cpus(10) }] },
      'none can be spared',
    ],
    [
      'two nodes of a zone',
      { machines: threeZones, policy: { maxUnavailable: 2 } },
      '2 nodes in zone a',
    ],
    [
      'one zone after another',
      { machines: threeZones, policy: { maxUnavailable: 9, order: 'zone-by-zone' } },
      '5 nodes in zone a',
    ],
    [
      'a node that is down, but set aside',
      { machines: oneDown, policy: { maxUnavailable: 3 }, setAside: 'b0' },
      'lets 3 nodes be unavailable',
    ],
  ])('is given for %s', (_, cluster, phrase) => {
    expect(forecast(cluster).warning?.detail).toContain(phrase);
  });

  it.each<[string, Cluster]>([
    ['as many nodes as can be spared', { machines: [full], policy: { maxUnavailable: 2 } }],
    [
      'a limit above the size of a pool that can be spared',
      { machines: [{ ...full, count: 2 }, twoMore], policy: { maxUnavailable: 5 } },
    ],
    [
      'a limit for each zone',
      {
        machines: threeZones,
        policy: { maxUnavailable: 9, maxUnavailablePer: { [marks.zone]: 1 } },
      },
    ],
    [
      'a control plane, whose nodes go one by one',
      {
        machines: [{ ...full, labels: { [marks.controlPlane]: '' } }],
        policy: { maxUnavailable: 5 },
      },
    ],
    [
      'a slot that a node which is down uses up',
      { machines: oneDown, policy: { maxUnavailable: 3 } },
    ],
  ])('is not given for %s', (_, cluster) => {
    expect(forecast(cluster).warning).toBeUndefined();
  });
});
