import type { Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { decodeNode, lint } from '@gardener-inplace/node-state';
import { readiness } from '@gardener-inplace/node-state/agent';
import type { PoolPolicy } from '../../../src/index.js';
import { budget, pod } from '../../support/builders.js';
import { nodeNamed, notReady, Pool } from './pool.js';

const web = (node: string) =>
  pod(node, {
    metadata: { uid: `web-${node}` },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });

describe('a rollout of nodes without Machines', () => {
  it.each(['shipped', 'gep'] as const)(
    'drains, updates and releases each node once, in the vocabulary %s',
    (vocabulary) => {
      const pool = new Pool('abc', { vocabulary }, {}, [web('a'), web('b'), web('c')]).settle();
      expect(readiness(pool.node('a'))).toMatchObject({ ready: true, vocabulary, target: 'v2' });
      expect([pool.away(), pool.evicted, pool.state()]).toEqual([
        'a',
        ['evict web-a'],
        'NO_FREE_SLOT',
      ]);
      expect(pool.finish()).toEqual(['a', 'b', 'c']);
      expect([pool.away(), pool.reached(), pool.all().flatMap((node) => lint(node))]).toEqual([
        '',
        ['v2', 'v2', 'v2'],
        [],
      ]);
      expect(pool.all().map(({ metadata }) => metadata?.labels)).toEqual(
        Array(3).fill({ pool: 'metal' }),
      );
      expect(pool.plan()).toMatchObject({
        isComplete: true,
        blocker: undefined,
        decisions: [],
        requeueAfter: undefined,
      });
      expect(JSON.parse(pool.record!)).toEqual({ version: 1, templateHash: 'v2', selected: {} });
    },
  );

  it.each<[PoolPolicy['maxUnavailable'], string]>([
    [undefined, 'a'],
    [2, 'ab'],
    [9, 'abcde'],
    ['50%', 'ab'],
    ['1%', 'a'],
    ['100%', 'abcde'],
    [0, ''],
  ])('with maxUnavailable %s, five nodes begin with "%s"', (maxUnavailable, unavailable) => {
    expect(
      new Pool('abcde', maxUnavailable === undefined ? {} : { maxUnavailable }).settle().away(),
    ).toBe(unavailable);
  });

  it.each([
    ['not ready', notReady],
    ['cordoned by someone else', { spec: { unschedulable: true } }],
    [
      'being deleted',
      { metadata: { deletionTimestamp: '2026-12-01T11:00:00Z', finalizers: ['keep'] } },
    ],
  ])('a node that is %s uses a slot, and is not started', (_, patch) => {
    const pool = new Pool('abc', { maxUnavailable: 2 }).patch('a', patch);
    expect([pool.finish(), pool.plan().isComplete]).toEqual([['b', 'c'], false]);
    expect(pool.plan().blocker).toBeDefined();
  });

  it.each([0, 1, 2])(
    'keeps the limit and ends if the caller dies after %i writes of every other plan',
    (writes) => {
      const pool = new Pool('abc', { maxUnavailable: 2, canary: 1, soak: '0s' }, {}, [
        web('a'),
        web('b'),
      ]);
      const updates: string[] = [];
      for (let round = 0; round < 100 && pool.state() !== 'complete'; round += 1) {
        if (pool.state() === 'CANARY_TRIAL') pool.minute += 1;
        pool.step(round % 2 === 0 ? writes : Infinity);
        expect(pool.away().length).toBeLessThanOrEqual(updates.length === 0 ? 1 : 2);
        updates.push(...pool.inPhase('Ready'));
        for (const name of pool.inPhase('Ready')) pool.event(name, 'update-succeeded');
      }
      expect([pool.state(), updates.sort()]).toEqual(['complete', ['a', 'b', 'c']]);
    },
  );

  it('suggests the name of a misspelt field', () => {
    const pool = new Pool('a');
    pool.facts = { setaside: {} } as never;
    expect(() => pool.plan()).toThrow(
      new TypeError('planNodes: unknown field "setaside": did you mean "setAside"?'),
    );
  });

  it('says that an empty pool is empty, and does not poll it', () => {
    const blocker = {
      code: 'NOTHING_TO_SELECT',
      cause: 'the pool has no nodes',
      help: 'check which nodes you pass as "nodes"',
    };
    expect(new Pool('').plan()).toMatchObject({
      isComplete: false,
      blocker,
      decisions: [],
      nodes: [],
      requeueAfter: undefined,
    });
  });
});

describe('disruption budgets', () => {
  const withBudget = (allowed: number, policy: PoolPolicy = {}): Pool => {
    const pool = new Pool('ab', { maxUnavailable: 2, ...policy }, {}, [web('a'), web('b')]);
    pool.facts = { budgets: [budget(2, allowed)] };
    return pool;
  };

  it.each([
    [1, 'a'],
    [2, 'ab'],
  ])('a budget that allows %i starts "%s"', (allowed, unavailable) => {
    const pool = withBudget(allowed);
    pool.isProtected = true;
    expect(pool.settle().away()).toBe(unavailable);
  });

  it('counts the drain of a node in another pool', () => {
    const other = new Pool('z').settle().node('z');
    const nodes = [
      nodeNamed('a'),
      {
        ...other,
        metadata: { ...other.metadata, labels: { ...other.metadata?.labels, pool: 'other' } },
      },
    ];
    const pool = new Pool(nodes, {}, {}, [web('a'), web('z')]);
    pool.facts = { budgets: [budget(2, 1)] };
    expect(pool.settle().away()).toBe('z');
  });

  it('gives a node back if its budget closes during the drain, and deletes no pod', () => {
    const pool = withBudget(1, { maxUnavailable: 1 });
    pool.isProtected = true;
    pool.settle().facts = { budgets: [budget(1, 0)] };
    // The other node is behind the same budget.
    expect([pool.settle(121).away(), pool.settle(30).away()]).toEqual(['', 'a']);
    expect([pool.evicted, pool.inPhase('Candidate')]).toEqual([[], ['b']]);
    Object.assign(pool, { isProtected: false, facts: { budgets: [budget(2, 1)] } });
    expect([[...pool.settle(31).finish()].sort(), pool.state()]).toEqual([['a', 'b'], 'complete']);
  });

  it('waits with a refused eviction until its answer says so', () => {
    const pool = withBudget(1);
    pool.isProtected = true;
    const evictions = {
      'web-a': { outcome: 'blocked', detail: 'not now', retryAt: '2026-12-01T12:00:07Z' },
    } as const;
    expect(pool.settle().plan().decisions).toMatchObject([{ kind: 'drain' }]);
    pool.facts = { ...pool.facts, evictions };
    expect(pool.settle().plan()).toMatchObject({ decisions: [], requeueAfter: 7000 });
  });
});

describe('a failed update', () => {
  const failures: Readonly<Record<string, (pool: Pool) => Pool>> = {
    'the agent reports a failure': (pool) =>
      pool.event('a', 'attempt-started').event('a', 'update-failed').settle(1),
    'the agent never starts': (pool) => pool.settle(21),
    'the agent never ends': (pool) => pool.event('a', 'attempt-started').settle(21),
  };

  describe.each(Object.entries(failures))('%s', (_, fail) => {
    const failed = (): Pool => fail(new Pool('ab').settle());

    it('tells the pool to retry it, not to wait for its slot', () => {
      expect(failed().plan().blocker).toMatchObject({
        code: 'NO_FREE_SLOT',
        action: { type: 'retry', node: 'a' },
      });
    });

    it('keeps its slot', () => {
      const pool = failed().settle(600);
      expect([pool.inPhase('Failed'), pool.away(), readiness(pool.node('a')).ready]).toEqual([
        ['a'],
        'a',
        false,
      ]);
      expect(pool.state()).toBe('NO_FREE_SLOT');
    });

    it('is updated again after a retry', () => {
      const pool = failed().settle(1).event('a', 'retry-requested').settle();
      if (pool.inPhase('Updating').length > 0) pool.event('a', 'update-succeeded');
      expect([pool.finish().at(-1), pool.reached(), pool.state()]).toEqual([
        'b',
        ['v2', 'v2'],
        'complete',
      ]);
    });

    it('ends with a late success', () => {
      const pool = failed().event('a', 'update-succeeded');
      expect([pool.finish(), pool.state()]).toEqual([['b'], 'complete']);
    });

    it('is updated to a new target in the same slot', () => {
      const pool = Object.assign(failed(), { target: 'v3' });
      expect([pool.settle(1).finish(), pool.reached()]).toEqual([
        ['a', 'b'],
        ['v3', 'v3'],
      ]);
    });
  });

  it('does not take the success of another target', () => {
    const pool = new Pool('ab', { maximumRejectedResults: 1 }).settle();
    expect(pool.event('a', 'update-succeeded', 'v1').settle(1).inPhase('Ready')).toEqual(['a']);
    expect(pool.event('a', 'update-succeeded', 'v1').settle(1).inPhase('Failed')).toEqual(['a']);
    expect(pool.reached()).toEqual([undefined, undefined]);
  });
});

describe("the pool's blocker, when no node is left to start,", () => {
  it.each<[string, (pool: Pool) => Pool, string]>([
    ['is being updated', (pool) => pool, 'AGENT'],
    ['has failed', (pool) => pool.event('b', 'update-failed').settle(), 'FAILED'],
  ])('is that of the last node if it %s', (_, reach, code) => {
    expect(reach(new Pool('ab').settle().update('a')).state()).toBe(code);
  });

  it('is that of a failed node before that of a running update', () => {
    expect(
      new Pool('ab', { maxUnavailable: 2 }).settle().event('b', 'update-failed').settle().state(),
    ).toBe('FAILED');
  });
});

describe('a change of target', () => {
  const moments: Readonly<Record<string, (pool: Pool) => unknown>> = {
    'are candidates': (pool) => pool.step(),
    'have a slot in the record only': (pool) => pool.step() && pool.step(0),
    'are claimed': (pool) => pool.step() && pool.step(),
    'are ready': (pool) => pool.settle(),
    'are updating': (pool) => pool.settle().event('a', 'attempt-started'),
    'have succeeded': (pool) => pool.settle().event('a', 'update-succeeded'),
    'have failed': (pool) => pool.settle().event('a', 'update-failed').settle(),
    'have timed out': (pool) => pool.settle().settle(21),
    'are half done': (pool) => pool.settle().update('a'),
    'are done': (pool) => pool.finish(),
  };

  describe.each(['v3', 'v1', 'os@sha256:0a'])('from v1 over v2 to %s', (target) => {
    it.each(Object.entries(moments))(
      'while nodes %s ends with every node on that target',
      (_, reach) => {
        const pool = Object.assign(new Pool('ab'), { target: 'v1' });
        pool.finish();
        Object.assign(pool, { target: 'v2', minute: 10 });
        reach(pool);
        Object.assign(pool, { target }).settle(1);
        for (const name of pool.inPhase('Updating')) pool.event(name, 'update-succeeded');
        pool.finish();
        const lastRuns = pool.all().map((node) => decodeNode(node).marks.attempt?.target);
        expect([pool.state(), pool.away(), ...pool.reached(), ...lastRuns]).toEqual([
          'complete',
          '',
          ...Array(4).fill(target),
        ]);
      },
    );
  });

  it('a revert releases a drained node instead of marking it ready', () => {
    const pool = new Pool('a');
    pool.finish();
    pool.target = 'v3';
    while (pool.inPhase('Draining').length === 0) pool.step();
    pool.target = 'v2';
    expect([pool.finish(), pool.state()]).toEqual([[], 'complete']);
  });

  it('a revert updates only the nodes that were touched', () => {
    const pool = Object.assign(new Pool('abc'), { target: 'v1' });
    pool.finish();
    Object.assign(pool, { target: 'v2' }).settle(1).event('a', 'update-failed').settle();
    expect(Object.assign(pool, { target: 'v1' }).settle(1).finish()).toEqual(['a']);
  });
});

describe('isUpdated', () => {
  const kubelet = (kubeletVersion: string) => ({ status: { nodeInfo: { kubeletVersion } } });
  const isUpdated = ({ status }: Node): boolean => status?.nodeInfo?.kubeletVersion === 'v2';

  it('leaves out a node that runs the target', () => {
    const pool = new Pool('abc', {}, { isUpdated }).patch('b', kubelet('v2'));
    expect([pool.finish(kubelet('v2')), pool.state()]).toEqual([['a', 'c'], 'complete']);
  });

  it('holds a success back until it is true', () => {
    const pool = new Pool('ab', {}, { isUpdated }).settle().update('a');
    expect([pool.away(), pool.blockerOf('a')?.code]).toEqual(['a', 'UNCONFIRMED']);
    expect(pool.patch('a', kubelet('v2')).settle().away()).toBe('b');
  });

  it('does not end an update before the agent reports', () => {
    const pool = new Pool('ab', {}, { isUpdated }).settle().event('a', 'attempt-started');
    expect(pool.patch('a', kubelet('v2')).settle(1).away()).toBe('a');
  });

  it('updates a node again that has fallen back', () => {
    const pool = new Pool('ab', {}, { isUpdated });
    pool.finish(kubelet('v2'));
    expect([pool.patch('a', kubelet('v1')).settle(1).finish(kubelet('v2')), pool.state()]).toEqual([
      ['a'],
      'complete',
    ]);
  });
});
