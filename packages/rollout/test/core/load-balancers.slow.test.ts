import { marks, type Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { lint } from '@gardener-inplace/node-state';
import { describe, expect, it } from '@jest/globals';
import { withdrawalWrites } from '../../src/conductor.js';
import { holdPatch, type PoolPolicy } from '../../src/index.js';
import { planOrphanedNodes } from '../../src/nodes.js';
import { Conducted } from '../stories/gardener-pools.js';
import { type Kind, kinds } from '../stories/kinds.js';
import { Plain } from '../stories/plain-pools.js';
import { healthyReplicas } from '../stories/starts.js';
import { first, podOf, ready, type Rollout, second } from '../stories/world.js';
import { matrix } from '../support/matrix.js';

const label = 'node.kubernetes.io/exclude-from-external-load-balancers';
const labelled = (value: string | null) => ({ metadata: { labels: { [label]: value } } });
const claimed = {
  metadata: { labels: { [label]: 'true' }, annotations: { [marks.excludedByUs]: 'true' } },
};
const unclaimed = (value: string) => ({
  metadata: { labels: { [label]: value }, annotations: { [marks.excludedByUs]: null } },
});
const excluded = ({ nodes }: Rollout): readonly string[] =>
  nodes.filter((node) => node.metadata?.labels?.[label] !== undefined).map(nameOf);
const traces = ({ nodes }: Rollout): readonly string[] =>
  JSON.stringify(nodes).match(/exclude-from-external|excluded-from-load|drain-not-before/g) ?? [];
const outsider = (patch: Partial<Node> = {}): Node => ({
  metadata: { name: 'other' },
  status: { conditions: [ready] },
  ...patch,
});

function finish(pool: Rollout): void {
  for (let round = 0; round < 12 && !pool.report().isComplete; round += 1) {
    pool.after(5);
    for (const name of pool.drained()) pool.succeed(name);
    pool.after(0);
  }
  expect(pool.report().isComplete).toBe(true);
}

const draining = (Object.keys(kinds) as Kind[]).filter((kind) => kind !== 'selecting conductor');

describe.each(matrix(draining))('loadBalancerDelay: %s', (kind, it) => {
  function poolOf(policy: PoolPolicy = {}, size = 2): Rollout {
    const pool = kinds[kind]({ loadBalancerDelay: '3m', ...policy }, size);
    pool.pods = [podOf('ReplicaSet', 'web', first)];
    return pool;
  }

  it('evicts no pod before the delay is over, and keeps the label until the node is back', () => {
    const pool = poolOf();
    pool.after(0);
    expect([excluded(pool), pool.state()]).toEqual([[first], 'away 1']);
    // Calico obeys no other value.
    expect(pool.node(first).metadata?.labels?.[label]).toBe('true');
    expect(pool.said()).toContain(
      'node-01 LEAVING_LOAD_BALANCERS: leaving its load balancers until 2026-11-30T12:03',
    );
    pool.after(2);
    expect([pool.pods.length, pool.drained().filter(() => kind !== 'conductor')]).toEqual([1, []]);
    pool.after(1);
    expect([pool.pods.length, pool.drained(), excluded(pool)]).toEqual([0, [first], [first]]);
    pool.succeed(first).after(0);
    expect(excluded(pool)).toEqual([second]);
    finish(pool);
    expect(traces(pool)).toEqual([]);
  });

  it('lets a node without pods wait too, since a DaemonSet may serve the traffic', () => {
    const pool = poolOf();
    pool.pods = [];
    pool.after(0);
    expect(pool.report().nodes[0]?.waitsFor).toBe('LEAVING_LOAD_BALANCERS');
    expect(pool.node(first).metadata?.annotations?.[marks.readySince]).toBeUndefined();
  });

  it('is off by default', () => {
    const pool = poolOf();
    const { loadBalancerDelay: _, ...policy } = pool.policy;
    pool.policy = policy;
    pool.after(0);
    expect([pool.pods.length, traces(pool)]).toEqual([0, []]);
  });

  it.each([
    ['before the update', (pool: Rollout) => pool.change(first, labelled('')).after(0), ''],
    [
      'to true before the update',
      (pool: Rollout) => pool.change(first, labelled('true')).after(0),
      'true',
    ],
    [
      'during the update',
      (pool: Rollout) => [pool.after(0), pool.change(first, labelled('keep'))],
      'keep',
    ],
    [
      'to true over the value gardener-inplace',
      (pool: Rollout) => [pool.after(0), pool.change(first, unclaimed('true'))],
      'true',
    ],
  ])('leaves a label that somebody else set %s', (_, happens, value) => {
    const pool = poolOf({}, 3);
    happens(pool);
    finish(pool);
    expect([excluded(pool), pool.node(first).metadata?.labels?.[label]]).toEqual([[first], value]);
    expect(traces(pool)).toHaveLength(1);
  });

  it.each([
    ['waits', () => undefined],
    ['is being updated', (pool: Rollout) => pool.after(3)],
    ['has failed', (pool: Rollout) => [pool.after(3), pool.fail(first).after(0)]],
  ])('leaves a true that somebody set after removing ours, while the node %s', (state, happens) => {
    const pool = poolOf({}, 3);
    pool.after(0);
    happens(pool);
    pool.change(first, labelled(null)).after(0);
    pool.change(first, labelled('true'));
    if (state === 'has failed') pool.retry(first);
    finish(pool);
    expect([excluded(pool), traces(pool).length]).toEqual([[first], 1]);
  });

  it('keeps the delay and removes the label with the value gardener-inplace', () => {
    const pool = poolOf();
    pool.after(0);
    pool.change(first, unclaimed('gardener-inplace')).after(2);
    expect([excluded(pool), pool.pods.length]).toEqual([[first], 1]);
    finish(pool);
    expect(traces(pool)).toEqual([]);
  });

  it('does not put back a label that somebody removed', () => {
    const pool = poolOf();
    pool.after(0);
    pool.change(first, labelled(null)).after(1);
    expect(excluded(pool)).toEqual([]);
    finish(pool);
  });

  it.each([
    ['there is no other node', [], []],
    [
      'the other is not ready',
      [outsider({ status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } })],
      [],
    ],
    ['the other is cordoned', [outsider({ spec: { unschedulable: true } })], []],
    [
      'the other has the label',
      [outsider({ metadata: { name: 'other', labels: { [label]: '' } } })],
      [],
    ],
    [
      'the other is being removed',
      [
        outsider({
          spec: { taints: [{ key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' }] },
        }),
      ],
      [],
    ],
    ['a node of another pool takes traffic', [outsider()], [first]],
  ])('excludes the only node of a pool unless it is the last: %s', (_, others, expected) => {
    const pool = poolOf({}, 1);
    pool.otherNodes = others;
    pool.after(0);
    expect([excluded(pool), pool.pods.length]).toEqual([expected, expected.length]);
    finish(pool);
  });

  it('never excludes every node when all start together', () => {
    const pool = poolOf({ maxUnavailable: 2 });
    while (pool.step(2)) expect(excluded(pool).length).toBeLessThan(2);
    finish(pool);
  });

  it('loses no label to a program that keeps dying', () => {
    const pool = poolOf();
    for (let round = 0; round < 60 && !pool.report().isComplete; round += 1) {
      if (pool.step(2)) continue;
      pool.minute += 3;
      for (const name of pool
        .drained()
        .filter((each) => pool.node(each).metadata?.labels?.[marks.selected])) {
        pool.succeed(name);
      }
    }
    pool.after(0);
    expect([pool.report().isComplete, traces(pool)]).toEqual([true, []]);
  });

  it('removes the label from a node that is given back, and counts the timeout from the end of the delay', () => {
    const pool = poolOf({
      loadBalancerDelay: '20m',
      drainTimeout: '10m',
      onDrainTimeout: 'give-back',
    });
    pool.evictions = {};
    pool.refusal = () => 'admission webhook "guard" denied the request: no';
    pool.after(0);
    pool.run(28);
    expect(excluded(pool)).toEqual([first]);
    pool.run(6);
    expect(excluded(pool)).not.toContain(first);
    expect(pool.node(first).spec?.unschedulable).toBeFalsy();
  });

  it('deletes no pod for the time that it has waited', () => {
    const pool = poolOf({ loadBalancerDelay: '20m', drainTimeout: '10m', onDrainTimeout: 'force' });
    healthyReplicas(2)(pool);
    pool.evictions = {};
    pool.refusal = () => 'no';
    pool.after(0);
    pool.run(26);
    expect([
      pool.pods.length,
      pool.node(first).metadata?.labels?.[marks.selected] ?? 'true',
    ]).toEqual([1, 'true']);
    expect(pool.report().nodes[0]?.phase).toBe('Draining');
  });

  it('calls nobody during a long delay, and follows a delay that is shortened', () => {
    const pool = poolOf({ loadBalancerDelay: '10h' });
    pool.after(0);
    pool.after(30);
    pool.after(90);
    expect(pool.report().poolStatus).toMatchObject({ state: 'rolling', needsPerson: undefined });
    pool.policy = { ...pool.policy, loadBalancerDelay: '2m' };
    pool.after(0);
    expect(pool.pods).toHaveLength(1);
    pool.after(2);
    expect(pool.pods).toHaveLength(0);
  });

  it('keeps the label on a failed node, and lets its retry begin at once', () => {
    const pool = poolOf();
    pool.after(0);
    pool.after(3);
    pool.fail(first).after(1);
    expect(excluded(pool)).toEqual([first]);
    pool.retry(first).after(0);
    expect(pool.drained()).toEqual([first]);
    finish(pool);
    expect(traces(pool)).toEqual([]);
  });

  it.each([
    ['our label', claimed],
    ['the label with the value gardener-inplace', labelled('gardener-inplace')],
  ])('removes %s from a node that another program returned to service', (_, left) => {
    const pool = poolOf({ loadBalancerDelay: '0s' }, 1);
    finish(pool);
    pool.change(first, left);
    expect(lint(pool.node(first)).map(({ code }) => code)).toEqual(['EXCLUSION_LEFT_BEHIND']);
    pool.after(0);
    expect([traces(pool), lint(pool.node(first))]).toEqual([[], []]);
  });

  it('adds the delay to the forecast of each node', () => {
    expect(
      [poolOf({ loadBalancerDelay: '0s' }), poolOf()].map((pool) => pool.forecast().endsAt),
    ).toEqual(['2026-11-30T12:20:00Z', '2026-11-30T12:26:00Z']);
  });

  if (!kind.startsWith('manual')) {
    it('allows for the delay in a window, although the measured node did not wait', () => {
      const pool = poolOf({ loadBalancerDelay: '20m', window: '11:00-12:35' }, 3);
      expect(pool.change(first, labelled('')).update(first)).toBe(1);
    });
  }

  if (!kind.startsWith('manual')) {
    it.each([
      ['3m', 1],
      ['6m', 0],
    ])(
      'with a delay of %s, starts %d node in a window of 15 minutes',
      (loadBalancerDelay, starts) => {
        expect(poolOf({ loadBalancerDelay, window: '11:00-12:15' }).after(0)).toBe(starts);
      },
    );
  }
});

describe('other ways back into the load balancers', () => {
  function conducted(minutes: number): Conducted {
    const pool = Object.assign(new Conducted({ loadBalancerDelay: '3m' }, 2), { evictions: {} });
    pool.after(0);
    pool.after(minutes);
    expect(excluded(pool)).toEqual([first]);
    return pool;
  }

  it.each([
    ['before', 1, ''],
    ['after', 3, 'away 1'],
  ])('a conductor stops %s it has handed the node over', (_, minutes, state) => {
    const pool = conducted(minutes);
    pool.send(withdrawalWrites(pool.snapshot()));
    expect([traces(pool), pool.state()]).toEqual([[], state]);
  });

  it('a conductor that takes over excludes the node again', () => {
    const pool = conducted(3);
    pool.send(withdrawalWrites(pool.snapshot()));
    pool.after(0);
    expect(excluded(pool)).toEqual([first]);
    finish(pool);
    expect(traces(pool)).toEqual([]);
  });

  it('a user sets aside and uncordons a failed node that has left its pool', () => {
    const pool = new Plain({ loadBalancerDelay: '3m' }, 3);
    pool.after(0);
    pool.after(3);
    pool
      .fail(first)
      .change(first, { metadata: { labels: pool.labels('other') } })
      .after(0);
    expect(pool.setAside(first, { as: 'repair' })).toBeUndefined();
    pool.after(0);
    expect(excluded(pool)).toContain(first);
    pool.change(first, { spec: null }).after(0);
    expect(excluded(pool)).not.toContain(first);
  });

  it('a user holds the node that a conductor drains', () => {
    const pool = conducted(1);
    pool.change(first, holdPatch({ reason: 'later' })).after(0);
    expect(excluded(pool)).toEqual([second]);
  });

  it('the node leaves its pool', () => {
    const pool = new Plain({ loadBalancerDelay: '3m' }, 3);
    pool.after(0);
    pool.change(first, { metadata: { labels: pool.labels('other') } }).after(0);
    expect(excluded(pool)).toEqual([second]);
  });

  it.each([
    ['while it waits', () => undefined],
    [
      'and a user uncordons the failed node',
      (pool: Rollout) => [
        pool.after(3),
        pool.fail(first).after(0),
        pool.change(first, { spec: null }),
      ],
    ],
  ])('its InPlacePool is deleted %s', (_, happens) => {
    const pool = kinds.InPlacePool({ loadBalancerDelay: '3m' }, 2);
    pool.after(0);
    happens(pool);
    expect(excluded(pool)).toEqual([first]);
    while (
      pool.send(...planOrphanedNodes(pool.nodes, [], pool.time()).map(({ writes }) => writes))
    );
    expect(traces(pool)).toEqual([]);
  });
});
