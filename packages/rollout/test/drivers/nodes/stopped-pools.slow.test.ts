// Pools that share nodes, while an application stops one of them or both.
import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { setAsideWrite } from '../../../src/index.js';
import type { InPlacePoolSnapshot } from '../../../src/nodes.js';
import { app, crashing } from '../../core/health/workloads.js';
import { complete } from './in-place-pools.js';
import { Shared } from './shared-nodes.js';

/** Each application has a pod outside the pools, and one on its node whenever that is in service. */
class WithApplications extends Shared {
  places: Readonly<Record<string, string>> = {};
  /** The applications that crash on their nodes. */
  readonly broken = new Set<string>();

  override snapshot(name?: string): InPlacePoolSnapshot {
    const pods = Object.entries(this.places ?? {}).flatMap(([each, node]): readonly Pod[] =>
      this.away().includes(node) ? [] : [app(each, node, this.broken.has(each) ? crashing : undefined)],
    );
    return { ...super.snapshot(name), pods };
  }

  setAside(pool: string, name: string, as: 'repair' | 'accepted'): this {
    const write = setAsideWrite(this.snapshot(pool), name, { as }, { now: this.now() });
    const before = this.pools.get(pool)!;
    const { annotations } = (write as unknown as { value: { body: typeof before } }).value.body.metadata!;
    this.pools.set(pool, { ...before, metadata: { ...before.metadata, annotations: annotations! } });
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
    for (const each of applications) this.broken.add(each);
    return this.settle().settle(5).settle(10);
  }
}

function resting(): WithApplications {
  const cluster = new WithApplications('abcd', { os: { paused: true }, boot: { paused: true } });
  cluster.needs.clear();
  return cluster.apply({ paused: false }, 'os').apply({ paused: false }, 'boot').answer().settle();
}

describe('while an application stops one pool', () => {
  const stopped = (): WithApplications => resting().updateWith('os', 'a', 'web').crash('web');

  it('another pool starts none of its healthy nodes, even once the unhealthy one is set aside', () => {
    const cluster = stopped().setAside('os', 'a', 'repair').setAside('boot', 'a', 'repair').need('boot/b');
    cluster.roll();
    expect([cluster.done, cluster.detail('b', 'boot')]).toEqual([['os/a'], expect.stringContaining('apps/web has stopped pool os')]);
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
    const cluster = resting().apply({ policy: { canary: 1, soak: '1m' } }, 'boot');
    cluster.need('boot/b', 'boot/c', 'boot/d').settle().run('b').settle().apply({ paused: true }, 'boot');
    cluster.updateWith('os', 'a', 'web').crash('web').apply({ paused: false, target: '2' }, 'boot').need('boot/b').settle();
    expect([cluster.away(), cluster.need('os/a').settle().inPhase('Ready')]).toEqual(['', 'a']);
  });

  it('an update that is no fix reaches no further node', () => {
    const cluster = stopped().need('boot/a', 'boot/b');
    cluster.roll();
    expect(cluster.done).toEqual(['os/a', 'boot/a']);
  });
});

describe('two stopped pools', () => {
  const bothStopped = (): WithApplications => resting().updateWith('os', 'a', 'web').updateWith('boot', 'b', 'api').crash('web', 'api');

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
