// Control planes that an update would stop: those with two etcd members, and those with one node.
import { marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { controlPlane, mirrorPod } from '../support/builders.js';
import { changes, fails, inTurn, type Story } from './story.js';
import { first, notReady, ready, type Rollout, second, third } from './world.js';

const etcdRole = { 'node-role.kubernetes.io/etcd': 'true' };
const labelled = (labels: object) => ({ metadata: { labels } });
const accepts = (name: string, value = 'true') =>
  changes(name, { metadata: { annotations: { [marks.acceptEtcdOutage]: value } } });

/** The ways in which a control plane node shows etcd. */
const signs = {
  pod: (pool: Rollout, name: string) => {
    pool.pods = [...pool.pods, mirrorPod('etcd', name)];
    return labelled(controlPlane);
  },
  role: () => labelled(etcdRole),
  condition: () => ({
    ...labelled(controlPlane),
    status: { conditions: [ready, { type: 'EtcdIsVoter', status: 'True' }] },
  }),
};

type Sign = keyof typeof signs;

export const members =
  (sign: Sign, ...names: readonly string[]) =>
  (pool: Rollout) =>
    names.forEach((name) => pool.change(name, signs[sign](pool, name)));

/** A member outside the pool. */
export const joins =
  (sign: Sign, patch: object = {}) =>
  (pool: Rollout) => {
    const node = mergePatch(
      { metadata: { name: 'cp' }, status: { conditions: [ready] } },
      signs[sign](pool, 'cp'),
    );
    pool.otherNodes = [mergePatch(node, patch) as Node];
  };

const sole = changes(first, labelled(controlPlane));
const held = (name: string, hold: string | null = '{}') =>
  changes(name, { metadata: { annotations: { 'inplace.gardener.cloud/hold': hold } } });

const stopped = '→ stopped by TWO_ETCD_MEMBERS';

export const controlPlanes: readonly Story[] = [
  ...(['pod', 'role', 'condition'] as const).map((sign): Story => ({
    title: `two nodes that show etcd by a ${sign} wait for a third, and the workers go on`,
    steps: [
      [members(sign, first, second), `3 ${stopped}`],
      [joins(sign), '1 2 → done'],
    ],
  })),
  {
    title: 'a user agrees to the outage of two etcd members for each node, and for good',
    size: 2,
    steps: [
      [inTurn(members('pod', first, second), accepts(first, 'false')), stopped],
      [accepts(second), `2 ${stopped}`],
      [accepts(first), '1 → done'],
      [(pool) => pool.newVersion(), '1 2 → done'],
    ],
    says: 'annotate both nodes with inplace.gardener.cloud/accept-etcd-outage=true',
  },
  {
    title: 'a node that has lost its vote and its role is no third etcd member',
    size: 2,
    steps: [
      [
        inTurn(
          members('condition', first, second),
          members('role', first, second),
          joins('condition', {
            status: { conditions: [ready, { type: 'EtcdIsVoter', status: 'False' }] },
          }),
        ),
        stopped,
      ],
      [joins('condition', labelled(etcdRole)), '1 2 → done'],
    ],
  },
  ...Object.entries({
    'is deleted': (pool: Rollout) => {
      pool.otherNodes = [];
    },
    'loses its role': joins('pod', { ...notReady, ...labelled({ [marks.controlPlane]: null }) }),
  }).map(([what, happens]): Story => ({
    title: `two etcd members still wait after a dead third ${what}`,
    size: 2,
    steps: [
      [inTurn(members('pod', first, second), joins('pod', notReady)), '→ waiting: 1 CONTROL_PLANE'],
      [happens, stopped],
      [joins('pod'), '1 2 → done'],
    ],
    says: 'remove its etcd member',
  })),
  {
    title: 'two etcd members keep no zone waiting, and no node that runs only the API server',
    policy: { order: 'zone-by-zone' },
    steps: [
      [
        inTurn(
          members('role', first, second),
          changes(third, labelled({ ...controlPlane, [marks.zone]: 'z' })),
        ),
        `3 ${stopped}`,
      ],
      [joins('role'), '1 2 → done'],
    ],
  },
  {
    title: 'one etcd member needs no agreement',
    size: 2,
    steps: [
      [inTurn(members('role', first), changes(second, labelled(controlPlane))), '1 2 → done'],
    ],
  },
  {
    title: 'nor do two control plane nodes with an external database',
    size: 2,
    steps: [
      [
        (pool) => {
          for (const name of [first, second]) pool.change(name, labelled(controlPlane));
          pool.pods = [mirrorPod('kube-apiserver', first), mirrorPod('kube-apiserver', second)];
        },
        '1 2 → done',
      ],
    ],
  },
  ...(
    [
      ['by default', {}, '2 3 1'],
      ['with room for all', { maxUnavailable: 3 }, '2+3 1'],
      ['with a canary', { canary: 1, soak: '0s', maxUnavailable: 3 }, '2 3 1'],
    ] as const
  ).map(([how, policy, order]): Story => ({
    title: `the only control plane node goes after the workers ${how}`,
    notFor: 'schedule',
    policy,
    steps: [[sole, `${order} → done`]],
  })),
  {
    title: 'the only control plane node goes last although its zone is the first',
    notFor: 'schedule',
    policy: { order: 'zone-by-zone' },
    steps: [[inTurn(sole, changes(first, labelled({ [marks.zone]: '0' }))), '2 3 1 → done']],
  },
  {
    title: 'the only control plane node does not wait for workers that are held or down',
    notFor: 'schedule',
    policy: { maxUnavailable: 2 },
    steps: [
      [inTurn(sole, held(second), changes(third, notReady)), '1 → waiting: 2 HELD'],
      [
        inTurn(held(second, null), changes(third, { status: { conditions: [ready] } })),
        '2+3 → done',
      ],
    ],
  },
  { title: 'the only control plane node needs no workers', size: 1, steps: [[sole, '1 → done']] },
  {
    title: 'the only control plane node does not get a version that has failed on the only worker',
    notFor: 'schedule',
    size: 2,
    policy: { maxUnavailable: 2 },
    steps: [
      [inTurn(sole, fails(second)), '2 → stopped by FAILED'],
      [(pool) => pool.retry(second), '1 → done'],
    ],
  },
];
