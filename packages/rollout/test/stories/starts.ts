// Which nodes start, and when. It is 12:00.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { holdPatch } from '../../src/index.js';
import { controlPlane, mirrorPod, selected } from '../support/builders.js';
import { changes, inTurn, minutesPass, nothing, type Story } from './story.js';
import { first, notReady, podOf, ready, type Rollout, second, third } from './world.js';

export const isReady = { status: { conditions: [ready] } };
export const cordon = (unschedulable: boolean) => ({ spec: { unschedulable } });
const taint = (key: string) => ({ spec: { taints: [{ key, effect: 'NoSchedule' }] } });
const asControlPlane = { metadata: { labels: controlPlane } };

/** Of two replicas, one is on the first node, and one must stay. */
export const healthyReplicas = (currentHealthy: number) => (pool: Rollout) => {
  const status = {
    observedGeneration: 1,
    expectedPods: 2,
    desiredHealthy: 1,
    currentHealthy,
    disruptionsAllowed: currentHealthy - 1,
  };
  const budget: PodDisruptionBudget = {
    metadata: { namespace: 'apps', name: 'web', generation: 1 },
    spec: { selector: {} },
    status,
  };
  pool.pods = [podOf('ReplicaSet', 'web', first)];
  pool.budgets = [budget];
};

/** The control plane node of another pool, and the static pods of all. */
const peer =
  (patch: object, pods: readonly Pod[] = []) =>
  (pool: Rollout) => {
    const node = mergePatch(
      { metadata: { name: 'cp', labels: controlPlane }, ...isReady },
      patch,
    ) as Node;
    pool.otherNodes = [node];
    pool.pods = pods;
  };

const healthyPods = [
  mirrorPod('etcd', first),
  mirrorPod('etcd', 'cp'),
  mirrorPod('kube-vip', 'cp', 'False'),
];
const acceptsOutage = {
  metadata: { annotations: { 'inplace.gardener.cloud/accept-etcd-outage': 'true' } },
};
const updating = {
  conditions: [ready, { type: 'InPlaceUpdate', status: 'True', reason: 'ReadyForUpdate' }],
};
const peerProblems: readonly (readonly [string, object, (readonly Pod[])?])[] = [
  ['is not ready', notReady],
  ['is cordoned', cordon(true)],
  ['is being removed', { metadata: { deletionTimestamp: '2026-11-30T11:00:00Z' } }],
  ['is being updated', { metadata: { labels: selected }, ...cordon(true), status: updating }],
  ['has no etcd pod, unlike other control plane nodes', {}, [mirrorPod('etcd', first)]],
  [
    'has the pod kube-system/kube-apiserver-cp, which is not ready',
    {},
    [mirrorPod('kube-apiserver', 'cp', 'False')],
  ],
];

const removals = {
  'the cluster autoscaler removes': taint('ToBeDeletedByClusterAutoscaler'),
  'Karpenter removes': taint('karpenter.sh/disrupted'),
  'an older Karpenter removes': taint('karpenter.sh/disruption'),
  'is being deleted': { metadata: { deletionTimestamp: '2026-11-30T11:00:00Z' } },
  'has the condition Terminating': {
    status: { conditions: [{ type: 'Terminating', status: 'True' }] },
  },
};

function withoutManualLimit(pool: Rollout): void {
  const { manualMaximumParallel: _, ...policy } = pool.policy;
  pool.policy = policy;
}

export const starts: readonly Story[] = [
  { title: 'a good version reaches every node, one at a time', steps: [[nothing, '1 2 3 → done']] },
  {
    title: 'so does the next version',
    size: 2,
    steps: [
      [nothing, '1 2 → done'],
      [(pool) => pool.newVersion(), '1 2 → done'],
    ],
  },
  {
    title: 'a node leaves its load balancers before its update',
    policy: { loadBalancerDelay: '2m' },
    size: 2,
    notFor: 'loadBalancers',
    steps: [
      [nothing, '1 → rolling: 1 LEAVING_LOAD_BALANCERS'],
      [(pool) => pool.after(2), '2 → rolling: 2 LEAVING_LOAD_BALANCERS'],
      [minutesPass(2), '→ done'],
    ],
  },
  {
    title: 'no more nodes are unavailable than the limit allows',
    policy: { maxUnavailable: 2, manualMaximumParallel: 3 },
    size: 4,
    steps: [[nothing, '1+2 3+4 → done', { limit: '1+2+3 4 → done' }]],
  },
  ...(
    [
      [undefined, '1 2 3 4 → done'],
      [2, '1+2 3+4 → done'],
    ] as const
  ).map(([maxUnavailable, outcome]): Story => ({
    title: `nodes take turns if the policy has only maxUnavailable: ${maxUnavailable}`,
    policy: { ...(maxUnavailable && { maxUnavailable }) },
    size: 4,
    steps: [[withoutManualLimit, outcome, { defaultLimit: '1+2+3+4 → done' }]],
  })),
  {
    title: 'a pause lets a running update end, and starts no other',
    notFor: 'pause',
    steps: [
      [inTurn(minutesPass(0), (pool) => pool.pause(true)), '1 → held: 2 PAUSED'],
      [minutesPass(600), '→ held: 2 PAUSED'],
      [(pool) => pool.pause(false), '2 3 → done'],
    ],
  },
  {
    title: 'a held node waits until it is released',
    steps: [
      [changes(first, holdPatch({ reason: 'exam' })), '2 3 → held: 1 HELD'],
      [minutesPass(600), '→ held: 1 HELD'],
      [changes(first, holdPatch(undefined)), '1 → done'],
    ],
  },
  {
    title: 'a hold with an end ends by itself',
    steps: [
      [changes(first, holdPatch({ until: '2026-11-30T13:00:00Z' })), '2 3 → held: 1 HELD'],
      [minutesPass(40), '1 → done'],
    ],
  },
  {
    title: 'nodes start only if they will be back before the window closes',
    policy: { window: { start: '22:00', end: '22:25' } },
    steps: [
      [nothing, '→ waiting: 1 WINDOW_CLOSED', { schedule: '1 2 3 → done' }],
      [minutesPass(599), '→ waiting: 1 WINDOW_CLOSED', { schedule: '→ done' }],
      [minutesPass(1), '1 2 → waiting: 3 WINDOW_CLOSED', { schedule: '→ done' }],
      [minutesPass(24 * 60 - 20), '3 → done', { schedule: '→ done' }],
    ],
  },
  {
    title: 'the others wait until the canary has soaked',
    policy: { maxUnavailable: 2, canary: 1, soak: '2h' },
    steps: [
      [nothing, '1 → waiting: 2 SOAKING', { schedule: '1+2 3 → done' }],
      [minutesPass(119), '→ waiting: 2 SOAKING', { schedule: '→ done' }],
      [minutesPass(1), '2+3 → done', { schedule: '→ done' }],
    ],
  },
  {
    title: 'a pause lies between two waves',
    policy: { maxUnavailable: 2, pauseBetweenWaves: '2h' },
    steps: [
      [nothing, '1+2 → waiting: 3 PAUSE_BETWEEN_WAVES', { schedule: '1+2 3 → done' }],
      [minutesPass(119), '→ waiting: 3 PAUSE_BETWEEN_WAVES', { schedule: '→ done' }],
      [minutesPass(1), '3 → done', { schedule: '→ done' }],
    ],
  },
  {
    title: 'nodes start in the order of the policy',
    policy: { order: 'fewest-pods' },
    steps: [[healthyReplicas(2), '2 3 1 → done', { schedule: '1 2 3 → done' }]],
  },
  {
    title: 'a node that someone else cordoned uses a slot, and is not started',
    policy: { maxUnavailable: 2 },
    steps: [
      [
        changes(first, cordon(true)),
        '2 3 → waiting: 1 FOREIGN_CORDON',
        { codes: '2 3 → waiting: 1 OUT_OF_SERVICE', outOfService: '1+2 3 → done' },
      ],
      [changes(first, cordon(false)), '1 → done', { outOfService: '→ done' }],
    ],
  },
  {
    title: 'a node that is not ready uses the only slot',
    steps: [
      [
        changes(third, notReady),
        '→ waiting: 1 NO_FREE_SLOT',
        { limit: '1 2 3 → rolling: 3 NODE_UNREACHABLE' },
      ],
      [changes(third, isReady), '1 2 3 → done', { limit: '→ done' }],
    ],
  },
  ...Object.entries(removals).map(([removal, patch]): Story => ({
    title: `a node that ${removal} is not started`,
    policy: { maxUnavailable: 2 },
    size: 2,
    steps: [
      [
        changes(first, patch),
        '2 → waiting: 1 SCALED_DOWN',
        {
          codes: `2 → waiting: 1 ${removal === 'is being deleted' ? 'OUT_OF_SERVICE' : 'MANAGED_ELSEWHERE'}`,
        },
      ],
      [(pool) => pool.scaleDown(first), '→ done'],
    ],
  })),
  {
    title:
      'a node whose pod has no room in its disruption budget goes last, and the pod stays until there is room',
    steps: [
      [
        healthyReplicas(1),
        '2 3 1 → rolling: 1 BUDGET_USED_UP',
        { budget: '2 3 → waiting: 1 BUDGET_IN_USE' },
      ],
      [inTurn(healthyReplicas(2), minutesPass(1)), '→ done', { budget: '1 → done' }],
    ],
  },
  {
    title: 'a control plane node waits for one that is selected in another pool',
    notFor: 'schedule',
    size: 1,
    steps: [
      [
        inTurn(changes(first, asControlPlane), peer({ metadata: { labels: selected } })),
        '→ waiting: 1 CONTROL_PLANE',
      ],
      [peer({}), '1 → done'],
    ],
    says: 'control plane node cp goes first',
  },
  {
    title: 'control plane nodes go one at a time, whatever the limit',
    policy: { maxUnavailable: 3 },
    steps: [
      [inTurn(changes(first, asControlPlane), changes(second, asControlPlane)), '1+3 2 → done'],
    ],
  },
  ...peerProblems.map(([problem, patch, pods]): Story => ({
    title: `a control plane node waits while one of another pool ${problem}`,
    size: 1,
    steps: [
      [inTurn(changes(first, asControlPlane), peer(patch, pods)), '→ waiting: 1 CONTROL_PLANE'],
      [inTurn(changes(first, acceptsOutage), peer({}, healthyPods)), '1 → done'],
    ],
    says: `control plane node cp ${problem}`,
  })),
  {
    title: "a node waits while the caller's gate refuses it",
    notFor: 'gates',
    steps: [
      [
        (pool) => {
          pool.blockers = { [first]: 'a backup is running' };
        },
        '2 3 → waiting: 1 BLOCKED',
      ],
      [
        (pool) => {
          pool.blockers = {};
        },
        '1 → done',
      ],
    ],
  },
];
