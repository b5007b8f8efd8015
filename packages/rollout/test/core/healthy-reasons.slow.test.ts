// What users see while nothing is wrong, and that the same wait is shown as a fault once it lasts
// too long.
import { marks } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../src/index.js';
import { type Kind, kinds } from '../stories/kinds.js';
import { InPlace } from '../stories/plain-pools.js';
import { first, gpus, notReady, podOf, ready, type Rollout, second } from '../stories/world.js';
import { matrix } from '../support/matrix.js';

const shownFor = (pool: Rollout): readonly string[] =>
  pool.report().nodes.map(({ blocker }) => blocker.shownAs ?? blocker.code);
const reasonOf = (pool: InPlace): string | undefined =>
  findCondition({ status: pool.plan().status }, 'Complete')?.reason;

const readyCondition = (pool: Rollout, status: string, reason: string, minute = 0) => ({
  status: {
    conditions: [{ type: 'Ready', status, reason, lastTransitionTime: pool.time(minute) }],
  },
});

/** The first node is back, and its device plugin has not registered yet. */
function justBack<P extends Rollout>(pool: P): P {
  pool.update(first, gpus(null));
  return pool;
}

describe.each(matrix(Object.keys(kinds) as Kind[]))('%s', (kind, it) => {
  it('shows a running update and the nodes behind it without advice', () => {
    const pool = kinds[kind]({}, 2);
    pool.after(0);
    expect(shownFor(pool)).toEqual(['UPDATING', 'QUEUED']);
    expect(pool.report().nodes.map(({ blocker }) => [blocker.code, blocker.help])).toEqual([
      ['AGENT', 'no action needed'],
      ['NO_FREE_SLOT', 'no action needed'],
    ]);
    expect(pool.said().includes('node agent')).toBe(kind !== 'planNodes');
  });

  it('does not call the nodes behind a failed one queued', () => {
    const pool = kinds[kind]({}, 2);
    pool.after(0);
    pool.fail(first).after(0);
    expect(shownFor(pool)).toEqual(['FAILED', expect.not.stringMatching('QUEUED')]);
  });

  it('takes a silent kubelet for a reboot until the update is overdue', () => {
    const pool = kinds[kind]({}, 2);
    pool.after(0);
    pool.change(first, readyCondition(pool, 'Unknown', 'NodeStatusUnknown')).after(1);
    expect(shownFor(pool)).toEqual(['UPDATING', 'QUEUED']);
    expect(pool.said()).toContain(
      'node-01 has been offline since 2026-11-30T12:00:00Z, as during a reboot',
    );
    expect(pool.said()).not.toContain('Unknown');
    pool.after(300);
    expect(pool.said()).toContain('condition Ready of node-01 has been Unknown');
    expect(pool.said()).not.toContain('as during a reboot');
  });

  it('sees no reboot in a node that was offline before its update', () => {
    const pool = kinds[kind]({}, 2);
    pool.after(0);
    pool.change(first, readyCondition(pool, 'Unknown', 'NodeStatusUnknown', -60)).after(1);
    expect(pool.said()).toContain('condition Ready of node-01 has been Unknown');
  });

  it('quotes a kubelet that complains during its update, and a waiting node that is offline', () => {
    const pool = kinds[kind]({}, 2);
    pool.after(0);
    pool.change(first, readyCondition(pool, 'False', 'KubeletNotReady'));
    pool.change(second, readyCondition(pool, 'Unknown', 'NodeStatusUnknown')).after(1);
    expect(pool.said()).toContain('(KubeletNotReady)');
    expect(pool.said()).toContain('condition Ready of node-02 has been Unknown');
  });

  if (!kind.endsWith('conductor')) {
    it('gives a node that has reported success five minutes to become Ready', () => {
      const pool = kinds[kind]({}, 2);
      pool.after(0);
      pool.after(4);
      pool.succeed(first).change(first, notReady).after(0);
      expect(shownFor(pool)[0]).toBe('STARTING');
      pool.after(6);
      expect(shownFor(pool)).toEqual([
        expect.stringMatching(/^NODE_/),
        expect.not.stringMatching('QUEUED'),
      ]);
    });
  }

  it.each<PoolPolicy>([{}, { canary: 1 }])(
    'gives a node five minutes to start before it is reported as degraded, under %j',
    (policy) => {
      const pool = justBack(kinds[kind](policy, 2));
      expect([shownFor(pool)[0], pool.report().nodes[0]?.waitsFor]).toEqual([
        'STARTING',
        'NODE_WORSE',
      ]);
      expect(pool.said()).not.toMatch(/degraded|failed/);
      pool.after(6);
      expect(shownFor(pool)[0]).toBe('NODE_WORSE');
      expect(pool.said()).toContain('is degraded after its update');
    },
  );
});

describe('the reason of an InPlacePool', () => {
  it.each<[PoolPolicy, string]>([
    [{}, 'NodeWorse'],
    [{ canary: 1 }, 'CanaryUnhealthy'],
  ])('under %j is Starting at first, and %s later', (policy, later) => {
    const pool = justBack(new InPlace(policy, 2));
    expect(reasonOf(pool)).toBe('Starting');
    pool.after(6);
    expect(reasonOf(pool)).toBe(later);
  });

  it('is Updating while a node is, whether or not others wait', () => {
    const pool = new InPlace({}, 2);
    pool.after(0);
    expect(reasonOf(pool)).toBe('Updating');
    pool.update(first);
    expect(reasonOf(pool)).toBe('Updating');
  });

  it('says after five minutes that the agent has not begun', () => {
    const pool = new InPlace({}, 1);
    pool.after(0);
    pool.after(5);
    expect(reasonOf(pool)).toBe('Agent');
  });

  it('names the finalizer that keeps a drain, and not the budget that other nodes wait for', () => {
    const pool = new InPlace({}, 2);
    const kept = podOf('ReplicaSet', 'web', first);
    pool.pods = [
      {
        ...kept,
        metadata: {
          ...kept.metadata,
          finalizers: ['example.com/keep'],
          deletionTimestamp: pool.time(),
        },
      },
    ];
    pool.after(0);
    expect(findCondition({ status: pool.plan().status }, 'Complete')).toMatchObject({
      reason: 'PodsLeaving',
      message: expect.stringMatching(/^on node-01, .*finalizer example.com\/keep/),
    });
  });

  it('is Asking for three minutes, and then says that an agent is silent', () => {
    const pool = new InPlace({}, 1);
    pool.silent.add(first);
    pool.after(0);
    expect(reasonOf(pool)).toBe('Asking');
    pool.after(3);
    expect(reasonOf(pool)).toBe('NoReport');
  });
});

describe('a waiting node that turns out to be up to date', () => {
  it.each([
    ['was down meanwhile', 5, 'something else may have rebooted it without a drain'],
    ['was not', -60, 'the pool has changed, or something else has updated'],
  ])('and %s is released with the reason', (_, minute, words) => {
    const pool = new InPlace({ window: '02:00-04:00' }, 2);
    pool.after(0);
    pool.minute = 6;
    const report = JSON.parse(
      pool.node(second).metadata!.annotations![marks.hostReport]!,
    ) as object;
    pool.change(second, {
      metadata: {
        annotations: { [marks.hostReport]: JSON.stringify({ ...report, state: 'up-to-date' }) },
      },
      status: { conditions: [{ ...ready, lastTransitionTime: pool.time(minute) }] },
    });
    expect(pool.plan().decisions).toMatchObject([
      { kind: 'release', subject: `Node/${second}`, why: expect.stringContaining(words) },
    ]);
  });
});
