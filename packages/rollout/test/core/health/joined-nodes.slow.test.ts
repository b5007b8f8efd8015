import { describe, expect, it } from '@jest/globals';
import type { InPlacePoolSnapshot } from '../../../src/nodes.js';
import { InPlace } from '../../stories/plain-pools.js';
import { first, fourth, type Rollout, second, third } from './rollouts.js';
import { afterFirst, app, crashing, finishes, land } from './workloads.js';

const joined = 'node-09';
const kernel = (kernelVersion: string) => ({ status: { nodeInfo: { kernelVersion } } });

/** A pool that names no version, so a host that is up to date may only not have asked yet. */
class Rebooting extends InPlace {
  override snapshot(): InPlacePoolSnapshot {
    const snapshot = super.snapshot();
    const { target: _, ...spec } = snapshot.pool.spec;
    const pool = { ...snapshot.pool, spec };
    return { ...snapshot, pool, pools: [pool] };
  }
}

/**
 * The first node has got the new kernel. The fourth has been there all along, and says that it is
 * up to date, as does one that joins.
 */
function withUpToDateHosts(pool: Rollout, theirKernel: string): Rollout {
  for (const name of [first, second, third, fourth]) {
    pool.change(name, { ...kernel('old'), metadata: { creationTimestamp: pool.time(-9999) } });
  }
  pool.register(joined).change(joined, { metadata: { creationTimestamp: pool.time(-3000) } });
  for (const name of [fourth, joined]) pool.change(name, kernel(theirKernel)).updated.add(name);
  pool.pods = [app('web', first)];
  return pool.release(first).change(first, kernel('new'));
}

describe('an application fails on the updated node', () => {
  it.each([
    ['a node that waits', true, Rebooting, third, 'old'],
    ['a host that has not asked yet', true, Rebooting, fourth, 'old'],
    ['a host that a user has booted into the new kernel', false, Rebooting, fourth, 'new'],
    ['a node that has joined with the new kernel', false, Rebooting, joined, 'new'],
    ['a node that has joined with a stale image', false, Rebooting, joined, 'old'],
    ['a host that has the stated version', false, InPlace, fourth, 'old'],
  ])('that it also fails on %s clears the version: %s', (_, isCleared, Pool, node, theirKernel) => {
    const pool = withUpToDateHosts(new Pool(), theirKernel);
    expect(finishes(land(pool, app('web', first, crashing), app('web', node, crashing)))).toBe(
      isCleared,
    );
  });

  it('that it runs on a node that has joined does not', () => {
    const pool = land(withUpToDateHosts(new Rebooting(), 'old'), app('web', first, crashing)).run(
      10,
    );
    pool.pods = [app('web', joined)];
    expect(finishes(pool)).toBe(false);
  });
});

describe.each([
  ['fails', crashing, false],
  ['runs', {}, true],
])('an evicted application %s on a node that has joined', (_, status, isFinished) => {
  it(`a pool of reboots finishes: ${isFinished}`, () => {
    expect(
      finishes(land(withUpToDateHosts(new Rebooting(), 'new'), app('web', joined, status))),
    ).toBe(isFinished);
  });

  it.each(['conductor', 'selecting conductor', 'InPlacePool', 'manual InPlacePool'] as const)(
    `%s finishes: ${isFinished}`,
    (kind) => {
      const pool = afterFirst(kind, [app('web', first)]).register(joined);
      pool.updated.add(joined);
      expect(finishes(land(pool, app('web', joined, status)))).toBe(isFinished);
    },
  );
});

it('a past fault outlasts its round, although the other hosts ask days later', () => {
  const pool = new Rebooting({ maxUnavailable: 3 });
  for (const name of [second, third, fourth]) pool.updated.add(name);
  land(pool, app('web', first)).update(first);
  land(pool, app('web', first, crashing)).run(10);
  land(pool, app('web', first))
    .run(4)
    .after(3 * 1440);
  for (const name of [second, third, fourth]) pool.updated.delete(name);
  expect([pool.after(0), pool.update(second), finishes(pool)]).toEqual([2, 4, true]);
});
