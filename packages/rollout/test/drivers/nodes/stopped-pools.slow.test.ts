// Pools that share nodes, while an application or a degraded node stops one of them or both.
import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { setAsideWrite } from '../../../src/index.js';
import type { InPlacePoolSnapshot } from '../../../src/nodes.js';
import { app, crashing, pulling } from '../../core/health/workloads.js';
import { complete } from './in-place-pools.js';
import { Shared, type Spec } from './shared-nodes.js';

/**
 * Each application has a pod outside the pools, and one on its node whenever that is in service.
 */
class WithApplications extends Shared {
  places: Readonly<Record<string, string>> = {};
  /** The applications that crash on their nodes. */
  readonly broken = new Set<string>();
  /** Pods that stay as they are, whatever happens to their node. */
  otherPods: readonly Pod[] = [];

  override snapshot(name?: string): InPlacePoolSnapshot {
    const pods = Object.entries(this.places ?? {}).flatMap(
      ([application, node]): readonly Pod[] => {
        if (this.away().includes(node)) return [];
        return [app(application, node, this.broken.has(application) ? crashing : undefined)];
      },
    );
    return { ...super.snapshot(name), pods: [...pods, ...(this.otherPods ?? [])] };
  }

  setAside(pool: string, name: string, as: 'repair' | 'accepted'): this {
    const write = setAsideWrite(this.snapshot(pool), name, { as }, { now: this.now() });
    const before = this.pools.get(pool)!;
    const { annotations } = (write as unknown as { value: { body: typeof before } }).value.body
      .metadata!;
    this.pools.set(pool, {
      ...before,
      metadata: { ...before.metadata, annotations: annotations! },
    });
    return this;
  }

  need(...jobs: readonly string[]): this {
    for (const job of jobs) this.needs.add(job);
    return this.answer();
  }

  /** The pool updates the node, and the application runs there at first. */
  updateWith(pool: string, node: string, application: string): this {
    this.places = { ...this.places, [application]: node };
    return this.need(`${pool}/${node}`).settle().run(node).settle().settle(6);
  }

  crash(...applications: readonly string[]): this {
    for (const application of applications) this.broken.add(application);
    return this.settle().settle(5).settle(10);
  }
}

function settledCluster(os: Spec = {}, boot: Spec = {}): WithApplications {
  const cluster = new WithApplications('abcd', {
    os: { ...os, paused: true },
    boot: { ...boot, paused: true },
  });
  cluster.needs.clear();
  return cluster.apply({ paused: false }, 'os').apply({ paused: false }, 'boot').answer().settle();
}

const withCanary = (maxUnavailable: number): Spec => ({
  policy: { canary: 1, soak: '1h', maxUnavailable },
});

describe('while an application stops one pool', () => {
  const stopped = (): WithApplications =>
    settledCluster().updateWith('os', 'a', 'web').crash('web');

  it('another pool starts none of its healthy nodes, even once the unhealthy one is set aside', () => {
    const cluster = stopped()
      .setAside('os', 'a', 'repair')
      .setAside('boot', 'a', 'repair')
      .need('boot/b');
    cluster.roll();
    expect([cluster.done, cluster.detail('b', 'boot')]).toEqual([
      ['os/a'],
      expect.stringContaining('apps/web has stopped pool os'),
    ]);
    cluster.setAside('os', 'apps/web', 'accepted').roll();
    expect(cluster.done).toEqual(['os/a', 'boot/b']);
  });

  it("the unhealthy node takes the other pool's update, which may be the fix", () => {
    const cluster = stopped().need('boot/a', 'boot/b');
    expect(cluster.settle().inPhase('Ready')).toBe('a');
    cluster.broken.clear();
    cluster.roll();
    expect([cluster.done, cluster.states()]).toEqual([
      ['os/a', 'boot/a', 'boot/b'],
      [complete, complete],
    ]);
  });

  it('its fix does not wait for a healthy node that the other pool has updated, and wants again', () => {
    const cluster = settledCluster().apply({ policy: { canary: 1, soak: '1m' } }, 'boot');
    cluster
      .need('boot/b', 'boot/c', 'boot/d')
      .settle()
      .run('b')
      .settle()
      .apply({ paused: true }, 'boot');
    cluster
      .updateWith('os', 'a', 'web')
      .crash('web')
      .apply({ paused: false, target: '2' }, 'boot')
      .need('boot/b')
      .settle();
    expect([cluster.away(), cluster.need('os/a').settle().inPhase('Ready')]).toEqual(['', 'a']);
  });

  it("an unhealthy canary takes the other pool's update too", () => {
    const cluster = settledCluster(withCanary(1))
      .need('os/a', 'os/b')
      .updateWith('os', 'a', 'web')
      .crash('web');
    expect(cluster.need('boot/a').settle().inPhase('Ready')).toBe('a');
  });

  it("the other pool's updates of the unhealthy nodes stay within the limit of the stopped pool", () => {
    const cluster = settledCluster({}, { policy: { maxUnavailable: 3 } });
    cluster.updateWith('os', 'a', 'web').updateWith('os', 'b', 'api').crash('web', 'api');
    expect(cluster.need('boot/a', 'boot/b').settle().away()).toBe('a');
  });

  it('the other pool gives back a node whose trial it can no longer judge, so that the fix has a slot', () => {
    const cluster = settledCluster(withCanary(1), withCanary(1));
    cluster.places = { web: 'b' };
    cluster.need('os/a', 'os/c').settle().run('a').settle().need('boot/b').settle();
    const pod = app('web', 'a', pulling);
    const metadata = { ...pod.metadata, creationTimestamp: cluster.now() };
    cluster.otherPods = [app('web', 'd'), { ...pod, metadata }];
    expect(cluster.settle().inPhase('Draining')).toBe('b');
    cluster.otherPods = [app('web', 'd'), { ...app('web', 'a', crashing), metadata }];
    cluster.settle().settle(5).settle(10).apply({ target: 'fixed' }, 'os').need('os/a').settle();
    expect([cluster.away(), cluster.claimOn('a')]).toEqual(['a', 'os']);
  });

  it('an update that is no fix reaches no further node', () => {
    const cluster = stopped().need('boot/a', 'boot/b');
    cluster.roll();
    expect(cluster.done).toEqual(['os/a', 'boot/a']);
  });
});

describe('two stopped pools', () => {
  const bothStopped = (): WithApplications =>
    settledCluster()
      .updateWith('os', 'a', 'web')
      .updateWith('boot', 'b', 'api')
      .crash('web', 'api');

  it('start no healthy node', () => {
    const cluster = bothStopped().need('os/c', 'boot/d');
    cluster.roll();
    expect(cluster.done).toEqual(['os/a', 'boot/b']);
  });

  it.each([
    ['os', 'a'],
    ['boot', 'b'],
  ])('let %s fix its node %s, and finish after both fixes', (pool, node) => {
    const cluster = bothStopped().need(`${pool}/${node}`);
    expect(cluster.settle().inPhase('Ready')).toBe(node);
    cluster.broken.clear();
    cluster.need('os/a', 'boot/b', 'os/c', 'boot/d').roll();
    expect([cluster.needs.size, cluster.states()]).toEqual([0, [complete, complete]]);
  });
});

describe('two pools whose canaries have lost their GPUs', () => {
  const gpus = (count: number) => ({
    status: { allocatable: { 'nvidia.com/gpu': String(count) } },
  });

  /** The loss shows only after both canaries are back, so a limit of 1 has not prevented it. */
  function bothDegraded(limit: number): WithApplications {
    const cluster = settledCluster(withCanary(limit), withCanary(limit));
    for (const node of 'abcd') cluster.patch(node, gpus(8));
    cluster.need('os/a', 'os/c').settle().run('a').settle();
    cluster.need('boot/b', 'boot/d').settle().run('b').settle();
    return cluster.patch('a', gpus(0)).patch('b', gpus(0)).settle().settle(60);
  }

  it.each([
    ['os', 'a', 1],
    ['os', 'a', 2],
    ['boot', 'b', 2],
    ['boot', 'b', 3],
  ])(
    'let %s alone fix its node %s with maxUnavailable %i, and then both need manual action',
    (pool, node, limit) => {
      const cluster = bothDegraded(limit).apply({ target: 'fixed' }, pool).need(`${pool}/${node}`);
      expect(cluster.settle().inPhase('Ready')).toBe(node);
      cluster.run(node, gpus(8)).settle().settle(70).settle(70);
      expect([cluster.away(), ...cluster.states()]).toEqual([
        '',
        expect.stringMatching('Blocked=True'),
        expect.stringMatching('Blocked=True'),
      ]);
    },
  );

  it.each([1, 2, 3])('finish within maxUnavailable %i once both have a fix', (limit) => {
    const cluster = bothDegraded(limit)
      .apply({ target: 'fixed' }, 'os')
      .apply({ target: 'fixed' }, 'boot')
      .need('os/a', 'boot/b');
    for (let step = 0; step < 10; step += 1) {
      expect(cluster.settle(20).away().length).toBeLessThanOrEqual(limit);
      for (const node of cluster.inPhase('Ready')) cluster.run(node, gpus(8)).settle();
    }
    expect([cluster.needs.size, cluster.states()]).toEqual([0, [complete, complete]]);
  });
});
