// What keeps a bad version from spreading, and how the rollout goes on afterwards.
import type { Call, SetAside } from '../../src/index.js';
import { type Caller, url } from '../core/calls/caller.js';
import { isReady } from './starts.js';
import { changes, fails, inTurn, minutesPass, type Story } from './story.js';
import { first, gpus, notReady, podOf, type Rollout, second, third, unready } from './world.js';

const comesBack = (name: string, patch: object) => (pool: Rollout) => pool.update(name, patch);
const setAside = (name: string, as: SetAside['as']) => (pool: Rollout) =>
  pool.setAside(name, { as });
const retried = (name: string) => (pool: Rollout) => pool.retry(name);

/** From the next minute on. */
export const callsPass =
  (passes: (call: Call) => boolean | undefined) => (pool: Rollout, caller: Caller) => {
    caller.respond = passes;
    pool.minute += 1;
  };

/** The first node is back, and the two applications that land on it have this status. */
const newPods = (status: object) => (pool: Rollout) => {
  pool.pods = ['web', 'api'].map((app) => podOf('ReplicaSet', app, first, status));
};

const firstSucceeds = (pool: Rollout) => pool.release(first);

const damages = {
  'is no JSON': () => '{"selected":',
  'has an unknown value': (text: string) => text.replace(/(state\\*":\\*")\w+/, '$1resting'),
};

function damaged(damage: (text: string) => string) {
  return (pool: Rollout) => {
    if (damage(pool.record()) === pool.record()) {
      throw new Error(`the story could not damage ${pool.record()}`);
    }
    pool.setRecord(damage(pool.record()));
  };
}

export const problems: readonly Story[] = [
  {
    title: 'a failed node keeps its slot until it is retried',
    steps: [
      [fails(first), '1 → stopped by FAILED'],
      [minutesPass(600), '→ stopped by FAILED'],
      [retried(first), '2 3 → done'],
    ],
    says: 'retry the update',
  },
  {
    title: 'a failure leaves the other slot in use',
    policy: { maxUnavailable: 2 },
    steps: [
      [fails(first), '1+2 3 → stopped by FAILED'],
      [retried(first), '→ done'],
    ],
  },
  {
    title: 'with stopAfterFailures it does not',
    policy: { maxUnavailable: 2, stopAfterFailures: 1 },
    steps: [
      [
        fails(first),
        '1+2 → stopped by TOO_MANY_FAILURES',
        { schedule: '1+2 3 → stopped by FAILED' },
      ],
      [retried(first), '3 → done', { schedule: '→ done' }],
    ],
  },
  {
    title: 'a node fails if its agent stays silent, and a late success counts',
    steps: [
      [
        inTurn(minutesPass(0), (pool) => pool.silent.add(first), minutesPass(141)),
        '1 → stopped by FAILED',
        { deadline: '1 → stopped by OVERDUE' },
      ],
      [(pool) => pool.succeed(first).silent.clear(), '2 3 → done'],
    ],
  },
  {
    title: 'the rollout goes on without a failed node that is set aside',
    steps: [
      [fails(first), '1 → stopped by FAILED'],
      [setAside(first, 'repair'), '2 3 → done without 1'],
    ],
  },
  {
    title: 'a node that is down and set aside takes no slot, and is updated once that is undone',
    steps: [
      [inTurn(changes(first, notReady), setAside(first, 'repair')), '2 3 → done without 1'],
      [inTurn(changes(first, isReady), (pool) => pool.setAside(first, undefined)), '1 → done'],
    ],
    says: 'node-01 SET_ASIDE',
  },
  ...Object.entries({ 'is down': changes(first, notReady), 'has failed': fails(first) }).map(
    ([state, befalls]): Story => ({
      title: `a limit that is used up is not blamed on a node that ${state} and is set aside`,
      notFor: 'limit',
      steps: [
        [
          inTurn(befalls, changes(third, notReady), setAside(first, 'repair')),
          `${state === 'is down' ? '' : '1 '}→ waiting: 2 NO_FREE_SLOT`,
        ],
        [changes(third, isReady), '2 3 → done without 1'],
      ],
      says: 'maxUnavailable (1) is used up by node-03 (not ready)',
    }),
  ),
  {
    title: 'a node that has lost its GPUs keeps its slot until they are back',
    steps: [
      [comesBack(first, gpus('0')), '1 → rolling: 1 NODE_WORSE'],
      [minutesPass(30), '→ stopped by NODE_WORSE'],
      [changes(first, gpus('8')), '2 3 → done'],
    ],
  },
  {
    title: 'a pool is not complete while its last node is degraded, unless that is accepted',
    size: 1,
    steps: [
      [comesBack(first, gpus('7')), '1 → rolling: 1 NODE_WORSE'],
      [setAside(first, 'accepted'), '→ done'],
    ],
  },
  {
    title: 'or it recovers',
    size: 1,
    steps: [
      [comesBack(first, gpus('7')), '1 → rolling: 1 NODE_WORSE'],
      [changes(first, gpus('8')), '→ done'],
    ],
  },
  {
    title: 'a node may change what the policy lets it change',
    policy: { mayChange: ['nvidia.com/gpu'] },
    steps: [[comesBack(first, gpus('0')), '1 2 3 → done']],
  },
  {
    title: 'a fixed version reaches a degraded node',
    size: 1,
    steps: [
      [comesBack(first, gpus('7')), '1 → rolling: 1 NODE_WORSE'],
      [inTurn((pool) => pool.newVersion(), comesBack(first, gpus('8'))), '1 → done'],
    ],
  },
  {
    title: 'a fixed version goes to the degraded node first',
    notFor: 'schedule',
    steps: [
      [inTurn(comesBack(first, {}), comesBack(second, gpus('0'))), '1 2 → rolling: 2 NODE_WORSE'],
      [
        inTurn((pool) => pool.newVersion(), comesBack(second, gpus('8'))),
        '2 1 3 → done',
        { longestWaiter: '2 3 1 → done' },
      ],
    ],
  },
  {
    title: 'a node that disappears during its update keeps its slot until it is set aside',
    steps: [
      [inTurn(minutesPass(0), (pool) => pool.remove(first)), '1 → rolling: 1 NODE_LOST'],
      [minutesPass(600), '→ stopped by NODE_LOST'],
      [setAside(first, 'gone'), '2 3 → done'],
    ],
  },
  {
    title: 'a canary that becomes degraded soaks again',
    policy: { maxUnavailable: 2, canary: 1, soak: '20m' },
    notFor: 'schedule',
    steps: [
      [
        inTurn(
          comesBack(first, {}),
          minutesPass(15),
          changes(first, gpus('0')),
          minutesPass(0),
          minutesPass(5),
        ),
        '1 → rolling: 1 NODE_WORSE',
      ],
      [inTurn(changes(first, gpus('8')), minutesPass(0), minutesPass(19)), '→ waiting: 2 SOAKING'],
      [minutesPass(1), '2+3 → done'],
    ],
  },
  {
    title: 'a healthy canary that is scaled down is replaced by another',
    policy: { maxUnavailable: 2, canary: 1, soak: '20m' },
    size: 4,
    notFor: 'schedule',
    steps: [
      [inTurn(comesBack(first, {}), (pool) => pool.scaleDown(first)), '1 2 → waiting: 3 SOAKING'],
      [minutesPass(20), '3+4 → done'],
    ],
  },
  {
    title: 'the next node waits while nothing starts on the updated one',
    steps: [
      [inTurn(firstSucceeds, newPods(unready)), '1 → waiting: 1 PODS_NOT_STARTING'],
      [newPods({}), '2 3 → done'],
    ],
  },
  {
    title: 'with waitForPods, the next node waits until the evicted pods are ready again',
    policy: { waitForPods: true },
    notFor: 'schedule',
    steps: [
      [
        (pool) => {
          pool.pods = [podOf('ReplicaSet', 'web', first)];
          pool.replicas = { web: 1 };
        },
        '1 → waiting: 2 PODS_NOT_READY',
      ],
      [
        (pool) => {
          pool.pods = [podOf('ReplicaSet', 'web', first)];
        },
        '2 3 → done',
      ],
    ],
  },
  {
    title: 'a node starts only once the check before it passes',
    policy: { checks: [{ name: 'ceph', when: 'before', url }] },
    steps: [
      [callsPass(() => undefined), '→ waiting: 1 CHECK_PENDING'],
      [callsPass(({ node }) => node !== third), '1 2 → waiting: 3 CHECK_FAILED'],
      [callsPass(() => true), '3 → done'],
    ],
  },
  {
    title: 'a node keeps its slot until the check after it passes',
    policy: { checks: [{ name: 'ceph', when: 'after', url }] },
    steps: [
      [callsPass(() => false), '1 → rolling: 1 NODE_WORSE'],
      [callsPass(() => true), '2 3 → done'],
    ],
  },
  {
    title: 'hooks have to succeed before and after each node',
    policy: { hooks: [{ name: 'noout', url }] },
    steps: [
      [callsPass(() => false), '→ waiting: 1 HOOK_DUE'],
      [callsPass(({ when }) => when === 'before'), '1 → waiting: 2 HOOK_DUE'],
      [callsPass(() => true), '2 3 → done'],
    ],
  },
  ...Object.entries(damages).map(([title, damage]): Story => ({
    title: `nothing starts while the record ${title}, until it is removed`,
    steps: [
      [inTurn(comesBack(first, gpus('0')), damaged(damage)), '1 → stopped by RECORD_UNREADABLE'],
      [(pool) => pool.setRecord(undefined), '2 3 → done'],
    ],
  })),
  {
    title: 'a missing record is rebuilt from the nodes, so the limit holds',
    steps: [[inTurn(minutesPass(0), (pool) => pool.setRecord(undefined)), '1 2 3 → done']],
  },
];
