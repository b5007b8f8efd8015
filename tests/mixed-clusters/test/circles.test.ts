import { expect, test } from '@jest/globals';
import { stopKinds } from '../src/stories/stop-pools.js';
import { cordon } from '../src/world/actors.js';
import { settle } from '../src/world/drivers.js';
import { World } from '../src/world/world.js';

/** Plays a quarter of an hour in which a webhook refuses the eviction of every pod. */
function circleInBlockedDrain(
  kind: string,
  eachMinute: (world: World) => void,
): string | undefined {
  const world = new World(2);
  for (const name of world.names) world.createPod({ app: 'shop' }, name);
  world.webhooks.set('shop', () => 429);
  while (world.minute < 0) world.tick();
  const pool = stopKinds[kind]!(world, 1);
  for (; world.minute < 15; world.tick()) {
    pool.act();
    eachMinute(world);
  }
  return world.circles.firstCircle;
}

function uncordonAll(world: World): void {
  for (const name of world.names) cordon(world, name, null);
}

test.each(Object.keys(stopKinds))(
  '%s: a drain that waits is no circle, but a cordon that is removed and set again is one',
  (kind) => {
    expect(circleInBlockedDrain(kind, () => {})).toBeUndefined();
    expect(circleInBlockedDrain(kind, uncordonAll)).toContain('has returned to the same state');
  },
);

test('passes that never settle are a circle, even if no state comes back', () => {
  const world = new World(1);
  settle(world, () => true);
  expect(world.circles.firstCircle).toBe('the planner does not stop writing');
});
