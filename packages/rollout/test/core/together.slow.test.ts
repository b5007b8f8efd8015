import { marks, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { stagingOf } from '@gardener-inplace/node-state/agent';
import { holdPatch, type PoolPolicy } from '../../src/index.js';
import { first } from '../stories/world.js';
import { pod } from '../support/pool-builder.js';
import { drivers, job, poolWith, wavesOf, withLaterJobs } from './jobs.js';

// Closed nodes, windows, staging, checks and hooks in one rollout.

const url = 'https://ceph.example';
const checks = [{ name: 'calm', url, when: 'before' }] as const;
const hooks = [{ name: 'noout', url }] as const;
const window = { start: '12:00', end: '14:00' };
const hours = 60;

const slow = (pod: Pod, minutes: number): Pod => ({
  ...pod,
  spec: { ...pod.spec, terminationGracePeriodSeconds: minutes * 60 },
});

const staging = (state: 'waiting' | 'staged') => {
  const report = { state, checksum: 'new', os: state === 'waiting' ? 'wanted' : 'begun' };
  return { metadata: { annotations: { [marks.staging]: JSON.stringify(report) } } };
};

describe.each(drivers)('features together (%s)', (driver) => {
  /**
   * With a caller that answers one call at a time. `hooks` has the node's number and the event of
   * each hook that was called.
   */
  function poolOf(size: number, pods: readonly Pod[], policy: PoolPolicy) {
    const plain = poolWith(driver, size, pods, {
      podHoldTimeout: '30m',
      expectedNodeDuration: '10m',
      ...policy,
    });
    const pool = Object.assign(plain, { isCheckOpen: true, hooks: [] as string[] });
    pool.onRest = () => {
      const call = pool.calls().find(({ id }) => pool.answers[id]?.at !== pool.time());
      if (call === undefined) return false;
      if (call.kind === 'hook') pool.hooks.push(`${call.node.at(-1)} ${call.outcome ?? call.when}`);
      pool.answers = {
        ...pool.answers,
        [call.id]: {
          isOk: call.kind === 'hook' || pool.isCheckOpen,
          detail: 'answered',
          at: pool.time(),
        },
      };
      return true;
    };
    return pool;
  }

  it.each([
    ['the rest of the window', 90],
    ['any window', 115],
  ])(
    'a closed node whose grace period does not fit %s takes pods, and is closed in time for the next one',
    (_, grace) => {
      const pool = poolOf(1, [slow(job(1), grace)], { window });
      expect([
        pool.stateAfter(0),
        pool.stateAfter(30),
        pool.stateAfter(70),
        pool.stateAfter(21 * hours + 49),
      ]).toEqual(['closed 1', '', '', '']);
      expect([pool.stateAfter(1), pool.stateAfter(29), pool.stateAfter(1)]).toEqual([
        'closed 1',
        'closed 1',
        'away 1',
      ]);
    },
  );

  it('a closed node that misses the window leaves its slot to one that fits', () => {
    const pool = withLaterJobs(poolOf(2, [slow(job(1), 90), job(2)], { window }));
    expect([pool.stateAfter(0), pool.stateAfter(30), pool.stateAfter(30)]).toEqual([
      'closed 1',
      'closed 2',
      'away 2',
    ]);
  });

  it('a node that fits the window is closed before one that does not', () => {
    const pool = poolOf(2, [job(1), slow(pod('database', first), 90), job(2)], { window });
    expect(pool.stateAfter(30)).toBe('closed 2');
  });

  it.each<[string, PoolPolicy, readonly string[]]>([
    ['checks', { checks }, []],
    ['hooks', { hooks }, ['1 before', '2 before']],
  ])('a wave stays whole although its %s answer one after the other', (_, policy, called) => {
    const pool = poolOf(3, [], { maxUnavailable: 2, pauseBetweenWaves: '1h', ...policy });
    expect([pool.stateAfter(0), pool.hooks]).toEqual(['away 12', called]);
  });

  it('a job that lands between the record and the claim of its node gets its time', () => {
    const pool = poolOf(1, [{ ...job(1), status: { phase: 'Succeeded' } }], {});
    pool.admits = ({ resource }) =>
      resource.kind !== 'Node' ||
      pool.node(first).metadata?.labels?.[marks.candidate] === undefined;
    expect(pool.stateAfter(0)).toBe('');
    pool.setPhase('job-1', 'Running');
    pool.admits = () => true;
    expect([pool.stateAfter(5), pool.stateAfter(29), pool.stateAfter(1)]).toEqual([
      'closed 1',
      'closed 1',
      'away 1',
    ]);
  });

  it('a node is staged, closed, checked and announced in that order, and keeps no mark', () => {
    const pool = poolOf(1, [job(1)], { checks, hooks, window }).change(first, staging('waiting'));
    expect([pool.stateAfter(0), pool.change(first, staging('staged')).stateAfter(0)]).toEqual([
      '',
      'closed 1',
    ]);
    pool.isCheckOpen = false;
    expect([pool.setPhase('job-1', 'Succeeded').stateAfter(10), pool.hooks.length]).toEqual([
      'closed 1',
      0,
    ]);
    pool.isCheckOpen = true;
    expect([pool.stateAfter(10), pool.succeed(first).stateAfter(10), pool.hooks]).toEqual([
      'away 1',
      '',
      ['1 before', '1 updated'],
    ]);
    expect([pool.node(first).spec?.taints ?? [], stagingOf(pool.node(first)).request]).toEqual([
      [],
      undefined,
    ]);
  });

  it('a hold opens a closed node that waits for a check, and the next node gets its whole timeout', () => {
    const pool = poolOf(2, [job(1), job(2)], { checks });
    pool.isCheckOpen = false;
    expect([
      withLaterJobs(pool).stateAfter(0),
      pool.stateAfter(40),
      pool.change(first, holdPatch({})).stateAfter(0),
    ]).toEqual(['closed 1', 'closed 1', 'closed 2']);
    pool.isCheckOpen = true;
    expect([pool.stateAfter(29), pool.stateAfter(1)]).toEqual(['closed 2', 'away 2']);
  });
});

it.each(['machines', 'manual'] as const)(
  'the forecast (%s) closes a node with a slow job in time for the next window',
  (driver) => {
    const pool = poolWith(driver, 1, [slow(job(1), 90)], {
      window,
      podHoldTimeout: '30m',
      expectedNodeDuration: '10m',
    });
    expect(wavesOf(pool)).toEqual([{ afterMinutes: 24 * hours, nodes: ['node-01'] }]);
  },
);
