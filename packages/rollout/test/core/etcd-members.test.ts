import { marks } from '@gardener-inplace/api';
import { attemptPatch, readiness } from '@gardener-inplace/node-state/agent';
import { describe, expect, it } from '@jest/globals';
import { joins, members } from '../stories/control-plane.js';
import { kinds } from '../stories/kinds.js';
import { first, podOf, type Rollout, second } from '../stories/world.js';

const annotate = (pool: Rollout, key: string, value: string) =>
  pool.change(first, { metadata: { annotations: { [key]: value } } });
const remedies = [
  ['a third joins', joins('role')],
  ['a user agrees', (pool: Rollout) => annotate(pool, marks.acceptEtcdOutage, 'true')],
] as const;

/** The first of three members has started, and its pod does not leave yet. */
function draining(kind: keyof typeof kinds): Rollout {
  const pool = kinds[kind]({}, 2);
  members('role', first, second)(pool);
  joins('role')(pool);
  pool.pods = [podOf('ReplicaSet', 'web', first)];
  pool.refusal = () => 'not yet';
  pool.after(0);
  return pool;
}

function endDrain(pool: Rollout): void {
  pool.pods = [];
  pool.after(1);
}

const needOf = (pool: Rollout) => pool.report().poolStatus.needsPerson?.code;

describe.each(['Machines', 'conductor', 'planNodes', 'InPlacePool'] as const)(
  'if the third member vanishes during a drain: %s',
  (kind) => {
    it.each(remedies)('the node waits drained until %s', (_, remedy) => {
      const pool = draining(kind);
      pool.otherNodes = [];
      endDrain(pool);
      expect([pool.drained(), needOf(pool), pool.forecast().left]).toEqual([
        [],
        'TWO_ETCD_MEMBERS',
        [first, second],
      ]);
      remedy(pool);
      pool.after(0);
      expect([pool.drained(), needOf(pool)]).toEqual([[first], undefined]);
    });
  },
);

describe.each(['Machines', 'planNodes', 'InPlacePool'] as const)(
  'if it vanishes before a reboot: %s',
  (kind) => {
    const answerOf = (pool: Rollout) =>
      pool.node(first).metadata?.annotations?.[marks.reboot]?.split(' ')[0];

    it.each(remedies)('the agent gets no agreement until %s', (_, remedy) => {
      const pool = draining(kind);
      endDrain(pool);
      const { target = '' } = readiness(pool.node(first));
      pool.change(
        first,
        attemptPatch(pool.node(first), { target, bootID: 'before', started: pool.time() }),
      );
      pool.otherNodes = [];
      annotate(pool, marks.reboot, 'asked').after(1);
      expect([answerOf(pool), needOf(pool), pool.forecast().left]).toEqual([
        'seen',
        'TWO_ETCD_MEMBERS',
        [first, second],
      ]);
      remedy(pool);
      pool.after(0);
      expect([answerOf(pool), needOf(pool)]).toEqual(['agreed', undefined]);
    });
  },
);

it('a mirror pod that is missing for a moment does not make two members of three', () => {
  const pool = kinds.InPlacePool({}, 2);
  joins('pod')(pool);
  pool.pods = [];
  members('pod', first, second)(pool);
  expect([pool.after(0), needOf(pool)]).toEqual([0, undefined]);
});

it.each(['pod', 'condition'] as const)(
  'neither of two members starts if they lack the role etcd, and show etcd by a %s',
  (sign) => {
    const pool = kinds.InPlacePool({}, 2);
    members(sign, first, second)(pool);
    expect([pool.after(0), needOf(pool)]).toEqual([0, 'TWO_ETCD_MEMBERS']);
  },
);
