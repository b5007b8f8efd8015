// When a wait needs manual action. The stories of windows, pauses, holds, soaks and marked pods in
// starts.ts show that those never do.
import { holdPatch } from '../../src/index.js';
import { url } from '../core/calls/caller.js';
import { cordon, healthyReplicas, isReady } from './starts.js';
import { changes, inTurn, minutesPass, type Story } from './story.js';
import { callsPass } from './problems.js';
import { first, gpus, notReady, podOf, type Rollout, second, third } from './world.js';

/** A new process knows only what is stored in the cluster. */
const restart = (pool: Rollout) => Object.assign(pool, { answers: {}, isAfterGap: true });

const refusing = (...names: readonly string[]) => callsPass(({ node }) => !names.includes(node));
const checks = [{ name: 'ceph', when: 'before', url }] as const;

const flaps = (pool: Rollout) => {
  pool.change(first, gpus('0')).after(0);
  pool.change(first, gpus('8')).after(0);
};

const spareNode = (pool: Rollout) => {
  pool.otherNodes = [{ metadata: { name: 'spare' } }];
};

const podsOnFirst =
  (...apps: readonly string[]) =>
  (pool: Rollout) => {
    pool.pods = apps.map((app) => podOf('ReplicaSet', app, first));
  };

export const stuck: readonly Story[] = [
  {
    title:
      'a wait needs manual action after an hour without progress, also across a restart, and that clears by itself',
    policy: { checks },
    steps: [
      [refusing(first), '→ waiting: 1 CHECK_FAILED'],
      [inTurn(minutesPass(30), restart, minutesPass(29)), '→ waiting: 1 CHECK_FAILED'],
      [inTurn(restart, minutesPass(1)), '→ stopped by CHECK_FAILED'],
      [refusing(), '1 2 3 → done'],
    ],
  },
  {
    title: 'the hour starts again with each node that is updated',
    policy: { checks },
    steps: [
      [inTurn(refusing(first), minutesPass(0), minutesPass(50)), '→ waiting: 1 CHECK_FAILED'],
      [refusing(second), '1 → waiting: 2 CHECK_FAILED'],
      [minutesPass(59), '→ waiting: 2 CHECK_FAILED'],
      [minutesPass(1), '→ stopped by CHECK_FAILED'],
      [refusing(), '2 3 → done'],
    ],
  },
  {
    title: 'a hook that keeps failing needs manual action',
    policy: { hooks: [{ name: 'noout', url }] },
    steps: [
      [inTurn(refusing(first), minutesPass(0), minutesPass(60)), '→ stopped by HOOK_DUE'],
      [refusing(), '1 2 3 → done'],
    ],
  },
  {
    title: 'so does a dead node that uses the only slot',
    notFor: 'limit',
    steps: [
      [
        inTurn(changes(third, notReady), minutesPass(0), minutesPass(60)),
        '→ stopped by NO_FREE_SLOT',
      ],
      [changes(third, isReady), '1 2 3 → done'],
    ],
    says: 'node-03 (not ready)',
  },
  {
    title: 'so does a cordon that nobody removes',
    size: 1,
    policy: { maxUnavailable: 2 },
    notFor: 'outOfService',
    steps: [
      [
        inTurn(changes(first, cordon(true)), minutesPass(0), minutesPass(60)),
        '→ stopped by FOREIGN_CORDON',
        { codes: '→ stopped by OUT_OF_SERVICE' },
      ],
      [changes(first, cordon(false)), '1 → done'],
    ],
  },
  {
    title: 'the time of a planned wait does not count towards the hour',
    size: 1,
    policy: { checks },
    steps: [
      [
        inTurn(changes(first, holdPatch({})), refusing(first), minutesPass(0), minutesPass(600)),
        '→ held: 1 HELD',
      ],
      [
        inTurn(changes(first, holdPatch(undefined)), minutesPass(0), minutesPass(59)),
        '→ waiting: 1 CHECK_FAILED',
      ],
      [refusing(), '1 → done'],
    ],
  },
  {
    title: 'a manual pool waits for its selection for as long as it takes',
    size: 1,
    steps: [
      [
        (pool) => {
          pool.isAttended = false;
        },
        '1 → done',
        { schedule: '→ held: 1 MANUAL' },
      ],
      [minutesPass(600), '→ done', { schedule: '→ held: 1 MANUAL' }],
      [
        (pool) => {
          pool.isAttended = true;
        },
        '→ done',
        { schedule: '1 → done' },
      ],
    ],
  },
  {
    title: 'a drain that is given up and starts again is no progress',
    size: 1,
    steps: [
      [
        inTurn(healthyReplicas(1), minutesPass(0), minutesPass(121)),
        '1 → stopped by DRAIN_IMPOSSIBLE',
        { budget: '→ stopped by BUDGET_IN_USE' },
      ],
      [
        inTurn(minutesPass(31), minutesPass(121)),
        '1 → stopped by DRAIN_IMPOSSIBLE',
        { budget: '→ stopped by BUDGET_IN_USE' },
      ],
      [healthyReplicas(2), '1 → done'],
    ],
  },
  {
    title: 'an update within its timeout is not stuck, however long that is',
    size: 1,
    policy: { updateTimeout: '5h' },
    steps: [
      [
        inTurn(minutesPass(0), (pool) => pool.silent.add(first), minutesPass(240)),
        '1 → rolling: 1 AGENT',
      ],
      [(pool) => pool.silent.clear(), '→ done'],
    ],
  },
  {
    title: 'a soak that starts again is no progress',
    policy: { canary: 1, soak: '50m' },
    size: 2,
    notFor: 'schedule',
    steps: [
      [
        inTurn((pool) => pool.update(first), minutesPass(40), flaps, minutesPass(40), flaps),
        '1 → waiting: 2 SOAKING',
      ],
      [minutesPass(40), '→ stopped by SOAKING'],
      [minutesPass(10), '2 → done'],
    ],
  },
  {
    title: 'a pod that leaves a draining node is progress, and a drain that stands still is not',
    size: 1,
    policy: { onDrainTimeout: 'wait' },
    notFor: 'budget',
    steps: [
      [
        inTurn(
          healthyReplicas(1),
          spareNode,
          podsOnFirst('web', 'api'),
          minutesPass(0),
          minutesPass(50),
        ),
        '1 → rolling: 1 BUDGET_USED_UP',
      ],
      [inTurn(podsOnFirst('web'), minutesPass(0), minutesPass(59)), '→ rolling: 1 BUDGET_USED_UP'],
      [minutesPass(1), '→ stopped by BUDGET_USED_UP'],
      [inTurn(healthyReplicas(2), minutesPass(1)), '→ done'],
    ],
  },
];
