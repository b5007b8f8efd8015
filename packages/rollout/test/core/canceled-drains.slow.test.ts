// A user cancels a drain, or the drain loses its purpose.
import { marks } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state';
import { describe, expect, it } from '@jest/globals';
import { type Hold, holdPatch, planNodes, type PoolPolicy } from '../../src/index.js';
import { type Kind, kinds } from '../stories/kinds.js';
import { Plain } from '../stories/plain-pools.js';
import { first, notReady, podOf, type Rollout, second, third } from '../stories/world.js';
import { Caller, url } from './calls/caller.js';

/** The first node gets a pod, and a webhook refuses to let it go. */
function block<Pool extends Rollout>(pool: Pool): Pool {
  pool.pods = [podOf('ReplicaSet', 'shop', first)];
  pool.refusal = () => 'no';
  pool.evictions = {};
  return pool;
}

/** The drain of the first node makes no progress. */
function stuck<Pool extends Rollout>(pool: Pool): Pool {
  block(pool).after(0);
  expect(pool.state()).toBe('away 1');
  return pool;
}

const stuckPool = (kind: Kind, policy: PoolPolicy = {}): Rollout => stuck(kinds[kind](policy, 3));

const hold = (pool: Rollout, given: Hold | undefined, name = first): Rollout =>
  pool.change(name, holdPatch(given));
const isCordoned = (pool: Rollout): boolean => pool.node(first).spec?.unschedulable === true;

const forced = { drainTimeout: '20m', onDrainTimeout: 'force' } as const;
const claiming = [
  'Machines',
  'manual Machines',
  'planNodes',
  'InPlacePool',
  'manual InPlacePool',
] as const;

describe.each([...claiming, 'conductor'] as const)('%s', (kind) => {
  it('gives the node back, deletes no pod, updates the others, and the node after its release', () => {
    const pool = hold(stuckPool(kind, forced), { cancelDrain: true });
    pool.after(0);
    expect(isCordoned(pool)).toBe(false);
    pool.update(second);
    pool.update(third);
    pool.run(30);
    expect([pool.state(), pool.pods.length, pool.report().poolStatus.state]).toEqual([
      '',
      1,
      'held',
    ]);

    pool.refusal = () => undefined;
    hold(pool, undefined).update(first);
    pool.after(10);
    expect([pool.started, pool.report().isComplete]).toEqual([[first, second, third, first], true]);
  });
});

describe.each(claiming)('%s', (kind) => {
  it.each<[string, Hold]>([
    ['a plain hold', {}],
    ['a hold that has expired', { cancelDrain: true, until: '2026-11-30T11:00:00Z' }],
  ])('goes on under %s', (_, given) => {
    const pool = hold(stuckPool(kind), given);
    pool.refusal = () => undefined;
    pool.after(2);
    expect(pool.drained()).toEqual([first]);
  });

  it('does not take back an order', () => {
    const pool = kinds[kind]({}, 3);
    pool.after(0);
    hold(pool, { cancelDrain: true }).after(0);
    expect(pool.drained()).toEqual([first]);
  });

  it('keeps a node that may be half updated', () => {
    const pool = kinds[kind]({}, 3);
    pool.after(0);
    pool.fail(first).after(1);
    hold(pool.retry(first), { cancelDrain: true }).after(1);
    expect([isCordoned(pool), pool.drained()]).toEqual([true, [first]]);
  });

  it('keeps it even if an earlier drain for that version was canceled, and the version has changed since', () => {
    const pool = hold(stuck(kinds[kind]({}, 1)), { cancelDrain: true });
    pool.after(1);
    pool.refusal = () => undefined;
    hold(pool, undefined).run(4).fail(first).after(1);
    hold(pool, { cancelDrain: true }).newVersion().after(1);
    expect(isCordoned(pool)).toBe(true);
  });

  it('keeps it at the timeout of a blocked retry, and updates it once its pod has left', () => {
    const pool = kinds[kind]({ drainTimeout: '20m', onDrainTimeout: 'give-back' }, 1);
    pool.after(0);
    pool.fail(first).after(1);
    block(pool).retry(first).run(30);
    expect([isCordoned(pool), pool.drained(), pool.said()]).toEqual([
      true,
      [],
      expect.not.stringContaining('is canceled at'),
    ]);

    pool.refusal = () => undefined;
    pool.run(10).update(first);
    pool.after(10);
    expect(pool.report().isComplete).toBe(true);
  });

  it('gives it back at the timeout if its last update ran under another orchestrator', () => {
    const attempt = JSON.stringify({
      bootID: 'b',
      started: '2026-01-01T00:00:00Z',
      ended: '2026-01-01T00:10:00Z',
    });
    const pool = kinds[kind]({ drainTimeout: '20m', onDrainTimeout: 'give-back' }, 1);
    stuck(pool.change(first, { metadata: { annotations: { [marks.attempt]: attempt } } })).run(30);
    expect(isCordoned(pool)).toBe(false);
  });

  it('says that the node is about to come back', () => {
    expect(hold(stuckPool(kind), { cancelDrain: true }).said()).toContain(
      'a hold has canceled its drain, so it is uncordoned next',
    );
  });
});

it.each(['Machines', 'planNodes', 'InPlacePool'] as const)(
  '%s: a pause does not keep the node',
  (kind) => {
    const pool = hold(stuckPool(kind).pause(true), { cancelDrain: true });
    expect(pool.stateAfter(0)).toBe('');
  },
);

it("takes back a user's selection, so that a release starts no drain", () => {
  const pool = stuckPool('manual InPlacePool');
  pool.isAttended = false;
  hold(pool, { cancelDrain: true }).after(0);
  hold(pool, undefined).after(0);
  expect(decodeNode(pool.node(first)).phase).toBe('Candidate');
});

it('gives back a node whose agent never began, and which an earlier version had updated', () => {
  const pool = kinds.InPlacePool({ updateTimeout: '20m' }, 1);
  pool.update(first);
  pool.run(10).newVersion().run(30);
  block(pool).retry(first).after(1);
  expect(isCordoned(pool)).toBe(true);
  hold(pool, { cancelDrain: true }).after(1);
  expect(isCordoned(pool)).toBe(false);
});

it('lets no node follow a canary that asked again, was given back, and cannot answer', () => {
  const pool = kinds.InPlacePool({ canary: 1, soak: '10m' }, 3);
  pool.update(first);
  block(pool).updated.delete(first);
  pool.after(1);
  expect(isCordoned(pool)).toBe(true);
  const report = JSON.parse(pool.node(first).metadata!.annotations![marks.hostReport]!) as object;
  pool.silent.add(first);
  pool.change(first, {
    metadata: {
      annotations: { [marks.hostReport]: JSON.stringify({ ...report, state: 'error' }) },
    },
  });
  hold(pool, { cancelDrain: true }).run(60);
  expect([isCordoned(pool), pool.started]).toEqual([false, [first, first]]);
});

it('gives back a node that has asked again in the round in which it was updated', () => {
  const pool = kinds.InPlacePool({}, 3);
  pool.update(first);
  pool.updated.delete(first);
  const reached = decodeNode(pool.node(first)).marks.attempt!.target;
  block(pool).update(second);
  if (pool.drained().includes(third)) pool.update(third);
  expect([isCordoned(pool), decodeNode(pool.node(first)).marks.claim?.target]).toEqual([
    true,
    reached,
  ]);
  hold(pool, { cancelDrain: true }).after(0);
  expect(isCordoned(pool)).toBe(false);
});

it.each<[string, (pool: Rollout) => unknown]>([
  [
    'an invalid policy',
    (pool) => {
      pool.policy = { soak: 'long' };
    },
  ],
  ['a damaged record', (pool) => pool.setRecord('{')],
])('gives the node back in a pool with %s', (_, damage) => {
  const pool = stuckPool('InPlacePool');
  damage(pool);
  expect([pool.stateAfter(1), hold(pool, { cancelDrain: true }).stateAfter(0)]).toEqual([
    'away 1',
    '',
  ]);
});

it('does not wait for an agent that has not answered its claim', () => {
  const pool = stuckPool('InPlacePool');
  pool.silent.add(first);
  const report = JSON.parse(pool.node(first).metadata!.annotations![marks.hostReport]!) as object;
  pool
    .change(first, {
      metadata: { annotations: { [marks.hostReport]: JSON.stringify({ ...report, heard: '' }) } },
    })
    .after(0);
  expect(pool.said()).toContain('until the agent has answered');
  hold(pool, { cancelDrain: true }).after(0);
  expect(isCordoned(pool)).toBe(false);
});

describe('a draining host that has become up to date', () => {
  const rebootByHand = (pool: Rollout): Rollout => {
    pool.updated.add(first);
    return pool;
  };

  it.each(['InPlacePool', 'manual InPlacePool'] as const)(
    '%s: keeps its pod, and the pool completes',
    (kind) => {
      const pool = rebootByHand(stuckPool(kind, forced));
      pool.after(0);
      expect([isCordoned(pool), decodeNode(pool.node(first)).phase]).toEqual([false, 'Idle']);
      pool.update(second);
      pool.update(third);
      expect([pool.run(30).pods.length, pool.report().isComplete]).toEqual([1, true]);
    },
  );

  it('is no canary: the next node goes alone, and soaks', () => {
    const pool = rebootByHand(
      stuckPool('InPlacePool', { canary: 1, soak: '1h', maxUnavailable: 2 }),
    );
    expect(pool.stateAfter(0)).toBe('away 2');
    pool.update(second);
    expect([pool.stateAfter(59), pool.stateAfter(1)]).toEqual(['', 'away 3']);
  });

  it.each(['before', 'after'])(
    'is not held against the version if it is down %s its report',
    (when) => {
      const pool = stuckPool('InPlacePool', { canary: 1, soak: '10m', maxUnavailable: 2 });
      if (when === 'after') rebootByHand(pool).after(1);
      rebootByHand(pool.change(first, notReady)).run(8);
      expect([pool.state(), pool.said()]).toEqual([
        'away 2',
        expect.not.stringMatching(/degraded|unhealthy/),
      ]);
    },
  );

  it('counts as canceled for the hooks', () => {
    const pool = kinds.InPlacePool({ hooks: [{ name: 'noout', url }] }, 1);
    const caller = new Caller(pool);
    rebootByHand(stuck(pool)).after(0);
    expect(caller.hooks).toEqual([`noout before ${first} 0`, `noout cancelled ${first} 0`]);
  });

  it('stays if an attempt is open', () => {
    const pool = kinds.InPlacePool({}, 3);
    pool.after(0);
    pool.fail(first).after(1);
    rebootByHand(pool.retry(first)).after(1);
    expect(pool.drained()).toEqual([first]);
  });

  it('stays if it is retried before its failure was seen, and an earlier drain was canceled', () => {
    const pool = hold(stuck(kinds.InPlacePool({}, 1)), { cancelDrain: true });
    pool.after(1);
    pool.refusal = () => undefined;
    hold(pool, undefined).run(4).fail(first).retry(first);
    rebootByHand(pool).after(1);
    expect(pool.drained()).toEqual([first]);
  });

  it('stays if it has a request', () => {
    const pool = stuckPool('InPlacePool');
    pool.silent.add(first);
    const report = JSON.parse(pool.node(first).metadata!.annotations![marks.hostReport]!) as object;
    const annotations = {
      [marks.updateRequest]: 'true',
      [marks.hostReport]: JSON.stringify({ ...report, onRequest: true, agentLevel: 5 }),
    };
    pool.change(first, { metadata: { annotations } }).after(0);
    expect([isCordoned(pool), pool.started]).toEqual([true, [first]]);
  });

  class Judged extends Plain {
    override plan() {
      return planNodes(this.snapshot(), this.policy, this.time(), {
        isUpdated: ({ metadata }) => this.updated.has(metadata!.name!),
      });
    }
  }

  it("planNodes: is given back by the caller's isUpdated", () => {
    const pool = rebootByHand(stuck(new Judged(forced, 1)));
    expect([pool.run(30).state(), pool.pods.length, pool.report().isComplete]).toEqual([
      '',
      1,
      true,
    ]);
  });

  it('planNodes: is updated again on a retry, even if no attempt is recorded and its pods stay', () => {
    const pool = new Judged({ drainPodSelector: 'none' }, 1);
    pool.pods = [podOf('ReplicaSet', 'shop', first)];
    pool.after(0);
    rebootByHand(pool)
      .fail(first)
      .change(first, { metadata: { annotations: { [marks.attempt]: null } } })
      .after(1);
    pool.retry(first).after(1);
    expect(pool.drained()).toEqual([first]);
  });
});
