// What happens to hosts behind the pool's back: they join, and a user repairs or downgrades one.
import { label } from '../world/actors.js';
import type { World } from '../world/world.js';
import type { Story } from './story.js';

/** The version that has the story's fault. The next one is the fix. */
export const firstTarget = 2;
const oldVersion = 1;

/** How often an agent asks `upToDate`. */
const agentInterval = 5;

/** Whether the story's fault shows on this host. */
export const isFaulty = (world: World, name: string): boolean =>
  world.versionOf(name) === firstTarget && !world.spared.has(name) && !world.isFaultRepaired;

export function joinNodes(world: World, { nodes, joining }: Story): void {
  if (joining === undefined) return;
  world.at(joining.at, () => {
    for (let index = nodes; index < nodes + joining.count; index += 1) {
      const name = `node-${index}`;
      world.join(name, joining.as === 'outdated' ? oldVersion : world.target);
      if (joining.as === 'stale') world.spared.add(name);
      const agent = world.createPod({ app: 'network', kind: 'DaemonSet' }, name);
      Object.assign(agent, { node: name, landedAt: world.minute, readyAt: world.minute + 1 });
    }
  });
}

/** The host keeps the version, and loses the fault until its next update. */
export function repair(world: World, name: string): void {
  world.spared.add(name);
  world.revive(name);
}

/** The host reboots with its pods. Nothing in the cluster shows which kernel it runs. */
export function bootOldKernel(world: World, name: string): void {
  world.spared.add(name);
  world.takeDown(name);
  world.at(world.minute + world.rebootMinutes(name), () => world.revive(name));
}

/** The host's agent soon reports that it is outdated. */
export function downgradePackage(world: World, name: string): void {
  repair(world, name);
  world.at(world.minute + agentInterval, () => {
    if (!world.spared.has(name)) return;
    world.versions.set(name, oldVersion);
    label(world, name, { [`chosen-${firstTarget}`]: null });
  });
}
