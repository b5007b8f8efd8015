import { expect, it } from '@jest/globals';
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { planPool, type PoolPolicy } from '../../src/index.js';
import { trimPod } from '../../src/drain/trim-pod.js';
import { pod, poolBeforeUpdate } from '../support/pool-builder.js';
import { drive } from '../support/pool-driver.js';

const noon = '2026-11-30T12:00:00Z';
const ownedBy = (kind: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name: 'web', uid: 'web', controller: true }],
});
const annotated = (key: string, value: string) => ({ metadata: { annotations: { [key]: value } } });
const ready = { type: 'Ready', status: 'True', lastTransitionTime: noon } as const;
const crashing = [{ name: 'main', state: { waiting: { reason: 'CrashLoopBackOff' } } }];
const budget: PodDisruptionBudget = {
  metadata: { name: 'web', namespace: 'default', generation: 1 },
  spec: { selector: { matchLabels: { app: 'web' } } },
  status: {
    observedGeneration: 1,
    expectedPods: 1,
    currentHealthy: 1,
    desiredHealthy: 1,
    disruptionsAllowed: 0,
  },
};

const pods: Readonly<Record<string, Partial<Pod>>> = {
  'of a DaemonSet': { metadata: ownedBy('DaemonSet') },
  'that is static': annotated('kubernetes.io/config.mirror', 'hash'),
  'that is migrating': annotated('descheduler.alpha.kubernetes.io/eviction-in-progress', ''),
  'that is not safe to evict': annotated('cluster-autoscaler.kubernetes.io/safe-to-evict', 'false'),
  'that has finished': { status: { phase: 'Succeeded' } },
  'under a budget': { metadata: { labels: { app: 'web' } }, status: { conditions: [ready] } },
  'that is unready': {
    metadata: { labels: { app: 'web' } },
    status: { conditions: [{ ...ready, status: 'False' }] },
  },
  'that is terminating': {
    metadata: {
      deletionTimestamp: noon,
      deletionGracePeriodSeconds: 0,
      finalizers: ['example.com/keep'],
    },
  },
  'that tolerates the cordon': {
    metadata: { creationTimestamp: noon },
    spec: { tolerations: [{ operator: 'Exists' }] },
  },
  'with a long grace period': { spec: { terminationGracePeriodSeconds: 3600 } },
  'that is critical by its class': { spec: { priorityClassName: 'system-node-critical' } },
  'with a claim': {
    metadata: ownedBy('DaemonSet'),
    spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
  },
  'that is crash-looping': {
    metadata: ownedBy('ReplicaSet'),
    status: { conditions: [ready], containerStatuses: crashing },
  },
  'whose init container crashes': {
    metadata: ownedBy('ReplicaSet'),
    status: { conditions: [ready], initContainerStatuses: crashing },
  },
};

it.each(Object.entries(pods))('trimming a pod %s changes no plan of a rollout', (_, fields) => {
  const policy: PoolPolicy = { waitForPods: true };
  const whole = [pod('a', 'node-01', fields), pod('b', 'node-02', fields)];
  const pool = drive(poolBeforeUpdate({ nodes: 2 }), policy);
  for (let step = 0; step < 24; step += 1) {
    const snapshot = pool.world.snapshot();
    const volumesInUse = fields.spec?.volumes?.map(({ name }) => name);
    const nodes = snapshot.nodes.map((node) => ({
      ...node,
      status: { ...node.status, volumesInUse },
    }));
    for (const now of [noon, '2026-11-30T13:30:00Z', '2026-11-30T16:00:00Z']) {
      const plan = (list: readonly Pod[]) =>
        planPool({ ...snapshot, nodes, pods: list, budgets: [budget] }, policy, now);
      expect(plan(whole.map(trimPod))).toEqual(plan(whole));
    }
    for (const [name, phase] of Object.entries(pool.phases())) {
      if (phase === 'Ready') pool.report(name, 'successful');
    }
    pool.writeOnly(2);
  }
  expect(pool.classes()).toEqual(['metal-v2', 'metal-v2']);
});

it('drops containers, other annotations, local volumes and other conditions', () => {
  const whole = pod('web', 'node-01', {
    ...annotated('checksum/config', 'abc'),
    spec: {
      containers: [{ name: 'main', image: 'web' }],
      volumes: [{ name: 'tmp', emptyDir: {} }],
    },
    status: { conditions: [{ type: 'Initialized', status: 'True' }, ready] },
  });
  expect(trimPod(whole)).toEqual({
    metadata: {
      name: 'web',
      namespace: 'default',
      uid: 'uid-web',
      ownerReferences: whole.metadata?.ownerReferences,
    },
    spec: { nodeName: 'node-01' },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  });
});
