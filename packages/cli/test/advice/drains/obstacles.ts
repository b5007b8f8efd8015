// Each thing that keeps a drain from ending, with the ways out that the plugin has to name.
import { marks, type PodDisruptionBudget, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { blockerCodes, DrainRisk, PoolPolicy } from '@gardener-inplace/rollout';
import { withCondition } from '../situations.js';
import type { remedies } from './remedies.js';
import { drained, namespace, type World } from './world.js';

type Step = (world: World) => unknown;

interface Obstacle {
  readonly title: string;
  /** What `status` and `explain` call it. */
  readonly code: keyof typeof blockerCodes;
  /** What `drain-check` calls it, if that has to give the same advice. */
  readonly finding?: DrainRisk['kind'];
  /** Half a minute passes after each step. */
  readonly before: readonly Step[];
  readonly policy?: PoolPolicy;
  /** A minute after the rollout has begun. */
  readonly during?: Step;
  /** Each way is enough by itself, and is all of its remedies together. */
  readonly ways: readonly (readonly (keyof typeof remedies)[])[];
}

const labels = { app: 'web' };
const containers = [{ name: 'web', image: 'web', resources: { requests: { cpu: '1' } } }];

const web =
  (replicas: number, spec: object = {}, metadata: object = {}): Step =>
  ({ client }) =>
    client.create(resources.deployments, {
      metadata: { namespace, name: 'web' },
      spec: {
        replicas,
        selector: { matchLabels: labels },
        template: { metadata: { labels, ...metadata }, spec: { containers, ...spec } },
      },
    });

const budget =
  (spec: PodDisruptionBudget['spec'], name = 'web'): Step =>
  ({ client }) =>
    client.create(resources.podDisruptionBudgets, {
      metadata: { namespace, name },
      spec: { selector: { matchLabels: labels }, ...spec },
    });

const database = {
  apiVersion: 'example.com/v1',
  kind: 'Database',
  name: 'db',
  uid: 'db',
  controller: true,
};

/** One pod on each node. */
const podsOf =
  (...ownerReferences: readonly object[]): Step =>
  async ({ client }) => {
    const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' };
    for (const nodeName of [drained, 'spare']) {
      const metadata = { namespace, name: `web-${nodeName}`, labels, annotations, ownerReferences };
      await client.create(resources.pods, { metadata, spec: { nodeName, containers } } as never);
    }
  };

const spare: Step = (world) => world.addNode('spare');

const smallSpare: Step = (world) => {
  world.addNode('spare', {}, '500m');
  world.full.add('spare');
};

const replicaWithoutRoom: Step = ({ client, full }) => {
  full.add(drained);
  return client.patch(
    resources.deployments,
    { namespace, name: 'web' },
    { type: 'merge', body: { spec: { replicas: 2 } } },
  );
};

const unreadyOn =
  (node: string): Step =>
  (world) =>
    world.setUnready(
      world.pods().flatMap((pod) => (pod.spec?.nodeName === node ? nameOf(pod) : [])),
    );

const evictionsFail =
  (code: number, message: string, more: object = {}): Step =>
  ({ cluster }) =>
    cluster.faults.add({
      match: { subresource: 'eviction' },
      effect: { type: 'error', code, message, ...more },
    });

const denial = evictionsFail(
  400,
  'admission webhook "guard.example.com" denied the request: not now',
);

const localVolume: Step = ({ cluster }) => {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [drained] }];
  const spec = {
    claimRef: { namespace, name: 'data' },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
  };
  cluster.store.put(resources.persistentVolumes, { metadata: { name: 'data' }, spec });
};

const volumeInUse: Step = ({ cluster, node }) =>
  cluster.store.put(resources.nodes, {
    ...node(),
    status: { ...node().status, volumesInUse: ['kubernetes.io/csi/disk^1'] },
  });

const losesContact: Step = ({ cluster, node, stopKubelet }) => {
  stopKubelet();
  cluster.store.put(resources.nodes, withCondition(node(), 'Ready', 'Unknown'));
  cluster.faults.clear();
};

const onFastDisk = { nodeSelector: { disk: 'fast' } };
const withData = {
  ...onFastDisk,
  volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
};

const canceled = {
  policy: { drainTimeout: '1m', onDrainTimeout: 'give-back' },
  during: ({ until, node }: World) =>
    until(() => node().metadata?.annotations?.[marks.drainRefused] !== undefined, 30),
} as const;

const impossible = { code: 'IMPOSSIBLE_BUDGET', finding: 'IMPOSSIBLE_BUDGET' } as const;
const usedUp = { code: 'BUDGET_USED_UP', finding: 'BUDGET_USED_UP' } as const;
const usedUpForGood = { code: 'BUDGET_USED_UP', finding: 'IMPOSSIBLE_BUDGET' } as const;
const neverStarts = { code: 'DRAIN_IMPOSSIBLE', finding: 'IMPOSSIBLE_BUDGET' } as const;

const closed = (
  replicas: number,
  spec: PodDisruptionBudget['spec'],
  ...ways: Obstacle['ways']
): Obstacle => ({
  title: `${JSON.stringify(spec)} with ${replicas} replicas`,
  ...impossible,
  before: [spare, web(replicas), budget(spec)],
  ways,
});

export const obstacles: readonly Obstacle[] = [
  closed(2, { maxUnavailable: 0 }, ['raiseMaxUnavailable']),
  closed(1, { maxUnavailable: '0%' }, ['raiseMaxUnavailable']),
  closed(2, { minAvailable: '100%' }, ['lowerMinAvailable']),
  closed(2, { minAvailable: '70%' }, ['addReplicas'], ['lowerMinAvailable']),
  closed(1, { minAvailable: 1 }, ['addReplicas'], ['lowerMinAvailable']),
  closed(2, { minAvailable: 4 }, ['addReplicas'], ['lowerMinAvailable']),
  {
    title: 'a budget that an operator never opens',
    ...impossible,
    before: [spare, podsOf(database), budget({ minAvailable: 2 })],
    ways: [['addReplicas'], ['lowerMinAvailable']],
  },
  {
    title: 'pods without a controller, all of which must stay',
    ...impossible,
    before: [spare, podsOf(), budget({ minAvailable: 2 })],
    ways: [['lowerMinAvailable']],
  },
  {
    title: 'pods without a controller under maxUnavailable',
    ...usedUpForGood,
    before: [spare, podsOf(), budget({ maxUnavailable: 1 })],
    ways: [['countPods']],
  },
  {
    title: 'a budget that Kubernetes cannot compute',
    ...usedUpForGood,
    before: [spare, podsOf(database), budget({ maxUnavailable: 1 })],
    ways: [['countPods']],
  },
  {
    title: 'two budgets on one pod',
    code: 'SEVERAL_BUDGETS',
    finding: 'SEVERAL_BUDGETS',
    before: [spare, web(2), budget({ maxUnavailable: 1 }), budget({ maxUnavailable: 1 }, 'second')],
    ways: [['separateBudgets']],
  },
  {
    title: 'an unready pod on another node',
    ...usedUp,
    before: [spare, web(2), budget({ maxUnavailable: 1 }), unreadyOn('spare')],
    ways: [['repairOthers']],
  },
  {
    title: 'an unready pod on another node, and a budget of zero',
    ...usedUpForGood,
    before: [spare, web(2), budget({ maxUnavailable: 0 }), unreadyOn('spare')],
    ways: [['raiseMaxUnavailable', 'repairOthers']],
  },
  {
    title: 'unready pods on the node',
    ...usedUp,
    before: [web(2), spare, budget({ maxUnavailable: 1 }), unreadyOn(drained)],
    ways: [['repairPod'], ['allowUnready']],
  },
  {
    title: 'an unready pod on the node, and a budget of zero',
    ...usedUpForGood,
    before: [spare, web(2), budget({ maxUnavailable: 0 }), unreadyOn(drained)],
    ways: [['repairPod', 'raiseMaxUnavailable'], ['allowUnready']],
  },
  {
    title: 'a replacement that finds no room',
    code: 'BUDGET_USED_UP',
    finding: 'NO_ROOM',
    before: [web(2), smallSpare, budget({ maxUnavailable: 1 })],
    ways: [['addRoom']],
  },
  {
    title: 'a pod that had no room before the drain',
    code: 'BUDGET_IN_USE',
    before: [web(1), smallSpare, replicaWithoutRoom, budget({ maxUnavailable: 1 })],
    ways: [['addRoom']],
  },
  {
    title: 'pods that select only this node',
    ...neverStarts,
    before: [spare, web(3, onFastDisk), budget({ maxUnavailable: 1 })],
    ways: [['addFittingNode'], ['allowUnavailable'], ['letPodsStay']],
  },
  {
    title: 'pods whose volume is on this node',
    ...neverStarts,
    before: [spare, localVolume, web(2, withData), budget({ maxUnavailable: 1 })],
    ways: [['allowUnavailable']],
  },
  {
    title: 'a budget of zero in a cluster of one node',
    code: 'DRAIN_IMPOSSIBLE',
    before: [web(2), budget({ maxUnavailable: 0 })],
    ways: [['addFittingNode', 'raiseMaxUnavailable']],
  },
  {
    title: 'a budget of zero that has canceled a drain',
    ...neverStarts,
    before: [spare, web(2), budget({ maxUnavailable: 0 })],
    ...canceled,
    ways: [['raiseMaxUnavailable']],
  },
  {
    title: 'a webhook that has canceled a drain',
    code: 'DRAIN_IMPOSSIBLE',
    before: [web(1), spare, denial],
    ...canceled,
    ways: [['repairWebhook', 'tryAgain']],
  },
  {
    title: 'a workload that names the node',
    code: 'PODS_LEAVING',
    before: [spare, web(1, { nodeName: drained })],
    ways: [['removeNodeName'], ['tolerateCordon']],
  },
  {
    title: 'a webhook that denies evictions',
    code: 'EVICTION_BLOCKED',
    before: [web(1), spare, denial],
    ways: [['repairWebhook']],
  },
  {
    title: 'a webhook that is down',
    code: 'EVICTION_ERROR',
    before: [
      web(1),
      spare,
      evictionsFail(500, 'failed calling webhook "guard.example.com": connection refused'),
    ],
    ways: [['repairWebhook']],
  },
  {
    title: 'a missing permission',
    code: 'EVICTION_FORBIDDEN',
    before: [web(1), spare, evictionsFail(403, 'cannot create resource "pods/eviction"')],
    ways: [['grantEviction']],
  },
  {
    title: 'an API server that is overloaded',
    code: 'EVICTION_THROTTLED',
    before: [web(1), spare, evictionsFail(429, 'too many requests')],
    ways: [['awaitServer']],
  },
  {
    title: 'a finalizer',
    code: 'PODS_LEAVING',
    finding: 'FINALIZER',
    before: [web(1, {}, { finalizers: ['example.com/keep'] }), spare],
    ways: [['runFinalizer']],
  },
  {
    title: 'a pod that asks not to be disturbed',
    code: 'HELD_BY_POD',
    before: [
      web(1, {}, { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } }),
      spare,
    ],
    ways: [['removeMark']],
  },
  {
    title: 'a volume that stays in use',
    code: 'VOLUMES',
    before: [spare, volumeInUse],
    ways: [['repairDriver']],
  },
  {
    title: 'a node that stops responding',
    code: 'NODE_UNREACHABLE',
    before: [web(1), spare, denial],
    during: losesContact,
    ways: [['repairNode']],
  },
];
