import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { awaitedWorkloads } from '../../../src/reading.js';
import type { SetAside } from '../../../src/index.js';
import { pod } from '../../support/builders.js';
import { gpus, nodeNamed, notReady, Pool } from './pool.js';

/** `a` has been back since 12:01. */
const soaking = (nodes = 'abc'): Pool =>
  new Pool(nodes, { maxUnavailable: 2, canary: 1, soak: '1h' }).settle().update('a');

const setAside = (pool: Pool, name: string, as: SetAside['as']): Pool =>
  Object.assign(pool, { facts: { setAside: { [name]: { as } } } });

describe('canaries and windows', () => {
  it('starts the others when the canary has soaked, and asks for a live read of it', () => {
    const pool = soaking();
    expect(pool.plan()).toMatchObject({
      blocker: { code: 'SOAKING', until: '2026-12-01T13:01:00Z' },
      reliesOn: ['a'],
    });
    expect([pool.settle(59).away(), pool.settle(1).away()]).toEqual(['', 'bc']);
  });

  it('is not complete before the last node has soaked', () => {
    const pool = soaking('a');
    expect([pool.state(), pool.plan().requeueAfter, pool.settle(60).state()]).toEqual([
      'SOAKING',
      15_000,
      'complete',
    ]);
  });

  it('keeps the autoscaler from the canary only while it soaks', () => {
    const pool = soaking();
    const protection = () =>
      pool.node('a').metadata?.annotations?.[marks.autoscalerScaleDownDisabled];
    expect([protection(), pool.settle(60) && protection()]).toEqual(['true', undefined]);
  });

  it('soaks again for a new target', () => {
    const pool = Object.assign(soaking(), { target: 'v3' }).settle(59);
    expect([pool.finish().length, pool.settle(59).state()]).toEqual([1, 'SOAKING']);
  });

  it('starts nodes only in the window', () => {
    const pool = new Pool('ab', { window: { start: '22:00', end: '04:00' } }).settle();
    expect(pool.plan().blocker).toMatchObject({
      code: 'WINDOW_CLOSED',
      until: '2026-12-01T22:00:00Z',
    });
    expect([pool.away(), pool.settle(600).away()]).toEqual(['', 'a']);
  });

  it("starts nodes in the Shoot's window only if it is known", () => {
    const pool = new Pool('a', { window: 'shoot' });
    expect(pool.settle().away()).toBe('');
    pool.facts = { shootInfo: { maintenanceBegin: '110000+0000', maintenanceEnd: '150000+0000' } };
    expect(pool.settle().away()).toBe('a');
  });
});

describe('a bad version reaches no second node', () => {
  it.each<[string, () => Pool, string, SetAside['as']]>([
    ['loses a device as a canary', () => soaking().patch('a', gpus(7)), 'NODE_WORSE', 'accepted'],
    ['goes down as a canary', () => soaking().patch('a', notReady), 'NODE_WORSE', 'repair'],
    ['disappears as a canary', () => soaking().remove('a'), 'NODE_LOST', 'gone'],
  ])('if the first %s, until it is set aside', (_, reach, code, as) => {
    const pool = reach().settle().settle(600);
    expect([pool.inPhase('Candidate'), pool.blockerOf('a')?.code, pool.plan().isComplete]).toEqual([
      ['b', 'c'],
      code,
      false,
    ]);
    setAside(pool, 'a', as).finish();
    pool.settle(60).finish();
    expect([pool.reached().slice(-2), pool.state()]).toEqual([['v2', 'v2'], 'complete']);
  });

  it('is not complete if its only node is lost', () => {
    const pool = new Pool('a').settle().remove('a').settle();
    expect(pool.plan()).toMatchObject({
      isComplete: false,
      blocker: { code: 'NODE_LOST' },
      requeueAfter: 15_000,
    });
  });
});

describe('the members of the pool', () => {
  const leave = { metadata: { labels: { pool: 'other' } } };

  it('a node that joins is updated once, also after the end', () => {
    const pool = new Pool('a');
    pool.finish();
    expect([pool.add(nodeNamed('b')).finish(), pool.state()]).toEqual([['b'], 'complete']);
  });

  it('a lost node that registers again is updated in the slot that it kept', () => {
    const pool = new Pool('ab').settle().remove('a').settle(1);
    expect([pool.add(nodeNamed('a')).finish(), pool.state()]).toEqual([['a', 'b'], 'complete']);
  });

  it.each([
    ['a candidate', 'c', ['b']],
    ['an updated node', 'a', ['b', 'c']],
  ])('%s may be removed', (_, name, waves) => {
    const pool = new Pool('abc').settle().update('a').remove(name);
    expect([pool.finish(), pool.state()]).toEqual([waves, 'complete']);
  });

  it('a canary that the autoscaler removes is replaced by another', () => {
    const taints = [{ key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' }];
    const pool = soaking().patch('a', { spec: { taints } }).settle().remove('a');
    expect([pool.finish(), pool.state()]).toEqual([['b'], 'SOAKING']);
  });

  it('a node that leaves with a slot is given back', () => {
    const pool = new Pool('ab').settle().patch('a', leave);
    expect([pool.finish(), pool.state(), pool.away(), pool.inPhase('Idle')]).toEqual([
      ['b'],
      'complete',
      '',
      ['a', 'b'],
    ]);
  });

  it('a node that leaves while its agent is at work stays cordoned until the agent reports', () => {
    const pool = new Pool('ab').settle().event('a', 'attempt-started').patch('a', leave).settle(1);
    expect(pool.away()).toContain('a');
    pool.event('a', 'update-succeeded').finish();
    expect([pool.away(), pool.state()]).toEqual(['', 'complete']);
  });

  it('the rollout is not complete before a node that left has been given back', () => {
    const pool = new Pool('ab')
      .settle()
      .update('a')
      .event('b', 'attempt-started')
      .patch('b', leave)
      .settle(1);
    expect(pool.plan()).toMatchObject({
      isComplete: false,
      blocker: { code: 'AGENT', cause: expect.stringContaining('b left the pool') },
    });
    expect([pool.event('b', 'update-succeeded').settle().state(), pool.away()]).toEqual([
      'complete',
      '',
    ]);
  });

  it('without otherNodes, a node that leaves with a slot counts as lost', () => {
    const pool = Object.assign(new Pool('ab'), { facts: { otherNodes: [] } });
    expect([pool.settle().patch('a', leave).settle().away(), pool.blockerOf('a')?.code]).toEqual([
      'a',
      'NODE_LOST',
    ]);
  });

  it('a node that is deleted during its drain does not claim that its pods are evicted next', () => {
    const pool = Object.assign(new Pool('a', {}, {}, [pod('a')]), { isProtected: true }).settle();
    pool.patch('a', { metadata: { deletionTimestamp: pool.now() } }).settle();
    expect([pool.plan().decisions, pool.blockerOf('a')?.cause]).toEqual([
      [],
      expect.stringContaining('the node is being deleted'),
    ]);
  });
});

describe('waitForPods', () => {
  it('names the workload whose pod is missing, and goes on if it was scaled down', () => {
    const web = pod('a', {
      metadata: { uid: 'web-a' },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    });
    const pool = new Pool('ab', { waitForPods: true }, {}, [web]).settle().update('a');
    expect([pool.state(), awaitedWorkloads(pool.snapshot())]).toMatchObject([
      'PODS_NOT_READY',
      [
        {
          uid: 'web',
          resource: { kind: 'ReplicaSet' },
          object: { namespace: 'shop', name: 'web' },
        },
      ],
    ]);
    expect(Object.assign(pool, { facts: { replicas: { web: 0 } } }).finish()).toEqual(['b']);
  });

  it.each([undefined, 'damaged'])('awaits nothing with the record %s', (record) => {
    expect(awaitedWorkloads({ record, pods: [] })).toEqual([]);
  });
});
