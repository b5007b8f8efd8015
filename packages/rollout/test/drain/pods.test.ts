import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { tolerates } from '@gardener-inplace/api/internal';
import { drainBlockers } from '../../src/drain.js';
import { staysBecause } from '../../src/drain/pods.js';
import { findDoNotDisturbAnnotation } from '../../src/drain/do-not-disturb.js';
import { podsToDrain } from '../../src/drain/pods.js';
import { leftAttached, leftInUse } from '../../src/drain/volumes.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';
import { drive } from '../support/pool-driver.js';

const cordoned = '2026-11-30T12:00:00.200Z';
const made = (
  creationTimestamp: string,
  tolerations: NonNullable<Pod['spec']>['tolerations'],
): Pod => ({
  metadata: { name: 'operator', namespace: 'kube-system', creationTimestamp },
  spec: tolerations === undefined ? {} : { tolerations },
  status: { phase: 'Running' },
});
const everything = [{ operator: 'Exists' }];

describe('a pod on a cordoned node', () => {
  it.each<[string, Pod, string | undefined]>([
    [
      'that stood there before leaves, whatever it tolerates',
      made('2026-11-30T11:00:00Z', everything),
      undefined,
    ],
    [
      'that tolerates everything and came back stays',
      made('2026-11-30T12:00:30Z', everything),
      'returned',
    ],
    [
      'that came back within the same second stays',
      made('2026-11-30T12:00:00Z', everything),
      'returned',
    ],
    [
      'that tolerates the cordon by its name stays',
      made('2026-11-30T12:00:30Z', [
        { key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' },
      ]),
      'returned',
    ],
    [
      'that tolerates other taints leaves: the scheduler was late',
      made('2026-11-30T12:00:30Z', [{ key: 'dedicated', operator: 'Exists' }]),
      undefined,
    ],
    [
      'that tolerates only another effect leaves',
      made('2026-11-30T12:00:30Z', [{ operator: 'Exists', effect: 'NoExecute' }]),
      undefined,
    ],
    ['that tolerates nothing leaves', made('2026-11-30T12:00:30Z', undefined), undefined],
  ])('%s', (_, pod, reason) => {
    expect(staysBecause(pod, cordoned)).toBe(reason);
    expect(staysBecause(pod)).toBeUndefined();
  });
});

describe('a disruption budget that allows nothing is no obstacle for a pod', () => {
  const budget = {
    metadata: { name: 'all', namespace: 'default', generation: 1 },
    spec: { selector: {} },
    status: {
      observedGeneration: 1,
      expectedPods: 1,
      currentHealthy: 1,
      desiredHealthy: 1,
      disruptionsAllowed: 0,
    },
  };
  const pod = (facts: Partial<Pod>): Pod => ({
    ...facts,
    metadata: { name: 'web', namespace: 'default', ...facts.metadata },
  });
  const daemon = [
    { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'agent', uid: 'u', controller: true },
  ];
  const unready = {
    status: {
      phase: 'Running' as const,
      conditions: [{ type: 'Ready', status: 'False' as const }],
    },
  };
  it.each<[string, Pod, object, readonly string[]]>([
    ['unless it runs', pod({ status: { phase: 'Running' } }), {}, ['IMPOSSIBLE_BUDGET']],
    ['of a DaemonSet', pod({ metadata: { ownerReferences: daemon } }), {}, []],
    ['that was never started', pod({ status: { phase: 'Pending' } }), {}, []],
    ['that is over', pod({ status: { phase: 'Succeeded' } }), {}, []],
    ['that is on its way out', pod({ metadata: { deletionTimestamp: cordoned } }), {}, []],
    ['that is not ready while the budget is met', pod(unready), {}, []],
    [
      'that is not ready, where the budget lets such pods go',
      pod(unready),
      { unhealthyPodEvictionPolicy: 'AlwaysAllow' },
      [],
    ],
  ])('%s', (_, givenPod, spec, codes) => {
    expect(
      drainBlockers([givenPod], [{ ...budget, spec: { ...budget.spec, ...spec } }]).map(
        ({ code }) => code,
      ),
    ).toEqual(codes);
  });
});

describe('volumes that a kubelet has in use after a drain', () => {
  const stays = (phase: 'Running' | 'Succeeded'): Pod => ({
    metadata: {
      name: phase,
      namespace: 'default',
      ownerReferences: [
        { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'd', uid: 'd', controller: true },
      ],
    },
    spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: phase } }] },
    status: { phase },
  });
  it.each<[string, readonly string[], readonly Pod[], boolean]>([
    ['none', [], [], true],
    ['one, and its pod has left', ['csi^1'], [], false],
    ['one, and a pod that stays may use it', ['csi^1'], [stays('Running')], true],
    ['one, and only a pod that is over could have used it', ['csi^1'], [stays('Succeeded')], false],
    ['more than the pods that stay can use', ['csi^1', 'csi^2'], [stays('Running')], false],
  ])('hold the node back or not: %s', (_, volumesInUse, pods, isDrained) => {
    const pool = drive({
      ...poolBeforeUpdate({ nodes: 1 }),
      pods: pods.map((pod) => ({ ...pod, spec: { ...pod.spec, nodeName: 'node-01' } })),
    });
    pool.patchNode('node-01', { status: { volumesInUse } });
    pool.settle();
    expect(pool.phases()['node-01']).toBe(isDrained ? 'Ready' : 'Draining');
  });
});

describe('the pods to drain', () => {
  const daemonSet = { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'agent', uid: 'agent' };

  it.each<{ rule: string; pod: Pod; count: number }>([
    {
      rule: 'exclude a static pod',
      pod: { metadata: { annotations: { 'kubernetes.io/config.mirror': '' } } },
      count: 0,
    },
    {
      rule: 'exclude a pod that a DaemonSet controls',
      pod: { metadata: { ownerReferences: [{ ...daemonSet, controller: true }] } },
      count: 0,
    },
    {
      rule: 'include a pod that a DaemonSet only owns',
      pod: { metadata: { ownerReferences: [daemonSet] } },
      count: 1,
    },
    { rule: 'exclude a failed pod', pod: { status: { phase: 'Failed' } }, count: 0 },
    { rule: 'include a pending pod', pod: { status: { phase: 'Pending' } }, count: 1 },
    {
      rule: 'exclude a tolerating pod that is within the clock skew of the cordon',
      pod: made('2026-11-30T11:59:56Z', everything),
      count: 0,
    },
    {
      rule: 'include one that is five seconds older than the cordon',
      pod: made('2026-11-30T11:59:55Z', everything),
      count: 1,
    },
  ])('$rule', ({ pod, count }) => {
    expect(podsToDrain([pod], '2026-11-30T12:00:00Z')).toHaveLength(count);
  });

  it('are sorted by priority, then by name', () => {
    const pods = [
      { metadata: { name: 'b' } },
      { metadata: { name: 'c' }, spec: { priority: 1 } },
      { metadata: { name: 'a' } },
    ];
    expect(podsToDrain(pods).map(({ metadata }) => metadata?.name)).toEqual(['c', 'a', 'b']);
  });
});

describe('the taint gpu=yes:NoSchedule', () => {
  it.each([
    { toleration: { key: 'gpu', value: 'yes' }, isTolerated: true },
    { toleration: { key: 'gpu', value: 'no' }, isTolerated: false },
    { toleration: { key: 'disk', value: 'yes' }, isTolerated: false },
    { toleration: { key: 'gpu', operator: 'Exists' }, isTolerated: true },
  ])('is tolerated by $toleration: $isTolerated', ({ toleration, isTolerated }) => {
    expect(tolerates(toleration, { key: 'gpu', value: 'yes', effect: 'NoSchedule' })).toBe(
      isTolerated,
    );
  });
});

describe("Karpenter's do-not-disrupt annotation", () => {
  const started = { startTime: '2026-11-30T11:00:00Z' };
  const noon = Date.parse('2026-11-30T12:00:00Z');

  it.each([
    {
      rule: 'never expires if it is true',
      value: 'true',
      status: started,
      now: noon,
      end: Infinity,
    },
    {
      rule: 'is ignored if it is false',
      value: 'false',
      status: started,
      now: noon,
      end: undefined,
    },
    { rule: 'lasts for its duration', value: '1h', status: started, now: noon - 1, end: noon },
    { rule: 'expires after its duration', value: '1h', status: started, now: noon, end: undefined },
    {
      rule: 'is found at any age if no time is given',
      value: '1h',
      status: started,
      now: undefined,
      end: noon,
    },
    { rule: 'has no end before the pod starts', value: '1h', status: {}, now: noon, end: Infinity },
    { rule: 'is ignored if its duration is 0', value: '0s', status: {}, now: noon, end: undefined },
  ])('$rule', ({ value, status, now, end }) => {
    const pod = { metadata: { annotations: { 'karpenter.sh/do-not-disrupt': value } }, status };
    expect(findDoNotDisturbAnnotation(pod, now)?.end).toBe(end);
  });
});

describe('the volumes that pods have left', () => {
  const claim = { name: 'data', persistentVolumeClaim: { claimName: 'data' } };
  const disk = { name: 'data', rbd: {} };
  const scratch = { name: 'data', emptyDir: {} };
  const podsWith = (...volumes: { name: string }[]): Pod[] =>
    volumes.map((volume, index) => ({
      metadata: { namespace: 'shop', name: `web-${index}` },
      spec: { volumes: [volume] },
    }));

  it.each([
    { rule: 'include an attached volume that no pod uses', pods: [], left: ['v1'] },
    { rule: 'exclude an attached volume that a pod uses', pods: podsWith(claim), left: [] },
  ])('$rule, and never an unknown one', ({ pods, left }) => {
    const node = { status: { volumesAttached: [{ name: 'v1' }, { name: 'unknown' }] } };
    expect(leftAttached(node, pods, { 'shop/data': 'v1' })).toEqual(left);
  });

  it.each([
    {
      rule: 'are none if each volume in use can belong to a pod',
      pods: podsWith(disk, disk),
      left: [],
    },
    {
      rule: 'are not explained twice by a shared claim',
      pods: podsWith(claim, claim),
      left: ['v1', 'v2'],
    },
    { rule: 'are not explained by an emptyDir', pods: podsWith(disk, scratch), left: ['v1', 'v2'] },
  ])('$rule', ({ pods, left }) => {
    expect(leftInUse({ status: { volumesInUse: ['v1', 'v2'] } }, pods)).toEqual(left);
  });

  it('are none on a node without a status', () => {
    expect(leftInUse({}, [])).toEqual([]);
  });
});
