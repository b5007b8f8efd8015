import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { drainBlockers, staysBecause } from '../../src/drain.js';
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
