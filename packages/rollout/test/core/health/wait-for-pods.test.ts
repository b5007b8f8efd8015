import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { awaitedWorkloads } from '../../../src/reading.js';
import { backedOff, first, planners, podOf, unready } from './rollouts.js';

const shop = (node: string, status?: object): Pod => podOf('ReplicaSet', 'shop', node, status);

describe.each(planners)('waitForPods under %s', (_, Rollout) => {
  /** The first node is back, and its pods are gone. */
  function drained(pods: readonly Pod[] = [shop(first), shop('elsewhere')], size = 4) {
    const pool = new Rollout({ waitForPods: true }, size);
    pool.pods = pods;
    pool.update(first);
    return pool;
  }

  it('waits for pods that do not exist for as long as the workload wants them', () => {
    const pool = drained();
    pool.replicas = { shop: 2 };
    expect([pool.after(600), pool.said()]).toEqual([
      1,
      expect.stringContaining('ReplicaSet apps/shop has 1 of 2 pods;'),
    ]);
    pool.pods = [...pool.pods, shop('another')];
    expect(pool.after(0)).toBe(2);
  });

  it.each([
    ['a scale-down', 1, 2],
    ['a deletion', 0, 2],
    ['a scale-up', 5, 1],
  ])('after %s to %i replicas, %i updates have started', (__, replicas, started) => {
    const pool = drained();
    pool.replicas = { shop: replicas };
    expect(pool.after(0)).toBe(started);
  });

  it('waits an hour for a workload that cannot be read, and says so', () => {
    const pool = drained();
    expect(awaitedWorkloads(pool.snapshot())).toMatchObject([
      {
        uid: 'shop',
        resource: { plural: 'replicasets' },
        object: { namespace: 'apps', name: 'shop' },
      },
    ]);
    expect([pool.after(59), pool.said(), pool.after(1)]).toEqual([
      1,
      expect.stringContaining('cannot be read'),
      2,
    ]);
  });

  it('waits for an unready pod without a limit, and the hour starts only when that pod is gone', () => {
    const pool = drained();
    pool.pods = [...pool.pods, shop('', unready)];
    expect([pool.after(600), awaitedWorkloads(pool.snapshot())]).toEqual([1, []]);
    pool.pods = pool.pods.slice(0, -1);
    expect([pool.after(0), pool.after(60)]).toEqual([1, 2]);
  });

  it.each<[string, readonly Pod[], readonly Pod[]]>([
    [
      'a pod that runs to completion',
      [{ ...shop(first), spec: { nodeName: first, restartPolicy: 'Never' } }],
      [],
    ],
    [
      'a replica that crashed before',
      [shop(first), shop('elsewhere', backedOff(1))],
      [shop('another')],
    ],
    [
      'a DaemonSet that was broken before',
      [podOf('DaemonSet', 'logs', first, backedOff(1)), podOf('DaemonSet', 'network', first)],
      [],
    ],
  ])('does not wait for %s', (__, before, added) => {
    const pool = drained(before);
    pool.pods = [...pool.pods, ...added];
    expect(pool.after(0)).toBe(2);
  });

  it('calls the pool complete only when the pods of the last wave are back', () => {
    const pool = drained(undefined, 1);
    expect([pool.report().isComplete, pool.said()]).toEqual([
      false,
      expect.stringContaining('PODS_NOT_READY'),
    ]);
    pool.pods = [...pool.pods, shop(first)];
    expect([pool.after(0), pool.report().isComplete]).toEqual([1, true]);
  });
});
