import { marks, type Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { attemptPatch, readiness } from '@gardener-inplace/node-state/agent';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { type Heartbeats, observeLeases } from '../../../src/index.js';
import { hasShownLife } from '../../../src/node/heartbeats.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { matrix } from '../../support/matrix.js';
import { first, fourth, podOf, ready, type Rollout, second, third } from './rollouts.js';

const acceptsOutage = { metadata: { annotations: { [marks.acceptEtcdOutage]: 'true' } } };

const every = Object.keys(kinds) as readonly Kind[];
const driven = every.filter((kind) => !kind.includes('conductor'));

describe('observeLeases', () => {
  const node: Node = { metadata: { name: 'a' }, status: { conditions: [ready] } };
  const at = (seconds: number): Date => new Date(Date.UTC(2026, 11, 1, 12, 0, seconds));
  const hour = 3600;

  it.each<[string, readonly (readonly [read: number, renewed: number])[], boolean]>([
    ['a recent renewal', [[0, -10]], false],
    ['an old renewal', [[0, -60]], true],
    ['a renewal from the future', [[0, hour]], true],
    [
      'an observed renewal by a clock that is behind',
      [
        [0, -hour],
        [10, 10 - hour],
      ],
      false,
    ],
    [
      'an observed renewal by a clock that is ahead',
      [
        [0, hour],
        [10, hour + 10],
      ],
      false,
    ],
    [
      'no renewal for 45 seconds after that',
      [
        [0, hour],
        [10, hour + 10],
        [55, hour + 10],
      ],
      true,
    ],
    [
      'a change that may be an hour old',
      [
        [0, 0],
        [hour, 10],
      ],
      true,
    ],
  ])('after %s, the kubelet is silent: %j', (_, reads, isSilent) => {
    let heartbeats: Heartbeats | undefined;
    for (const [read, renewed] of reads) {
      heartbeats = observeLeases(
        [{ metadata: { name: 'a' }, spec: { renewTime: at(renewed) } }],
        [node],
        heartbeats,
        at(read),
      );
    }
    expect(heartbeats?.['a']?.isSilent).toBe(isSilent);
  });

  it.each([
    ['is right, and has renewed since', 20, 22, true],
    ['is right, and has not', 20, 10, false],
    ['is behind, and has renewed since', 20 - hour, 22 - hour, true],
    ['is behind, and has not', 20 - hour, 10 - hour, false],
    ['is ahead, and has renewed since', 20 + hour, 22 + hour, true],
    ['is ahead, and has not', 20 + hour, 10 + hour, false],
    ['was set back after the update', 10, 22 - hour, true],
  ])(
    'only a renewal after the update shows life, on a host whose clock %s',
    (_, ended, renewed, isAlive) => {
      const observe = (read: number, renewal: number, before?: Heartbeats) =>
        observeLeases(
          [{ metadata: { name: 'a' }, spec: { renewTime: at(renewal) } }],
          [node],
          before,
          at(read),
        );
      const attempt = {
        bootID: 'boot-1',
        started: at(ended - 60).toISOString(),
        ended: at(ended).toISOString(),
      };
      expect(
        hasShownLife(observe(25, renewed, observe(10, renewed - 10)), node, {
          ...readMarks(node),
          attempt,
        }),
      ).toBe(isAlive);
    },
  );

  it('leaves out malformed Leases and those without a Ready node, and takes one without a time for stale', () => {
    const leases = [
      null,
      { metadata: { name: 7 } },
      { metadata: { name: 'gone' } },
      { metadata: { name: 'a' }, spec: { renewTime: 7 } },
    ];
    expect(observeLeases(leases as never, [node], undefined, at(0))).toEqual({
      a: expect.objectContaining({ isSilent: true }),
    });
  });
});

/** Reads the Leases. All but these were renewed just now. */
function read(pool: Rollout, ...silent: readonly string[]): Rollout {
  const leases = pool.nodes.map(nameOf).map((name) => ({
    metadata: { name },
    spec: {
      renewTime: silent.includes(name)
        ? (pool.facts.heartbeats?.[name]?.renewTime ?? pool.time(-10))
        : pool.time(),
    },
  }));
  pool.facts = {
    heartbeats: observeLeases(leases, pool.nodes, pool.facts.heartbeats, pool.time()),
  };
  return pool;
}

const later = (pool: Rollout, minutes: number): Rollout =>
  Object.assign(pool, { minute: pool.minute + minutes });

describe.each(matrix(every))('%s', (kind, it) => {
  it('a node with a stale Lease does not start, and the others do', () => {
    const pool = kinds[kind]({}, 4);
    pool.pods = [podOf('ReplicaSet', 'web', first)];
    read(pool, first).after(0);
    expect(pool.started).toEqual([second]);
  });

  it('no node starts while most kubelets are silent', () => {
    const pool = kinds[kind]({}, 4);
    pool.pods = pool.nodes.map((node) => podOf('ReplicaSet', 'web', nameOf(node)));
    expect([
      read(pool, second, third, fourth).after(0),
      read(pool, third, fourth).after(0),
    ]).toEqual([0, 1]);
  });

  it('no node follows one whose kubelet has been silent since its update', () => {
    const pool = read(kinds[kind]({}, 4));
    pool.after(0);
    read(later(pool, 10), first).succeed(first);
    expect([pool.after(0), read(later(pool, 1)).after(0)]).toEqual([1, 2]);
  });
});

it.each(every.filter((kind) => !kind.startsWith('manual')))(
  '%s: a wrong clock at the first read does not restart the soak',
  (kind) => {
    const pool = kinds[kind]({ soak: '10m' }, 4);
    pool.update(first);
    pool.after(5);
    read(pool, first).after(0);
    expect(read(later(pool, 5)).after(0)).toBe(2);
  },
);

describe.each(matrix(driven))('%s', (kind, it) => {
  it('a success counts only after a renewal, although the Lease is not stale yet', () => {
    const pool = read(kinds[kind]({}, 4));
    pool.after(0);
    later(read(later(pool, 10)), 1).succeed(first);
    expect([pool.stateAfter(0), pool.said()]).toEqual([
      'away 1',
      expect.stringContaining('KUBELET_SILENT'),
    ]);
    expect(read(pool).stateAfter(0)).toBe('away 2');
  });

  it.each([[[first]], [[second, third, fourth]]])(
    'a drain is not forced while %j are silent, nor because they were',
    (silent) => {
      const pool = read(kinds[kind]({ onDrainTimeout: 'force', drainTimeout: '10m' }, 4));
      pool.pods = [podOf('ReplicaSet', 'web', first)];
      pool.refusal = () => 'no';
      pool.after(0);
      read(later(pool, 30), ...silent).after(0);
      expect(pool.pods).toHaveLength(1);
      read(pool).after(0);
      expect(pool.pods).toHaveLength(1);
      for (let minute = 0; minute < 11; minute += 1) read(later(pool, 1)).after(0);
      expect(pool.pods).toHaveLength(0);
    },
  );

  it('a stale Lease does not block the repair of an empty node', () => {
    const pool = read(kinds[kind]({}, 4));
    pool.after(0);
    read(later(pool, 10), first).fail(first).after(0);
    later(pool, 1).retry(first).after(0);
    expect(pool.drained()).toEqual([first]);
  });

  describe('a control plane node that asks before it reboots', () => {
    const answer = (pool: Rollout): string | undefined =>
      pool.node(first).metadata?.annotations?.[marks.reboot]?.split(' ')[0];

    function beforeReboot(members: readonly string[]): Rollout {
      const pool = read(kinds[kind]({ updateTimeout: '20m' }, 4));
      for (const name of members) {
        pool.change(name, { metadata: { labels: { 'node-role.kubernetes.io/etcd': 'true' } } });
      }
      pool.change(first, acceptsOutage).after(0);
      const { target = '' } = readiness(pool.node(first));
      return pool.change(
        first,
        attemptPatch(pool.node(first), { target, bootID: 'before', started: pool.time() }),
      );
    }
    const ask = (pool: Rollout) =>
      pool.change(first, { metadata: { annotations: { [marks.reboot]: 'asked' } } });

    it('has to ask only if it has peers', () => {
      expect([
        answer(beforeReboot([first, second])),
        answer(beforeReboot([first])),
        answer(beforeReboot([second, third])),
      ]).toEqual(['ask', undefined, undefined]);
    });

    it('gets its answer once the others have shown life since, however long that takes', () => {
      const pool = ask(read(later(beforeReboot([first, second, third]), 10)));
      pool.after(0);
      expect(answer(pool)).toBe('seen');
      read(later(pool, 60), third).after(0);
      expect([answer(pool), pool.report().failed, pool.said()]).toEqual([
        'seen',
        0,
        expect.stringContaining('node-03 has not renewed'),
      ]);
      read(later(pool, 1)).after(0);
      expect([answer(pool), pool.after(19), pool.report().failed]).toEqual(['agreed', 1, 0]);
      expect([pool.after(2), pool.report().failed]).toEqual([1, 1]);
    });

    it('waits for a member that has no Lease, if others have one', () => {
      const pool = ask(read(later(beforeReboot([first, second, third]), 10)));
      pool.after(0);
      const { [third]: _, ...heartbeats } = read(later(pool, 1)).facts.heartbeats!;
      Object.assign(pool, { facts: { heartbeats } }).after(0);
      expect([
        answer(pool),
        read(later(pool, 1)).after(0) && read(later(pool, 1)).after(0) && answer(pool),
      ]).toEqual(['seen', 'agreed']);
    });

    it('goes by the Nodes where there are no Leases', () => {
      const pool = Object.assign(beforeReboot([first, second]), { facts: {} });
      const voter = (status: string) => ({
        status: { conditions: [{ type: 'EtcdIsVoter', status }] },
      });
      ask(pool.change(second, voter('False'))).after(1);
      expect([answer(pool), pool.change(second, voter('True')).after(0) && answer(pool)]).toEqual([
        'seen',
        'agreed',
      ]);
    });
  });
});

it.each([
  'node-role.kubernetes.io/etcd',
  'node-role.kubernetes.io/master',
  'node.kubernetes.io/microk8s-controlplane',
])('nodes with the label %s go one at a time', (key) => {
  const pool = kinds.InPlacePool({ maxUnavailable: 3 }, 3);
  for (const name of [first, second, third]) {
    pool.change(name, { metadata: { labels: { [key]: 'true' } } });
  }
  expect([pool.after(0), pool.update(first), pool.update(second)]).toEqual([1, 2, 3]);
});

it.each([
  ['control-plane', 'master', 'etcd kube-apiserver', 'kube-apiserver', 0],
  ['control-plane', 'master', 'etcd kube-apiserver', 'etcd kube-apiserver', 1],
  ['control-plane etcd', 'etcd', 'etcd kube-apiserver', '', 0],
  ['control-plane etcd', 'etcd', 'etcd kube-apiserver', 'etcd', 1],
  ['control-plane etcd', 'control-plane', 'etcd kube-apiserver', '', 0],
  ['control-plane etcd', 'control-plane', 'etcd kube-apiserver', 'kube-apiserver', 1],
])(
  'members with the roles %j and %j, which run %j and %j: the first starts: %j',
  (roles, otherRoles, runs, otherRuns, started) => {
    const pool = kinds.InPlacePool({}, 2);
    const words = (text: string): string[] => text.split(' ').filter(Boolean);
    const member = (name: string, its: string, components: string) => {
      pool.change(name, {
        metadata: {
          labels: Object.fromEntries(
            words(its).map((role) => [`node-role.kubernetes.io/${role}`, '']),
          ),
        },
      });
      return words(components).map((component) => ({
        ...podOf('Node', component, name),
        metadata: {
          name: `${component}-${name}`,
          namespace: 'kube-system',
          annotations: { 'kubernetes.io/config.mirror': 'hash' },
        },
      }));
    };
    pool.pods = [...member(first, roles, runs), ...member(second, otherRoles, otherRuns)];
    pool.change(first, acceptsOutage).after(0);
    expect(pool.started.filter((name) => name === first)).toHaveLength(started);
  },
);
