import { type Driver, loop } from './drivers.js';
import type { World } from './world.js';

/**
 * Plans take nearly all the processor time. So while nothing changes, a planner runs only this
 * often. The loop runs every minute.
 */
const quietMinutes = 10;

export const stateOf = (world: World): string =>
  JSON.stringify([
    world.names.map((name) => world.node(name).metadata?.resourceVersion),
    world.pods.map((pod) => [pod.uid, pod.node, pod.role, world.isHealthy(pod)]),
    world.currentBudgets().map(({ name, spec }) => [name, spec]),
  ]);

/**
 * Returns the minutes until every node is updated and back in service, or Infinity if that takes
 * more than `limit`.
 */
export function rollOut(world: World, driver: Driver, limit: number, maxUnavailable = 1): number {
  while (world.minute < 0) world.tick();
  const { act } = driver(world, maxUnavailable);
  for (let last = '', changedAt = 0; world.minute <= limit; world.tick()) {
    if (driver !== loop) {
      const state = stateOf(world);
      if (state !== last) {
        last = state;
        changedAt = world.minute;
      }
      if (world.minute > changedAt + 1 && world.minute % quietMinutes !== 0) continue;
    }
    const isComplete = act();
    if (world.circles.firstCircle !== undefined) {
      throw new Error(`minute ${world.minute}: ${world.circles.firstCircle}`);
    }
    if (
      isComplete &&
      world.names.every((name) => world.isUpdated(name) && !world.isCordoned(name))
    ) {
      return world.minute;
    }
  }
  return Infinity;
}
