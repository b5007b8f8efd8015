// Which pods a node waits for before its drain, and for how long. It is 12:00.
import type { Pod } from '@gardener-inplace/api';
import { minutesPass, type Story } from './story.js';
import { first, podOf, type Rollout, second, third } from './world.js';

const markedPod = (mark: string, spec: Pod['spec'] = {}) => {
  const pod = podOf('ReplicaSet', 'trainer', first);
  return (pool: Rollout) => {
    pool.pods = [
      {
        ...pod,
        metadata: { ...pod.metadata, annotations: { [mark]: 'true' } },
        spec: { ...pod.spec, ...spec },
      },
    ];
  };
};

const barePod =
  (annotations: Record<string, string> = {}) =>
  (pool: Rollout) => {
    const pod = podOf('ReplicaSet', 'notebook', first);
    pool.pods = [{ ...pod, metadata: { ...pod.metadata, annotations, ownerReferences: [] } }];
  };

const podsEnd = (pool: Rollout) => {
  pool.pods = [];
};

/** Each of these nodes gets one pod of this kind of controller. */
const podsOn =
  (nodes: readonly string[], kind: string, metadata: Pod['metadata'], spec: Pod['spec'] = {}) =>
  (pool: Rollout) => {
    pool.pods = nodes
      .map((node) => podOf(kind, 'work', node))
      .map((pod) => ({
        ...pod,
        metadata: { ...pod.metadata, ...metadata },
        spec: { ...pod.spec, ...spec },
      }));
  };

const allNodes = [first, second, third];
const ourMark = { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } };
const yesterday = '2026-11-29T12:00:00Z';
const runner = { labels: { role: 'runner' } };

/** The first node waits for ten hours, until its pod ends. */
const waitsUntilTheEnd = (begin: (pool: Rollout) => void): Story['steps'] => [
  [begin, '2 3 → waiting: 1 HELD_BY_POD', { markedPods: '1 2 3 → done' }],
  [minutesPass(600), '→ stopped by HELD_BY_POD', { markedPods: '→ done' }],
  [podsEnd, '1 → done', { markedPods: '→ done' }],
];

export const heldNodes: readonly Story[] = [
  {
    title: 'the node of a marked pod goes last, and waits for an hour',
    steps: [
      [
        markedPod('inplace.gardener.cloud/do-not-disturb'),
        '2 3 → waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done' },
      ],
      [minutesPass(59), '→ waiting: 1 HELD_BY_POD', { markedPods: '→ done' }],
      [minutesPass(1), '1 → done', { markedPods: '→ done' }],
    ],
  },
  {
    title: "so does that of a pod with Karpenter's mark",
    steps: [
      [
        markedPod('karpenter.sh/do-not-disrupt'),
        '2 3 → waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done', foreignMarks: '1 2 3 → done' },
      ],
      [minutesPass(60), '1 → done', { markedPods: '→ done', foreignMarks: '→ done' }],
    ],
  },
  {
    title: "with podHoldTimeout, a job with Karpenter's mark may finish first",
    policy: { podHoldTimeout: '3h' },
    steps: [
      [
        markedPod('karpenter.sh/do-not-disrupt', { restartPolicy: 'Never' }),
        '2 3 → waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done' },
      ],
      // Its three hours began with the rollout, twenty minutes ago.
      [minutesPass(159), '→ waiting: 1 HELD_BY_POD', { markedPods: '→ done' }],
      [podsEnd, '1 → done', { markedPods: '→ done' }],
    ],
  },
  {
    title: 'a marked job is waited for until it ends, and is reported after six hours',
    steps: [
      [
        markedPod('inplace.gardener.cloud/do-not-disturb', { restartPolicy: 'Never' }),
        '2 3 → waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done' },
      ],
      [minutesPass(359), '→ waiting: 1 HELD_BY_POD', { markedPods: '→ done' }],
      [minutesPass(1), '→ stopped by HELD_BY_POD', { markedPods: '→ done' }],
      [minutesPass(6000), '→ stopped by HELD_BY_POD', { markedPods: '→ done' }],
      [podsEnd, '1 → done', { markedPods: '→ done' }],
    ],
  },
  {
    title: 'so is a pod without a controller',
    steps: [
      [
        barePod(),
        '2 3 → waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done', foreignMarks: '1 2 3 → done' },
      ],
      [
        minutesPass(360),
        '→ stopped by HELD_BY_POD',
        { markedPods: '→ done', foreignMarks: '→ done' },
      ],
      [podsEnd, '1 → done', { markedPods: '→ done', foreignMarks: '→ done' }],
    ],
  },
  {
    title: 'podHoldTimeout limits the wait for a pod without a controller',
    policy: { podHoldTimeout: '2h' },
    steps: [
      [
        barePod(),
        '2 3 → waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done', foreignMarks: '1 2 3 → done' },
      ],
      [minutesPass(120), '1 → done', { markedPods: '→ done', foreignMarks: '→ done' }],
    ],
  },
  {
    title: 'no node waits for a pod that is safe to evict',
    steps: [
      [barePod({ 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' }), '1 2 3 → done'],
    ],
  },
  {
    title: "our mark does not expire on an operator's pod",
    steps: waitsUntilTheEnd(podsOn([first], 'RayCluster', ourMark)),
  },
  {
    title: 'a node waits for a pod that podHoldSelector matches, even that of a Deployment',
    policy: { podHoldSelector: 'role=runner' },
    steps: waitsUntilTheEnd(podsOn([first], 'ReplicaSet', runner)),
  },
  {
    title: 'podHoldTimeout limits that wait',
    policy: { podHoldSelector: 'role=runner', podHoldTimeout: '2h' },
    steps: [
      [
        podsOn([first], 'EphemeralRunner', runner),
        '2 3 → waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done' },
      ],
      [minutesPass(120), '1 → done', { markedPods: '→ done' }],
    ],
  },
  {
    title: 'no node waits for a pod that podHoldSelector does not match',
    policy: { podHoldSelector: 'role=database' },
    steps: [[podsOn(allNodes, 'EphemeralRunner', runner), '1 2 3 → done']],
  },
  {
    title: 'no node waits for a pod that only serves it',
    steps: [
      [
        podsOn(allNodes, 'none', { ownerReferences: [] }, { priority: 2_000_001_000 }),
        '1 2 3 → done',
      ],
    ],
  },
  {
    title: 'jobs on every node share one podHoldTimeout',
    policy: { podHoldTimeout: '6h' },
    steps: [
      [
        podsOn(allNodes, 'Job', ourMark, { restartPolicy: 'Never' }),
        '→ waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done' },
      ],
      [minutesPass(359), '→ waiting: 1 HELD_BY_POD', { markedPods: '→ done' }],
      [minutesPass(1), '1 2 3 → done', { markedPods: '→ done' }],
    ],
  },
  {
    title: 'old notebooks on every node are reported at once',
    steps: [
      [
        podsOn(allNodes, 'none', { ownerReferences: [], creationTimestamp: yesterday }),
        '→ stopped by HELD_BY_POD',
        { markedPods: '1 2 3 → done', foreignMarks: '1 2 3 → done' },
      ],
      [podsEnd, '1 2 3 → done', { markedPods: '→ done', foreignMarks: '→ done' }],
    ],
  },
  {
    title: 'young ones are not',
    steps: [
      [
        podsOn(allNodes, 'none', {
          ownerReferences: [],
          creationTimestamp: '2026-11-30T11:00:00Z',
        }),
        '→ waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done', foreignMarks: '1 2 3 → done' },
      ],
      [podsEnd, '1 2 3 → done', { markedPods: '→ done', foreignMarks: '→ done' }],
    ],
  },
  {
    title: 'nor are old runners, which may have marked themselves just now',
    steps: [
      [
        podsOn(allNodes, 'Runner', { ...ourMark, creationTimestamp: yesterday }),
        '→ waiting: 1 HELD_BY_POD',
        { markedPods: '1 2 3 → done' },
      ],
      [podsEnd, '1 2 3 → done', { markedPods: '→ done' }],
    ],
  },
];
