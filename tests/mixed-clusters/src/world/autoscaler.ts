// The cluster autoscaler, as far as it removes nodes.
import { cordon } from './actors.js';
import { type Calendar, hour } from './calendar.js';
import type { World } from './world.js';

/**
 * Removes a node two minutes after it has tainted it. It comes back later for one that is protected
 * or cordoned.
 */
export function scaleDown(world: World, calendar: Calendar, name: string): void {
  if (!world.names.includes(name)) return;
  const isProtected =
    world.node(name).metadata?.annotations?.[
      'cluster-autoscaler.kubernetes.io/scale-down-disabled'
    ] !== undefined;
  if (isProtected || world.isCordoned(name)) {
    return calendar.add(world.minute + 6 * hour, () => scaleDown(world, calendar, name));
  }
  cordon(world, name, true);
  world.store.patch('nodes', name, {
    spec: { taints: [{ key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' }] },
  });
  calendar.add(world.minute + 2, () => world.removeNode(name));
}
